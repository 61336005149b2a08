//! Tests `sim completions` and `sim man`, and that `sim` works in an empty folder.

use crate::folder::Folder;

#[test]
fn each_shell_gets_a_script_that_completes_all_commands() {
    let folder = Folder::new();
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let ran = folder.line(&format!("completions {shell}"));
        assert_eq!((ran.code, ran.stderr.as_str()), (0, ""), "{shell}");
        let has_values = !["elvish", "powershell"].contains(&shell);
        let values = ["kraft-4.4", "no-committed-loss"].into_iter().filter(|_| has_values);
        for word in ["explore", "completions", "keep-going"].into_iter().chain(values) {
            assert!(ran.stdout.contains(word), "{shell} has no {word}");
        }
    }
}

#[test]
fn the_manual_has_a_page_for_each_command() {
    let folder = Folder::new();
    let all = folder.line("man").stdout;
    assert!(all.starts_with(".ie") && all.contains(".TH sim 1"), "{all}");
    let page = folder.line("man explore").stdout;
    assert!(page.contains(".TH sim-explore 1"), "{page}");
    assert!(
        page.contains("Sampling strategy") && page.contains("faults crash=1"),
        "{page}"
    );
    let unknown = folder.line("man exlore");
    assert_eq!(unknown.code, 2);
    assert!(unknown.stderr.contains("did you mean `explore`?"), "{}", unknown.stderr);
}

#[test]
fn built_in_recordings_are_compared_in_an_empty_folder() {
    let folder = Folder::new();
    let ran = folder.line("conform placement-kraft-4.3");
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    assert!(ran.stdout.contains("cells 94   equal 94"), "{}", ran.stdout);
    let unknown = folder.line("conform placement-kraft-4.2");
    assert_eq!(unknown.code, 4);
    assert!(
        unknown.stderr.contains("did you mean `placement-kraft-4.3`?"),
        "{}",
        unknown.stderr
    );
}
