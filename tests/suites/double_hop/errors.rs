//! `hop --error`, the drivers, and fixes that must not rest on a guess: a right answer for each kind.

use callboard_tests::cases::thinned;
use callboard_tests::chains::{ask, chains, edited, estate, rule_cases};
use callboard_tests::hop_answers::with_error;
use serde_json::{Value, json};

const ANONYMOUS: &str = r"Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'.";
const SSPI: &str = "The target principal name is incorrect.  Cannot generate\r\nSSPI context.";
const UNTRUSTED: &str = "Login failed. The login is from an untrusted domain. (Error: 18452)";
const SPN: &str = "MSSQLSvc/C1.contoso.example:1433";

fn sql() -> Value {
    json!({ "kind": "sql-server", "account": r"CONTOSO\sql" })
}

fn shop(front: &Value) -> Value {
    json!({ "chain": [{ "kind": "iis" }, sql()], "accounts": { "C1$": front } })
}

#[test(thorough)]
fn a_message_has_its_likeliest_cause_first_and_none_that_cannot_give_it() {
    let direct = json!({ "chain": [sql()] });
    let searched = json!({ "chain": [sql()], "directory": { "searched-spns": [SPN] }, "accounts": { "sql": { "service-principal-name": [SPN] } } });
    let linux = json!({ "chain": [sql()], "client": { "system": "linux" } });
    let local = json!({ "chain": [{ "kind": "sql-server", "call": { "host": "listener" } }], "client": { "computer": "C1" } });
    let hosted = json!({ "chain": [{ "kind": "sql-server", "computer": "db.hoster.example" }] });
    let remoting = json!({ "chain": [{ "kind": "winrm" }] });
    let share = json!({ "chain": [{ "kind": "file-share" }] });
    let bare = shop(&json!({}));
    let listed = shop(&json!({ "ms-ds-allowed-to-delegate-to": ["MSSQLSvc/C2.contoso.example:1433"] }));
    let trusted = shop(&json!({ "user-account-control": ["TRUSTED_FOR_DELEGATION"] }));
    let list = "ms-ds-allowed-to-delegate-to";
    for (case, message, first, never) in [
        (&bare, ANONYMOUS, list, "no-login"),
        (
            &bare,
            r#"Fehler bei der Anmeldung für den Benutzer "NT-AUTORITÄT\ANONYMOUS-ANMELDUNG"."#,
            list,
            "as",
        ),
        (&listed, ANONYMOUS, "service-principal-name", "credential-guard"),
        (&trusted, ANONYMOUS, "credential-guard", "as"),
        (&bare, r"Login failed for user 'CONTOSO\C1$'.", "as", list),
        (&bare, r"Login failed for user 'CONTOSO\anna'.", "no-login", "as"),
        (&bare, SSPI, "searched-spns", list),
        (&bare, "HTTP Error 401.1 - Unauthorized", "searched-spns", list),
        (&bare, "HTTP Error 401.3 - Unauthorized", "no-file-permission", "searched-spns"),
        (&direct, "Login failed for user 'app'.", "sql-login", "no-login"),
        (&direct, SSPI, "searched-spns", "no-login"),
        (&searched, SSPI, "service-password", "searched-spns"),
        (&hosted, SSPI, "server-outside-domain", "service-password"),
        (&linux, SSPI, "spn-without-port", "sql-alias"),
        (
            &direct,
            "Cannot generate SSPI context: Server not found in Kerberos database",
            "spn-without-port",
            "no-tgt",
        ),
        (
            &direct,
            "SSL Provider, error: 0 - The target principal name is incorrect.",
            "certificate",
            "searched-spns",
        ),
        (
            &direct,
            "The encryption type requested is not supported by the KDC.",
            "has-aes-keys",
            "searched-spns",
        ),
        (
            &direct,
            "a KRB_AP_ERR_MODIFIED error from the server db9$. The target",
            "other-server-answers",
            "no-login",
        ),
        (&direct, UNTRUSTED, "caller-password", "loopback-check"),
        (&local, UNTRUSTED, "loopback-check", "no-login"),
        (
            &direct,
            "Error: 17806. SSPI handshake failed with error code 0x80090311",
            "server-without-controller",
            "caller-password",
        ),
        (&direct, "net_transport,auth_scheme\nTCP,NTLM", "service-principal-name", "named-pipes"),
        (
            &remoting,
            "WinRM cannot process the request. errorcode 0x80090322",
            "searched-spns",
            "no-remoting-permission",
        ),
        (&share, "Access is denied.", "no-file-permission", list),
    ] {
        let chain = with_error(&estate(case), message).remove(0);
        let ids: Vec<&str> = chain["error"]["causes"]
            .as_array()
            .unwrap()
            .iter()
            .map(|one| one["id"].as_str().unwrap())
            .collect();
        assert!(ids.first() == Some(&first) && !ids.contains(&never), "{message}: {ids:?}");
        assert_ne!(chain["verdict"], "as-user", "{message}");
        assert!(
            !chain.to_string().contains("setspn -D") && !chain.to_string().contains("<other>"),
            "{chain}"
        );
    }
}

