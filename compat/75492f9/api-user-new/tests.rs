//! Joins the files of `tests/`, which are held as they are, into one program, so that the libraries are linked once.

mod tests {
    mod fields;
    mod library;
    mod models;
    mod rustdoc;
    mod specifications;
}
