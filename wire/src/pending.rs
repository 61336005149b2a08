//! The response to a request that is still in flight.

use std::cell::OnceCell;
use std::rc::Rc;

/// A cell that the sender of a request polls, and in which a broker or a coordinator puts its response.
pub(crate) type Pending<R> = Rc<OnceCell<R>>;
