//! Wraps text to the width of the terminal.

use crate::input::wrap::{columns, lines};

/// Minimum width of a wrapped cell. A cell with less space moves to the next line.
const COLUMNS_MIN: usize = 24;
/// Minimum words of a cell that is prose.
const WORDS_MIN: usize = 4;
/// Indentation of a cell on a line of its own.
const INDENT: usize = 4;

/// Wraps each line that is wider than `width`. Cells are two or more spaces apart, and continue below themselves. Commands,
/// drawings, and rows without prose stay whole.
pub fn wrap(text: &str, width: usize) -> String {
    let lines: Vec<&str> = text.split('\n').collect();
    let (mut wrapped, mut at) = (Vec::new(), 0);
    while at < lines.len() {
        let block = &lines[at..][..block(&lines[at..])];
        at += block.len();
        if block.iter().all(|line| columns(line) <= width) || is_drawn(block[0]) {
            wrapped.extend(block.iter().map(|line| (*line).to_owned()));
            continue;
        }
        let mut cells = cells(block[0]);
        if let Some(last) = cells.last_mut() {
            block[1..]
                .iter()
                .for_each(|line| last.text += &format!(" {}", line.trim_start()));
        }
        let has_prose = cells.iter().any(|cell| is_prose(&cell.text));
        wrapped.push(if has_prose {
            arrange_cells(&cells, width)
        } else {
            block[0].to_owned()
        });
    }
    wrapped.join("\n")
}

/// Returns the number of lines of the first row. Prose in its last column may continue below itself.
fn block(lines: &[&str]) -> usize {
    match cells(lines[0]).as_slice() {
        [_, .., last] if is_prose(&last.text) => {
            let continues = |line: &&&str| leading_spaces(line) == last.start && cells(line).len() == 1;
            1 + lines[1..].iter().take_while(continues).count()
        }
        _ => 1,
    }
}

/// Returns a row of a list whose last cell is a sentence. The sentence has a line of its own.
pub fn stacked(row: &[String], width: usize) -> String {
    let Some((sentence, cells)) = row.split_last() else {
        return String::new();
    };
    let (mut out, mut used) = (String::new(), 0);
    for cell in cells.iter().filter(|cell| !cell.is_empty()) {
        if used > 0 && used + 2 + columns(cell) > width {
            out += &format!("\n{:INDENT$}{cell}", "");
            used = INDENT + columns(cell);
        } else {
            let gap = if used > 0 { "  " } else { "" };
            out += &format!("{gap}{cell}");
            used += gap.len() + columns(cell);
        }
    }
    format!("{out}\n{:INDENT$}{}", "", sentence.trim_start())
}

/// A part of a line between gaps of two or more spaces.
struct Cell {
    /// Its first column.
    start: usize,
    text: String,
}

fn cells(line: &str) -> Vec<Cell> {
    let mut cells = Vec::new();
    let mut at = leading_spaces(line);
    while at < line.len() {
        let rest = &line[at..];
        let end = rest.find("  ").unwrap_or(rest.len());
        cells.push(Cell {
            start: columns(&line[..at]),
            text: rest[..end].to_owned(),
        });
        at += end + leading_spaces(&rest[end..]);
    }
    cells
}

/// Places cells in their columns if they fit there, and else on the next line.
fn arrange_cells(cells: &[Cell], width: usize) -> String {
    let (mut out, mut used) = (String::new(), 0);
    let prose = cells.iter().find(|cell| is_prose(&cell.text));
    let first_prose = prose.map_or(0, |cell| cell.start);
    for (at, cell) in cells.iter().enumerate() {
        let size = columns(&cell.text);
        let fits = cell.start + size <= width;
        let can_wrap = is_prose(&cell.text) && cell.start + COLUMNS_MIN <= width;
        let start = if cell.start >= used && (fits || can_wrap) {
            out += &" ".repeat(cell.start - used);
            cell.start
        } else if at == 0 {
            let start = width.saturating_sub(size).max(INDENT);
            out += &" ".repeat(start);
            start
        } else {
            let below_prose = first_prose < cell.start && first_prose + COLUMNS_MIN <= width;
            let start = if below_prose {
                first_prose
            } else {
                cells[0].start + INDENT
            };
            out += &format!("\n{:start$}", "");
            start
        };
        used = push_wrapped(&mut out, &cell.text, start, width);
    }
    out
}

