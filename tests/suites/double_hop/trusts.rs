//! Each kind of delegation across each kind of trust, and the fixes that go with it.

use callboard_tests::chains::{chains, edited, estate};
use serde_json::{Value, json};

/// A browser, IIS and SQL Server, whose accounts are in the given domains. `trusts` has words such as
/// `west>contoso:forest:one-way`, with the trusted domain first.
fn chain_across([user, front, back]: [&str; 3], trusts: &str, setting: &str) -> Value {
    let trust = |word: &str| {
        let parts: Vec<&str> = word.split(['>', ':']).collect();
        let [trusted, trusting] = [0, 1].map(|at| format!("{}.example", parts[at]));
        let mut trust = json!({ "trusted": trusted, "trusting": trusting, "kind": parts[2] });
        parts[3..].iter().for_each(|flag| trust[*flag] = json!(true));
        trust
    };
    let (web, sql, list) =
        (format!(r"{front}\C1$"), format!(r"{back}\sql"), [format!("MSSQLSvc/C2.{back}.example:1433")]);
    let mut case = json!({
        "client": { "user": format!("anna@{user}.example") },
        "directory": { "trust": trusts.split(' ').map(trust).collect::<Value>() },
        "chain": [
            { "kind": "iis", "computer": format!("C1.{front}.example") },
            { "kind": "sql-server", "computer": format!("C2.{back}.example"), "account": sql },
        ],
    });
    let with_transition = json!({ "ms-ds-allowed-to-delegate-to": list, "user-account-control": ["TRUSTED_TO_AUTH_FOR_DELEGATION"] });
    match setting.trim_end_matches(" by ntlm") {
        "plain" => drop(case["chain"].as_array_mut().unwrap().remove(0)),
        "unconstrained" => {
            case["accounts"][web] = json!({ "user-account-control": ["TRUSTED_FOR_DELEGATION"] });
        }
        "list" => case["accounts"][web] = json!({ "ms-ds-allowed-to-delegate-to": list }),
        "any" => case["accounts"][web] = with_transition,
        _ => case["accounts"][sql] = json!({ "ms-ds-allowed-to-act-on-behalf-of-other-identity": [web] }),
    }
    if setting.ends_with("by ntlm") {
        case["client"]["authentication"] = json!("ntlm");
    }
    estate(&case)
}

const SETTINGS: [&str; 7] =
    ["plain", "unconstrained", "list", "any", "resource", "any by ntlm", "resource by ntlm"];

/// The domains of user, front end and back end, the trusts, and a letter for each of [`SETTINGS`]: the user arrives
/// (y), ANONYMOUS LOGON does (n), the call is refused (r), or no source says (?).
#[rustfmt::skip]
const TABLE: [([&str; 3], &str, &str); 18] = [
    (["west", "contoso", "contoso"], "west>contoso:within-forest", "yyyyyyy"),
    (["contoso", "contoso", "west"], "west>contoso:within-forest", "yynnyny"),
    (["north", "contoso", "west"], "west>contoso:within-forest north>contoso:within-forest", "yynnyny"),
    (["west", "contoso", "contoso"], "west>contoso:forest", "ynyyyyy"),
    (["west", "contoso", "contoso"], "west>contoso:forest:enable-tgt-delegation", "yyyyyyy"),
    (["west", "contoso", "contoso"], "contoso>west:forest:enable-tgt-delegation", "ynyyyyy"),
    (["west", "contoso", "north"], "west>contoso:forest north>contoso:within-forest", "ynnnyny"),
    (["west", "contoso", "contoso"], "west>contoso:forest:one-way", "yn???nn"),
    (["west", "contoso", "contoso"], "contoso>west:forest:one-way", "rrrrrrr"),
    (["contoso", "contoso", "west"], "west>contoso:forest", "yynnyny"),
    (["contoso", "contoso", "west"], "contoso>west:forest:one-way", "yynn?n?"),
    (["west", "contoso", "west"], "west>contoso:forest", "ynnnnnn"),
    (["west", "contoso", "west"], "west>contoso:forest:enable-tgt-delegation", "yynnnnn"),
    (["west", "contoso", "north"], "west>contoso:forest north>contoso:forest west>north:forest", "ynnn?n?"),
    (["west", "contoso", "north"], "west>contoso:forest north>contoso:forest", "rnnnnnn"),
    (["west", "contoso", "contoso"], "west>contoso:external", "yn?????"),
    (["west", "contoso", "contoso"], "west>contoso:external:enable-tgt-delegation", "y??????"),
    (["contoso", "contoso", "west"], "west>contoso:external", "y?nn?n?"),
];

#[test(thorough)]
fn each_kind_of_delegation_ends_as_documented_across_each_kind_of_trust() {
    for (domains, trusts, expected) in TABLE {
        let letter = |setting: &&str| match chains(&chain_across(domains, trusts, setting))[0]["verdict"]
            .as_str()
            .unwrap()
        {
            "as-user" => 'y',
            "anonymous" => 'n',
            "refused" => 'r',
            _ => '?',
        };
        assert_eq!(SETTINGS.iter().map(letter).collect::<String>(), expected, "{domains:?} {trusts}");
    }
}

