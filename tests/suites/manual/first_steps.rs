//! The ways in for a newcomer: an estate from a few answers, and the tutorial.

use callboard::io::Io;
use callboard_tests::changes::TestFolder;
use callboard_tests::fresh::read;
use callboard_tests::manual::Manual;
use callboard_tests::served::run_script;
use callboard_tests::{Overlay, callboard, callboard_on};
use serde_json::Value;

/// Runs a command on the estate that some answers give, and returns its JSON.
fn ask(answers: &str, command: &[&str]) -> Value {
    let words: Vec<&str> = ["new"].into_iter().chain(answers.split_whitespace()).chain(["-o", "-"]).collect();
    let made = callboard(&words);
    assert_eq!(made.code, 0, "{answers}: {}", made.err);
    let files = Overlay([("new.toml".to_owned(), made.out.into_bytes())].into());
    let said =
        callboard_on(files, &[&[command[0], "new.toml"], &command[1..], &["--format", "json"]].concat());
    serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{answers}: {}", said.err))
}

#[test(thorough)]
fn the_answers_decide_whether_the_loss_of_the_active_server_is_survived() {
    for role in ["availability-group", "clustered-instance", "file-server"] {
        for (witness, verdict) in [
            // One of the two has lost its vote, and nobody has said which.
            ("--witness none", "unknown"),
            ("--witness disk", "yes-if"),
            ("--witness file-share", "yes-if"),
            ("", "unknown"),
        ] {
            let answers = format!("cluster --servers A,B --role {role} {witness}");
            assert_eq!(ask(&answers, &["what-if", "lose", "A"])["answer"]["verdict"], verdict, "{answers}");
        }
    }
    for (rest, verdict) in [
        ("A,B --failover manual", "no"),
        ("A,B --far b", "no"),
        ("A,B,C --far C --no-vote C", "yes-if"),
        ("A,B,C --far C --no-vote C --role fci", "yes-if"),
    ] {
        let answers = format!("cluster --witness cloud --servers {rest}");
        assert_eq!(ask(&answers, &["what-if", "lose", "A"])["answer"]["verdict"], verdict, "{answers}");
    }
}

#[test(thorough)]
fn a_server_is_read_as_people_write_it() {
    for (server, spn) in [
        (r"tcp:DB1\SALES,50001", "MSSQLSvc/DB1.fir.example:50001"),
        ("DB1 --alias lsn,1500", "MSSQLSvc/lsn.fir.example:1500"),
        (r"\\FS1\data --to file-share", "cifs/FS1.fir.example"),
        ("https://web2.fir.example:8443/shop --to iis", "HTTP/web2.fir.example"),
    ] {
        let answers = format!(
            "chain --domain fir.example --user o'hara\" --via iis --via-server WEB1 --server {server}"
        );
        let chain = &ask(&answers, &["hop"])["chains"][0];
        assert_eq!(
            (chain["hops"][1]["spn"].as_str(), chain["verdict"].as_str()),
            (Some(spn), Some("anonymous"))
        );
    }
}

#[test(thorough)]
fn a_cause_in_an_account_says_if_that_account_is_a_guess() {
    let hop = ["hop", "--error", r"Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'."];
    for (middle, is_guess) in [
        ("sql-server", true),
        ("report-server", true),
        (r"sql-server --via-account FIR\svc", false),
        ("winrm", false),
    ] {
        let said = ask(&format!("chain --domain fir.example --server B --via-server A --via {middle}"), &hop);
        let cause = said["chains"][0]["error"]["causes"][0]["text"].as_str().unwrap();
        assert_eq!(cause.ends_with("runs as the computer account"), is_guess, "{middle}: {cause}");
    }
}

#[test]
fn the_page_of_a_plan_without_steps_says_what_a_person_must_do() {
    let change = TestFolder::between("", "");
    assert_eq!(change.run("new cluster --servers A,B --witness none -o @pair.toml").code, 0);
    change.run("plan @pair.toml --change fix -o @plan.html");
    assert!(change.read("plan.html").contains("file share or cloud witness"));
}

