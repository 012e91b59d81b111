//! Chains of calls made from a seed, and the ways to break them.

use callboard_sim::call_chain::{CallRoute, simulate_chain};
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::service_type::SERVICE_TYPES;
use callboard_sim::second_hop::placement::RolePlacement;
use callboard_validator::check;
use serde_json::{Value, json};

use crate::chains::{ESTATE, chains, edited, estate, text};
use crate::{Overlay, drawn};

const RANDOM_CHAINS: u64 = 150;

const RANDOM_CHAINS_ACROSS_DOMAINS: u64 = 60;

/// A source of choices, made from bytes.
pub struct Dice(pub std::vec::IntoIter<u8>);

impl Dice {
    /// Chooses one of the options.
    pub fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[usize::from(self.0.next().unwrap()) % options.len()].clone()
    }

    /// Sets a key to one of `values` in one of `odds` cases.
    fn sometimes(&mut self, odds: u8, table: &mut Value, key: &str, values: &[Value]) {
        if self.0.next().unwrap().is_multiple_of(odds) {
            table[key] = self.pick(values);
        }
    }
}

/// A chain of up to four services, with settings that are often wrong.
fn random_estate(seed: u64) -> Value {
    let dice = &mut Dice(drawn::bytes(seed, 600).into_iter());
    let mut case = json!({ "chain": [], "client": {}, "directory": {}, "accounts": { "anna": {} } });
    let length = dice.pick(&[1, 2, 2, 2, 3, 4]);
    for number in 1..=length {
        let kind = dice.pick(SERVICE_TYPES);
        let mut service = json!({ "kind": kind.name, "call": {} });
        if kind.spn_class.is_none() {
            service["service-class"] = json!("app");
        }
        let accounts = [
            json!(format!(r"CONTOSO\svc{number}")),
            json!(format!(r"CONTOSO\svc{number}")),
            json!("LocalService"),
        ];
        dice.sometimes(2, &mut service, "account", &accounts);
        dice.sometimes(8, &mut service, "computer", &[json!("C1")]);
        dice.sometimes(
            6,
            &mut service,
            "authentication",
            &[json!("kerberos"), json!("ntlm"), json!("negotiate")],
        );
        dice.sometimes(5, &mut service["call"], "host", &[json!("10.0.0.5"), json!(format!("name{number}"))]);
        case["chain"].as_array_mut().unwrap().push(service);
        let spn = |class: &str, number| format!("{class}/C{number}.contoso.example");
        let next = [spn("HTTP", number + 1), spn("cifs", number + 1), spn("MSSQLSvc", number + 1) + ":1433"];
        for name in [format!("C{number}$"), format!("svc{number}")] {
            let mut account = json!({});
            let flags = [json!(["TRUSTED_FOR_DELEGATION"]), json!(["TRUSTED_TO_AUTH_FOR_DELEGATION"])];
            dice.sometimes(3, &mut account, "user-account-control", &flags);
            dice.sometimes(
                3,
                &mut account,
                "ms-ds-allowed-to-delegate-to",
                &[json!(next), json!(["cifs/other"])],
            );
            if !name.ends_with('$') {
                dice.sometimes(
                    3,
                    &mut account,
                    "service-principal-name",
                    &[json!([spn("HTTP", number)]), json!([])],
                );
                dice.sometimes(8, &mut account, "has-aes-keys", &[json!(false)]);
            }
            case["accounts"][name] = account;
        }
    }
    dice.sometimes(4, &mut case["client"], "forwards-ticket", &[json!("never"), json!("always")]);
    dice.sometimes(8, &mut case["client"], "forwardable", &[json!(false)]);
    dice.sometimes(8, &mut case["client"], "authentication", &[json!("ntlm"), json!("kerberos")]);
    dice.sometimes(8, &mut case["client"], "credential-guard", &[json!(true)]);
    dice.sometimes(10, &mut case["accounts"]["anna"], "member-of", &[json!(["Protected Users"])]);
    dice.sometimes(8, &mut case["directory"], "ntlm", &[json!("blocked")]);
    estate(&case)
}

