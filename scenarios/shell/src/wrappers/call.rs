//! The command that a wrapper runs, and the place in which it runs.

/// The place in which a wrapper runs its command.
pub(super) enum Destination {
    /// The place of the wrapper itself.
    Same,
    /// A container or a pod that exists.
    Container(String),
    /// A container or a pod that the wrapper creates. Its name may be empty.
    NewContainer(String),
    /// The host behind `ssh`.
    Host(String),
}

/// The command behind a wrapper.
pub(super) struct Wrapped {
    pub(super) destination: Destination,
    pub(super) words: Vec<String>,
    /// The variables that the wrapper sets, as `NAME=VALUE`.
    pub(super) variables: Vec<String>,
    /// The files and folders of the host that a new container sees, as `HOST:CONTAINER`.
    pub(super) volumes: Vec<String>,
}

impl Wrapped {
    pub(super) fn new(destination: Destination, words: &[String]) -> Self {
        Self {
            destination,
            words: words.to_vec(),
            variables: Vec::new(),
            volumes: Vec::new(),
        }
    }
}

/// Returns the words of a command.
pub(crate) fn line(words: &[&str]) -> Vec<String> {
    words.iter().map(|word| (*word).to_owned()).collect()
}

/// Returns the program that an image runs if a command names none. Only the images of kcat have a tool there.
pub(super) fn entry_point(image: &str) -> Option<&'static str> {
    let name = image.rsplit('/').next()?.split(':').next()?;
    (name.ends_with("kcat") || name.ends_with("kafkacat")).then_some("kcat")
}

/// Returns the command of a new container: its entry point, followed by the arguments.
///
/// # Errors
/// If the image runs its own program, which may be a broker.
pub(super) fn command_of(image: &str, program: Option<&str>, args: &[String]) -> Result<Vec<String>, String> {
    let has_program = args.first().is_some_and(|word| !word.starts_with('-'));
    let program = program.filter(|program| !program.is_empty());
    match program.or(entry_point(image).filter(|_| !has_program)) {
        Some(program) => Ok([&line(&[program]), args].concat()),
        None if has_program => Ok(args.to_vec()),
        None => Err(format!(
            "a new container that runs the program of {image} is not modelled: the nodes of the cluster are those of \
             `--from` or `--brokers`"
        )),
    }
}

/// Returns true for a command that only keeps its container alive: `sleep infinity`, `tail -f /dev/null`, or a shell.
pub(super) fn only_waits(words: &[String]) -> bool {
    let words: Vec<&str> = words.iter().flat_map(|word| word.split_whitespace()).collect();
    let is_shell = |word: &str| is_shell(word) || word == "-c";
    let first = words.iter().position(|word| !is_shell(word));
    matches!(
        words[first.unwrap_or(words.len())..],
        [] | ["sleep", _] | ["tail", "-f", "/dev/null"]
    )
}

pub(super) fn is_shell(program: &str) -> bool {
    ["bash", "sh", "zsh", "ash", "dash"].contains(&sim_tools::command::program_name(program))
}
