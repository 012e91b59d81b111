//! Laws about what the file leaves out: a message leads to the hidden fact, and a fix does no unnamed harm to it.

use callboard_sim::call_chain::{
    AccountChange, CallChainFix, CallRoute, ChainQuery, RouteChange, all_routes, evaluate_chains,
};
use callboard_tests::chains::{chains, text};
use callboard_tests::drawn;
use callboard_tests::drawn_chains::{Dice, made_to_work, model, random_estates, simulate, ways_to_break};
use callboard_tests::hop_answers::with_error;
use serde_json::{Value, json};

/// Whether two messages are the same but for names, or two spellings of one error.
fn are_alike(one: &str, other: &str) -> bool {
    let families: [&[&str]; 6] = [
        &["SSPI context", "Server not found in Kerberos", "untrusted domain"],
        &["401", "Incorrect Kerberos"],
        &[
            "denied",
            "name is incorrect",
            "operations error",
            "forcibly closed",
            "Unable to contact",
            "Incorrect Kerberos",
        ],
        &["0x80090322"],
        &["0x8009030e"],
        &["ANONYMOUS LOGON"],
    ];
    let is_in = |message: &str, family: &[&str]| family.iter().any(|part| message.contains(part));
    one == other || families.iter().any(|family| is_in(one, family) && is_in(other, family))
}

