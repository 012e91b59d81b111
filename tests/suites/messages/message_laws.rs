//! Laws of the message table: no fix of another error, no destructive advice on a guess, and one look-up for
//! `explain` and `hop --error`.

use std::collections::BTreeSet;

use callboard::messages::find::{advises_destruction, find};
use callboard::messages::logon::recognize;
use callboard::messages::traits::Numbering;
use callboard::messages::{Code, Entry, entries};
use callboard_sim::call_chain::Symptom;
use callboard_tests::callboard;
use callboard_tests::cases::thinned;
use serde_json::Value;

/// A quick run tries every fourth case.
const STRIDE: usize = if cfg!(thorough) { 1 } else { 4 };

fn words(text: &str) -> Vec<String> {
    text.split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(str::to_lowercase)
        .collect()
}

fn explain_json(query: &str) -> Value {
    serde_json::from_str(&callboard(&["explain", query, "--format", "json"]).out).unwrap()
}

/// Writes a wrapper around an inner error; `None` if none of its texts has a place for one.
fn wrap(outer: &Entry, number: u32) -> Option<String> {
    let place = outer.traits.carries.first()?;
    let inner = if place.numbering == Numbering::Hex { format!("0x{number:x}") } else { number.to_string() };
    wrap_text(outer, number, &inner)
}

fn wrap_text(outer: &Entry, number: u32, inner: &str) -> Option<String> {
    let place = outer.traits.carries.first()?;
    let announces = |before: &str| {
        let before = words(before).join(" ");
        let mut phrases = place.after.iter().map(|phrase| words(phrase).join(" "));
        phrases.any(|phrase| before.ends_with(&phrase) || before.ends_with(&format!("{phrase} code")))
    };
    let in_text = outer.texts.iter().find_map(|text| {
        let (at, _) = text.match_indices('%').find(|(at, _)| announces(&text[..*at]))?;
        Some(format!("{}{inner}{}", &text[..at], &text[at + 2..]))
    });
    let first = outer.texts.first()?;
    let message = match place.numbering {
        Numbering::Provider => format!("{first} TCP Provider: Error code 0x{number:X}."),
        _ if first.ends_with("%1") => in_text.unwrap_or(format!("{first} {}: {inner}", place.after[0])),
        _ => in_text?,
    };
    Some(message.replace('%', "Name"))
}

/// The same message in a stack trace, in an error of PowerShell, and with wrapped lines.
fn surroundings(message: &str) -> [String; 3] {
    let words = Vec::from_iter(message.split(' '));
    [
        format!(
            "System.Data.SqlClient.SqlException (0x80131904): {message}\n   at Shop.Db.Open() in C:\\src\\Db.cs:line 53\n   at Shop.Main()"
        ),
        format!(
            "Invoke-Task : {message}\nAt line:1 char:5\n    + CategoryInfo : NotSpecified: (:) [Invoke-Task], Exception"
        ),
        Vec::from_iter(words.chunks(4).map(|line| line.join(" "))).join("\r\n  "),
    ]
}

/// Lists the inner errors that the table names, each with its number in one list.
fn inner_errors(numbering: Numbering) -> Vec<(&'static Entry, u32)> {
    let named: BTreeSet<&str> =
        entries().flat_map(|one| one.traits.inner.iter().chain(one.traits.covers)).copied().collect();
    let number = |code: &Code| match *code {
        Code::Sql(number) if numbering == Numbering::Sql => Some(number),
        Code::Win32(number) | Code::Hresult(number) if numbering != Numbering::Sql => Some(number),
        _ => None,
    };
    let used = entries().filter(|one| named.contains(one.id));
    used.filter_map(|one| Some((one, one.codes.iter().find_map(number)?))).collect()
}

fn wrappers() -> impl Iterator<Item = &'static Entry> {
    entries().filter(|outer| wrap(outer, 1).is_some())
}

