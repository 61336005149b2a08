//! Decides where each row of a grid stands in a panel: below the previous one, or along the axis of a numeric setting.

use std::collections::BTreeSet;

use scenarios::ask::grid::MeasuredRow;
use sim_core::words::joined;

use super::scale::{LENGTH, Scale};

/// More series than this cannot be told apart by their colours.
pub const SERIES_MAX: usize = 6;

/// A longer label loses its middle.
const LABEL_LENGTH_MAX: usize = 52;

/// The distance between the marks of two series at the same value of the setting.
const SERIES_OFFSET: i32 = LENGTH / 36;

pub enum Layout {
    /// The durations run from left to right, and each row has its label on the left, with one line for each varied key.
    Rows(Vec<Vec<String>>),
    /// The durations run upwards, over the values of this key. Each combination of the other keys is one of the named series.
    Series { key: String, names: Vec<String> },
}

/// The rows of a grid in a panel.
pub struct Arrangement {
    pub layout: Layout,
    /// The axis along which the rows stand.
    pub scale: Scale,
    /// The position of each row on that axis, and the number of its series.
    pub places: Vec<(i32, usize)>,
}

impl Arrangement {
    pub fn of(rows: &[MeasuredRow<'_>]) -> Self {
        let keys = 0..rows[0].variant.values.len();
        let candidates = keys.filter_map(|position| Self::over_key(rows, position));
        let best = candidates.max_by_key(|(values, _)| *values);
        best.map_or_else(|| Self::in_rows(rows), |(_, arrangement)| arrangement)
    }

    /// The last key changes fastest, so it gets the colours.
    fn in_rows(rows: &[MeasuredRow<'_>]) -> Self {
        let label = |row: &MeasuredRow<'_>| match &row.variant.values[..] {
            [] => vec![shortened(&row.variant.name())],
            values => Vec::from_iter(values.iter().map(|(key, value)| shortened(&format!("{key}={value}")))),
        };
        let last_values = BTreeSet::from_iter(rows.iter().map(|row| row.variant.values.last()));
        let colours = if last_values.len() <= SERIES_MAX {
            last_values.len()
        } else {
            1
        };

        let scale = Scale::of_rows(rows.len());
        Self {
            layout: Layout::Rows(rows.iter().map(label).collect()),
            places: Vec::from_iter((0..rows.len()).map(|row| (scale.position(row as f64), row % colours))),
            scale,
        }
    }

    /// Returns the number of values of a key and the series over them, if the values are numbers that can show a trend.
    fn over_key(rows: &[MeasuredRow<'_>], position: usize) -> Option<(usize, Self)> {
        let key = &rows[0].variant.values[position].0;
        let numbers = rows.iter().map(|row| row.variant.values[position].1.parse().ok());
        let numbers: Vec<u64> = numbers.collect::<Option<_>>()?;
        let values = Vec::from_iter(BTreeSet::from_iter(numbers.iter().copied()));
        let is_size = matches!(key.as_str(), "partitions" | "brokers");
        if values.len() < if is_size { 2 } else { 3 } {
            return None;
        }

        let name_of = |row: &MeasuredRow<'_>| {
            let others = row.variant.values.iter().filter(|(other, _)| other != key);
            joined(others.map(|(key, value)| format!("{key}={value}")), ", ")
        };
        let mut names: Vec<String> = Vec::new();
        let mut series = Vec::new();
        for name in rows.iter().map(name_of) {
            series.push(names.iter().position(|known| *known == name).unwrap_or(names.len()));
            if !names.contains(&name) {
                names.push(name);
            }
        }
        if names.len() > SERIES_MAX {
            return None;
        }

        let scale = Scale::of_setting(&values);
        let offset = |series: usize| (2 * series as i32 + 1 - names.len() as i32) * SERIES_OFFSET / 2;
        let places = numbers.iter().zip(series);
        let places =
            Vec::from_iter(places.map(|(number, series)| (scale.position(*number as f64) + offset(series), series)));
        let layout = Layout::Series {
            key: key.clone(),
            names,
        };
        Some((values.len(), Self { layout, scale, places }))
    }
}

fn shortened(label: &str) -> String {
    let letters = Vec::from_iter(label.chars());
    if letters.len() <= LABEL_LENGTH_MAX {
        return label.to_owned();
    }
    let (start, end) = (
        &letters[..LABEL_LENGTH_MAX / 2],
        &letters[letters.len() - LABEL_LENGTH_MAX / 2..],
    );
    format!("{}…{}", String::from_iter(start), String::from_iter(end))
}
