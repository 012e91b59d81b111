//! Answers the questions of `hop --error` from the true state of a chain.

use callboard_sim::call_chain::{CallRoute, HopProtocol};
use callboard_sim::delegation::account::{Account, UserAccountControl};
use callboard_sim::delegation::account_state::AccountState;
use callboard_sim::delegation::encryption::EncTypes;
use callboard_sim::delegation::forwarded_tgt::TgtForwarding;
use callboard_sim::model::service_type::AcceptedProtocols;
use callboard_sim::second_hop::placement::RolePlacement;
use serde_json::{Value, json};

use crate::drawn_chains::simulate;
use crate::hop_answers::{after_answers, pasted_output};

/// A known message that drivers put before the one which matters.
const OUTER_MESSAGE: &str = "Error 10054: An existing connection was forcibly closed by the remote host.";

/// Returns the quoted items of the list that a block assigns to a variable.
fn list_in<'a>(block: &'a str, variable: &str) -> Vec<&'a str> {
    let list = block.split_once(&format!("${variable} = @(")).unwrap().1.split_once(')').unwrap().0;
    list.split('\'').skip(1).step_by(2).collect()
}

fn control_bits(account: &Account) -> u32 {
    (0..32).map(|bit| 1 << bit).filter(|bit| account.flags.has(UserAccountControl::from_bits(*bit))).sum()
}

/// Prints what the collector adds to the first answer: the accounts with resource-based delegation.
fn print_collected(truth: &CallRoute) -> String {
    let in_domain = |name: &String| format!("contoso.example\\{name}");
    let describe = |account: &Account| {
        json!({
            "Name": in_domain(&account.name),
            "Class": if account.name.ends_with('$') { "computer" } else { "user" },
            "Control": control_bits(account),
            "Spns": account.spns,
            "DelegatesTo": account.allowed_to_delegate_to,
            "AcceptsDelegationFrom": Vec::from_iter(account.allowed_to_act.iter().map(in_domain)),
            "PasswordIsOlderThanAes": !account.has_aes_keys,
            "EncryptionTypes": account.enc_types.map(EncTypes::bits),
        })
    };
    let accounts = truth.directory.accounts.iter().filter(|account| !account.allowed_to_act.is_empty());

    let facts = json!({
        "schema": "chain-facts/1",
        "computer": { "Name": "ADMIN1", "Domain": "contoso.example" },
        "domains": [{ "Name": "contoso.example", "NetbiosName": "CONTOSO", "Forest": "contoso.example" }],
        "accounts": Vec::from_iter(accounts.map(describe)),
    });
    format!("{facts:#}")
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
        lines.push(format!("account: {}\nuseraccountcontrol:{}", account.name, control_bits(account)));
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

/// Returns the chain before the first answer and after each, and the answers.
pub fn answer_all(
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
            "directory" if block.contains("collect-chain.ps1") => print_collected(truth),
            "directory" => pasted_output(id, &print_directory(truth, block).join("\n")),
            "protocol" => pasted_output(id, &(print_client(truth, block).join("\n") + &health())),
            _ => pasted_output(id, &(print_server(truth, block).join("\n") + &health())),
        });
    }
}

/// Returns whether any question can show the value of a key.
pub fn is_observable(truth: &Value, pointer: &str, key: &str) -> bool {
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