#[test]
fn answers_that_contradict_each_other_are_refused_with_the_reason() {
    for (answers, reason) in [
        ("cluster", "name the servers"),
        ("cluster --servers A,a", "is listed twice"),
        ("cluster --servers A,B --far C", "C is not among the servers"),
        ("cluster --servers A,B --far A", "the active one"),
        ("chain --server DB1 --domain CORP", "DNS name"),
        ("chain --server DB1,DB2 --domain a.example", "not one server"),
        ("chain --server DB1 --domain a.example --via iis", "its kind and its server"),
    ] {
        let said = callboard(&[&["new", "-o", "-"], &answers.split(' ').collect::<Vec<_>>()[..]].concat());
        assert!(
            said.code == 2 && said.out.is_empty() && said.err.contains(reason),
            "{answers}: {}",
            said.err
        );
    }
}

/// Returns the output and the prompts of `new`, given these lines in a terminal.
fn interview(kind: &str, file: &str, lines: &str) -> [String; 2] {
    let mut out = Vec::new();
    let mut prompts = Vec::new();
    let typed = lines.replace('|', "\n") + "\n";
    let mut io = Io { asked: Some(Box::new(typed.as_bytes())), ..Io::captured(&mut out, &mut prompts) };
    callboard::run(["callboard", "new", kind, "-o", file].map(Into::into), &mut io);
    drop(io);
    [out, prompts].map(|bytes| String::from_utf8(bytes).unwrap())
}

#[test]
fn a_terminal_refuses_a_wrong_answer_at_once_and_keeps_the_others() {
    for (kind, typed, errors, options) in [
        (
            "cluster",
            "|A and B|9|AG|Sales||Cloud|||2019",
            2,
            "--servers A,B --name Sales --witness cloud --release 2019",
        ),
        ("cluster", "A,a|A,B,DR|||RD|A|DR|3||C||", 4, "--servers A,B,DR --far DR --witness file-share-far"),
        (
            "cluster",
            "A,B|file-server||3|<|<|<|A,C|fci|||disk|||",
            1,
            "--servers A,C --role fci --witness disk",
        ),
        (
            "chain",
            "no idea|a.example|?|I don’t know|not sure||idk|iis|no|W1|don't know|No.|?||dunno|DB1|unknown|yes|n",
            7,
            "--domain a.example --via iis --via-server W1 --server DB1 --via-alias no",
        ),
        ("chain", "a.example||||||DB1||?", 0, "--domain a.example --server DB1 --alias unknown"),
        ("chain", "a.example||||no||NO1||none", 0, "--domain a.example --server NO1"),
        ("cluster", "don't know|A,B||don't know|no|no|?|no|idk", 1, "--servers A,B --witness none"),
        ("chain", "CORP|a.example||||none||DB1,x|DB1||", 2, "--domain a.example --server DB1"),
        (
            "chain",
            "a.example||||iis||W1,W2|W1||||DB1||",
            2,
            "--domain a.example --via iis --via-server W1 --server DB1",
        ),
    ] {
        let [estate, prompts] = interview(kind, "-", typed);
        let expected = callboard(&format!("new {kind} {options} -o -").split(' ').collect::<Vec<_>>());
        assert_eq!((0, estate), (expected.code, expected.out), "{prompts}");
        assert_eq!(prompts.matches("error: ").count(), errors, "{prompts}");
        assert!(prompts.contains("; default: none) > "), "{prompts}");
    }
}

#[test]
fn no_answer_is_typed_in_vain() {
    let folder = TestFolder::between("", "");
    std::fs::write(folder.path("mine.toml"), "name = 'mine'").unwrap();
    let [_, prompts] = interview("cluster", &folder.path("mine.toml"), "A");
    assert!(prompts.starts_with("error: cannot write"), "{prompts}");
    let [_, prompts] = interview("cluster", "-", "A|fci");
    assert!(prompts.contains("callboard new cluster --servers=A --role=clustered-instance\n"), "{prompts}");
}

