//! One round is enough: after all questions, the fix of `hop --error` works, or names the fact that it could not read.

use callboard_sim::call_chain::{CallRoute, all_routes};
use callboard_sim::delegation::policy::NtlmPolicy;
use callboard_sim::model::service_type::AcceptedProtocols;
use callboard_tests::chains::{chains, edited, estate};
use callboard_tests::drawn;
use callboard_tests::drawn_chains::{made_to_work, model, simulate, usual_estate, ways_to_break};
use callboard_tests::hop_answers::{after_answers, chain_through, run_with_answers};
use callboard_tests::hop_oracle::{answer_all, is_observable};
use callboard_tests::schemas::Schema;
use serde_json::{Value, json};

const ANONYMOUS: &str = "ANONYMOUS LOGON";

struct Round {
    works: bool,
    /// Whether the questions can read each of the mistakes.
    is_readable: bool,
    /// Why it breaks the law, if it does.
    breach: Option<String>,
}

/// Windows always asks for forwardable tickets, SQL Server has no list of protocols, and only a browser has zones.
fn is_possible(sound: &Value, pointer: &str, key: &str) -> bool {
    match key {
        "forwardable" => false,
        "authentication" | "automatic-logon" => {
            pointer.ends_with('0') && sound["service"][0]["kind"] != "sql-server"
        }
        _ => true,
    }
}

/// Runs the check of a fact that no question reads.
fn run_check(command: &str, truth: &CallRoute) -> Option<String> {
    let output = if command.contains("whenCreated") {
        let account = truth.directory.account(command.split('\'').nth(1)?)?;
        if account.has_aes_keys { "False" } else { "True" }
    } else if command.contains("RestrictNTLMInDomain") {
        if truth.domain_policy.ntlm == NtlmPolicy::Blocked { "7" } else { "0" }
    } else if command.contains("RSWindows") {
        if truth.legs[0].service.accepted_protocols == Some(AcceptedProtocols::Ntlm) {
            "<RSWindowsNTLM/>"
        } else {
            "<RSWindowsNegotiate/>"
        }
    } else {
        return None;
    };
    Some(format!("PS C:\\> {command}\n{output}\n"))
}

fn answer_questions_and_checks(sound: &Value, truth: &CallRoute, message: &str) -> Value {
    let (mut chains, mut answers) = answer_all(sound, truth, message, &Value::Null);
    let mut chain = chains.pop().unwrap();
    let mut file = sound.clone();
    file["directory"]["account"] = json!([]);
    loop {
        let offered = [&chain["error"]["causes"], &chain["fixes"][0]["rests_on"]]
            .into_iter()
            .filter_map(Value::as_array)
            .flatten();
        let outputs = String::from_iter(offered.filter_map(|one| run_check(one["command"].as_str()?, truth)));
        if outputs.is_empty() || answers.contains(&outputs) {
            return chain;
        }
        answers.push(outputs);
        chain = after_answers(&file, message, &answers);
    }
}

/// Returns `None` if the mistakes do not break the chain.
fn fix_once(seed: u64) -> Option<Round> {
    let sound = made_to_work(usual_estate(seed))?;
    let mut possible = ways_to_break(&sound);
    possible.retain(|(pointer, key, _)| is_possible(&sound, pointer, key));
    let count = if seed.is_multiple_of(2) { 2 } else { 3 };
    let mut truth = sound.clone();
    let mut hidden = Vec::new();
    let mut is_readable = true;
    for byte in drawn::bytes(seed + 1_000, count) {
        let (pointer, key, value) = possible.remove(usize::from(byte) % possible.len());
        truth.pointer_mut(&pointer).unwrap()[key] = value;
        is_readable &= is_observable(&truth, &pointer, key);
        hidden.push(key);
    }
    let route = all_routes(&model(&truth)).remove(0);
    let message = simulate(&route).error_message?;
    let chain = answer_questions_and_checks(&sound, &route, &message);
    let fix = &chain["fixes"][0];
    let works = !fix.is_null() && simulate(&all_routes(&model(&edited(&truth, fix)))[0]).verdict.is_success();
    let (list, field) =
        if fix.is_null() { (&chain["error"]["causes"], "id") } else { (&fix["rests_on"], "key") };
    let is_named =
        list.as_array().into_iter().flatten().any(|one| hidden.iter().any(|key| one[field] == *key));
    // Without a fix, nothing was promised.
    let is_honest = works || is_named || fix.is_null() && !is_readable;
    let account = format!("seed {seed}: {hidden:?}, readable: {is_readable}, {message} {}", fix["change"]);
    if !works {
        println!("{account}");
    }
    Some(Round { works, is_readable, breach: (!is_honest).then(|| format!("{account}\n{truth}")) })
}

