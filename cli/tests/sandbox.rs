//! Tests that notes write no file of the host, and that each command ends within its budget.

use std::path::MAIN_SEPARATOR;
use std::process::Command;

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_shell::notes::commands;
use sim_shell::terminal::{Pause, Terminal};
use sim_shell::{Machine, Shell, ShellOutput};
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;

use crate::folder::{Folder, Ran, ran};
use crate::needs::{SHELL, has, has_shell};

/// Returns true if [`limited`] works. macOS refuses its limit of memory.
fn has_limits() -> bool {
    has("`ulimit -v` of Linux", cfg!(target_os = "linux")) && has_shell(&[])
}

/// Runs a line of a shell with 1 GiB of memory and 10 s of processor time. `$SIM` is the program.
fn limited(folder: &Folder, line: &str) -> Ran {
    let mut command = Command::new(SHELL);
    command.args(["-c", &format!("ulimit -v 1048576; ulimit -t 10; {line}")]);
    command.current_dir(folder.path()).env("LC_ALL", "C");
    command.env("SIM", env!("CARGO_BIN_EXE_sim")).env_remove("SIM_OUT");
    ran(command.output().expect("the system has a shell"))
}

fn run_notes(text: &str) -> Ran {
    let folder = Folder::new();
    folder.write("notes.sh", text);
    limited(&folder, "\"$SIM\" run notes.sh")
}

#[test]
fn notes_save_only_new_files_in_the_output_folder() {
    let folder = Folder::new();
    folder.write("important.txt", "mine\n");
    let notes = "```sh\necho gone > important.txt\nrm -rf important.txt\n.save important.txt\n```\n";
    folder.write("save.md", notes);
    let first = folder.line("run save.md");
    assert!(
        first
            .stderr
            .contains(&format!("saved as out{MAIN_SEPARATOR}important.txt")),
        "{}",
        first.stderr
    );
    assert!(folder.read("out/important.txt").starts_with("echo gone"));
    folder.write("save.md", notes.replace("gone", "other"));
    let second = folder.line("run save.md");
    assert!(
        second.code == 4 && second.stderr.contains("already exists"),
        "{}",
        second.stderr
    );

    let absolute = folder.path().join("absolute.sh");
    for name in [
        "../up.sh",
        "a/../../up.sh",
        "..",
        ".profile",
        &absolute.to_string_lossy(),
    ] {
        let ran = folder.sim(&["run", "tour", "--then", &format!(".save {name}")]);
        assert!(
            ran.code == 4 && ran.stderr.contains("without a folder"),
            "{name}: {}",
            ran.stderr
        );
    }
    assert_eq!(folder.files(), ["important.txt", "out/important.txt", "save.md"]);
    assert_eq!(folder.read("important.txt"), "mine\n");
}

#[test]
fn standard_input_replaces_no_file_and_follows_no_link() {
    if !has_limits() {
        return;
    }
    let folder = Folder::new();
    folder.write("important.txt", "mine\n");
    folder.write("hooks/keep", "");
    #[cfg(unix)]
    assert!(std::os::unix::fs::symlink("target", folder.path().join("link")).is_ok());
    for name in ["important.txt", "link", "hooks/new"] {
        let ran = limited(&folder, &format!("echo .save {name} | \"$SIM\" shell"));
        assert_eq!(ran.code, 4, "{name}: {}", ran.stderr);
    }
    assert_eq!(folder.read("important.txt"), "mine\n");
    assert!(
        ["target", "hooks/new"]
            .iter()
            .all(|name| !folder.path().join(name).exists())
    );
}

#[test]
fn loops_with_an_end_reach_it() {
    if !has_limits() {
        return;
    }
    let ran = run_notes(
        "kafka-topics --create --topic t
i=0; while [ $i -lt 2000 ]; do echo m$i; i=$((i+1)); done | kafka-console-producer --topic t
kafka-get-offsets --topic t
n=0; while true; do n=$((n+1)); [ $n -ge 10 ] && break; done; echo \"n=$n\"
check() { if [ $n -ge 20 ]; then exit; fi; }; (while :; do n=$((n+1)); check; done); echo \"n=$n\"
printf '%100000s' x | wc -c
",
    );
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    for line in ["t:0:2000", "n=10", "n=20", "100000"] {
        assert!(
            ran.stdout.lines().any(|printed| printed == line),
            "{line}: {}",
            ran.stdout
        );
    }
}

