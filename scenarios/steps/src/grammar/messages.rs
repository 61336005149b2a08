//! Reads the phrase for a request or a response, such as "a Fetch from broker 2 with offset 1" or "that request".

use sim_explain::stream::{API_NAMES, Field};

use super::context::{Cast, Story};
use super::phrases::{self, Found};
use super::words::Word;
use crate::pattern::{Api, MessagePattern};

/// Other names of requests in Kafka's releases and tickets.
const ALIASES: [(&str, &str); 3] = [
    ("alterisr", "AlterPartition"),
    ("offsetforleaderepoch", "OffsetsForLeaderEpoch"),
    ("listoffset", "ListOffsets"),
];

/// The words for the fields with a number, and the names of these fields in the stream.
const NUMBERED: [(&[&str], &str); 6] = [
    (&["end", "offset"], "end_offset"),
    (&["high", "watermark"], "high_watermark"),
    (&["hw"], "high_watermark"),
    (&["leader", "epoch"], "epoch"),
    (&["epoch"], "epoch"),
    (&["offset"], "offset"),
];

pub(super) fn read(cast: &Cast<'_>, story: &Story, words: &[Word], at: usize) -> Found<MessagePattern> {
    let is_at = |at: usize, wanted: &str| words.get(at).is_some_and(|word| word.lower == wanted);
    if is_at(at, "response") && is_at(at + 1, "to") {
        let request = reference(cast, story, words, at + 2);
        let response = request.map(|(end, request)| {
            let response = MessagePattern {
                api: request.api,
                is_response: Some(true),
                from: request.to,
                to: request.from,
                ..MessagePattern::default()
            };
            with_details(cast, story, words, (end, response))
        });
        return response.unwrap_or_default();
    }
    if let Some(found) = reference(cast, story, words, at) {
        return vec![found];
    }
    let at = at + usize::from(is_at(at, "a") || is_at(at, "an"));
    match kind(words, at).filter(|(_, message)| message.api != Api::Any) {
        Some((end, mut message)) => {
            message.is_response.get_or_insert(false);
            with_details(cast, story, words, (end, message))
        }
        None => kind(words, at)
            .and_then(|(end, wanted)| earlier(cast, story, &wanted, None).map(|it| (end, it)))
            .into_iter()
            .collect(),
    }
}

/// Returns the name of the request that a word in lower case means.
pub(super) fn api(word: &str) -> Option<&'static str> {
    let alias = ALIASES.iter().find(|(alias, _)| *alias == word).map(|(_, name)| *name);
    alias.or_else(|| API_NAMES.iter().copied().find(|name| name.eq_ignore_ascii_case(word)))
}

/// Reads "Fetch", "Fetch response", "FetchRequest", or "request" alone.
fn kind(words: &[Word], at: usize) -> Option<(usize, MessagePattern)> {
    let direction = |noun: &str| match noun {
        "request" => Some(Some(false)),
        "response" => Some(Some(true)),
        "message" => Some(None),
        _ => None,
    };
    let first = words.get(at)?.lower.as_str();
    let suffixed = |noun: &'static str| Some((api(first.strip_suffix(noun)?)?, direction(noun)?));
    let (end, api, is_response) = match (api(first), words.get(at + 1).and_then(|next| direction(&next.lower))) {
        (Some(name), Some(is_response)) => (at + 2, Api::Named(name), is_response),
        (Some(name), None) => (at + 1, Api::Named(name), None),
        (None, _) => match suffixed("request").or_else(|| suffixed("response")) {
            Some((name, is_response)) => (at + 1, Api::Named(name), is_response),
            None => (at + 1, Api::Any, direction(first)?),
        },
    };
    let message = MessagePattern {
        api,
        is_response,
        ..MessagePattern::default()
    };
    Some((end, message))
}

