//! Each rule about chains of calls has a case in `chain_rules.toml` with the right answer.

use callboard_sim::delegation::rules::{CALL_CHAIN_RULES, DelegationRuleCoverage, TRUST_RULES, by_id};
use callboard_tests::chains::{chains, estate, rule_cases};
use serde_json::Value;

/// A result in the form of `expects`.
fn in_short(chain: &Value) -> String {
    let hops = chain["hops"].as_array().unwrap();
    let protocols: Vec<&str> = hops.iter().map(|hop| hop["protocol"].as_str().unwrap()).collect();
    let detail = match (&chain["failing_hop"], hops.last().unwrap()["arrives_as"].as_str()) {
        (Value::Null, Some(account)) => format!(" {account}"),
        (Value::Null, None) => String::new(),
        (hop, _) => format!(" {hop}, cause {}", chain["cause_hop"]),
    };
    format!("{}: {}{detail}", protocols.join(" "), chain["verdict"].as_str().unwrap())
}

#[test(thorough)]
fn each_case_has_its_expected_result() {
    let mut wrong = Vec::new();
    for case in rule_cases() {
        let results = chains(&estate(&case));
        let got: Value = results.iter().map(in_short).collect();
        let (spn, message) =
            (&results[0]["hops"].as_array().unwrap().last().unwrap()["spn"], &results[0]["message"]);
        let has_spn = case["spn"].is_null() || case["spn"] == *spn;
        let has_message = case["message"]
            .as_str()
            .is_none_or(|part| message.as_str().is_some_and(|text| text.contains(part)));
        if got != case["expects"] || !has_spn || !has_message {
            wrong.push(format!("{}: {got}, {spn}, {message}", case["rule"]));
        }
        let cited = results.iter().flat_map(|chain| chain["hops"].as_array().unwrap());
        for rule in cited.flat_map(|hop| hop["rules"].as_array().unwrap()) {
            assert!(by_id(rule.as_str().unwrap()).is_some(), "{rule} has no description");
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn each_simulated_rule_has_a_case() {
    // The cases of C-21, C-14 and C-70 show these.
    const SHOWN_ELSEWHERE: [&str; 3] = ["C-20", "C-54", "C-73"];
    let cases = rule_cases();
    for rule in CALL_CHAIN_RULES
        .iter()
        .chain(TRUST_RULES)
        .filter(|rule| rule.standing != DelegationRuleCoverage::Carried)
    {
        let id = rule.id.trim_start_matches("chains:");
        let has_case = cases.iter().any(|case| case["rule"].as_str().unwrap().starts_with(id));
        assert!(has_case || SHOWN_ELSEWHERE.contains(&id), "{id}");
    }
}
