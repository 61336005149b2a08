//! Draws one panel of the plot: the spread of one duration, or of a number of records.

use plotters::coord::Shift;
use plotters::prelude::{
    BindKeyPoints, ChartBuilder, Circle, Color, DrawingArea, DrawingAreaErrorKind, IntoFont, PathElement, RGBColor,
    Rectangle, SVGBackend, ShapeStyle, Text, TextStyle, WHITE,
};
use plotters::style::text_anchor::{HPos, Pos, VPos};
use scenarios::ask::grid::{Count, MeasuredRow, Metric, Spread};

use super::layout::{Arrangement, Layout, SERIES_MAX};
use super::scale::{Growth, LENGTH, Scale};

pub type Area<'a> = DrawingArea<SVGBackend<'a>, Shift>;
pub type Drawn<T = ()> = Result<T, DrawingAreaErrorKind<std::io::Error>>;

/// The palette of Okabe and Ito, which colour-blind readers can tell apart.
pub const COLOURS: [RGBColor; SERIES_MAX] = [
    RGBColor(0, 114, 178),
    RGBColor(213, 94, 0),
    RGBColor(0, 158, 115),
    RGBColor(204, 121, 167),
    RGBColor(230, 159, 0),
    RGBColor(86, 180, 233),
];
const INK: RGBColor = RGBColor(34, 34, 34);
const GRID: RGBColor = RGBColor(226, 226, 226);

/// The pixels above the plotting area of a panel, and those below it for the ticks.
pub const HEAD: u32 = 30;
pub const FOOT: u32 = 44;

/// Half the thickness of a box, in pixels.
const BOX_RADIUS: i32 = 4;

/// What a panel shows.
#[derive(Clone, Copy)]
pub enum Subject {
    Duration(Metric),
    Records(Count),
}

/// Returns the style of a text whose vertical middle is at its position. plotters writes a size about a fifth smaller.
pub fn font(size: u32, anchor: HPos) -> TextStyle<'static> {
    ("sans-serif", size)
        .into_font()
        .color(&INK)
        .pos(Pos::new(anchor, VPos::Center))
}

/// A panel with its axes. The marks are drawn in pixels, so that they have the same size in each panel.
pub struct Panel<'p, 'a> {
    root: &'p Area<'a>,
    arrangement: &'p Arrangement,
    values: Scale,
    /// The pixels of the lower left and the upper right corner of the plotting area.
    corners: [(i32, i32); 2],
}

