//! The fixes and sentences for common mistakes, and what `hop` counts as a failure.

use callboard_tests::answers::labelled;
use callboard_tests::chains::{ask, chains, estate};
use callboard_tests::{Overlay, callboard, callboard_on};
use serde_json::{Value, json};

const SQL: &str = "MSSQLSvc/C2.contoso.example:1433";
const ALIAS: &str = "HTTP/portal.contoso.example";

/// A web site under a domain account and an alias, which calls SQL Server.
fn portal(accounts: &Value) -> Value {
    let site =
        json!({ "kind": "iis", "account": r"CONTOSO\pool", "call": { "host": "portal.contoso.example" } });
    json!({ "chain": [site, { "kind": "sql-server" }], "accounts": accounts })
}

fn chain(case: &Value) -> Value {
    chains(&estate(case)).remove(0)
}

/// The edits of a fix, as `name key = value`.
fn edits(fix: &Value) -> Vec<String> {
    let line = |edit: &Value| {
        format!(
            "{} {} = {}",
            edit["name"].as_str().unwrap_or("call"),
            edit["key"].as_str().unwrap(),
            edit["value"]
        )
    };
    fix["edits"].as_array().unwrap().iter().map(line).collect()
}

#[test(thorough)]
fn the_spn_of_an_alias_goes_to_the_pool_account_whoever_has_it_now() {
    let has_it = json!({ "service-principal-name": [ALIAS] });
    for accounts in [json!({}), json!({ "old": has_it }), json!({ "old": has_it, "older": has_it })] {
        let mut edits = edits(&chain(&portal(&accounts))["fixes"][0]);
        edits.retain(|edit| !edit.starts_with("old"));
        let expected = [
            format!(r#"pool service-principal-name = ["{ALIAS}","HTTP/portal"]"#),
            "S1 use-app-pool-credentials = true".to_owned(),
            format!(r#"pool ms-ds-allowed-to-delegate-to = ["{SQL}"]"#),
        ];
        assert_eq!(edits, expected, "{accounts}");
    }
    assert!(chain(&portal(&json!({})))["assumed"].to_string().contains("without useAppPoolCredentials"));
}

#[test(thorough)]
fn the_assumptions_include_what_the_first_fix_relies_on() {
    let assumed = |edits: &[(&str, &str)]| {
        let example = callboard(&["explain", "shipped:iis-to-sql-server"]).out;
        let estate = edits.iter().fold(example, |text, (from, to)| text.replace(from, to));
        let files = Overlay([("my.toml".to_owned(), estate.into_bytes())].into());
        let result: Value =
            serde_json::from_str(&callboard_on(files, &["hop", "my.toml", "--format", "json"]).out).unwrap();
        result["chains"][0]["assumed"].to_string()
    };
    let plain = assumed(&[]);
    assert!(plain.contains("svc-sql has the SPNs of"), "{plain}");
    assert!(!plain.contains("A record") && !plain.contains("directory.domain"), "{plain}");

    let host = ("# host = ", "host = ");
    assert!(assumed(&[host]).contains("shop.contoso.example is an A record"));
    assert!(!assumed(&[host, ("shop.contoso", "web1.contoso")]).contains("A record"));
    assert!(!assumed(&[("# host = ", "cname-of = 'WEB1'\nhost = ")]).contains("A record"));

    assert!(assumed(&[("CONTOSO", "FABRIKAM")]).contains("the domain FABRIKAM is contoso.example"));
    assert!(!assumed(&[("contoso.example", "corp.contoso.example")]).contains("directory.domain"));
}

#[test]
fn another_host_name_is_the_last_safe_fix() {
    let mut case = portal(&json!({}));
    case["chain"][0]["call"] = json!({});
    let chain = chain(&case);
    let safe = chain["fixes"].as_array().unwrap().iter().filter(|fix| fix["weakens_security"] == false);
    let renames: Vec<bool> = safe.map(|fix| fix["change"].to_string().contains("alias1")).collect();
    assert!(renames.is_sorted() && renames.contains(&true) && renames.contains(&false), "{renames:?}");
}

#[test]
fn a_cname_whose_alias_has_the_spn_becomes_an_a_record() {
    let pool = json!({ "service-principal-name": [ALIAS], "ms-ds-allowed-to-delegate-to": [SQL] });
    let mut case = portal(&json!({ "pool": pool }));
    case["chain"][0]["use-app-pool-credentials"] = json!(true);
    case["chain"][0]["call"]["cname-of"] = json!("C1.contoso.example");
    assert_eq!(edits(&chain(&case)["fixes"][0]), ["call cname-of = null"]);
}

#[test(thorough)]
fn a_list_replaces_unconstrained_delegation() {
    let chain = chain(&json!({
        "chain": [{ "kind": "iis" }, { "kind": "sql-server" }],
        "client": { "credential-guard": true },
        "accounts": { "C1$": { "user-account-control": ["TRUSTED_FOR_DELEGATION"] } },
    }));
    assert_eq!(
        chain["causes"][1],
        "The computer account C1$ has no constrained delegation (assumed), which would work without the TGT."
    );
    assert_eq!(
        edits(&chain["fixes"][0]),
        [
            format!(r#"C1$ ms-ds-allowed-to-delegate-to = ["{SQL}"]"#),
            "C1$ user-account-control = []".to_owned()
        ]
    );
}

#[test]
fn remoting_without_credentials_opens_no_session() {
    let case = json!({ "chain": [{ "kind": "winrm" }, { "kind": "winrm" }] });
    assert_eq!(chain(&case)["verdict"], "anonymous");
    let said = ask("hop", &estate(&case), &[]).out;
    assert!(
        said.starts_with("FAILS AT HOP 2")
            && labelled(&said, &["Path"]).contains("no session")
            && !said.contains("ANONYMOUS"),
        "{said}"
    );
}

#[test(thorough)]
fn a_resource_based_setting_comes_before_another_service_account() {
    let chain = chain(
        &json!({ "chain": [{ "kind": "sql-server", "account": r"CONTOSO\sql" }, { "kind": "file-share" }] }),
    );
    assert_eq!(chain["fixes"][0]["change"], "In AD, let C2$ accept delegation from C1$ (resource-based).");
    assert!(chain["fixes"][1]["change"].as_str().unwrap().contains(r#"run "S1" as NETWORK SERVICE"#));
}

#[test(thorough)]
fn the_answer_and_the_list_of_fixes_say_how_to_impersonate() {
    let said = callboard(&["hop", "shipped:aspnet-core-to-sql-server", "--show", "fixes"]).out;
    let (answer, fixes) = said.split_once("Fixes for").unwrap();
    assert!(
        fixes.contains("WindowsIdentity.RunImpersonated")
            && labelled(answer, &["Fix"]).contains("RunImpersonated"),
        "{said}"
    );
}

#[test(thorough)]
fn the_msdb_of_a_replica_is_no_package_store() {
    let said = callboard(&["hop", "shipped:contoso", "--as-stated", "--fail-on", "broken"]);
    // SQL2 loads another file (SSIS010).
    assert_eq!(callboard(&["hop", "shipped:contoso", "--fail-on", "broken"]).code, 1);
    assert!(said.out.contains("msdb of FINANCE") && !said.out.contains("SHOP"), "{}", said.out);
    assert_eq!(said.code, 0);
}

#[test(thorough)]
fn fail_on_counts_the_refused_ssis_requests_of_stated_clients() {
    let code = |options: &[&str]| callboard(&[&["hop", "shipped:k2d"], options].concat()).code;
    assert_eq!(code(&[]), 0);
    assert_eq!(code(&["--fail-on", "broken"]), 1);
    assert_eq!(code(&["--fail-on", "unknown"]), 0);
    assert_eq!(code(&["--fail-on", "broken", "--target", "folder"]), 0);
    assert_eq!(code(&["--fail-on", "broken", "--client", "N1"]), 4);
}
