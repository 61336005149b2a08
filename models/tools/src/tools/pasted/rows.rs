//! Joins the lines of a row that a terminal has broken, and finds the text around the table.

use super::grid::Grid;
use super::row::{Kind, PARTS_MAX, PhysicalLine};
use super::row::{Piece, Row};

/// Returns the rows of all tables in a text, and all other lines that are not blank, in order.
pub(super) fn pieces(text: &str) -> Vec<Piece<'_>> {
    let numbered = (1..).zip(text.lines());
    let lines: Vec<PhysicalLine<'_>> = numbered.map(|(number, line)| PhysicalLine::new(number, line)).collect();
    let mut pieces = Vec::new();
    // The lines between two blank lines come from one terminal.
    let is_end = |line: &PhysicalLine<'_>| matches!(line.kind, Kind::Blank | Kind::Around);
    let (mut at, mut block) = (0, (0, 0));
    while let Some(line) = lines.get(at) {
        if let Some(grid) = Grid::of(line.source) {
            let rows = lines[at + 1..].iter().map(|line| (line.number, line.source));
            at += 1 + grid.read(line.number, rows, &mut pieces);
            continue;
        }
        if block.0 <= at {
            let own = lines[at..].iter().take_while(|line| !is_end(line));
            let (count, widest) = own.fold((0, 0), |(count, widest), line| (count + 1, line.width.max(widest)));
            block = (at + count.max(1), widest);
        }
        at += 1;
        match line.kind {
            Kind::Start => {
                let rest = lines[at..]
                    .iter()
                    .take_while(|line| matches!(line.kind, Kind::Rest | Kind::Blank));
                let rest: Vec<&PhysicalLine<'_>> = rest.filter(|line| line.kind == Kind::Rest).collect();
                let row = row(line, &rest, block.1);
                at = row.parts.last().map_or(at, |part| part.number);
                pieces.push(Piece::Row(row));
            }
            Kind::Blank => {}
            Kind::Rest | Kind::Around => pieces.push(Piece::Other(Row::of(line))),
        }
    }
    pieces
}

/// Joins the row that begins with `first` with as many of the next lines as possible.
///
/// A terminal breaks only lines that reach its last column. A row that cannot be parsed otherwise may continue after a
/// shorter line, too.
fn row<'t>(first: &PhysicalLine<'t>, rest: &[&PhysicalLine<'t>], width: usize) -> Row<'t> {
    let lines: Vec<&PhysicalLine<'t>> = [first].into_iter().chain(rest.iter().copied()).collect();
    let full = lines
        .windows(2)
        .take_while(|pair| pair[0].is_full(width, pair[1]))
        .count();
    let some = rest.len().min(PARTS_MAX);
    let counts = (full.saturating_sub(PARTS_MAX)..=full).rev().chain([0]);
    let mut tried = Vec::new();
    for count in counts.chain((1..=some).rev()) {
        let row = Row::joined(&lines[..=count]);
        if rest.is_empty() || row.is_valid() {
            return row;
        }
        tried.push(row);
    }
    // The row whose problem comes last has the most that can be understood.
    let furthest = tried
        .into_iter()
        .max_by_key(|row| (row.problem_start(), usize::MAX - row.parts.len()));
    furthest.expect("the first line alone was tried")
}
