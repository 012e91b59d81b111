//! The answer of `diff`: what got better, and what got worse.

use std::collections::BTreeMap;

use callboard_sim::model::time::Millis;

use super::wording::{simulated_from, states, yes_or_no};
use crate::analysis::difference::estates::NOTHING;
use crate::output::answer::{AnswerV1, TableV1};
use crate::output::diff::{ChangeV1, DiffV1, DifferenceV1, SettingV1};
use crate::text::phrases::{agree, cut, duration, list, name};
use crate::text::plural;

const MOST_ROWS: usize = 14;
const MOST_SETTINGS: usize = 5;

/// What differs, the most important first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Stops,
    LosesAccess,
    Starts,
    GainsAccess,
    Longer,
    Shorter,
    Other,
}

impl Kind {
    fn word(self) -> &'static str {
        match self {
            Kind::Stops | Kind::LosesAccess | Kind::Longer => "worse",
            Kind::Starts | Kind::GainsAccess | Kind::Shorter => "better",
            Kind::Other => "differs",
        }
    }
}

/// One thing that differs.
struct Change<'a> {
    kind: Kind,
    object: &'a str,
    a: String,
    b: String,
    /// By how many milliseconds.
    by: u64,
}

/// `is_service` tells the resources that people ask about from the disks and addresses that go with them.
pub(crate) fn of(diff: &DiffV1, is_service: &dyn Fn(&str) -> bool) -> AnswerV1 {
    let mut cases: BTreeMap<&str, usize> = BTreeMap::new();
    // For each thing and kind of change: the most telling case, and the number of all.
    let mut things: BTreeMap<(Kind, &str), (Change<'_>, &str, usize)> = BTreeMap::new();
    for difference in &diff.differences {
        let changes = changes(difference, is_service);
        for word in ["better", "worse"]
            .into_iter()
            .filter(|word| changes.iter().any(|change| change.kind.word() == *word))
        {
            *cases.entry(word).or_default() += difference.when.len();
        }
        let when = difference.when.iter().max_by_key(|when| weight(when)).map_or("", String::as_str);
        for change in changes {
            let key = (change.kind, change.object);
            let mut thing = (change, when, difference.when.len());
            if let Some(known) = things.remove(&key) {
                thing.2 += known.2;
                if (known.0.by, weight(known.1)) >= (thing.0.by, weight(when)) {
                    thing = (known.0, known.1, thing.2);
                }
            }
            things.insert(key, thing);
        }
    }
    let all = plural(diff.compared, if diff.kind == "estates" { "simulated case" } else { "run" });
    let (a, b) = (&diff.a, &diff.b);
    let mut answer = AnswerV1::new(match (cases.get("better"), cases.get("worse")) {
        (None, None) if diff.differences.is_empty() && !diff.settings.is_empty() => {
            format!("{b} has other settings than {a}, and the same results in {all}.")
        }
        (None, None) if diff.differences.is_empty() => format!("No difference between {a} and {b} in {all}."),
        (None, None) => format!(
            "{b} is neither better nor worse than {a}; details differ in {} of {all}.",
            diff.compared - diff.same
        ),
        (Some(better), None) => format!("{b} is better than {a} in {better} of {all}, and worse in none."),
        (None, Some(worse)) => format!("{b} is worse than {a} in {worse} of {all}, and better in none."),
        (Some(better), Some(worse)) => {
            format!(
                "{b} is partly better and partly worse than {a}: of {all}, {better} show a gain and {worse} a loss."
            )
        }
    });
    for (file, only) in
        [(a, &diff.only_in_a), (b, &diff.only_in_b)].into_iter().filter(|(_, only)| !only.is_empty())
    {
        let (named, faults): (Vec<&String>, Vec<&String>) = only
            .iter()
            .partition(|one| ["resource ", "client ", "run "].iter().any(|kind| one.starts_with(kind)));
        let named = named
            .iter()
            .filter_map(|one| one.split_once(' '))
            .map(|(kind, called)| format!("{kind} {}", name(called)));
        answer.sentences.push(format!(
            "Only in {file}, so not compared: {}.",
            list(named.chain((!faults.is_empty()).then(|| plural(faults.len(), "fault"))), "and")
        ));
    }
    answer.sentences.extend(settings(&diff.settings));
    let row = |(change, when, count): (Change<'_>, &str, usize)| {
        let more = if count > 1 { format!(", and {} more", count - 1) } else { String::new() };
        vec![change.kind.word().to_owned(), name(change.object), change.a, change.b, cut(when, 60) + &more]
    };
    answer.table = TableV1::of(
        &["", "WHAT", "BEFORE", "AFTER", "WHEN"],
        things.into_values().map(row).collect(),
        MOST_ROWS,
    );
    if cases.contains_key("worse") {
        answer.to_do.push("Check the rows marked worse before you make this change.".to_owned());
    }
    answer.basis = simulated_from("both files");
    answer
}

/// How many settings differ, and the first of them.
fn settings(changed: &[SettingV1]) -> Vec<String> {
    let count = changed.len();
    let heading = match count {
        0 => return Vec::new(),
        1..=MOST_SETTINGS => format!("{} {}:", plural(count, "setting"), agree(count, "differs", "differ")),
        _ => format!("{count} settings differ (--show settings), such as:"),
    };
    let lines = changed.iter().take(MOST_SETTINGS).map(|one| format!("- {}", setting(one, 60)));
    std::iter::once(heading).chain(lines).collect()
}

/// One setting on one line, with names and values cut to `most` characters.
pub(crate) fn setting(SettingV1 { object, key, a, b }: &SettingV1, most: usize) -> String {
    let object = cut(object, most);
    let value = |value: &Option<String>| cut(value.as_deref().unwrap_or("not stated"), most);
    match key {
        Some(key) if a == b => format!("{object}: {} changes", cut(key, most)),
        Some(key) => format!("{object}: {} = {} -> {}", cut(key, most), value(a), value(b)),
        None => format!("{object} is {}", if a.is_some() { "removed" } else { "added" }),
    }
}

/// A day without faults says most, then the loss of a node.
fn weight(when: &str) -> (bool, bool) {
    (when == NOTHING, when.starts_with("node-power-off"))
}

fn changes<'a>(difference: &'a DifferenceV1, is_service: &dyn Fn(&str) -> bool) -> Vec<Change<'a>> {
    let state = |text: &str| {
        if text.contains("(wrong configuration") { "wrong configuration".to_owned() } else { states(text) }
    };
    let of_state = |kind, change: &'a ChangeV1| Change {
        kind,
        object: &change.object,
        a: state(&change.a),
        b: state(&change.b),
        by: 0,
    };
    let lists = [
        (Kind::Stops, &difference.stops_working),
        (Kind::Starts, &difference.starts_working),
        (Kind::Other, &difference.changes),
    ];
    let mut all: Vec<Change<'a>> = lists
        .into_iter()
        .flat_map(|(kind, list)| list.iter().map(move |change| of_state(kind, change)))
        .collect();
    let length = |ms: Option<u64>| match ms {
        None => "stays offline".to_owned(),
        Some(0) => "no outage".to_owned(),
        Some(ms) => format!("offline {}", duration(Millis(ms))),
    };
    for outage in &difference.outages {
        let [a, b] = [outage.a_ms, outage.b_ms].map(|ms| ms.unwrap_or(u64::MAX));
        if !difference
            .stops_working
            .iter()
            .chain(&difference.starts_working)
            .any(|told| told.object == outage.object)
        {
            all.push(Change {
                kind: if a < b { Kind::Longer } else { Kind::Shorter },
                object: &outage.object,
                a: length(outage.a_ms),
                b: length(outage.b_ms),
                by: a.abs_diff(b),
            });
        }
    }
    let of_services: Vec<Kind> =
        all.iter().filter(|change| is_service(change.object)).map(|change| change.kind).collect();
    all.retain(|change| {
        is_service(change.object)
            || of_services.is_empty()
            || change.kind == Kind::Stops && !of_services.contains(&Kind::Stops)
    });
    all.extend(difference.clients.iter().map(|client| {
        let kind = match (client.a.as_str(), client.b.as_str()) {
            ("allowed", _) => Kind::LosesAccess,
            (_, "allowed") => Kind::GainsAccess,
            _ => Kind::Other,
        };
        Change {
            kind,
            object: &client.object,
            a: format!("access: {}", yes_or_no(&client.a)),
            b: yes_or_no(&client.b),
            by: 0,
        }
    }));
    all
}