/// Each pair is tried in one of the surroundings, in turn.
#[test(thorough)]
fn the_fix_belongs_to_the_pair_or_to_the_inner_error() {
    let mut wrong = Vec::new();
    assert!(wrappers().count() > 40);
    for (row, outer) in thinned(wrappers().enumerate()) {
        for (turn, (inner, number)) in (row..)
            .zip(inner_errors(outer.traits.carries[0].numbering))
            .skip(row.rem_euclid(STRIDE))
            .step_by(STRIDE)
        {
            let message = wrap(outer, number).unwrap();
            let best = find(&message)[0];
            let names_it =
                |list: &[&str]| list.contains(&inner.id) || list.contains(&number.to_string().as_str());
            let is_pair = best.traits.outer.contains(&outer.id) && names_it(best.traits.inner);
            let is_own = best.fix == outer.fix && (outer.traits.covers_any || names_it(outer.traits.covers));
            let is_of_inner =
                best.id == inner.id || (best.refines.contains(&inner.id) && best.id != outer.id);
            let surrounded = find(&surroundings(&message)[turn % 3])[0];
            if !(is_pair || is_own || is_of_inner) || surrounded.id != best.id {
                wrong.push(format!("{} with {}: {}, then {}", outer.id, inner.id, best.id, surrounded.id));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test(thorough)]
fn an_unknown_inner_error_is_named_and_gets_no_fix() {
    let mut wrong = Vec::new();
    for outer in thinned(wrappers().filter(|outer| !outer.traits.covers_any)) {
        let message = wrap(outer, 4321).unwrap();
        for text in surroundings(&message).into_iter().chain([message]) {
            let answer = explain_json(&text);
            let has_fix = answer["matches"].as_array().unwrap().iter().any(|one| one["fix"] != "");
            if has_fix || answer["quality"] != "outer-only" || !answer["parts"].to_string().contains("4321") {
                wrong.push(format!("{}: {} {}", outer.id, answer["matches"][0]["id"], answer["inner"]));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_entry_that_the_table_names_exists() {
    let ids = BTreeSet::from_iter(entries().map(|entry| entry.id));
    for Entry { id, traits, refines, .. } in entries() {
        for named in [traits.covers, traits.outer, traits.inner, traits.yields_to, refines].concat() {
            assert!(ids.contains(named) || named.parse::<u32>().is_ok(), "{id} names {named}");
        }
    }
}

#[test]
fn destructive_advice_is_marked() {
    const VERBS: [&str; 5] = ["force", "drop", "delete", "evict", "destroy"];
    const COMMANDS: [&str; 6] = [
        "ALLOW_DATA_LOSS",
        "FixQuorum",
        "Clear-Cluster",
        "Remove-ClusterNode",
        "REMOVE REPLICA",
        "setspn -D",
    ];
    for entry in entries() {
        let advice = format!("{} {}", entry.fix, entry.powershell.join(" "));
        let lower = entry.fix.to_lowercase();
        let words = Vec::from_iter([""].into_iter().chain(lower.split(' ')));
        let has_verb = words.windows(2).any(|pair| VERBS.contains(&pair[1]) && pair[0] != "not");
        assert!(
            !has_verb && !COMMANDS.iter().any(|command| advice.contains(command)),
            "{}: {advice}",
            entry.id
        );
    }
}

/// A query can only lead to an entry with which it shares a word, so the other topics are not tried.
#[test(thorough)]
fn no_topic_yields_destructive_advice() {
    let destructive = entries().filter(|entry| entry.traits.destructive.is_some());
    let own_words = |entry: &Entry| {
        words(&format!(
            "{} {} {:?} {:?} {:?}",
            entry.id, entry.title, entry.texts, entry.codes, entry.context
        ))
    };
    let risky = BTreeSet::from_iter(destructive.flat_map(own_words).filter(|word| word.len() > 3));
    let mut topics = BTreeSet::new();
    for title in entries().map(|entry| words(entry.title)) {
        let short = title.windows(1).chain(title.windows(2));
        topics.extend(
            short.filter(|topic| topic.iter().any(|word| risky.contains(word))).map(|topic| topic.join(" ")),
        );
    }
    assert!(topics.contains("forced quorum"));
    assert_eq!(topics.iter().step_by(STRIDE).find(|topic| advises_destruction(topic)), None);
}

#[test(thorough)]
fn destructive_advice_follows_its_check_and_says_what_is_lost() {
    for entry in entries() {
        let Some(advice) = entry.traits.destructive else { continue };
        assert!(advises_destruction(entry.id), "{}", entry.id);
        let out = callboard(&["explain", entry.id]).out;
        let places =
            [entry.check, advice.action.trim_end_matches('.'), advice.loss].map(|part| out.find(part));
        assert!(places[0].is_some() && places.is_sorted(), "{out}");
    }
    let cut = explain_json("cannot become the primary replica because the WSFC cluster was started in Force");
    assert_eq!(cut["matches"][0]["id"], "SQL error 41125");
    assert!(!cut.to_string().contains("ALLOW_DATA_LOSS"), "{cut}");
}

#[test(thorough)]
fn explain_and_hop_agree_on_every_phrase_of_a_logon_error() {
    let mut wrong = Vec::new();
    for entry in entries().filter(|entry| !entry.traits.symptoms.is_empty()) {
        for phrase in entry.traits.phrases.iter().chain(entry.traits.hints) {
            let text = phrase.replace(" + ", " x ");
            let symptom = recognize(&text).symptom;
            let is_stated = entry.traits.symptoms.iter().any(|one| one.symptom == symptom);
            if symptom == Symptom::Unknown || !is_stated || !find(&text).iter().any(|one| one.id == entry.id)
            {
                wrong.push(format!(
                    "{}: {phrase}: {symptom:?}, {:?}",
                    entry.id,
                    find(&text).first().map(|one| one.id)
                ));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test(thorough)]
fn its_own_text_finds_an_entry_with_each_inner_error_that_it_covers() {
    let mut wrong = Vec::new();
    let mut count = 0;
    for outer in wrappers().step_by(STRIDE) {
        let pairs = Vec::from_iter(entries().filter(|pair| pair.traits.outer.contains(&outer.id)));
        let is_covered = |id| {
            outer.traits.covers.contains(&id)
                || pairs.iter().any(|pair| pair.context.is_empty() && pair.traits.inner.contains(&id))
        };
        for (inner, number) in inner_errors(outer.traits.carries[0].numbering)
            .into_iter()
            .filter(|(inner, _)| is_covered(inner.id))
        {
            let in_words = inner.texts.first().and_then(|text| wrap_text(outer, number, text));
            for message in wrap(outer, number).into_iter().chain(in_words) {
                for text in [format!("2026-03-10 09:12:44.10 {message}"), message] {
                    let best = find(&text)[0];
                    count += 1;
                    if best.fix != outer.fix && pairs.iter().all(|pair| pair.id != best.id) {
                        wrong.push(format!("{} gives {}: {text}", outer.id, best.id));
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty() && count > 20, "{count} texts:\n{}", wrong.join("\n"));
}

#[test]
fn the_outer_message_is_the_subject_and_an_inner_code_is_known_alone() {
    let answer = explain_json(
        "The Spooler service failed to start due to the following error: There is not enough space on the disk.",
    );
    assert_eq!(answer["parts"]["clause"], "event 7000 · a service failed to start: the disk is full");
    for code in ["0x80092004", "-2146885628"] {
        assert_eq!(find(code)[0].id, "SQL error 26014");
    }
}
