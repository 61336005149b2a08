//! Parses `exec` and `run` of Docker, Compose and Podman.

use super::call::{Destination, Wrapped, command_of, line, only_waits};
use super::options::Options;

/// The options without a value, of both verbs and of the words before them.
const SWITCHES: &str = "-i -t -d -T -P -q -D --interactive --tty --no-TTY --no-tty --detach --rm --init --privileged \
    --read-only --publish-all --no-deps --service-ports --use-aliases --quiet --quiet-pull --build --remove-orphans \
    --no-healthcheck --compatibility --verbose --debug";

/// Returns the command behind `exec` or `run`. Returns `None` for other verbs.
pub(super) fn unwrap(program: &str, args: &[String]) -> Option<Result<Wrapped, String>> {
    let (mut rest, mut is_compose) = (args, program.ends_with("-compose"));
    let verb = loop {
        let (word, behind) = Options::default().read(rest, SWITCHES).split_first()?;
        rest = behind;
        match word.as_str() {
            "compose" => is_compose = true,
            "container" => {}
            verb @ ("exec" | "run") => break verb,
            _ => return None,
        }
    };
    let mut options = Options::default();
    let Some((name, command)) = options.read(rest, SWITCHES).split_first() else {
        return Some(Err(format!("{program} {verb} names no container")));
    };
    let command = command.strip_prefix(&line(&["--"])[..]).unwrap_or(command);
    let wrapped = match verb {
        "exec" if command.is_empty() => Err(format!("{program} exec runs no command")),
        "exec" => Ok(Wrapped::new(Destination::Container(name.clone()), command)),
        _ => run(name, command, &options, is_compose),
    };
    Some(wrapped.map(|wrapped| Wrapped {
        variables: line(&options.values(&["-e", "--env"])),
        ..wrapped
    }))
}

/// `docker run IMAGE COMMAND`, `docker compose run SERVICE COMMAND`
fn run(image: &str, args: &[String], options: &Options<'_>, is_compose: bool) -> Result<Wrapped, String> {
    let mut words = command_of(image, options.value(&["--entrypoint"]), args)?;
    let is_detached = options.has_letter('d') || options.has("--detach");
    if is_detached && only_waits(&words) {
        words.clear();
    }
    let name = options.value(&["--name"]).or(is_compose.then_some(image));
    let destination = Destination::NewContainer(name.unwrap_or_default().to_owned());
    Ok(Wrapped {
        volumes: line(&options.values(&["-v", "--volume"])),
        ..Wrapped::new(destination, &words)
    })
}