impl<'p, 'a> Panel<'p, 'a> {
    pub fn draw(
        root: &'p Area<'a>,
        area: &Area<'a>,
        arrangement: &'p Arrangement,
        rows: &[MeasuredRow<'_>],
        subject: Subject,
    ) -> Drawn<Self> {
        match subject {
            Subject::Duration(metric) => {
                let spreads = Vec::from_iter(rows.iter().map(|row| row.summary.spread(metric)));
                let all = Vec::from_iter(spreads.iter().flatten().flat_map(Spread::quantiles));
                let growth = if metric == Metric::Latency {
                    Growth::Logarithmic
                } else {
                    Growth::Linear
                };

                let panel = Self::with_axes(
                    root,
                    area,
                    arrangement,
                    Scale::of_durations(&all, growth),
                    metric.title(),
                )?;
                panel.draw_spreads(&spreads, |lasted| panel.values.position_of(lasted))?;
                Ok(panel)
            }
            Subject::Records(count) => {
                let spreads = Vec::from_iter(rows.iter().map(|row| row.summary.spread_of_records(count)));
                let most = spreads.iter().flatten().map(|spread| spread.max).max().unwrap_or(0);
                let panel = Self::with_axes(root, area, arrangement, Scale::of_counts(most), count.title())?;
                panel.draw_spreads(&spreads, |records| panel.values.position(records as f64))?;
                Ok(panel)
            }
        }
    }

    fn with_axes(
        root: &'p Area<'a>,
        area: &Area<'a>,
        arrangement: &'p Arrangement,
        values: Scale,
        title: &str,
    ) -> Drawn<Self> {
        let with_growth = |name: &str, scale: &Scale| {
            let suffix = if scale.is_logarithmic() { " (log scale)" } else { "" };
            format!("{name}{suffix}")
        };
        let (across, upwards, left, key) = match &arrangement.layout {
            Layout::Rows(_) => (&values, &arrangement.scale, 0, String::new()),
            Layout::Series { key, .. } => (&arrangement.scale, &values, 54, with_growth(key, &arrangement.scale)),
        };
        let axis = |scale: &Scale| (0..LENGTH).with_key_points(scale.ticks.iter().map(|(at, _)| *at).collect());

        let mut chart = ChartBuilder::on(area)
            .margin_top(HEAD)
            .margin_right(26)
            .x_label_area_size(FOOT)
            .y_label_area_size(left)
            .build_cartesian_2d(axis(across), axis(upwards))?;
        chart
            .configure_mesh()
            .bold_line_style(GRID)
            .axis_style(INK.mix(0.6))
            .label_style(("sans-serif", 14).into_font().color(&INK))
            .x_label_formatter(&|position| across.label_at(*position))
            .y_label_formatter(&|position| upwards.label_at(*position))
            .x_desc(key)
            .draw()?;

        let corners = [(0, 0), (LENGTH, LENGTH)].map(|corner| chart.backend_coord(&corner));
        let above = (corners[0].0, corners[1].1 - 14);
        root.draw(&Text::new(with_growth(title, &values), above, font(17, HPos::Left)))?;
        Ok(Self {
            root,
            arrangement,
            values,
            corners,
        })
    }

    /// Returns the pixel for a position on the axis of the values in a row. `aside` moves it across that axis.
    pub fn pixel(&self, row: usize, value: i32, aside: i32) -> (i32, i32) {
        let [(left, bottom), (right, top)] = self.corners;
        let at = |x: i32, y: i32| (left + (right - left) * x / LENGTH, bottom + (top - bottom) * y / LENGTH);
        let (place, _) = self.arrangement.places[row];
        match self.arrangement.layout {
            Layout::Rows(_) => (at(value, place).0, at(value, place).1 + aside),
            Layout::Series { .. } => (at(place, value).0 + aside, at(place, value).1),
        }
    }

    fn colour(&self, row: usize) -> RGBColor {
        COLOURS[self.arrangement.places[row].1]
    }

    /// Connects the positions of the rows of each series.
    fn connect(&self, positions: &[Option<i32>]) -> Drawn {
        let Layout::Series { names, .. } = &self.arrangement.layout else {
            return Ok(());
        };
        for (series, colour) in COLOURS.iter().enumerate().take(names.len()) {
            let rows = (0..positions.len()).filter(|row| self.arrangement.places[*row].1 == series);
            let mut points = Vec::from_iter(rows.filter_map(|row| Some(self.pixel(row, positions[row]?, 0))));
            points.sort_unstable();
            self.root.draw(&PathElement::new(points, colour.stroke_width(2)))?;
        }
        Ok(())
    }

    fn draw_spreads<T: Copy>(&self, spreads: &[Option<Spread<T>>], position: impl Fn(T) -> i32) -> Drawn {
        let medians = spreads.iter().map(|spread| Some(position(spread.as_ref()?.median)));
        self.connect(&Vec::from_iter(medians))?;

        for (row, spread) in spreads.iter().enumerate() {
            let Some(spread) = spread else { continue };
            let at = |value, aside| self.pixel(row, position(value), aside);
            let colour = self.colour(row);

            self.root
                .draw(&PathElement::new([at(spread.min, 0), at(spread.max, 0)], colour))?;
            for end in [spread.min, spread.max] {
                self.root
                    .draw(&PathElement::new([at(end, -BOX_RADIUS), at(end, BOX_RADIUS)], colour))?;
            }
            self.draw_box(
                [at(spread.p25, -BOX_RADIUS), at(spread.p75, BOX_RADIUS)],
                colour.mix(0.45).filled(),
            )?;
            self.root.draw(&Circle::new(at(spread.p99, 0), 3, WHITE.filled()))?;
            self.root.draw(&Circle::new(at(spread.p99, 0), 3, colour))?;
            self.root.draw(&Circle::new(at(spread.median, 0), 4, colour.filled()))?;
        }
        Ok(())
    }

    fn draw_box(&self, [one, other]: [(i32, i32); 2], style: ShapeStyle) -> Drawn {
        let upper_left = (one.0.min(other.0), one.1.min(other.1));
        let lower_right = (one.0.max(other.0), one.1.max(other.1));
        self.root.draw(&Rectangle::new([upper_left, lower_right], style))
    }
}
