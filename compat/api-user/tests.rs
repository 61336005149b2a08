//! Joins the files of `tests/`, which are held as they are, into one program, so that the libraries are linked once.

mod tests {
    mod cluster;
    mod examples;
    mod kafka;
    mod model;
    mod scenario;
    mod strategies;
    mod system;
}
