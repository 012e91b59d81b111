//! The questions of `hop --error` lead to a hidden fault. The file has neither the fault nor any account.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::call_chain::{CallRoute, all_routes};
use callboard_sim::delegation::account_state::AccountState;
use callboard_tests::drawn_chains::{
    made_to_work, model, random_estates, simulate, usual_estate, ways_to_break,
};
use callboard_tests::hop_answers::with_error;
use callboard_tests::hop_oracle::{answer_all, is_observable};
use serde_json::{Value, json};

/// Returns the causes before the first answer, and after each.
fn converse(file: &Value, truth: &CallRoute, message: &str, hidden: &Value) -> Vec<Vec<Value>> {
    let causes = |chain: &Value| chain["error"]["causes"].as_array().cloned().unwrap_or_default();
    answer_all(file, truth, message, hidden).0.iter().map(causes).collect()
}

fn with_local_client(mut estate: Value) -> Value {
    estate["client"][0]["computer"] = estate["service"][0]["computer"].clone();
    estate
}

/// The final places of the true causes, by whether the questions can observe them, and by kind.
#[derive(Default)]
struct Tally {
    places: BTreeMap<(bool, String), Vec<usize>>,
    lost: Vec<String>,
}

impl Tally {
    fn count(&self, kind: &(bool, String)) -> usize {
        self.places.get(kind).map_or(0, Vec::len)
    }

    fn add(
        &mut self,
        kind: (bool, String),
        lists: &[Vec<Value>],
        is_true: impl Fn(&Value) -> bool,
        truth: &Value,
    ) {
        let places: Vec<_> = lists.iter().map(|list| list.iter().position(&is_true)).collect();
        let last = *places.last().unwrap();
        if last.is_none() || places.iter().skip_while(|place| place.is_none()).any(Option::is_none) {
            let texts: Value =
                lists.last().unwrap().iter().take(2).map(|cause| cause["text"].clone()).collect();
            self.lost.push(format!("{kind:?} {places:?} {texts}\n  {truth}"));
        }
        if let Some(place @ 1..) = last.filter(|_| kind.0) {
            let list = lists.last().unwrap();
            println!(
                "{} at {place}: {}\n  after {}\n  {truth}",
                kind.1, list[place]["text"], list[0]["text"]
            );
        }
        self.places.entry(kind).or_default().push(last.unwrap_or(usize::MAX));
    }

    /// Returns the percentage among the first `limit`. Each kind has the same weight.
    fn share(&self, limit: usize, only_observable: bool) -> usize {
        let kinds = self.places.iter().filter(|((is_observable, _), _)| *is_observable || !only_observable);
        let shares: Vec<usize> = kinds
            .map(|(_, all)| 100 * all.iter().filter(|place| **place < limit).count() / all.len())
            .collect();
        shares.iter().sum::<usize>() / shares.len()
    }
}

/// Hides each fault that a key can state, and returns the messages that they give.
fn hide_faults(sound: &Value, per_kind: usize, tally: &mut Tally) -> BTreeSet<String> {
    let mut messages = BTreeSet::new();
    let mut all = ways_to_break(sound);
    let mut sound = sound.clone();
    let spns = simulate(&all_routes(&model(&sound))[0]).hops.into_iter().filter_map(|hop| hop.spn);
    let accounts = sound["directory"]["account"].as_array_mut().unwrap();
    let stranger = format!("/directory/account/{}", accounts.len());
    accounts.push(json!({ "name": "former" }));
    all.extend(spns.map(|spn| (stranger.clone(), "service-principal-name", json!([spn]))));
    for (pointer, key, value) in all {
        let mut truth = sound.clone();
        let (id, name) = if pointer == stranger {
            ("searched-spns", value[0].clone())
        } else {
            (key, truth.pointer(&pointer).unwrap()["name"].clone())
        };
        let kind = (is_observable(&truth, &pointer, key), id.to_owned());
        if tally.count(&kind) >= per_kind {
            continue;
        }
        truth.pointer_mut(&pointer).unwrap()[key] = value;
        let route = all_routes(&model(&truth)).remove(0);
        let Some(message) = simulate(&route).error_message else { continue };
        // Once its facts are known, a cause has the words that it has in a file which states the fault.
        let words = |cause: &Value| {
            cause["text"]
                .as_str()
                .unwrap()
                .replace(" (assumed)", "")
                .split(';')
                .next()
                .unwrap()
                .to_lowercase()
        };
        let diagnosis = words(&with_error(&truth, &message)[0]["error"]["causes"][0]);
        let is_true = |cause: &Value| cause["id"] == id && cause["name"] == name || words(cause) == diagnosis;
        tally.add(kind, &converse(&sound, &route, &message, &Value::Null), is_true, &truth);
        messages.insert(message);
    }
    messages
}

