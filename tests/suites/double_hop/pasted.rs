//! `hop` takes messages and answers as people paste them.

use callboard_tests::chains::estate;
use callboard_tests::hop_answers::{
    ANONYMOUS, after_answers, cause_ids, chain_through, pasted_output, run_with_answers,
};
use serde_json::{Value, json};

const DIRECTORY: &str = "domain: contoso.example
searched: MSSQLSvc/C1
searched: MSSQLSvc/C2
account: anna
useraccountcontrol: 512
memberof: CN=Readers of the monthly sales reports,OU=Security Groups,OU=Head Office Northern Europe,DC=contoso,DC=example
account: svc1
useraccountcontrol: 512
serviceprincipalname: MSSQLSvc/C1.contoso.example:1433
msds-allowedtodelegateto: MSSQLSvc/sales-reporting-production.contoso.example:51433
account: svc2
useraccountcontrol: 512
serviceprincipalname: MSSQLSvc/sales-reporting-production.contoso.example:51433";
const NAMES: &str = "call: 2
uses-self: True
typed: sales-reporting-production.contoso.example\\MONTHLYREPORTS
dns: sales-reporting-production.contoso.example
port: 51433";

fn both_answers() -> [String; 2] {
    [pasted_output("directory", DIRECTORY), pasted_output("names", NAMES)]
}

/// Wraps after the last of `breaks` that fits, or else within a word.
fn wrap(text: &str, width: usize, breaks: &[char]) -> String {
    let mut lines = Vec::new();
    for mut line in text.lines() {
        while line.len() > width {
            let (start, rest) = line.split_at(line[..width].rfind(breaks).map_or(width, |at| at + 1));
            lines.push(start);
            line = rest;
        }
        lines.push(line);
    }
    lines.join("\n")
}

#[test(thorough)]
fn a_wrapped_answer_gives_the_same_causes_or_is_refused() {
    let (file, text) = (chain_through("sql-server"), both_answers().concat());
    let expected = after_answers(&file, ANONYMOUS, &both_answers());
    let (mut read, mut refused) = (0, 0);
    for width in (60..=120).step_by(if cfg!(thorough) { 1 } else { 12 }) {
        for breaks in [&[][..], &[' '], &[' ', '-']] {
            let said = run_with_answers(&file, ANONYMOUS, &[wrap(&text, width, breaks)], "json");
            if said.code == 2 {
                refused += 1;
                continue;
            }
            let found: Value = serde_json::from_str(&said.out).unwrap();
            assert_eq!(found["chains"][0]["error"], expected["error"], "{width} {breaks:?}");
            read += 1;
        }
    }
    assert!(read > 3 * refused, "{read} read, {refused} refused");
}

#[test]
fn quotation_marks_and_a_negative_port_change_nothing() {
    let (file, text) = (chain_through("sql-server"), both_answers().concat());
    let expected = after_answers(&file, ANONYMOUS, &both_answers());
    let quoted = text.lines().flat_map(|line| ["> ", line, "\r\n"]).collect();
    for text in [quoted, text.replace("port: 51433", "port: -14103")] {
        assert_eq!(after_answers(&file, ANONYMOUS, &[text]), expected);
    }
}

#[test]
fn a_line_that_is_not_understood_refuses_the_answer() {
    for line in ["[snip]", "serviceprincipalname:", "msds-supportedencryptiontypes: many"] {
        let text = pasted_output("directory", &format!("{DIRECTORY}\n{line}"));
        let said = run_with_answers(&chain_through("sql-server"), ANONYMOUS, &[text], "text");
        assert!(said.code == 2 && said.err.contains(line), "{}", said.err);
    }
}

#[test]
fn an_answer_about_other_servers_leaves_its_question_open() {
    let text = pasted_output("directory", "domain: contoso.example\nsearched: MSSQLSvc/OTHER");
    let shown = run_with_answers(&chain_through("sql-server"), ANONYMOUS, &[text], "text").out;
    assert!(shown.contains("about other servers") && shown.contains("answer: directory"), "{shown}");
}

#[test]
fn an_spn_that_is_proved_missing_comes_first() {
    let file = estate(&json!({ "chain": [{ "kind": "sql-server", "account": r"CONTOSO\svc1" }] }));
    let lines = "domain: contoso.example\nsearched: MSSQLSvc/C1\naccount: svc1\nuseraccountcontrol: 512";
    assert_eq!(
        cause_ids(&after_answers(&file, "18452", &[pasted_output("directory", lines)]))[0],
        "missing-spn"
    );
    assert!(!cause_ids(&after_answers(&file, "18452", &[])).contains(&"missing-spn"));
}

#[test]
fn a_local_call_is_a_logon() {
    let mut file = chain_through("sql-server");
    file["client"][0]["computer"] = json!("C1");
    assert!(cause_ids(&after_answers(&file, ANONYMOUS, &[])).contains(&"local-driver-uses-ntlm"));
    file["service"][1]["computer"] = json!("C1");
    let chain = after_answers(&file, "Cannot generate SSPI context", &[]);
    assert!(
        cause_ids(&chain).contains(&"name-leads-elsewhere")
            && cause_ids(&chain).contains(&"caller-without-controller")
    );
}
