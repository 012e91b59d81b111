//! `hop`, `compare`, `what-if`, scenarios and `explain` agree on who can use which package store.

use callboard_tests::changes::{TestFolder, erp};
use serde_json::Value;

/// Each layout with its column in `compare`, and its options.
const LAYOUTS: [(&str, &str); 3] = [
    ("same", "same-role --ssis-drive E"),
    ("different", "own-role --ssis-name ETL --ssis-address 192.0.2.20"),
    ("standalone", "not-clustered --ssis-drive E"),
];
const ACCOUNTS: [&str; 5] = [
    r"CORP\svc-ssis",
    r"CORP\ssis$",
    r"NT SERVICE\MsDtsServer150",
    "LocalSystem",
    r"NT AUTHORITY\NETWORK SERVICE",
];
const STATED: &str =
    r"client = [{ name = 'WORKSTATION', user = 'CORP\anna', groups = ['BUILTIN\Administrators'] }]";
const DISABLED: &str = "directory.account = [{ name = 'anna', user-account-control = ['ACCOUNTDISABLE'] }]";

fn ask(change: &TestFolder, line: &str) -> Value {
    let said = change.run(&format!("{line} --format json"));
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{line}: {said:?}"))
}

/// `logon` is the verdict where there is no double hop.
fn assert_agreement((column, layout): (&str, &str), account: &str, users: &[&str], logon: &str) {
    let service = format!("service = [{{ name = 'MsDtsServer150', account = '{account}' }}]");
    let nodes = format!("node = [{{ name = 'ERPDB01', {service} }}, {{ name = 'ERPDB02', {service} }}]");
    let change = erp(&[&[nodes.as_str()], users].concat());
    let plan = ask(&change, &format!("plan @current.toml --change ssis --ssis {layout}"));
    std::fs::create_dir_all(change.path("after/files")).unwrap();
    for (name, text) in plan["origin"]["desired"].as_object().unwrap() {
        change.write(&format!("after/{name}"), text.as_str().unwrap());
    }
    let case = format!("{layout}, {account}, {users:?}");
    let in_msdb = if column == "same" { logon } else { "denied-double-hop" };
    for (target, store, expected) in [("msdb", "msdb", in_msdb), ("folder", "file-system", logon)] {
        let works = expected == "allowed";
        let hop = ask(&change, &format!("hop @after --client WORKSTATION --target {target}"));
        assert_eq!(hop["hops"][0]["verdict"], expected, "{case}");
        assert_eq!(hop["answer"]["parts"]["word"] == "WORKS", works, "{case}");
        let said = change.run(&format!("what-if @after client-list WORKSTATION store={store}")).out;
        assert!(
            said.contains(if works { "WORKSTATION can list" } else { "WORKSTATION can't list" }),
            "{case}: {said}"
        );
        let may_work = column == "standalone" && store == "msdb" && logon == "allowed";
        assert_eq!(
            [hop.to_string(), said].map(|text| text.contains("may work in practice")),
            [may_work; 2],
            "{case}"
        );
        change.write("list.toml", &format!(
            "title = 'List'\nscript = [{{ do = 'client-list', target = 'WORKSTATION', store = '{store}' }}]\n\
             expect.client = [{{ client = 'WORKSTATION', store = '{store}', verdict = '{expected}' }}]"
        ));
        let run = change.run("run @list.toml --estate @after");
        assert_eq!(run.code, 0, "{case}: {run:?}");
    }
    assert_eq!(ask(&change, "compare @current.toml")["rows"][0][column]["value"], in_msdb, "{case}");
    let explained = ask(&change, "explain ssis-no-connection @after");
    let holds = |id: &str| {
        explained["causes"].as_array().unwrap().iter().any(|one| one["id"] == id && one["state"] == "holds")
    };
    assert_eq!(
        [holds("ssis-double-hop"), holds("ssis-client")],
        [column != "same", logon != "allowed"],
        "{case}"
    );
}

#[test(thorough)]
fn a_domain_account_changes_no_answer() {
    for layout in [LAYOUTS[0], LAYOUTS[2]] {
        assert_agreement(layout, ACCOUNTS[0], &[], "allowed");
    }
}

#[test]
fn a_user_who_cannot_log_on_is_refused_by_every_command() {
    assert_agreement(LAYOUTS[0], ACCOUNTS[0], &[STATED, DISABLED], "denied-logon");
}

#[test]
#[ignore = "long: in .ci/full"]
fn five_commands_agree_for_each_layout_account_user_and_store() {
    for layout in LAYOUTS {
        for account in ACCOUNTS {
            assert_agreement(layout, account, &[], "allowed");
            assert_agreement(layout, account, &[STATED], "allowed");
        }
        assert_agreement(layout, ACCOUNTS[0], &[STATED, DISABLED], "denied-logon");
    }
}