/// Hides each cause that no key states. The answers are those of the sound chain, except where they measure it.
fn hide_other_causes(sound: &Value, message: &str, per_kind: usize, tally: &mut Tally) {
    let mut causes = with_error(sound, message)[0]["error"]["causes"].as_array().cloned().unwrap_or_default();
    let kind = |cause: &Value| (false, cause["id"].as_str().unwrap().to_owned());
    // These would change an answer. `questions` has the login mapping.
    let changes_answer = |cause: &Value| {
        [
            "login-mapping",
            "user-outside-domain",
            "spn-without-port",
            "ntlm-refused",
            "loopback-check",
            "windows-authentication-off",
        ]
        .iter()
        .any(|id| cause["id"] == *id)
    };
    causes.retain(|cause| {
        cause["table"].is_null() && !changes_answer(cause) && tally.count(&kind(cause)) < per_kind
    });
    for cause in causes {
        let mut route = all_routes(&model(sound)).remove(0);
        if cause["id"] == "name-leads-elsewhere" {
            let call = &mut route.legs[usize::try_from(cause["hop"].as_u64().unwrap()).unwrap() - 1].call;
            // Behind an alias, the other name is a key that the simulation follows.
            if call.target_host.is_some() {
                continue;
            }
            call.cname_target = Some("old.contoso.example".to_owned());
        }
        let is_locked = cause["id"] == "service-locked-out";
        let command = cause["command"].as_str().unwrap();
        for account in
            route.directory.accounts.iter_mut().filter(|one| is_locked && command.contains(&one.name))
        {
            account.states.push(AccountState::LockedOut);
        }
        // A fault of the middle server has one name for the call to it, and another for the call from it.
        let is_true = |listed: &Value| {
            listed["id"] == cause["id"]
                || listed["text"].as_str().unwrap().contains(cause["text"].as_str().unwrap())
        };
        tally.add(kind(&cause), &converse(sound, &route, message, &cause), is_true, sound);
    }
}

/// Hides faults in some chains, and asserts that the questions lose none of them.
fn find_hidden_faults(chains: usize, per_kind: usize) -> Tally {
    let mut tally = Tally::default();
    let random = random_estates().filter(|estate| estate["directory"]["trust"].is_null());
    let mixed = (0..).map(usual_estate).zip(random).flat_map(<[Value; 2]>::from);
    let local = (0..).map(usual_estate).map(with_local_client).take(chains / 16);
    for sound in local.chain(mixed.take(chains)).filter_map(made_to_work) {
        for message in hide_faults(&sound, per_kind, &mut tally) {
            hide_other_causes(&sound, &message, per_kind, &mut tally);
        }
    }
    assert!(tally.lost.is_empty(), "{} lost:\n{}", tally.lost.len(), tally.lost.join("\n"));
    tally
}

/// Returns the percentage of the observable faults that come first.
fn check_law(chains: usize, per_kind: usize) -> usize {
    let tally = find_hidden_faults(chains, per_kind);
    println!("{:?}", tally.places);
    println!("observable: {} % first, {} % among three", tally.share(1, true), tally.share(3, true));
    println!("overall: {} % first, {} % among three", tally.share(1, false), tally.share(3, false));
    assert!(tally.share(1, true) >= 80 && tally.share(3, true) >= 95);
    tally.share(1, true)
}

#[test]
fn the_questions_lose_no_hidden_fault_of_one_chain() {
    assert!(!find_hidden_faults(1, 1).places.is_empty());
}

#[test(thorough)]
fn three_answers_lead_to_a_hidden_fault() {
    check_law(16, 3);
}

#[test]
#[ignore = "long: in .ci/full"]
fn three_answers_lead_to_a_hidden_fault_in_many_chains() {
    assert!(check_law(160, 25) >= 97);
}