/// Checks that each line is refused with these words, and that the next command runs.
#[track_caller]
fn check_refused(lines: &[(&str, &str)]) {
    if !has_limits() {
        return;
    }
    for (line, words) in lines {
        let ran = run_notes(&format!("{line}\necho next\n"));
        let begin: String = line.chars().take(80).collect();
        let refusal = ran.stdout.lines().rfind(|line| line.starts_with("sim: "));
        assert_eq!(ran.code, 1, "{begin}: {}", ran.stderr);
        assert!(refusal.is_some_and(|why| why.contains(words)), "{begin}: {refusal:?}");
        assert!(ran.stdout.ends_with("\nnext\n"), "{begin}");
    }
}

fn nested(open: &str, inside: &str, close: &str, depth: usize) -> String {
    format!("{}{inside}{}", open.repeat(depth), close.repeat(depth))
}

#[test]
fn deep_commands_are_refused() {
    check_refused(&[
        (&nested("(", "echo a", "", 28), "nesting"),
        (&nested("if true; then ", "echo a", "; fi", 1_000), "nesting"),
        (&nested("case a in a) ", "echo a", " ;; esac", 30), "nesting"),
        (&nested("echo $(", "a", ")", 5_000), "substitutions"),
        (&nested("echo \"$(", "a", ")\"", 30), "nesting"),
        (&format!("echo {}", nested("${a[", "0", "]}", 12)), "nesting"),
        (&format!("echo {}", nested("{", "a,", "", 40)), "nesting"),
        (&format!("cat <<E\n{}\nE", "$( ')' ".repeat(40)), "nesting"),
        (&format!("[[ {} a ]]", "! ".repeat(20_000)), "operators"),
        (&format!("let {}1", "1+".repeat(20_000)), "operators"),
        (&format!("test {} a", "! ".repeat(20_000)), "words"),
        (&format!("p='{}'; [[ a == $p ]]", "+(".repeat(40)), "groups"),
        ("eval \"cat <<'' x\"", "no file x"),
        ("f() { f; f; }; f", "scripts"),
        ("x='eval $x'; eval $x", "levels"),
        ("echo 'source a' > a; source a", "levels"),
    ]);
}

#[test]
fn large_texts_are_refused() {
    let with_wide = |line: &str| format!("x=$(printf '%50000s'); {line}");
    check_refused(&[
        ("x=aaaaaaaaaa; for i in $(seq 40); do x=$x$x; done", "bytes"),
        ("echo a > f; for i in $(seq 40); do cat f f >> f; done", "bytes"),
        ("f() { f \"$1$1$1$1\"; }; f aaaaaaaa", "bytes"),
        ("echo {99999999999999999999..20}", "too large"),
        ("echo ~99999999999999999999", "too large"),
        ("echo a 99999999999>f", "no stream"),
        ("echo {-9223372036854775807..9223372036854775807}", "words"),
        ("echo {1..999}{1..999}", "words"),
        (
            "printf '%200001s' | sed 's/ /x/g' | grep -o x | kafka-console-producer --topic t",
            "records of",
        ),
        ("seq 99999999999", "numbers"),
        ("printf '%99999999999999999999s'", "bytes"),
        ("echo a | grep -E '((a{999}){999}){999}'", "pattern"),
        (&with_wide("echo \"${x// /$x}\""), "bytes"),
        (&with_wide("echo \"$x\" | sed \"s/ /$x/g\""), "bytes"),
        (&with_wide("echo \"{1..9}\" \"$x\"{1..999}"), "bytes"),
        (&with_wide("for i in {1..999}; do export \"v$i=$x\"; done"), "variables"),
    ]);
}

#[test]
fn a_limit_that_ends_a_loop_fails_the_notes() {
    // The long text uses up the steps in a few rounds.
    let with_wide = |line: &str| format!("x=$(printf '%900000s'); {line}");
    check_refused(&[
        (&with_wide("for ((; ;)); do y=$x; done"), "steps"),
        (&with_wide("while true; do [ -z \"$x\" ] && break; done"), "steps"),
        (&with_wide("while read a <<< \"$x\"; do :; done"), "steps"),
    ]);
}

/// A cluster with a defect.
struct Broken;

impl Machine for Broken {
    fn execute(&mut self, _: &sim_tools::command::Command) -> Result<ToolOutput, String> {
        panic!("broken invariant")
    }

    fn own(&mut self, _: &[String]) -> Result<ToolOutput, String> {
        Ok(ToolOutput::default())
    }

    fn runs(&self, _: NodeId) -> bool {
        true
    }

    fn time(&self) -> i64 {
        0
    }

    fn background(&mut self) -> Vec<String> {
        Vec::new()
    }
}

fn scenario() -> Scenario {
    Scenario::new("sandbox", Control::kraft([101]), 1..=3)
}