#[test]
fn an_unknown_message_is_said_to_be_unknown() {
    let estate = estate(&json!({ "chain": [sql()] }));
    let message = "The disk of SQL401 is full";
    let chain = with_error(&estate, message).remove(0);
    assert_eq!((&chain["verdict"], &chain["error"]["causes"]), (&json!("unknown"), &json!([])));
    assert!(ask("hop", &estate, &["--error", message]).out.starts_with("UNKNOWN MESSAGE"));
    let unexplained = ask("hop", &estate, &["--error", "HTTP Error 401.2"]).out;
    assert!(unexplained.starts_with("UNKNOWN  the message is unexplained: no call in the file"));
    assert_eq!(ask("hop", &estate, &["--error", "missing.txt"]).code, 2);
}

#[test(thorough)]
fn each_simulated_message_is_recognized_on_its_own_chain() {
    for estate in thinned(rule_cases().iter().map(estate)) {
        for (at, chain) in chains(&estate).iter().enumerate() {
            let Some(message) = chain["message"].as_str() else { continue };
            let traced = with_error(&estate, message).remove(at);
            assert_eq!(
                (&traced["error"]["simulated"], &traced["verdict"]),
                (&json!(true), &chain["verdict"]),
                "{message}\n{estate}"
            );
        }
    }
}

#[test]
fn the_driver_decides_the_spn_and_the_fallback() {
    let host = "MSSQLSvc/C1.contoso.example";
    let alias = |driver: &str| json!({ "driver": driver, "host": "db.contoso.example", "cname-of": "C1" });
    for (call, spn, verdict) in [
        (json!({}), format!("{host}:50001"), "as-user"),
        (json!({ "host": "10.0.0.5", "cname-of": "C1" }), format!("{host}:50001"), "as-user"),
        (json!({ "driver": "sqlclient-linux" }), format!("{host}:SALES"), "refused"),
        (
            json!({ "driver": "sqlclient-linux", "include-port-in-spn": true }),
            format!("{host}:50001"),
            "as-user",
        ),
        (alias("odbc-linux"), format!("{host}:50001"), "as-user"),
        (alias("jdbc"), "MSSQLSvc/db.contoso.example:50001".to_owned(), "refused"),
    ] {
        let service =
            json!({ "kind": "sql-server", "account": r"CONTOSO\sql", "instance": "SALES", "call": call });
        let accounts = json!({ "sql": { "service-principal-name": [format!("{host}:50001")] } });
        let chain = chains(&estate(&json!({ "chain": [service], "accounts": accounts }))).remove(0);
        assert_eq!((&chain["hops"][0]["spn"], &chain["verdict"]), (&json!(spn), &json!(verdict)), "{call}");
    }
}

#[test]
fn a_list_with_only_the_instance_name_is_not_said_to_work() {
    let mut case = shop(&json!({ "ms-ds-allowed-to-delegate-to": ["MSSQLSvc/C2.contoso.example:SALES"] }));
    case["chain"][1]["instance"] = json!("SALES");
    let chain = chains(&estate(&case)).remove(0);
    assert_eq!((&chain["verdict"], &chain["question"]["key"]), (&json!("unknown"), &json!("port")));
}

