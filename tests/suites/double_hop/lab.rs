//! The page of `lesson double-hop --format html`.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use callboard_tests::cases::thinned;
use callboard_tests::json::items;
use callboard_tests::{Overlay, browser, callboard, callboard_on, workspace};
use serde_json::{Value, json};

static PAGE: LazyLock<String> = LazyLock::new(|| {
    let said = callboard(&["lesson", "double-hop", "--format", "html"]);
    assert_eq!((said.code, said.err.as_str()), (0, ""));
    said.out
});

static DATA: LazyLock<Value> = LazyLock::new(|| {
    let (_, rest) = PAGE.split_once(r#"<script type="application/json" id="data">"#).unwrap();
    serde_json::from_str(rest.split_once("</script>").unwrap().0).unwrap()
});

fn look_up(pool: &str, index: &Value) -> &'static Value {
    &DATA[pool][usize::try_from(index.as_u64().unwrap()).unwrap()]
}

/// The key of every combination of the options that the page offers.
fn reachable(experiment: &Value) -> BTreeSet<String> {
    items(&experiment["settings"]).iter().fold(BTreeSet::from([String::new()]), |keys, setting| {
        let ids = || items(&setting["options"]).iter().map(|option| option["id"].as_str().unwrap());
        keys.iter()
            .flat_map(|key| ids().map(move |id| format!("{key}.{id}").trim_start_matches('.').to_owned()))
            .collect()
    })
}

/// Runs the command that the page shows on the estate that the page shows.
fn hop(experiment: &Value, state: &Value) -> Value {
    let lines: Vec<&str> =
        items(&state["estate"]).iter().map(|line| look_up("lines", line).as_str().unwrap()).collect();
    let files = Overlay([("lab.toml".to_owned(), lines.join("\n").into_bytes())].into());
    let command = experiment["command"].as_str().unwrap().split(' ').skip(1);
    let said = callboard_on(files, &command.chain(["--format", "json"]).collect::<Vec<_>>());
    assert_eq!((said.code, said.err.as_str()), (0, ""));
    serde_json::from_str(&said.out).unwrap()
}

#[test(thorough)]
fn every_reachable_state_has_the_answer_of_the_command_line() {
    for experiment in items(&DATA["experiments"]) {
        for key in thinned(reachable(experiment).into_iter()) {
            let (state, name) = (&experiment["states"][&key], format!("{}/{key}", experiment["id"]));
            let (shown, hops) = (look_up("outcomes", &state["outcome"]), hop(experiment, state));
            let (expected, steps) = match hops["chains"].get(0) {
                Some(chain) => of_chain(chain),
                None => of_ssis(&hops),
            };
            for (field, value) in expected.as_object().unwrap() {
                assert_eq!(shown.pointer(field).unwrap_or(&Value::Null), value, "{field} of {name}");
            }
            assert!(!shown["causes"].to_string().contains("(assumed)"), "{name} assumes a chosen setting");
            assert_ne!(shown["verdict"], "unknown", "{name} has no answer to predict");
            let refused = items(&state["exchanges"])
                .iter()
                .filter(|one| look_up("exchanges", one)["is_refused"] == true);
            assert_eq!(
                refused.count(),
                steps.iter().filter(|step| step["allowed"] == false).count(),
                "{name}"
            );
        }
    }
}

/// The fields that an outcome must have, by JSON pointer, and the exchanges.
fn of_chain(chain: &Value) -> (Value, Vec<&Value>) {
    let hops = &chain["hops"];
    let expected = json!({
        "/verdict": chain["verdict"],
        "/failing_hop": chain["failing_hop"],
        "/summary": chain["summary"],
        "/causes": chain["causes"],
        "/message": chain["message"],
        "/computers": [hops[0]["from_computer"], hops[0]["to_computer"], hops[1]["to_computer"]],
        "/fix/change": chain["fixes"][0]["change"],
        "/fix/powershell": chain["fixes"][0]["powershell"],
        "/fix/afterwards": chain["fixes"][0]["afterwards"],
    });
    (expected, items(hops).iter().flat_map(|hop| items(&hop["steps"])).collect())
}

fn of_ssis(hops: &Value) -> (Value, Vec<&Value>) {
    let (hop, works) = (&hops["hops"][0], hops["answer"]["table"]["rows"][0][1] == "yes");
    let expected = json!({
        "/verdict": hop["verdict"],
        "/failing_hop": (!works).then_some(2),
        "/message": hop["seen"][0]["text"],
        "/computers/0": hop["computer"],
    });
    (expected, items(&hop["steps"]).iter().collect())
}