/// Appends words from the column `indent` on, and returns the column of their end.
fn push_wrapped(out: &mut String, text: &str, indent: usize, width: usize) -> usize {
    let lines = lines(text, width.saturating_sub(indent));
    *out += &lines.join(&format!("\n{:indent$}", ""));
    indent + lines.last().map_or(0, |line| columns(line))
}

/// Whether a cell is a sentence, and not a command or a log.
fn is_prose(cell: &str) -> bool {
    let is_command = cell.starts_with("sim ") || cell.starts_with("$ ");
    !is_command && !cell.starts_with('|') && cell.split(' ').count() >= WORDS_MIN
}

/// Whether a line is a drawing, a table of Kafka's tools, or an excerpt of a file with its line number.
fn is_drawn(line: &str) -> bool {
    let line = plain(line);
    let margin = |letter: char| letter == ' ' || letter.is_ascii_digit();
    let is_excerpt = line.trim_start_matches(margin).starts_with('|');
    is_excerpt || line.contains(|letter| matches!(letter, '\t' | '\u{2500}'..='\u{259f}'))
}

fn leading_spaces(text: &str) -> usize {
    text.len() - text.trim_start_matches(' ').len()
}

/// Returns a text without its colours.
fn plain(text: &str) -> String {
    let (mut rest, mut plain) = (text, String::new());
    while let Some((before, after)) = rest.split_once("\x1b[") {
        plain += before;
        rest = after.split_once('m').map_or("", |(_, after)| after);
    }
    plain + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, width: usize, expected: &str) {
        assert_eq!(wrap(text, width), expected);
    }

    #[test]
    fn prose_is_wrapped_at_spaces() {
        check("one two three four five six\n", 24, "one two three four five\nsix\n");
        check("one two three\nfour\n", 24, "one two three\nfour\n");
        check("리더 리더 리더 리더 리더 리더", 24, "리더 리더 리더 리더 리더\n리더");
    }

    #[test]
    fn the_last_column_of_a_table_is_wrapped_below_itself() {
        check(
            "  a   one two three four five six\n  b   one\n",
            30,
            "  a   one two three four five\n      six\n  b   one\n",
        );
    }

    #[test]
    fn text_that_was_wrapped_at_a_larger_width_is_joined() {
        check(
            " cut  one two three four five six\n      seven eight\n next\n",
            30,
            " cut  one two three four five\n      six seven eight\n next\n",
        );
        check(
            " cut  one two three four\n      five six seven eight nine\n      ten\n",
            30,
            " cut  one two three four five\n      six seven eight nine ten\n",
        );
    }

    #[test]
    fn commands_numbers_and_drawings_stay_whole() {
        for line in [
            "  replay      sim replay out/a.trace.ron --diff",
            "  kraft-4.4         none found         -       145,725",
            "  broker 1 L  |m1 e0|m2 e0|m3 e0|m4 e0|",
            "12 |  a line of a file with many words",
        ] {
            check(line, 32, line);
        }
    }

    #[test]
    fn a_cell_without_enough_space_moves_to_the_next_line() {
        check(
            "10  broker 1 applies the ISR   <- m1 is committed",
            40,
            "10  broker 1 applies the ISR\n    <- m1 is committed",
        );
        check(
            "  kip-101  LOST   19 -> 12   m1 at offset 0, acknowledged",
            40,
            "  kip-101  LOST   19 -> 12\n      m1 at offset 0, acknowledged",
        );
        check(
            &format!("{:30}leader 1 -> 2, ISR 2", ""),
            40,
            &format!("{:20}leader 1 -> 2, ISR 2", ""),
        );
    }

    #[test]
    fn commands_in_backticks_and_arrows_are_not_split() {
        check(
            "one two three `sim list samplers`",
            24,
            "one two three\n`sim list samplers`",
        );
        check("leader and epoch of it 0 -> 1", 26, "leader and epoch of it\n0 -> 1");
    }

    #[test]
    fn the_sentence_of_a_narrow_list_has_its_own_line() {
        let row = ["truncation", "end-of-epoch", "", "KIP-101", "How it works."].map(str::to_owned);
        assert_eq!(
            stacked(&row, 80),
            "truncation  end-of-epoch  KIP-101\n    How it works."
        );
        assert_eq!(
            stacked(&row, 26),
            "truncation  end-of-epoch\n    KIP-101\n    How it works."
        );
    }

    #[test]
    fn colours_have_no_width() {
        let line = "\x1b[1mone two\x1b[0m three four five";
        check(line, 24, line);
    }
}