fn run_all(shell: &mut Shell, machine: &mut dyn Machine, text: &str) -> Vec<ShellOutput> {
    commands(text, false)
        .iter()
        .map(|entered| shell.run(entered, machine))
        .collect()
}

#[test]
fn a_panic_ends_only_its_command() {
    let text = "x=kept; f() { kafka-topics --list; }; f argument\necho $x $#";
    let outputs = run_all(&mut Shell::new(&scenario(), |_| None), &mut Broken, text);
    assert!(!outputs[0].is_understood);
    assert_eq!(
        outputs[0].lines,
        ["sim: a defect of the simulator has ended the command: broken invariant"]
    );
    assert_eq!(outputs[1].lines, ["kept 0"]);
}

/// Lines that the fuzz changes.
const LINES: &str = r#"for i in {1..3} $(seq 1 2 5); do echo "m$((i * 2 + x++))" ${x:1:2} ${x%%a*} ~1; done | sort -k1 -n
if [ 1 -lt 2 -a \( a \) ] && [[ a =~ ^(a|b){2}$ ]]; then printf '%05d %-8s\n' 1 é; fi 2>&1 > f
case a in a|b) echo ${y:-z} ${y//a/b} ;; esac | cut -d a -f 1-2 | tr a-z A-Z
echo '{"a":[1,2]}' | jq .a[1] | awk -F: 'NR>0 {n += $1} END {print n}' | sed -n 1,2p
f() { shift 1; let x=1/1; return 1; }; f 1 | grep -A 1 -B 1 -o a | sed 's/\(a\)/\1/g' | head -c 1
echo a b | xargs -n 1 -I {} bash -c "echo {} `date +%s`" | tail -n +1 | uniq -c
cat <<< a; read a b <<< $'a\tb'; alias k='echo 1'; k 1
kafka-topics --create --topic t --partitions 1 --replication-factor 3 --config retention.ms=1
seq 3 | timeout 1 kafka-console-producer --topic t --bootstrap-server localhost:9092; .produce t-0 a; .consume t-0
docker exec -it kafka1 kafka-get-offsets --topic t --time -1; docker stop -t 1 kafka2; kill -9 $(pgrep -f server-3.properties)
.slow kafka1 kafka2 200ms; sleep 1; pgrep -f kafka; ls kafka-1"#;

/// Texts that the fuzz inserts, between spaces.
const PIECES: &str = r#"( ) (( )) { } [ ] [[ ]] $( ${ $(( $[ ` ' " \ $ ; & | < > << <<- '' .. , # ! ~ * ? % - -- = : / é 한 $x $@ do done fi eval"#;
const NUMBERS: [&str; 8] = [
    "0",
    "-1",
    "7",
    "4294967296",
    "9223372036854775807",
    "-9223372036854775808",
    "18446744073709551615",
    "99999999999999999999",
];

#[test]
fn no_changed_line_panics() {
    let (lines, pieces): (Vec<&str>, Vec<&str>) = (LINES.lines().collect(), PIECES.split_whitespace().collect());
    let mut random = ChaCha8Rng::seed_from_u64(60);
    let mut below = |count: usize| random.next_u32() as usize % count;
    let terminal = Terminal::open(scenario(), 0, Pause::No).expect("the scenario is valid");
    let run = |line: &str| run_all(&mut Shell::new(&scenario(), |_| None), &mut terminal.clone(), line);
    for output in lines.iter().flat_map(|line| run(line)) {
        assert!(output.is_understood, "{:?}", output.lines);
    }
    let (mut understood, mut refused) = (0, 0);
    for _ in 0..1_000 {
        let mut line: Vec<char> = lines[below(lines.len())].chars().collect();
        for _ in 0..=below(2) {
            let at = below(line.len());
            // Half of the changes replace a digit, which keeps the syntax, so that the command runs.
            let digit = (at..line.len()).find(|at| line[*at].is_ascii_digit());
            let (place, piece) = match digit.filter(|_| below(2) == 0) {
                Some(at) => (at..at + 1, NUMBERS[below(NUMBERS.len())].to_owned()),
                None => (
                    at..line.len().min(at + below(3)),
                    pieces[below(pieces.len())].repeat([1, 1, 1, 2, 40][below(5)]),
                ),
            };
            line.splice(place, piece.chars());
        }
        let line: String = line.into_iter().collect();
        for output in run(&line) {
            let defect = output
                .lines
                .iter()
                .find(|line| line.contains("a defect of the simulator"));
            assert_eq!(defect, None, "{line}");
            *(if output.is_understood {
                &mut understood
            } else {
                &mut refused
            }) += 1;
        }
    }
    assert!(understood > 100 && refused > 100, "{understood} {refused}");
}
