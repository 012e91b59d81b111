//! Laws that hold for every chain of calls. They are checked on the cases of `chain_rules.toml` and on random
//! chains.

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, ChainAnswer, ChainQuery, RouteChange, ServiceChange, evaluate_chains,
    simulate_chain,
};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::service_type::SERVICE_TYPES;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_sim::sweep::coupling::RoleCoupling;
use callboard_tests::cases::thinned;
use callboard_tests::chains::{ESTATE, ask, chains, edited, estate, rule_cases, text};
use callboard_tests::drawn_chains::random_estates;
use callboard_tests::{Overlay, callboard_on};
use callboard_validator::{check, redact};
use serde_json::{Value, json};

fn estates() -> impl Iterator<Item = Value> {
    rule_cases().into_iter().map(|case| estate(&case)).chain(random_estates())
}

fn is_broken(chain: &Value) -> bool {
    chain["verdict"] == "anonymous" || chain["verdict"] == "refused"
}

/// The verdict, protocols and causes of each result.
fn behavior(results: &[Value]) -> Vec<Value> {
    let protocols = |chain: &Value| -> Value {
        chain["hops"].as_array().unwrap().iter().map(|hop| hop["protocol"].clone()).collect()
    };
    results
        .iter()
        .map(|chain| json!([chain["verdict"], chain["failing_hop"], chain["cause_hop"], protocols(chain)]))
        .collect()
}

/// A reverse proxy can only delegate, and some trusts allow no delegation (`trusts:T-15`). The answer must then
/// say that it has no fix.
fn admits_stuck_proxy(estate: &Value) -> bool {
    let has_proxy = estate["service"].as_array().unwrap().iter().any(|one| one["kind"] == "reverse-proxy");
    has_proxy
        && estate["directory"]["trust"].is_array()
        && ask("hop", estate, &[]).out.contains("found no change")
}

