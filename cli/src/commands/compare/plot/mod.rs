//! Draws the table of `sim compare --runs` as an SVG picture, with one panel for each duration and number of records.

mod layout;
mod panel;
mod scale;

use plotters::prelude::{Circle, Color, IntoDrawingArea, PathElement, SVGBackend, Text, WHITE};
use plotters::style::text_anchor::HPos;
use scenarios::ask::grid::{Count, GridFindings, MeasuredRow};
use sim_text::input::wrap;

use layout::{Arrangement, Layout};
use panel::{Area, COLOURS, Drawn, FOOT, HEAD, Panel, Subject, font};

/// The last line of each plot, by which a later call knows that it may replace the file.
const SIGNATURE: &str = "<!-- sim compare: plot -->\n";

const PANELS_IN_LINE: usize = 3;

// All sizes are in pixels.
const MARGIN: u32 = 16;
const LINE_HEIGHT: u32 = 18;
const LABEL_LINE_HEIGHT: u32 = 13;
const WIDTH_MIN: u32 = 640;

/// A generous width of a letter. There is no font to measure, because the viewer of the picture chooses it.
const LETTER_WIDTH: f64 = 6.6;

pub fn is_plot(text: &str) -> bool {
    text.ends_with(SIGNATURE)
}

pub fn svg(findings: &GridFindings<'_>) -> String {
    let picture = Picture::of(findings);
    let mut text = String::new();
    let root = SVGBackend::with_string(&mut text, picture.size()).into_drawing_area();
    picture.draw(&root).expect("drawing into a string cannot fail");
    drop(root);
    text + SIGNATURE
}

/// The parts of the picture, with their sizes.
struct Picture<'p> {
    rows: &'p [MeasuredRow<'p>],
    arrangement: Arrangement,
    subjects: Vec<Subject>,
    title: String,
    /// The sentences below the title, already wrapped.
    captions: Vec<String>,
    width: u32,
    labels_width: u32,
    panel_size: (u32, u32),
    columns: usize,
}

impl<'p> Picture<'p> {
    fn of(findings: &'p GridFindings<'p>) -> Self {
        let rows = &findings.rows[..];
        let mut subjects = Vec::from_iter(findings.metrics().into_iter().map(Subject::Duration));
        if rows.iter().any(|row| row.summary.records.acknowledged > 0) {
            subjects.push(Subject::Records(Count::Lost));
        }
        if rows.iter().any(|row| row.summary.records.failed > 0) {
            subjects.push(Subject::Records(Count::Failed));
        }

        let arrangement = Arrangement::of(rows);
        let (labels_width, panel_size) = match &arrangement.layout {
            Layout::Rows(labels) => {
                let letters = labels
                    .iter()
                    .flatten()
                    .map(|line| line.chars().count())
                    .max()
                    .unwrap_or(0);
                let row_height = labels[0].len() as u32 * LABEL_LINE_HEIGHT + 12;
                let height = HEAD + FOOT + labels.len() as u32 * row_height;
                ((letters as f64 * LETTER_WIDTH) as u32 + 12, (270, height))
            }
            Layout::Series { .. } => (0, (330, 290)),
        };
        let columns = subjects.len().div_ceil(subjects.len().div_ceil(PANELS_IN_LINE));
        let width = WIDTH_MIN.max(2 * MARGIN + labels_width + columns as u32 * panel_size.0);

        let captions = [
            findings.cluster(),
            "dot: median; box: the middle half; ring: 99th percentile; line: minimum to maximum".to_owned(),
            format!("the durations count {}", findings.counts()),
        ];
        let letters = (f64::from(width - 2 * MARGIN) / LETTER_WIDTH) as usize;
        Self {
            rows,
            arrangement,
            subjects,
            title: findings.title(),
            captions: captions.iter().flat_map(|text| wrap::lines(text, letters)).collect(),
            width,
            labels_width,
            panel_size,
            columns,
        }
    }

    /// Returns the names of the series, if there are several.
    fn legend(&self) -> &[String] {
        match &self.arrangement.layout {
            Layout::Series { names, .. } if names.len() > 1 => names,
            Layout::Series { .. } | Layout::Rows(_) => &[],
        }
    }

    fn head_height(&self) -> u32 {
        2 * MARGIN + (1 + self.captions.len() + self.legend().len()) as u32 * LINE_HEIGHT
    }

    fn size(&self) -> (u32, u32) {
        let lines = self.subjects.len().div_ceil(self.columns) as u32;
        (
            self.width,
            self.head_height() + lines * (self.panel_size.1 + MARGIN / 2),
        )
    }

    fn draw(&self, root: &Area<'_>) -> Drawn {
        root.fill(&WHITE)?;
        self.draw_head(root)?;

        for (position, subject) in self.subjects.iter().enumerate() {
            let (line, column) = ((position / self.columns) as u32, (position % self.columns) as u32);
            let left = MARGIN + self.labels_width + column * self.panel_size.0;
            let top = self.head_height() + line * (self.panel_size.1 + MARGIN / 2);
            let area = root.clone().shrink((left, top), self.panel_size);
            let panel = Panel::draw(root, &area, &self.arrangement, self.rows, *subject)?;
            if let (Layout::Rows(labels), 0) = (&self.arrangement.layout, column) {
                draw_labels(root, &panel, labels)?;
            }
        }
        root.present()
    }

    fn draw_head(&self, root: &Area<'_>) -> Drawn {
        let left = MARGIN as i32;
        root.draw(&Text::new(self.title.as_str(), (left, left + 4), font(21, HPos::Left)))?;

        let mut heights = (1..).map(|line| (MARGIN + 10 + line * LINE_HEIGHT) as i32);
        for (caption, y) in self.captions.iter().zip(&mut heights) {
            root.draw(&Text::new(caption.as_str(), (left, y), font(15, HPos::Left)))?;
        }
        for ((name, colour), y) in self.legend().iter().zip(COLOURS).zip(heights) {
            root.draw(&PathElement::new([(left, y), (left + 24, y)], colour.stroke_width(2)))?;
            root.draw(&Circle::new((left + 12, y), 4, colour.filled()))?;
            root.draw(&Text::new(name.as_str(), (left + 32, y), font(15, HPos::Left)))?;
        }
        Ok(())
    }
}

/// Writes the label of each row to the left of a panel.
fn draw_labels(root: &Area<'_>, panel: &Panel<'_, '_>, labels: &[Vec<String>]) -> Drawn {
    for (row, lines) in labels.iter().enumerate() {
        for (number, line) in lines.iter().enumerate() {
            let aside = (2 * number as i32 + 1 - lines.len() as i32) * LABEL_LINE_HEIGHT as i32 / 2;
            let (x, y) = panel.pixel(row, 0, aside);
            root.draw(&Text::new(line.as_str(), (x - 10, y), font(14, HPos::Right)))?;
        }
    }
    Ok(())
}
