//! Uses each public member of `page` with its types. Generated.

const _: () = {
    fn _fields_of_session(v: &page::Session) { let _: &String = &v.scenario; let _: &String = &v.seed; let _: &Option<usize> = &v.events; let _: &Option<String> = &v.preset; let _: &Option<u16> = &v.min_isr; let _: &Option<bool> = &v.unclean; let _: &bool = &v.acks_one; let _: &Option<u64> = &v.orders; let _: &Vec<page::Step> = &v.steps; let _: &u64 = &v.until; let _: &String = &v.question; }
    fn _new(a0: &scenarios::scenario::schema::Scenario, a1: u64) { let _: page::Session = <page::Session>::new(a0, a1); }
    fn _implemented_traits() where page::Session: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_show(v: &page::Show) { let _: &scenarios::cluster::film::Film = &v.film; let _: &Vec<page::StepResult> = &v.outcomes; }
    fn _of_film(a0: scenarios::cluster::film::Film, a1: &scenarios::scenario::schema::Scenario) { let _: page::Show = <page::Show>::of_film(a0, a1); }
    fn _last_words(a0: &page::Show) { let _: String = <page::Show>::last_words(a0); }
    fn _preset(a0: &page::Show) { let _: &str = <page::Show>::preset(a0); }
    fn _implemented_traits() where page::Show: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _answer(a0: &mut page::Simulator, a1: &str) { let _: String = <page::Simulator>::answer(a0, a1); }
    fn _play(a0: &mut page::Simulator, a1: &page::Session) { let _: Result<page::Show, String> = <page::Simulator>::play(a0, a1); }
    fn _implemented_traits() where page::Simulator: std::default::Default {}
};
const _: () = {
    fn _fields_of_step(v: &page::Step) { let _: &u64 = &v.at; let _: &String = &v.line; let _: &bool = &v.is_found; }
    fn _new(a0: u64, a1: impl std::convert::Into<String>) { let _: page::Step = <page::Step>::new(a0, a1); }
    fn _implemented_traits() where page::Step: for<'de> serde::de::Deserialize<'de> + serde::ser::Serialize + std::clone::Clone + std::cmp::Eq + std::cmp::PartialEq + std::default::Default + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _fields_of_stepresult(v: &page::StepResult) { let _: &u64 = &v.at; let _: &u64 = &v.end; let _: &Vec<(String, Vec<String>)> = &v.transcript; let _: &bool = &v.is_understood; }
    fn _implemented_traits() where page::StepResult: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _constant_cards() { let _: &[&str; 2] = &page::document::CARDS; } };
const _: () = { fn _constant_dom() { let _: &&str = &page::document::DOM; } };
const _: () = {
    fn _fields_of_document<'d>(v: &page::document::Document<'d>) { let _: &&'d str = &v.title; let _: &&'d str = &v.policy; let _: &&'d [&'d str] = &v.styles; let _: &&'d str = &v.body; let _: &&'d [&'d str] = &v.modules; }
    fn _html(a0: &page::document::Document<'_>, a1: &impl serde::ser::Serialize) { let _: String = <page::document::Document<'_>>::html(a0, a1); }
};
const _: () = { fn _constant_inert() { let _: &&str = &page::document::INERT; } };
const _: () = { fn _constant_lab() { let _: &[&str; 2] = &page::document::LAB; } };
const _: () = {
    fn _fields_of_page<'p>(v: &page::document::Page<'p>) { let _: &Option<&'p str> = &v.lang; let _: &Option<&'p page::Session> = &v.session; let _: &Option<&'p page::Show> = &v.show; let _: &Option<&'p page::lesson::Course> = &v.course; let _: &Option<&'p str> = &v.live; let _: &Option<&'p str> = &v.module; let _: &&'p str = &v.plain; }
    fn _html(a0: &page::document::Page<'_>) { let _: String = <page::document::Page<'_>>::html(a0); }
};
const _: () = { fn _constant_served() { let _: &&str = &page::document::SERVED; } };
const _: () = { fn _constant_theme() { let _: &&str = &page::document::THEME; } };
const _: () = { fn _escaped(a0: &str) { let _: String = page::document::escaped(a0); } };
const _: () = { fn _is_page(a0: &str) { let _: bool = page::document::is_page(a0); } };
const _: () = {
    fn _of(a0: &scenarios::lab::OnShelf) { let _: Result<page::lesson::Course, scenarios::lab::Unplayable> = <page::lesson::Course>::of(a0); }
    fn _implemented_traits() where page::lesson::Course: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = {
    fn _of(a0: &scenarios::lab::OnShelf) { let _: Result<page::lesson::Lesson, scenarios::lab::Unplayable> = <page::lesson::Lesson>::of(a0); }
    fn _implemented_traits() where page::lesson::Lesson: serde::ser::Serialize + std::clone::Clone + std::fmt::Debug + std::marker::Send + std::marker::Sync {}
};
const _: () = { fn _level(a0: scenarios::lab::Level) { let _: scenarios::lab::Words = page::lesson::level(a0); } };
const _: () = { fn _orders_topic(a0: &scenarios::scenario::schema::Scenario) { let _: scenarios::scenario::schema::Topic = page::orders_topic(a0); } };