/// Returns the place of each hidden fault among the causes of its message, for every `step`-th random chain.
fn places_of_hidden_faults(step: usize) -> Vec<usize> {
    let mut places = Vec::new();
    let mut wrong = Vec::new();
    for sound in random_estates().step_by(step).filter_map(made_to_work) {
        for (pointer, key, value) in ways_to_break(&sound) {
            let mut estate = sound.clone();
            estate.pointer_mut(&pointer).unwrap()[key] = value;
            let Some(message) = simulate(&all_routes(&model(&estate))[0]).error_message else { continue };
            let table = estate.pointer_mut(&pointer).unwrap();
            table.as_object_mut().unwrap().remove(key);
            let name = table["name"].clone();

            let chain = with_error(&estate, &message).remove(0);
            assert_ne!(chain["verdict"], "as-user", "{message}\n{}", text(&estate));
            let causes = chain["error"]["causes"].as_array().unwrap();
            for cause in causes.iter().filter(|cause| !cause["table"].is_null()) {
                // A site answers 401 when its share refuses it, and so does WinRM to a client other than PowerShell.
                let target =
                    &estate["service"][usize::try_from(cause["hop"].as_u64().unwrap()).unwrap() - 1]["kind"];
                let is_reworded = message.contains("401") && (target == "file-share" || target == "winrm");
                assert!(
                    is_reworded || are_alike(cause["message"].as_str().unwrap(), &message),
                    "{message}\n{cause}"
                );
            }
            match causes.iter().position(|cause| cause["id"] == key && cause["name"] == name) {
                Some(place) => places.push(place),
                None => wrong.push(format!("{pointer}/{key}: {message}\n{}\n{estate}", chain["causes"])),
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {}:\n{}", wrong.len(), places.len() + wrong.len(), wrong.join("\n"));
    places
}

#[test]
fn a_hidden_fault_is_among_the_causes_of_its_message() {
    let (step, least) = if cfg!(thorough) { (6, 30) } else { (24, 0) };
    assert!(places_of_hidden_faults(step).len() > least);
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_hidden_fault_is_among_the_causes_of_its_message_in_every_chain() {
    let places = places_of_hidden_faults(1);
    let early = places.iter().filter(|place| **place < 3).count();
    assert!(early * 3 > places.len(), "among the first three: {early} of {}", places.len());
}

/// Gives each service of an estate a neighbor on its computer, which Ben calls, and lets the first call a share.
fn with_neighbors(estate: &Value, dice: &mut Dice) -> Value {
    let mut truth = estate.clone();
    let mut add =
        |list: &str, table: Value| truth.pointer_mut(list).unwrap().as_array_mut().unwrap().push(table);
    add("/client", json!({ "name": "Ben", "computer": "WS2" }));
    add("/service", json!({ "name": "Files", "kind": "file-share", "computer": "FS1" }));
    add("/call", json!({ "from": "S1", "to": "Files" }));
    for (number, service) in (1..).zip(estate["service"].as_array().unwrap()) {
        let name = format!("Neighbor{number}");
        let kind = dice.pick(&["sql-server", "winrm", "iis", "report-server"]);
        let account = dice.pick(&[
            "NetworkService".to_owned(),
            format!(r"CONTOSO\svc{number}"),
            r"CONTOSO\neighbor".to_owned(),
        ]);
        add(
            "/service",
            json!({ "name": name, "kind": kind, "computer": service["computer"], "account": account, "authentication": "negotiate" }),
        );
        add("/call", json!({ "from": "Ben", "to": name }));
    }
    truth
}

fn without_some_facts(estate: &Value, dice: &mut Dice) -> Value {
    let mut file = estate.clone();
    for list in ["/service", "/call", "/directory/account"] {
        for table in file.pointer_mut(list).unwrap().as_array_mut().unwrap() {
            let is_needed = |key: &str| {
                ["name", "kind", "computer", "service-class", "from", "to", "as", "login"].contains(&key)
            };
            table.as_object_mut().unwrap().retain(|key, _| is_needed(key) || dice.pick(&[true, true, false]));
        }
    }
    file
}

/// Makes the changes of a fix that have commands. Like `setspn -S`, it adds no duplicate.
fn run_commands(fix: &CallChainFix, mut route: CallRoute) -> CallRoute {
    for change in fix.changes.iter().chain(fix.repairs.iter().flat_map(|repair| &repair.changes)) {
        let is_held = |spn: &String| {
            route
                .directory
                .accounts
                .iter()
                .any(|one| one.spns.iter().any(|own| own.eq_ignore_ascii_case(spn)))
        };
        match change {
            RouteChange::Account(_, AccountChange::AddSpn(spn)) if is_held(spn) => {}
            _ => change.apply(&mut route),
        }
    }
    route
}

#[test(thorough)]
fn no_fix_breaks_a_chain_outside_the_file_without_saying_so() {
    let mut harmful = 0;
    let mut silent = Vec::new();
    for (seed, estate) in (0..).zip((0..3).flat_map(|_| random_estates())) {
        let dice = &mut Dice(drawn::bytes(seed, 300).into_iter());
        let mut working = all_routes(&model(&with_neighbors(&estate, dice)));
        working.retain(|route| simulate(route).verdict.is_success());
        let file = without_some_facts(&estate, dice);
        let query = ChainQuery { skips_defaults: true, ..ChainQuery::default() };
        let answer = evaluate_chains(&model(&file), query).unwrap().remove(0);
        for (at, fix) in answer.fixes.iter().flatten().chain(&answer.kerberos_fix).enumerate() {
            let has_commands = fix.changes.iter().any(|change| matches!(change, RouteChange::Account(..)));
            let is_broken =
                |route: &&CallRoute| simulate(&run_commands(fix, (*route).clone())).verdict.is_broken();
            let Some(victim) = working.iter().find(is_broken).filter(|_| has_commands) else { continue };
            harmful += 1;
            let chain = chains(&file).remove(0);
            let cautions = chain["fixes"].get(at).unwrap_or(&chain["kerberos_fix"])["cautions"].to_string();
            let is_called_by_http = victim.legs.iter().any(|leg| leg.service.service_class == "HTTP");
            let is_named =
                is_called_by_http && cautions.contains("its sites under other accounts refuse Kerberos");
            if !is_named && !cautions.contains("Confirm first") {
                let victim: Vec<&str> = victim.client_and_service_names().collect();
                silent.push(format!("{:?} breaks {victim:?}: {cautions}\n{file}", fix.changes));
            }
        }
    }
    println!("{harmful} fixes would do harm");
    assert!(silent.is_empty(), "{} of {harmful}:\n{}", silent.len(), silent.join("\n"));
    assert!(harmful > 20, "{harmful}");
}