#[test(thorough)]
fn the_fix_across_domains_is_made_in_the_right_ones_and_removes_the_dead_entry() {
    let chain =
        chains(&chain_across(["contoso", "contoso", "west"], "west>contoso:forest", "list")).remove(0);
    let commands: Vec<&str> = chain["fixes"][0]["powershell"].as_str().unwrap().lines().skip(2).collect();
    assert_eq!(
        commands,
        [
            "Set-ADUser -Identity 'sql' -Server 'west.example' -PrincipalsAllowedToDelegateToAccount \
             ($allowed + (Get-ADComputer -Identity $account -Server 'contoso.example'))",
            "Set-ADComputer -Identity 'C1' -Server 'contoso.example' \
             -Remove @{ 'msDS-AllowedToDelegateTo' = 'MSSQLSvc/C2.west.example:1433' }",
        ]
    );
    assert_eq!(chain["fixes"][0]["who"][1], "a domain administrator of contoso.example");
}

/// Two chains through one instance that has unconstrained delegation. Credential Guard breaks the first.
fn shared_instance(second_kind: &str) -> Value {
    let sql =
        |name: &str, kind: &str, computer: &str| json!({ "name": name, "kind": kind, "computer": computer });
    let mut orders = sql("Orders", "sql-server", "DB1");
    orders["account"] = json!(r"CONTOSO\sql");
    let calls = [("Anna", "Orders"), ("Orders", "Stock"), ("Ben", "Second"), ("Second", "Prices")];
    json!({
        "directory": {
            "domain": "contoso.example",
            "account": [{ "name": "sql", "user-account-control": ["TRUSTED_FOR_DELEGATION"] }],
        },
        "client": [{ "name": "Anna", "credential-guard": true }, { "name": "Ben" }],
        "service": [
            orders,
            { "name": "Second", "kind": second_kind, "computer": "DB1", "account": r"CONTOSO\sql" },
            sql("Stock", "sql-server", "DB2"),
            sql("Prices", "sql-server", "DB3"),
        ],
        "call": calls.map(|(from, to)| json!({ "from": from, "to": to })),
    })
}

fn fix_by_list(estate: &Value) -> Value {
    let fixes = chains(estate)[0]["fixes"].take();
    let has_list = |fix: &&Value| fix["change"].to_string().contains("(constrained");
    fixes.as_array().unwrap().iter().find(has_list).unwrap().clone()
}

#[test]
fn a_fix_repairs_what_it_would_break_before_it_takes_anything_away() {
    let estate = shared_instance("sql-server");
    let fix = fix_by_list(&estate);
    assert_eq!(fix["breaks"], json!([]));
    assert!(chains(&edited(&estate, &fix)).iter().all(|chain| chain["verdict"] == "as-user"));
    let commands = fix["powershell"].as_str().unwrap();
    assert!(
        commands.find("DB3").unwrap() < commands.find("-TrustedForDelegation $false").unwrap(),
        "{commands}"
    );
}

#[test(thorough)]
fn a_list_for_an_instance_breaks_its_catalog() {
    let mut estate = shared_instance("ssis-catalog");
    estate["service"][1].as_object_mut().unwrap().remove("account");
    assert_eq!(fix_by_list(&estate)["breaks"], json!([["Ben", "Second", "Prices"]]));
    assert_eq!(chains(&estate)[0]["fixes"][0]["breaks"], json!([]));
}

#[test(thorough)]
fn delegation_to_a_domain_controller_weakens_security_and_never_comes_first() {
    let controller = json!({ "C2$": { "user-account-control": ["SERVER_TRUST_ACCOUNT"] } });
    for (front, back, accounts) in [
        ("winrm", "ldap", json!({})),
        ("reverse-proxy", "ldap", json!({})),
        ("iis", "file-share", controller),
    ] {
        let case = json!({ "chain": [{ "kind": front }, { "kind": back }], "accounts": accounts });
        let fixes = chains(&estate(&case))[0]["fixes"].take();
        let delegating: Vec<&Value> =
            fixes.as_array().unwrap().iter().filter(|fix| fix["verdict"] == "as-user").collect();
        assert!(
            !delegating.is_empty() && delegating.iter().all(|fix| fix["weakens_security"] == true),
            "{front}"
        );
        assert_eq!(fixes[0]["weakens_security"], false, "{front}");
    }
}

#[test]
fn a_linux_client_gets_its_own_switch_and_no_windows_command() {
    for (front, switch) in [("winrm", "ansible_winrm_kerberos_delegation"), ("iis", "GSS_C_DELEG_FLAG")] {
        let case = json!({ "chain": [{ "kind": front }, { "kind": "file-share" }], "client": { "system": "linux" } });
        let fixes = chains(&estate(&case))[0]["fixes"].to_string();
        assert!(fixes.contains(switch) && fixes.contains("kdestroy"), "{fixes}");
        assert!(!fixes.contains("-Role Client") && !fixes.contains("klist purge on WS1"), "{fixes}");
    }
}