#[test(thorough)]
fn every_broken_chain_has_fixes_that_work_in_the_file_and_the_safe_ones_come_first() {
    let (mut tried, mut wrong) = (0, Vec::new());
    for estate in estates() {
        for chain in chains(&estate) {
            let fixes = chain["fixes"].as_array().unwrap();
            if is_broken(&chain)
                && fixes.is_empty()
                && chain["question"].is_null()
                && !admits_stuck_proxy(&estate)
            {
                wrong.push(format!("no fix for {}\n{}", chain["causes"], text(&estate)));
            }
            assert!(fixes.is_sorted_by_key(|fix| fix["weakens_security"] == true), "{}", text(&estate));
            for fix in fixes {
                tried += 1;
                let after = chains(&edited(&estate, fix));
                let works = after.iter().all(|result| result["verdict"].as_str().unwrap().starts_with("as-"));
                if !works || after.iter().all(|result| result["verdict"] != fix["verdict"]) {
                    wrong.push(format!("{} gives {}\n{}", fix["change"], after[0]["causes"], text(&estate)));
                }
                let commands = fix["powershell"].as_str().unwrap_or_default();
                let weakens = [
                    "-TrustedForDelegation $true",
                    "CredSSP",
                    "Protected Users",
                    "-AccountNotDelegated",
                    "= 28",
                ];
                let is_marked = fix["weakens_security"] == true
                    && fix["cautions"].to_string().contains("weakens security");
                assert!(is_marked || !weakens.iter().any(|word| commands.contains(word)), "{commands}");
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {tried}:\n{}", wrong.len(), wrong.join("\n"));
    assert!(tried > 300, "{tried}");
}

/// Whether a change is there for a reason that the chain does not show: it ends unconstrained delegation, serves
/// the browser service, removes a dead entry, or moves an SPN along with its service.
fn is_beyond_the_chain(change: &RouteChange, fix: &CallChainFix) -> bool {
    let RouteChange::Account(name, change) = change else { return false };
    let has_browser = fix.fixed_route.legs.iter().any(|leg| {
        leg.service.service_type.properties().sql_browser_spn_class.is_some()
            && leg.service.instance_name.is_some()
            && fix.fixed_route.trusts.computer_account(&leg.service.host) == *name
    });
    let moves_service =
        fix.changes.iter().any(|one| matches!(one, RouteChange::Service(_, ServiceChange::RunAs(_))));
    let is_for_browser = |spn: &str| {
        SERVICE_TYPES.iter().filter_map(|row| row.sql_browser_spn_class).any(|class| spn.starts_with(class))
    };
    matches!(change, AccountChange::DisableUnconstrainedDelegation | AccountChange::RemoveDelegationTo(_))
        || change.spn().is_some_and(is_for_browser)
        || has_browser && matches!(change, AccountChange::AcceptDelegationFrom(_))
        || moves_service && matches!(change, AccountChange::AddSpn(_) | AccountChange::RemoveSpn(_))
}

/// The steps of a fix without which the verdict, the protocols and the use of a TGT are the same everywhere.
fn needless_steps<'a>(
    answer: &ChainAnswer,
    fix: &'a CallChainFix,
    placements: &[RolePlacement],
) -> Vec<&'a [RouteChange]> {
    let is_one_step = |first: &RouteChange, second: &RouteChange| {
        matches!((first, second), (RouteChange::Account(one, first), RouteChange::Account(other, second))
            if one == other && std::mem::discriminant(first) == std::mem::discriminant(second))
    };
    let is_needless = |step: &&[RouteChange]| {
        let mut route = answer.route.clone();
        fix.changes
            .iter()
            .filter(|change| !step.contains(change))
            .for_each(|change| change.apply(&mut route));
        placements.iter().all(|placement| {
            let [with, without] =
                [&fix.fixed_route, &route].map(|route| simulate_chain(route, placement, KdcMode::Windows));
            with.same_verdict_and_protocols(&without)
                && with.uses_forwarded_tgt() == without.uses_forwarded_tgt()
        })
    };
    fix.changes
        .chunk_by(is_one_step)
        .filter(|step| !is_beyond_the_chain(&step[0], fix))
        .filter(is_needless)
        .collect()
}

#[test(thorough)]
fn no_fix_has_a_step_that_can_be_dropped() {
    let (mut tried, mut wrong) = (0, Vec::new());
    for written in estates() {
        let files = Overlay([(ESTATE.to_owned(), text(&written).into_bytes())].into());
        let report = check::estate(&files, ESTATE);
        let estate = report.model_for_call_analysis().unwrap();
        for answer in
            evaluate_chains(estate, ChainQuery { skips_defaults: true, ..ChainQuery::default() }).unwrap()
        {
            let placements = RolePlacement::all_for_roles(estate, &answer.route.roles(), 64).unwrap();
            for fix in answer.fixes.iter().flatten() {
                tried += 1;
                let needless = needless_steps(&answer, fix, &placements);
                if !needless.is_empty() {
                    wrong.push(format!("{needless:?} in {:?}\n{written}", fix.changes));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {tried}:\n{}", wrong.len(), wrong.join("\n"));
    assert!(tried > 300, "{tried}");
}

#[test(thorough)]
fn the_order_of_tables_and_a_redaction_change_no_result() {
    for estate in estates().step_by(3) {
        let expected = behavior(&chains(&estate));
        let mut reversed = estate.clone();
        for list in ["/service", "/call", "/directory/account"] {
            reversed.pointer_mut(list).unwrap().as_array_mut().unwrap().reverse();
        }
        assert_eq!(behavior(&chains(&reversed)), expected, "{}", text(&estate));

        let files = Overlay([(ESTATE.to_owned(), text(&estate).into_bytes())].into());
        let copy = redact::redact(&files, ESTATE).unwrap().files;
        let redacted = String::from_utf8(copy.0[redact::ESTATE_FILE_NAME].clone()).unwrap();
        assert!(
            !["contoso", "anna", "svc1", "\"c1"].iter().any(|name| redacted.to_lowercase().contains(name)),
            "{redacted}"
        );
        let said = callboard_on(copy, &["hop", redact::ESTATE_FILE_NAME, "--format", "json"]);
        let result: Value = serde_json::from_str(&said.out).unwrap();
        assert_eq!(behavior(result["chains"].as_array().unwrap()), expected, "{}\n{redacted}", text(&estate));
    }
}

#[test(thorough)]
fn a_change_to_the_domain_is_answered_like_the_estate_that_has_it() {
    for estate in thinned(estates().step_by(3)) {
        let said = ask(
            "hop",
            &estate,
            &["--ntlm", "blocked", "--kdc-update", "2026-04", "--fail-on", "broken", "--format", "json"],
        );
        let result: Value = serde_json::from_str(&said.out).unwrap();
        let mut changed = estate.clone();
        (changed["directory"]["ntlm"], changed["directory"]["kdc-update"]) =
            (json!("blocked"), json!("2026-04"));
        let expected = chains(&changed);
        assert_eq!(behavior(result["chains"].as_array().unwrap()), behavior(&expected), "{}", text(&estate));
        assert_eq!(said.code, u8::from(expected.iter().any(is_broken)));
    }
}

#[test]
fn what_if_and_sweep_say_no_exactly_where_hop_finds_a_chain_broken_by_a_failover() {
    let mut broken = 0;
    for case in rule_cases().iter().filter(|case| !case["cluster"].is_null()) {
        let estate = estate(case);
        let results = chains(&estate);
        let on_n2 =
            |chain: &&Value| chain["placement"]["Sales"] == "N2" && chain["placement"]["Files"] != "N2";
        let breaks = !is_broken(&results[0]) && results.iter().filter(on_n2).any(is_broken);
        broken += usize::from(breaks);

        let said = ask("what-if", &estate, &["move", "Sales", "to=N2", "--format", "json"]);
        let answer = &serde_json::from_str::<Value>(&said.out).unwrap()["answer"];
        let mut reasons = answer["reasons"].as_array().into_iter().flatten();
        assert_eq!(reasons.any(|reason| reason["kind"] == "chain-broken"), breaks, "{}", case["rule"]);
        assert_eq!(answer["verdict"] == "no", breaks, "{}", case["rule"]);

        let sweep: Value =
            serde_json::from_str(&ask("sweep", &estate, &["--only", "nodes", "--format", "json"]).out)
                .unwrap();
        assert_eq!(sweep["broken_chains"].is_array(), breaks, "{}", case["rule"]);
    }
    assert!(broken >= 3);
}

#[test(thorough)]
fn another_service_account_without_the_spn_is_a_no() {
    let mut case = rule_cases().into_iter().find(|case| case["cluster"] == "instance").unwrap();
    case["chain"] = json!([{ "kind": "sql-server", "resource": "SQL" }]);
    case["accounts"] =
        json!({ "sql": { "service-principal-name": ["MSSQLSvc/SQLV1.contoso.example:1433"] } });
    let set = [
        "set",
        "SQL",
        "property=service-account",
        r"value=CONTOSO\new",
        "--then",
        "online",
        "Sales",
        "--format",
        "brief",
    ];
    let said = ask("what-if", &estate(&case), &set);
    assert!(
        said.out.starts_with("no: ") && said.out.contains("KRB_AP_ERR_MODIFIED"),
        "{}{}",
        said.out,
        said.err
    );
}

/// Two roles that are each fine on any node must still be tried on different ones.
#[test]
fn a_chain_couples_the_roles_on_it() {
    let case =
        rule_cases().into_iter().find(|case| case["rule"].as_str().unwrap().starts_with("D-02")).unwrap();
    let mut unchained = estate(&case);
    unchained["call"][1]["from"] = json!("Anna");
    for (estate, are_coupled) in [(estate(&case), true), (unchained, false)] {
        let files = Overlay([(ESTATE.to_owned(), text(&estate).into_bytes())].into());
        let estate = check::estate(&files, ESTATE).estate.unwrap();
        let role = |name: &str| estate.groups.find(|group| group.name == name).unwrap();
        assert_eq!(RoleCoupling::from_estate(&estate).are_coupled(role("Sales"), role("Files")), are_coupled);
    }
}

/// `layers` services in a row, `width` side by side, each calling all of the next layer.
fn lattice(layers: usize, width: usize) -> Value {
    let name = |layer: usize, at: usize| format!("L{layer}-{at}");
    let (mut services, mut calls) = (Vec::new(), Vec::new());
    for (layer, at) in (0..layers).flat_map(|layer| (0..width).map(move |at| (layer, at))) {
        services.push(json!({ "name": name(layer, at), "kind": "iis", "computer": name(layer, at) }));
        let callers = if layer == 0 {
            vec!["Anna".to_owned()]
        } else {
            (0..width).map(|from| name(layer - 1, from)).collect()
        };
        calls.extend(callers.into_iter().map(|from| json!({ "from": from, "to": name(layer, at) })));
    }
    json!({ "client": [{ "name": "Anna" }], "service": services, "call": calls })
}

#[test(thorough)]
fn long_chains_are_followed_and_too_many_are_refused_without_listing_them() {
    let long = chains(&lattice(12, 1));
    // For each service that passes the user on, one step asks for its account, and one lets that delegate.
    assert_eq!(long[0]["fixes"][0]["steps"].as_array().unwrap().len(), 2 * 11);
    assert_eq!(chains(&lattice(3, 3)).len(), 27);
    for (estate, complaint) in
        [(lattice(60, 4), "more than 5000 chains"), (lattice(3_000, 1), "a chain has 3000 calls")]
    {
        let said = ask("hop", &estate, &[]);
        assert!(said.code == 2 && said.err.contains(complaint), "{}", said.err);
    }
}