#[test]
fn no_spn_is_moved_on_a_default_or_to_a_missing_account() {
    let holder = json!({ "service-principal-name": [SPN, "MSSQLSvc/C1.contoso.example"] });
    let other_instance = json!({ "service-principal-name": ["MSSQLSvc/C1.contoso.example:50001"] });
    for (service, own, asked, removals) in [
        (sql(), json!({}), Value::Null, 2),
        (sql(), other_instance, json!("port"), 0),
        (json!({ "kind": "sql-server" }), json!({}), json!("account"), 0),
        (sql(), json!({ "exists": false }), Value::Null, 0),
    ] {
        let chain =
            chains(&estate(&json!({ "chain": [service], "accounts": { "old": holder, "sql": own } })))
                .remove(0);
        let commands = chain["fixes"][0]["powershell"].as_str().unwrap_or_default();
        assert_eq!(
            (&chain["question"]["key"], commands.matches("setspn -D").count()),
            (&asked, removals),
            "{own}"
        );
    }
}

#[test(thorough)]
fn the_fix_for_one_server_of_a_farm_cures_all() {
    for (kind, account) in
        [("iis", "NetworkService"), ("iis", r"CONTOSO\web"), ("report-server", "NetworkService")]
    {
        let site = json!({ "kind": kind, "account": account, "call": { "host": "shop.contoso.example" } });
        let mut farm = estate(&json!({ "chain": [site, sql()] }));
        farm["service"]
            .as_array_mut()
            .unwrap()
            .push(json!({ "name": "Twin", "kind": kind, "account": account, "computer": "C9" }));
        let calls = [
            json!({ "from": "Anna", "to": "Twin", "host": "shop.contoso.example" }),
            json!({ "from": "Twin", "to": "S2" }),
        ];
        farm["call"].as_array_mut().unwrap().extend(calls);
        let registers = |fix: &&Value| fix["powershell"].as_str().is_some_and(|text| text.contains("setspn"));
        let chain = chains(&farm).remove(0);
        let fix = chain["fixes"].as_array().unwrap().iter().find(registers).unwrap();
        assert!(chains(&edited(&farm, fix)).iter().all(|chain| chain["verdict"] == "as-user"), "{fix}");
    }
}

#[test(thorough)]
fn a_fix_restarts_only_the_service_whose_rights_change() {
    let catalog = json!({ "kind": "ssis-catalog", "account": r"CONTOSO\sql" });
    let case = json!({ "chain": [catalog, sql(), { "kind": "sql-server" }], "client": { "computer": "C1" } });
    let afterwards = chains(&estate(&case))[0]["fixes"][0]["afterwards"].to_string();
    assert!(
        afterwards.contains("S2")
            && afterwards.contains("downtime for its databases")
            && !afterwards.contains("S1"),
        "{afterwards}"
    );
}

#[test]
fn a_client_on_a_network_name_moves_with_its_role() {
    let mut case = rule_cases().into_iter().find(|case| case["cluster"] == "instance").unwrap();
    case["chain"] = json!([{ "kind": "ssis-catalog", "resource": "SQL" }, { "kind": "sql-server" }]);
    case["client"] = json!({ "computer": "sqlv1.contoso.example" });
    assert!(chains(&estate(&case)).iter().all(|chain| chain["verdict"] == "as-user"));

    // A job on a node that has no power makes no call, so it has no chain to break.
    case["client"] = json!({ "computer": "N1" });
    assert!(
        !ask("what-if", &estate(&case), &["lose", "N1", "--format", "json"]).out.contains("chain-broken")
    );
}

#[test]
fn the_page_draws_the_hop_that_fails_and_keeps_names_as_text() {
    let mut case = shop(&json!({}));
    case["client"] = json!({ "computer": "<b>{spn}" });
    for options in [&[][..], &["--error", SSPI]] {
        let page = ask("hop", &estate(&case), &[options, &["--format", "html"]].concat()).out;
        assert!(page.contains("arrow refused") && page.contains(r#"data-start="2" data-end="3""#));
        assert!(page.contains("&lt;b&gt;{spn}") && !page.contains("<b>{spn}"));
    }
}
