//! Byte-order marks, UTF-16, line ends and odd spaces do not change the text of a file.

use sim_text::encoding::{decode, plain, ron};
use sim_text::input::diagnostic::Kind;

fn utf16_bytes(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    let marked = format!("\u{feff}{text}");
    marked.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn each_way_to_save_a_text_gives_the_same_characters() {
    let text = "(a: \"브로커\")\n// 𝄞\n";
    let windows = text.replace('\n', "\r\n");
    for bytes in [
        text.as_bytes().to_vec(),
        windows.clone().into_bytes(),
        format!("\u{feff}{windows}").into_bytes(),
        utf16_bytes(&windows, u16::to_le_bytes),
        utf16_bytes(text, u16::to_be_bytes),
    ] {
        assert_eq!(decode("x", Kind::Io, &bytes).as_deref(), Ok(text));
    }
}

#[test]
fn line_ends_of_old_editors_and_colour_codes_of_terminals_are_removed() {
    let read = |text: &str| decode("x", Kind::Io, text.as_bytes()).expect("this is UTF-8");
    assert_eq!(read("a\rb\r\rc\r\nd\r\r\ne"), "a\nb\n\nc\nd\ne");
    assert_eq!(read("\u{1b}[1;32mIsr: 1\u{1b}[0m\u{1b}[K\n"), "Isr: 1\n");
    assert_eq!(read("\u{1b}]0;title\u{7}"), "\u{1b}]0;title\u{7}");
}

#[test]
fn only_spaces_outside_of_quotes_and_comments_change() {
    let text = "(a:\u{a0}\"x\u{a0}“y”\",\u{3000}b: r#\"\u{a0}\"#, // ，\u{a0}\n)";
    let read = ron("x", Kind::Scenario, text);
    assert_eq!(
        read.as_deref(),
        Ok("(a: \"x\u{a0}“y”\", b: r#\"\u{a0}\"#, // ，\u{a0}\n)")
    );
    assert_eq!(plain("\u{feff}a\u{a0}b"), "a b");
}

#[test]
fn a_typographic_sign_is_named_with_the_plain_one() {
    let refused = |text| ron("x.ron", Kind::Scenario, text).map_err(|problem| problem.to_string());
    let expected = "error[scenario]: `“` is a typographic quote\n --> x.ron:2:4\n  |\n2 | a: “b”)\n  |    ^\n  \
                    = help: write `\"`\n  = note: the file has 2 such signs\n";
    assert_eq!(refused("(\na: “b”)"), Err(expected.to_owned()));
    let expected = "error[scenario]: `，` is a full-width comma\n --> x.ron:1:6\n  |\n1 | (a: 1， b: 2)\n  |      ^^\n  \
                    = help: write `,`\n";
    assert_eq!(refused("(a: 1， b: 2)"), Err(expected.to_owned()));
}