/// A random chain whose user and servers are spread over three domains, with random trusts.
fn random_estate_across_domains(seed: u64) -> Value {
    const DOMAINS: [&str; 3] = ["contoso", "west", "north"];
    let dice = &mut Dice(drawn::bytes(seed + RANDOM_CHAINS, 100).into_iter());
    let mut written = random_estate(seed).to_string();
    for number in 1..=4 {
        let domain = dice.pick(&DOMAINS);
        let prefix = domain.to_uppercase();
        written = written
            .replace(&format!("C{number}.contoso."), &format!("C{number}.{domain}."))
            .replace(&format!("\"C{number}\""), &format!("\"C{number}.{domain}.example\""))
            .replace(&format!(r"CONTOSO\\svc{number}"), &format!(r"{prefix}\\svc{number}"));
        for name in [format!("C{number}$"), format!("svc{number}")].iter().filter(|_| domain != "contoso") {
            written = written.replace(&format!("\"{name}\""), &format!(r#""{prefix}\\{name}""#));
        }
    }
    let mut estate: Value = serde_json::from_str(&written).unwrap();
    estate["client"][0]["user"] = json!(dice.pick(&[r"CONTOSO\anna", r"WEST\anna"]));
    let trust = |domain: &&str| {
        let kind = dice.pick(&["within-forest", "forest", "forest", "external"]);
        let mut trust = json!({ "trusted": format!("{domain}.example"), "kind": kind });
        for key in ["one-way", "enable-tgt-delegation", "selective-authentication"] {
            dice.sometimes(5, &mut trust, key, &[json!(true)]);
        }
        trust
    };
    estate["directory"]["trust"] = DOMAINS[1..].iter().map(trust).collect();
    estate
}

/// Generates chains within one domain, then chains across domains.
pub fn random_estates() -> impl Iterator<Item = Value> {
    let across = (0..RANDOM_CHAINS_ACROSS_DOMAINS).map(random_estate_across_domains);
    (0..RANDOM_CHAINS).map(random_estate).chain(across)
}

/// Returns an estate as it is, or after its first fix, if the user then arrives.
pub fn made_to_work(estate: Value) -> Option<Value> {
    let chain = chains(&estate).remove(0);
    if chain["verdict"] == "as-user" {
        return Some(estate);
    }
    let fix = &chain["fixes"][0];
    (fix["verdict"] == "as-user").then(|| edited(&estate, fix))
}

/// Lists the ways to break one fact of an estate: the pointer to a table, a key, and its bad value.
pub fn ways_to_break(estate: &Value) -> Vec<(String, &'static str, Value)> {
    let mut faults = vec![("/directory".to_owned(), "ntlm", json!("blocked"))];
    for (list, key, value) in [
        ("/client", "credential-guard", json!(true)),
        ("/client", "forwards-ticket", json!("never")),
        ("/client", "forwardable", json!(false)),
        ("/service", "authentication", json!("ntlm")),
        ("/service", "port", json!(50_001)),
        ("/call", "host", json!("10.0.0.9")),
        ("/call", "automatic-logon", json!(false)),
        ("/directory/account", "service-principal-name", json!([])),
        ("/directory/account", "ms-ds-allowed-to-delegate-to", json!([])),
        ("/directory/account", "user-account-control", json!(["NOT_DELEGATED"])),
        ("/directory/account", "member-of", json!(["Protected Users"])),
        ("/directory/account", "has-aes-keys", json!(false)),
    ] {
        for (at, table) in estate.pointer(list).unwrap().as_array().unwrap().iter().enumerate() {
            // To replace a stated value would break two things: what it gave, and what the new one takes.
            let is_one_fault = table[key].is_null() || key == "ms-ds-allowed-to-delegate-to";
            let is_computer = table["name"].as_str().is_some_and(|name| name.ends_with('$'));
            if is_one_fault && (!is_computer || key == "ms-ds-allowed-to-delegate-to") {
                faults.push((format!("{list}/{at}"), key, value.clone()));
            }
        }
    }
    faults
}

/// Builds the simulator's model of an estate.
pub fn model(estate: &Value) -> Estate {
    let files = Overlay([(ESTATE.to_owned(), text(estate).into_bytes())].into());
    check::estate(&files, ESTATE).model_for_call_analysis().unwrap().clone()
}

/// Simulates a call as a Windows domain would handle it.
pub fn simulate(route: &CallRoute) -> callboard_sim::call_chain::CallChainOutcome {
    simulate_chain(route, &RolePlacement::default(), KdcMode::Windows)
}

/// A chain that people often have. Few of the fully random ones have SQL Server or unconstrained delegation.
pub fn usual_estate(seed: u64) -> Value {
    let dice = &mut Dice(drawn::bytes(seed, 10).into_iter());
    let front = json!({ "kind": dice.pick(&["sql-server", "sql-server", "iis", "report-server"]), "account": r"CONTOSO\svc1" });
    let back = json!({ "kind": "sql-server", "account": r"CONTOSO\svc2" });
    let rights = dice.pick(&[json!({}), json!({ "user-account-control": ["TRUSTED_FOR_DELEGATION"] })]);
    estate(&json!({ "chain": [front, back], "accounts": { "anna": {}, "svc1": rights, "svc2": {} } }))
}
