//! Imports each public path of `page`. Generated.

use page::{Session as _, Show as _, Simulator as _, Step as _, StepResult as _, document as _, lesson as _,
    orders_topic as _};
use page::document::{CARDS as _, DOM as _, Document as _, INERT as _, LAB as _, Page as _, SERVED as _, THEME as _,
    escaped as _, is_page as _};
use page::lesson::{Course as _, Lesson as _, level as _};