/// Reads "it", "that request" or "the request of line 3", and returns the message of the latest clause that fits.
fn reference(cast: &Cast<'_>, story: &Story, words: &[Word], at: usize) -> Option<(usize, MessagePattern)> {
    let (end, wanted, line) = match words.get(at)?.lower.as_str() {
        "it" => (at + 1, MessagePattern::default(), None),
        "that" | "this" | "old" | "stale" | "delayed" | "earlier" => {
            kind(words, at + 1).map(|(end, wanted)| (end, wanted, None))?
        }
        _ => {
            let (end, wanted) = kind(words, at)?;
            let [of, noun, number] = words.get(end..end + 3)? else {
                return None;
            };
            let is_line = (of.is("of") || of.is("from")) && (noun.is("line") || noun.is("step"));
            (end + 3, wanted, Some(phrases::number(number).filter(|_| is_line)?))
        }
    };
    let found = earlier(cast, story, &wanted, line);
    // "It" can also be a node or a record.
    if found.is_none() && end > at + 1 && words[at..end].iter().all(|word| word.lower != "message") {
        let phrase: Vec<&str> = words[at..end].iter().map(|word| word.text.as_str()).collect();
        let hint = format!("no earlier line has a message that `{}` could mean", phrase.join(" "));
        cast.hint.replace(Some(hint));
    }
    found.map(|message| (end, message))
}

/// Returns the message of the latest clause that has one of this kind, in any line or in the one with this number.
fn earlier(cast: &Cast<'_>, story: &Story, wanted: &MessagePattern, line: Option<u32>) -> Option<MessagePattern> {
    let mut clauses = story.clauses.iter().enumerate().rev();
    clauses.find_map(|(index, clause)| {
        let is_of_line = line.is_none() || cast.labels.get(clause.line) == Some(&line);
        let message = clause.message().filter(|_| is_of_line)?;
        let has_api = wanted.api == Api::Any || wanted.api == message.api;
        let has_direction = wanted.is_response.zip(message.is_response).is_none_or(|(a, b)| a == b);
        (has_api && has_direction).then(|| MessagePattern {
            same_as: message.same_as.or(Some(index)),
            ..message
        })
    })
}

/// Returns the message with each number of the details that follow it, the most first.
fn with_details(
    cast: &Cast<'_>,
    story: &Story,
    words: &[Word],
    bare: (usize, MessagePattern),
) -> Found<MessagePattern> {
    let mut found = vec![bare];
    while let Some((at, mut message)) = found.first().cloned() {
        let Some(word) = words.get(at) else { break };
        let has_details = !message.fields.is_empty() || !message.records.is_empty() || message.word.is_some();
        let node = phrases::node(cast, story, words, at + 1).into_iter().next();
        let end = match (word.lower.as_str(), node) {
            ("from" | "of", Some((end, who))) => {
                message.from = who;
                Some(end)
            }
            ("to", Some((end, who))) => {
                message.to = who;
                Some(end)
            }
            ("with" | "for" | "at" | "from" | "in", _) => detail(cast, words, at + 1, &mut message),
            ("and" | ",", _) if has_details => detail(cast, words, at + 1, &mut message),
            _ => detail(cast, words, at, &mut message),
        };
        let Some(end) = end else { break };
        found.insert(0, (end, message));
    }
    found
}

/// Adds the field, the records or the error at a position to a message, and returns the position after them.
fn detail(cast: &Cast<'_>, words: &[Word], at: usize, message: &mut MessagePattern) -> Option<usize> {
    let first = words.get(at)?;
    for (name, field) in NUMBERED {
        let has_name = words[at..].iter().zip(name).all(|(word, wanted)| word.lower == *wanted);
        if let Some(number) = words
            .get(at + name.len())
            .filter(|_| has_name)
            .and_then(phrases::number)
        {
            message.fields.push((field, Field::Number(number)));
            return Some(at + name.len() + 1);
        }
    }
    if let Some((end, brokers)) = phrases::brokers(cast, words, at + 1).into_iter().next() {
        let field = match (first.lower.as_str(), &brokers[..]) {
            ("isr", _) => Some(("isr", Field::Brokers(brokers))),
            ("leader", [leader]) => Some(("leader", Field::Number(leader.0))),
            _ => None,
        };
        if let Some(field) = field {
            message.fields.push(field);
            return Some(end);
        }
    }
    if let Some((end, records)) = phrases::records(words, at).into_iter().next() {
        message.records.extend(records);
        return Some(end);
    }
    let is_outcome = ["commit", "abort"].contains(&first.lower.as_str());
    (message.word.is_none() && (phrases::error(first).is_some() || is_outcome)).then(|| {
        message.word = phrases::error(first).or_else(|| Some(first.lower.clone()));
        at + 1
    })
}
