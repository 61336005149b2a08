//! Joins the files of `tests/`, which are held as they are, into one program, so that the libraries are linked once.

mod tests {
    #[path = "public_api/main.rs"]
    mod public_api;
    mod rustdoc;
    mod wire;
}
