//! The script of `hop --collector`, and the import of facts about a chain. `.ci/collector` runs the script's
//! directory part against a domain controller.

use std::fs;

use callboard_tests::{callboard, powershell, workspace};
use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{ESTATE_FILE_NAME, Options, import};
use serde_json::{Value, json};

const CHAIN: &str = r#"
directory.domain = "contoso.example"
client = [{ name = "Anna", user = 'CONTOSO\anna' }]
service = [
    { name = "Shop", kind = "iis", computer = "WEB1" },
    { name = "Orders", kind = "sql-server", computer = "DB1" },
    { name = "Reports", kind = "report-server", computer = "DB1" },
]
call = [
    { from = "Anna", to = "Shop", host = "shop.contoso.example" },
    { from = "Shop", to = "Orders", host = "orders" },
]
"#;

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_script_reads_a_client_and_two_servers_and_no_secret() {
    let mut shell = powershell::command();
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));
    let path = |name: &str| scratch.path().join(name).to_str().unwrap().to_owned();
    fs::write(path("my.toml"), CHAIN).unwrap();
    fs::create_dir(path("files")).unwrap();
    assert_eq!(callboard(&["hop", &path("my.toml"), "--collector", "-o", &path("collect.ps1")]).code, 0);
    shell
        .arg("-File")
        .arg(powershell::file("collector/chain.ps1"))
        .args([path("collect.ps1"), path("files")]);
    let output = shell.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    for file in fs::read_dir(path("files")).unwrap() {
        assert!(!fs::read_to_string(file.unwrap().path()).unwrap().contains("SECRET"));
    }

    let said = callboard(&["import", &path("my.toml"), &path("files"), "-o", &path("out")]);
    assert_eq!(said.code, 0, "{said:?}");
    let mut estate: Value = toml::from_str(&fs::read_to_string(path("out/estate.toml")).unwrap()).unwrap();
    let checks = estate.as_object_mut().unwrap().remove("logon-check").unwrap();
    let describe = |check: &Value| {
        format!("{} {} {}", check["computer"], check["kind"], check["passed"]).replace('"', "")
    };
    let mut checks = Vec::from_iter(checks.as_array().unwrap().iter().map(describe));
    checks.sort();
    assert_eq!(
        checks,
        [
            "DB1 clock false",
            "DB1 domain-controller true",
            "DB1 kerberos-port true",
            "DB1 ldap-port false",
            "DB1 secure-channel true",
            "DB1 security-log true",
            "WEB1 name-resolution true",
            "WS1 name-resolution true"
        ]
    );
    let expected = json!({
        "directory": { "domain": "contoso.example" },
        "client": [{ "name": "Anna", "user": r"CONTOSO\anna", "computer": "WS1", "credential-guard": true,
            "forwards-ticket": "never", "forwardable": true }],
        "service": [
            { "name": "Shop", "kind": "iis", "computer": "WEB1", "account": r"CONTOSO\svc-web",
                "authentication": "negotiate", "use-kernel-mode": true, "use-app-pool-credentials": true },
            { "name": "Orders", "kind": "sql-server", "computer": "DB1", "account": r"CONTOSO\svc-sales",
                "instance": "SALES", "port": 50001 },
            { "name": "Reports", "kind": "report-server", "computer": "DB1",
                "account": r"NT SERVICE\SQLServerReportingServices", "authentication": "ntlm" },
        ],
        "call": [
            { "from": "Anna", "to": "Shop", "host": "shop.contoso.example", "cname-of": "farm.contoso.example",
                "automatic-logon": true, "observed-authentication": "kerberos" },
            { "from": "Shop", "to": "Orders", "host": "DB1.contoso.example", "as": "caller" },
        ],
    });
    assert_eq!(estate, expected);
    assert_eq!(callboard(&["hop", &path("out/estate.toml")]).code, 0);
}

/// Wherever a report ends, it gives an error or only keys with the values of the whole report.
#[test(thorough)]
fn a_report_that_is_cut_off_states_nothing_false() {
    let report = fs::read_to_string(workspace().join("tests/fixtures/sqlcheck.txt")).unwrap();
    let read = |text: &str| -> Option<Value> {
        let files = |_: &str| Ok(text.as_bytes().to_vec());
        let names = [("report.txt".to_owned(), FileNameOrigin::Typed)];
        let imported = import(&files, &names, &Options::default(), &|_| Ok(None)).ok()?;
        Some(toml::from_str(str::from_utf8(imported.files.0.get(ESTATE_FILE_NAME)?).unwrap()).unwrap())
    };
    let (whole, mut compared) = (read(&report).unwrap(), 0);
    for part in (0..report.len()).step_by(37).filter_map(|end| read(&report[..end])) {
        for list in ["/directory/account", "/service"] {
            for table in part.pointer(list).and_then(Value::as_array).into_iter().flatten() {
                let mut tables = whole.pointer(list).unwrap().as_array().unwrap().iter();
                let full = tables.find(|other| other["name"] == table["name"]).unwrap();
                for (key, value) in table.as_object().unwrap().iter().filter(|(key, _)| *key != "unknown") {
                    assert_eq!(value, &full[key], "{key} of {table}");
                    compared += 1;
                }
            }
        }
    }
    assert!(compared > 500, "{compared}");
}