#[test]
fn each_chain_starts_with_an_anonymous_logon() {
    let mut titles = Vec::new();
    for experiment in items(&DATA["experiments"]) {
        let defaults = items(&experiment["settings"])
            .iter()
            .map(|setting| setting["options"][0]["id"].as_str().unwrap());
        let state = &experiment["states"][defaults.collect::<Vec<_>>().join(".")];
        let last = look_up("exchanges", items(&state["exchanges"]).iter().last().unwrap());
        assert_eq!((&last["label"], &last["is_refused"]), (&json!("anonymous"), &json!(true)));
        titles.push(experiment["title"].as_str().unwrap());
    }
    assert_eq!(titles, ["Web site", "PowerShell remoting", "Linked server", "SSIS"]);
}

#[test]
fn the_tgt_is_seen_to_stay_behind_with_the_reason() {
    let web = &DATA["experiments"][0]["states"];
    for (key, reason) in [
        ("WS1.computer.none.none", Some("only the ticket")),
        ("WS1.computer.unconstrained.credential-guard", Some("Credential Guard")),
        ("WS1.computer.unconstrained.sensitive", Some("not forwardable")),
        ("WS1.missing.unconstrained.none", Some("password")),
        ("WS1.computer.unconstrained.none", None),
        ("WEB1.computer.none.none", None),
    ] {
        let mut exchanges = items(&web[key]["exchanges"]).iter().map(|one| look_up("exchanges", one));
        let stays = exchanges.find(|one| one["to"] == one["hop"]).map(|one| one["text"].as_str().unwrap());
        assert_eq!(stays.is_some(), reason.is_some(), "{key}");
        assert!(stays.zip(reason).is_none_or(|(text, reason)| text.contains(reason)), "{key}: {stays:?}");
    }
}

#[test]
fn a_result_that_needs_the_loopback_check_changed_says_so() {
    let outcome = look_up("outcomes", &DATA["experiments"][0]["states"]["WEB1.missing.none.none"]["outcome"]);
    assert!(outcome["caveat"].as_str().unwrap().contains("BackConnectionHostNames"));
}

#[test(thorough)]
fn a_fix_that_gives_up_the_identity_of_the_user_says_so() {
    for fix in items(&DATA["outcomes"]).iter().map(|outcome| &outcome["fix"]).filter(|fix| fix.is_object()) {
        let warns =
            items(&fix["cautions"]).iter().any(|one| one.as_str().unwrap().contains("every user's identity"));
        assert_eq!(warns, fix["change"].as_str().unwrap().contains("its own account"), "{fix}");
    }
}

#[test]
fn the_terms_are_in_alphabetical_order() {
    let names = PAGE.split("<dt>").skip(1).map(|rest| rest.split_once("</dt>").unwrap().0.to_lowercase());
    assert!(names.clone().count() > 20 && names.is_sorted());
}

#[test]
fn unconstrained_delegation_and_credssp_come_with_a_warning() {
    let settings = items(&DATA["experiments"]).iter().flat_map(|experiment| items(&experiment["settings"]));
    for option in settings.flat_map(|setting| items(&setting["options"])) {
        let weakens = option["id"] == "unconstrained" || option["id"] == "credssp";
        assert_eq!(option["warning"].is_string(), weakens, "{option}");
    }
}

#[test]
fn the_page_has_at_most_500_kb() {
    assert!(PAGE.len() <= 500_000, "{} bytes", PAGE.len());
}

#[test]
fn other_lessons_have_no_page() {
    for arguments in [&["lesson", "quorum", "--format", "html"][..], &["lesson", "--format", "html"]] {
        let said = callboard(arguments);
        assert_eq!((said.code, said.out.as_str()), (2, ""));
        assert!(said.err.contains("callboard lesson double-hop --format html"), "{}", said.err);
    }
}

#[test]
fn the_plan_for_trainers_has_the_results_of_the_lab() {
    let plan = std::fs::read_to_string(workspace().join("docs/teaching.md")).unwrap();
    let mut checked = 0;
    for row in plan.lines().map(|line| line.split(" | ").collect::<Vec<_>>()) {
        let [_, _, address, result, _] = row[..] else { continue };
        let Some((id, key)) = address.trim_matches(['`', '#']).split_once('/') else { continue };
        let experiment =
            items(&DATA["experiments"]).iter().find(|experiment| experiment["id"] == id).unwrap();
        let failing_hop = look_up("outcomes", &experiment["states"][key]["outcome"])["failing_hop"].as_u64();
        assert_eq!(
            failing_hop.map_or_else(|| "works".to_owned(), |hop| format!("refused at hop {hop}")),
            result,
            "{address}"
        );
        checked += 1;
    }
    assert_eq!(checked, 8);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_clicks_and_keys_work_in_a_browser() {
    browser::run("lab.test.js", &[("lab.html", PAGE.clone())]);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_lab_is_accessible() {
    browser::run("lab-accessibility.test.js", &[("lab.html", PAGE.clone())]);
}