/// `commands::` runs the commands of the tutorial. This is the step that its reader skips, as serve.md shows it.
#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_script_of_the_tutorial_leads_to_its_second_export() {
    let change = TestFolder::between("", "");
    let block_with = |page: &str, words: &str| {
        Manual::parse(&read(page)).blocks.into_iter().find(|block| block.text.contains(words)).unwrap().text
    };
    change.write("failover.toml", &block_with("docs/tutorial.md", "expect.downtime"));
    for line in [
        "import shipped:tutorial/before.json -o @sales",
        "import shipped:tutorial/after.json -o @shipped",
        "plan @sales --change fix --scenarios @failover.toml -o @plan.json",
        "apply @plan.json --backend script",
    ] {
        assert_eq!(change.run(line).code, 0, "{line}");
    }
    let rehearsal = block_with("docs/serve.md", "./apply.ps1 -Undo");
    run_script(&change, &format!("Set-Alias callboard '{}'\n{rehearsal}", callboard_tests::program()));
    assert_eq!(change.run("run @failover.toml --estate @after").code, 0);
    assert_eq!(change.run("serve @sales --state @mock.state --export @undone").code, 0);
    let steps = |from: &str| {
        let plan: Value =
            serde_json::from_str(&change.run(&format!("plan {from} @shipped --format json")).out).unwrap();
        plan["steps"].as_array().unwrap().len()
    };
    assert_eq!([steps("@sales"), steps("@after"), steps("@undone")], [1, 0, 1]);
}

#[test(thorough)]
fn the_steps_for_ssis_use_the_names_that_were_given() {
    for (layout, role) in [
        ("same-role", "'Payroll'"),
        ("same-role --ssis-name ETL", "'ETL'"),
        ("own-role --ssis-name ETL", "'ETL'"),
    ] {
        let folder = TestFolder::between("", "");
        let names = "--servers A,B --name PAYSQL --sql-role Payroll --ssis-disk Disk7";
        assert_eq!(
            folder.run(&format!("new cluster {names} --witness disk --ssis {layout} -o @c.toml")).code,
            0
        );
        let list = folder.run("plan @c-before.toml @c.toml --format checklist").out;
        assert!(list.contains(role) && list.contains("[Disk7]"), "{list}");
    }
}

#[test]
fn a_name_for_ssis_outside_the_cluster_is_refused_and_not_ignored() {
    let line = "new cluster --servers A,B --name PAYSQL --ssis not-clustered --ssis-name ETL -o @c.toml";
    let said = TestFolder::between("", "").run(line);
    assert!(said.code == 2 && said.err.contains("go with own-role"), "{said:?}");
}

#[test(thorough)]
fn each_layout_of_ssis_can_be_planned_and_its_files_warn_of_placeholders() {
    for layout in ["same-role", "own-role", "not-clustered"] {
        let change = TestFolder::between("", "");
        for line in [
            &format!("new cluster --servers A,B --name PAYSQL --witness disk --ssis {layout} -o @c.toml"),
            "plan @c-before.toml @c.toml -o @plan.json --override known",
        ] {
            let said = change.run(line);
            assert_eq!(said.code, 0, "{layout}: {said:?}");
        }
        let checklist = change.run("plan @plan.json --format checklist").out;
        assert!(checklist.contains("## Placeholder names"), "{checklist}");
        assert!(layout == "not-clustered" || checklist.contains("DCOM permissions"), "{checklist}");
    }
}

#[test(thorough)]
fn the_first_examples_say_not_checked_only_where_no_fact_can_be_added() {
    let folder = TestFolder::between("", "");
    for name in [
        "tutorial/before.json",
        "tutorial/after.json",
        "erp.json",
        "contoso",
        "ssis-same-role",
        "ssis-own-role",
    ] {
        let said = folder.run(&format!("report shipped:{name} -o @page.html"));
        assert!(said.code == 0 && !said.out.to_lowercase().contains("not checked"), "{said:?}");

        let expected = match name {
            // A file server is not simulated, so no fact can show that it starts and works.
            "contoso" => 2,
            // A build number marks MSSQLSERVER as clustered. That would change the result of users' scenarios
            // that add a stand-alone instance of that name to these examples.
            "ssis-same-role" | "ssis-own-role" => 1,
            _ => 0,
        };
        let page = std::fs::read_to_string(folder.path("page.html")).unwrap();
        assert_eq!(page.to_lowercase().matches("not checked").count(), expected, "{name}");
    }
}
