//! The questions of `hop --error` lead to a hidden fault. The file has neither the fault nor any account.

use std::collections::{BTreeMap, BTreeSet};

use callboard_sim::call_chain::{CallRoute, HopProtocol, all_routes};
use callboard_sim::delegation::account::UserAccountControl;
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::delegation::forwarded_tgt::TgtForwarding;
use callboard_sim::model::service_type::AcceptedProtocols;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_tests::chains::estate;
use callboard_tests::drawn;
use serde_json::{Value, json};

use super::chain_laws::{Dice, random_estates};
use super::error_laws::{faults, made_to_work, model, simulate};
use super::errors::with_error;
use super::questions::{after_answers, output};

/// A known message that drivers put before the one which matters.
const OUTER_MESSAGE: &str = "Error 10054: An existing connection was forcibly closed by the remote host.";

/// Returns the quoted items of the list that a block assigns to a variable.
fn list_in<'a>(block: &'a str, variable: &str) -> Vec<&'a str> {
    let list = block.split_once(&format!("${variable} = @(")).unwrap().1.split_once(')').unwrap().0;
    list.split('\'').skip(1).step_by(2).collect()
}

fn print_directory(truth: &CallRoute, block: &str) -> Vec<String> {
    let (names, searched) = (list_in(block, "names"), list_in(block, "spns"));
    let mut lines = vec!["domain: contoso.example\nnow: 1".to_owned()];
    lines.extend(searched.iter().map(|start| format!("searched: {start}")));
    let is_searched =
        |spn: &String| searched.iter().any(|start| spn.to_lowercase().starts_with(&start.to_lowercase()));
    for account in &truth.directory.accounts {
        if !names.contains(&account.name.as_str()) && !account.spns.iter().any(is_searched) {
            continue;
        }
        let bits =
            (0..32).map(|bit| 1 << bit).filter(|bit| account.flags.has(UserAccountControl::from_bits(*bit)));
        lines.push(format!("account: {}\nuseraccountcontrol:{}", account.name, bits.sum::<u32>()));
        let computed = if account.states.contains(&AccountState::LockedOut) { 16 } else { 0 };
        lines.push(format!("msds-user-account-control-computed: {computed}\naccountexpires: 0"));
        lines.extend(account.spns.iter().map(|spn| format!("serviceprincipalname:{spn}")));
        lines.extend(
            account.allowed_to_delegate_to.iter().map(|spn| format!("msds-allowedtodelegateto:{spn}")),
        );
        lines.extend(
            account.allowed_to_act.first().map(|_| "msds-allowedtoactonbehalfofotheridentity:?".to_owned()),
        );
        lines.extend(
            account.enc_types.map(EncTypes::bits).map(|bits| format!("msds-supportedencryptiontypes:{bits}")),
        );
        lines.extend(account.protected.then(|| format!("protected: {}", account.name)));
    }
    lines
}

fn print_call(truth: &CallRoute, hop: usize) -> Vec<String> {
    let (to, call) = (truth.endpoint(hop, &RolePlacement::default()), &truth.legs[hop].call);
    let host = to.called_host(call);
    let mut lines = vec![format!(
        "call: {}\ntyped: {host}\ndns: {}",
        hop + 1,
        call.cname_target.as_ref().unwrap_or(&host)
    )];
    // The port shows only if the logon succeeds.
    if to.type_info().has_sql_logins && (hop > 0 || simulate(truth).stopped_at_hop != Some(0)) {
        lines.push(format!("port: {}", to.service.port.unwrap_or(1433)));
    }
    lines
}

fn print_client(truth: &CallRoute, block: &str) -> Vec<String> {
    let (settings, call, outcome) = (&truth.client.credentials, &truth.legs[0].call, simulate(truth));
    let mut lines = print_call(truth, 0);
    lines.push(format!(
        "computer: {}\nuser: CONTOSO\\anna\ncredential-guard: {}",
        truth.client.computer, settings.credential_guard
    ));
    if block.contains("auth-scheme") && outcome.stopped_at_hop != Some(0) {
        lines.push(format!(
            "auth-scheme: {}",
            if outcome.hops[0].protocol == HopProtocol::Kerberos { "KERBEROS" } else { "NTLM" }
        ));
    }
    if block.contains("zone:") {
        let host = truth.endpoint(0, &RolePlacement::default()).called_host(call);
        lines.push(format!(
            "zone: {host} {}",
            if call.automatic_logon == Some(false) { "Internet" } else { "Intranet" }
        ));
        lines.extend(
            (settings.tgt_forwarding != TgtForwarding::Never)
                .then(|| format!("policy: Edge AuthNegotiateDelegateAllowlist {host}")),
        );
    }
    lines
}

fn print_server(truth: &CallRoute, block: &str) -> Vec<String> {
    let mut lines = Vec::new();
    if block.contains("kernel-mode") {
        let site = &truth.legs[0].service;
        let provider = match site.accepted_protocols {
            Some(AcceptedProtocols::Ntlm) => "NTLM",
            Some(AcceptedProtocols::Kerberos) => "Negotiate:Kerberos",
            _ => "Negotiate",
        };
        lines.push(format!(
            "call: 1\nprovider: {provider}\nkernel-mode: {}",
            site.use_kernel_mode.unwrap_or(true)
        ));
        lines.push(format!("pool-credentials: {}", site.use_app_pool_credentials.unwrap_or(false)));
    }
    if block.contains("call: 2") {
        lines.extend(print_call(truth, 1));
        lines.extend(block.contains("uses-self").then(|| "uses-self: True".to_owned()));
    }
    lines
}