#[test]
fn the_mistakes_of_a_few_chains_take_one_fix() {
    let rounds = Vec::from_iter((0..80).filter_map(fix_once).take(2));
    assert_eq!(Vec::from_iter(rounds.iter().map(|round| round.breach.as_deref())), [None, None]);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_two_or_three_mistakes_take_one_fix() {
    let rounds = Vec::from_iter((0..80).filter_map(fix_once));
    let readable = Vec::from_iter(rounds.iter().filter(|one| one.is_readable));
    let working = readable.iter().filter(|one| one.works).count();
    println!(
        "{} of {} work; of the readable, {working} of {}",
        rounds.iter().filter(|one| one.works).count(),
        rounds.len(),
        readable.len()
    );
    let breaches = Vec::from_iter(rounds.iter().filter_map(|one| one.breach.as_deref()));
    assert!(breaches.is_empty(), "{}", breaches.join("\n"));
    assert!(readable.len() >= 20 && 10 * working >= 9 * readable.len());
}

#[test]
fn one_fix_has_every_proved_cause_and_one_restart() {
    let mut file = chain_through("sql-server");
    file["directory"]["account"] =
        json!([{ "name": "svc1", "user-account-control": [], "ms-ds-allowed-to-delegate-to": [] }]);
    file["logon-check"] = json!([
        { "kind": "login-mapping", "computer": "C1", "passed": false },
        { "kind": "service-password", "account": "svc1", "passed": false },
    ]);
    let result: Value = run_with_answers(&file, ANONYMOUS, &[], "json").out.parse().unwrap();
    if cfg!(thorough) {
        Schema::of("hops").assert_valid(&result);
    }
    let fix = &result["chains"][0]["fixes"][0];
    let steps = format!("{} {}", fix["change"], fix["afterwards"]);
    assert!(
        ["sp_addlinkedsrvlogin", "new password", "delegate"].iter().all(|step| steps.contains(step)),
        "{steps}"
    );
    assert_eq!(steps.matches("restart").count(), 1, "{steps}");
    let shown = run_with_answers(&file, ANONYMOUS, &[], "text").out;
    assert!(
        ["before you change or restart", "1433 is assumed", "callboard-answer"]
            .iter()
            .all(|words| shown.contains(words)),
        "{shown}"
    );
}

#[test]
fn a_named_instance_gets_no_spn_before_its_port_is_known() {
    let file = estate(&json!({
        "chain": [{ "kind": "sql-server", "instance": "ONE", "account": r"CONTOSO\svc1" }, { "kind": "sql-server" }],
        "accounts": { "svc1": { "service-principal-name": [] } },
    }));
    let chain = after_answers(&file, ANONYMOUS, &[]);
    assert_eq!(chain["question"]["key"], "port");
    assert!(
        chain["fixes"].as_array().unwrap().iter().all(|fix| !fix["steps"].to_string().contains(":ONE")),
        "{chain}"
    );
}

#[test(thorough)]
fn no_guessed_name_reaches_a_command() {
    let sql = json!({ "kind": "sql-server", "account": r"CONTOSO\sql" });
    for (chain, guess, variable) in [
        (json!([{ "kind": "sql-server" }, sql]), "C1", "$account"),
        (json!([{ "kind": "iis" }, sql]), "-Identity 'C1'", "$account"),
        (json!([sql, { "kind": "sql-server" }]), "'C2", "$account"),
        (json!([{ "kind": "report-server", "account": r"CONTOSO\web" }, sql]), "alias1", "$hostName"),
    ] {
        let result = chains(&estate(&json!({ "chain": chain }))).remove(0);
        let scripts = Vec::from_iter(
            result["fixes"].as_array().unwrap().iter().filter_map(|fix| fix["powershell"].as_str()),
        );
        assert!(scripts.iter().any(|script| script.contains(variable)), "{scripts:?}");
        for script in scripts {
            assert!(!script.contains(guess), "{script}");
            assert_eq!(script.find(variable), script.find(&format!("{variable} = Read-Host")), "{script}");
        }
    }
    assert!(!chains(&chain_through("sql-server"))[0]["fixes"].to_string().contains("Read-Host"));
}

#[test(thorough)]
fn the_search_for_a_named_instance_covers_every_port() {
    let mut file = chain_through("sql-server");
    file["service"][0]["instance"] = json!("ONE");
    let search = "setspn -F -Q 'MSSQLSvc/C1.contoso.example:*'";
    let before = after_answers(&file, "Cannot generate SSPI context", &[])["error"].to_string();
    assert!(before.contains(search) && !before.contains("-Q 'MSSQLSvc/C1.contoso.example:ONE"), "{before}");
    let output = format!("PS C:\\> {search}\nChecking forest DC=contoso,DC=example\nNo such SPN found.\n");
    let after = after_answers(&file, "Cannot generate SSPI context", &[output])["error"].to_string();
    assert!(!before.contains("missing-spn") && after.contains("missing-spn"), "{after}");
}

#[test]
fn the_edits_of_a_fix_pass_the_checks_that_it_cures() {
    let mut file = chain_through("sql-server");
    file["logon-check"] = json!([
        { "kind": "clock", "computer": "OTHER", "passed": false },
        { "kind": "login-mapping", "computer": "C1", "passed": false },
        { "kind": "clock", "computer": "C2", "passed": false, "detail": "+900 s" },
    ]);
    let fixed = edited(&file, &chains(&file)[0]["fixes"][0]);
    assert_eq!(chains(&fixed)[0]["verdict"], "as-user");
    assert_eq!(fixed["logon-check"][0]["passed"], false);
}