/// Prints what the questions measure on a computer, of which the check of the hidden cause may fail.
fn print_health(computer: &Value, hidden: &Value) -> String {
    let id = hidden["id"].as_str().filter(|_| hidden["run_on"] == *computer).unwrap_or_default();
    let status = if id.ends_with("without-controller") {
        1311
    } else if id == "computer-password" {
        5
    } else {
        0
    };
    let offset = if id.ends_with("clock") { 400 } else { 0 };
    format!("\ncomputer: {}\nchannel: {status}\nclock: +{offset}.0s", computer.as_str().unwrap())
}

fn print_tickets(truth: &CallRoute, hidden: &Value) -> String {
    if hidden["id"] == "no-tgt" {
        return "klist: No credentials cache found (filename: /tmp/krb5cc_1000)\n".to_owned();
    }
    let flags = if truth.client.credentials.asks_forwardable { "FIA" } else { "IA" };
    format!(
        "Default principal: anna@CONTOSO.EXAMPLE\n01/01/26 krbtgt/CONTOSO.EXAMPLE@CONTOSO.EXAMPLE\n Flags: {flags}\n"
    )
}

/// Returns the causes before the first answer, and after each.
fn converse(file: &Value, truth: &CallRoute, message: &str, hidden: &Value) -> Vec<Vec<Value>> {
    let causes = |chain: &Value| chain["error"]["causes"].as_array().cloned().unwrap_or_default();
    answer_all(file, truth, message, hidden).0.iter().map(causes).collect()
}

/// Returns the chain before the first answer and after each, and the answers.
pub(super) fn answer_all(
    file: &Value,
    truth: &CallRoute,
    message: &str,
    hidden: &Value,
) -> (Vec<Value>, Vec<String>) {
    let message = &format!("{OUTER_MESSAGE}\n{message}");
    let mut file = file.clone();
    file["directory"]["account"] = json!([]);
    let (mut answers, mut chains) = (Vec::new(), Vec::new());
    loop {
        let chain = after_answers(&file, message, &answers);
        chains.push(chain.clone());
        let Some(block) = chain["next_question"]["command"].as_str() else { return (chains, answers) };
        assert!(answers.len() < 3, "a fourth question: {file}");
        let id = chain["next_question"]["id"].as_str().unwrap();
        let health = || print_health(&chain["next_question"]["run_on"], hidden);
        answers.push(match id {
            _ if block == "klist -f" => print_tickets(truth, hidden),
            "directory" => output(id, &print_directory(truth, block).join("\n")),
            "protocol" => output(id, &(print_client(truth, block).join("\n") + &health())),
            _ => output(id, &(print_server(truth, block).join("\n") + &health())),
        });
    }
}

/// A chain that people often have. Few of the fully random ones have SQL Server or unconstrained delegation.
pub(super) fn usual_estate(seed: u64) -> Value {
    let dice = &mut Dice(drawn::bytes(seed, 10).into_iter());
    let front = json!({ "kind": dice.pick(&["sql-server", "sql-server", "iis", "report-server"]), "account": r"CONTOSO\svc1" });
    let back = json!({ "kind": "sql-server", "account": r"CONTOSO\svc2" });
    let rights = dice.pick(&[json!({}), json!({ "user-account-control": ["TRUSTED_FOR_DELEGATION"] })]);
    estate(&json!({ "chain": [front, back], "accounts": { "anna": {}, "svc1": rights, "svc2": {} } }))
}

fn with_local_client(mut estate: Value) -> Value {
    estate["client"][0]["computer"] = estate["service"][0]["computer"].clone();
    estate
}

pub(super) fn is_observable(truth: &Value, pointer: &str, key: &str) -> bool {
    let first = truth["service"][0]["kind"].as_str().unwrap();
    let is_iis = first == "iis" || first.starts_with("asp");
    match key {
        "ntlm" | "has-aes-keys" | "forwardable" => false,
        "forwards-ticket" => is_iis || first == "report-server",
        "authentication" => is_iis && pointer.ends_with('0'),
        "host" | "port" => pointer.ends_with(['0', '1']),
        _ => true,
    }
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
    let mut all = faults(sound);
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

/// Returns the percentage of the observable faults that come first.
fn check_law(chains: usize, per_kind: usize) -> usize {
    let mut tally = Tally::default();
    let random = random_estates().filter(|estate| estate["directory"]["trust"].is_null());
    let mixed = (0..).map(usual_estate).zip(random).flat_map(<[Value; 2]>::from);
    let local = (0..).map(usual_estate).map(with_local_client).take(chains / 16);
    for sound in local.chain(mixed.take(chains)).filter_map(made_to_work) {
        for message in hide_faults(&sound, per_kind, &mut tally) {
            hide_other_causes(&sound, &message, per_kind, &mut tally);
        }
    }
    println!("{:?}", tally.places);
    println!("observable: {} % first, {} % among three", tally.share(1, true), tally.share(3, true));
    println!("overall: {} % first, {} % among three", tally.share(1, false), tally.share(3, false));
    assert!(tally.lost.is_empty(), "{} lost:\n{}", tally.lost.len(), tally.lost.join("\n"));
    assert!(tally.share(1, true) >= 80 && tally.share(3, true) >= 95);
    tally.share(1, true)
}

#[test]
#[cfg_attr(not(feature = "thorough"), ignore = "in .ci/run")]
fn three_answers_lead_to_a_hidden_fault() {
    check_law(16, 3);
}

#[test]
#[ignore = "long: in .ci/full"]
fn three_answers_lead_to_a_hidden_fault_in_many_chains() {
    assert!(check_law(160, 25) >= 97);
}
