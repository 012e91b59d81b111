//! `explain`: every message and code that is known is found as people have it, and nothing is invented.

use std::collections::BTreeSet;

use callboard::coverage::page_conflicts;
use callboard::fidelity::clustering_rules;
use callboard::io::Io;
use callboard::messages::find::{MAX_MATCHES, find};
use callboard::messages::{Code, Entry, SECTIONS, entries};
use callboard_tests::fresh::read;
use callboard_tests::{Overlay, Said, callboard};
use callboard_validator::finding::Grade;
use callboard_validator::rules::by_code;
use serde_json::Value;

const EVENTS: &str = "tests/fixtures/sheets/events.txt";
const MESSAGES: &str = "tests/fixtures/sheets/messages.txt";
const PASTED: &str = "tests/fixtures/sheets/pasted.txt";
const SOURCES: &str = "tests/fixtures/sheets/sources.txt";

/// A message as it is seen: with names in it.
fn filled(text: &str) -> String {
    text.replace("%1", "CONTOSO\\SQLV1").replace("%2", "some other words").replace("%3", "'0x1f4a'")
}

fn ids(query: &str) -> Vec<&'static str> {
    find(query).iter().map(|entry| entry.id).collect()
}

/// The same message in other clothes: alone, in a log, with other quotes, in capitals, wrapped.
fn as_people_have_it(message: &str) -> Vec<String> {
    vec![
        message.to_owned(),
        format!("2026-03-02 03:12:55 N1 {message}\r\nPress OK to continue."),
        message.replace('\'', "\u{2019}").replace('"', "\u{201d}"),
        message.to_uppercase(),
        message.split(' ').collect::<Vec<_>>().join("\n   "),
    ]
}

/// The spellings of a code.
fn spellings(code: Code) -> Vec<String> {
    #[allow(clippy::cast_possible_wrap, reason = "that is how they are written")]
    let signed = |value: u32| (value as i32).to_string();
    let value = code.value();
    match code {
        Code::Event(source, _) => {
            let context = format!("Source: {source}\nEvent ID: {value}\nLevel: Error\nTask 3 of 7");
            vec![value.clone(), format!("event {value}"), format!("EventID: {value}"), context]
        }
        Code::Hresult(number) | Code::NtStatus(number) => {
            let bare = value.trim_start_matches("0x").to_lowercase();
            let context = format!("it ended with status {value}. (0 of 3)");
            vec![value.clone(), value.to_lowercase(), bare, signed(number), number.to_string(), context]
        }
        Code::Win32(number) => {
            let hresult = 0x8007_0000 | number;
            let context = format!("System error {value} has occurred.");
            vec![value.clone(), format!("[{value}]"), context, signed(hresult), format!("0x{hresult:08X}")]
        }
        Code::Sql(_) => {
            vec![format!("(Microsoft SQL Server, Error: {value})"), format!("Msg {value}, Level 14")]
        }
        Code::Kerberos(number) => vec![format!("Kerberos {value}"), format!("KDC error 0x{number:x}")],
        Code::Bugcheck(_) => vec![value.clone(), format!("bugcheck {value}")],
        Code::Name(_) => {
            let context = format!("the code was {value} (see the log)");
            vec![value.clone(), value.to_lowercase(), context]
        }
    }
}

/// Entries that share a text or a code with a general one are found only in their context.
fn is_shared(entry: &Entry, has: impl Fn(&Entry) -> bool) -> bool {
    entry.refines.iter().any(|id| has(entries().find(|general| general.id == *id).unwrap()))
}

/// Each text is tried in one of the forms, in turn.
#[test(thorough)]
fn every_text_is_found_first_alone_or_in_context() {
    let texts = entries().flat_map(|entry| entry.texts.iter().map(move |text| (entry, text)));
    let mut wrong = Vec::new();
    for (turn, (entry, text)) in texts.enumerate() {
        let has_text = |other: &Entry| {
            other
                .texts
                .iter()
                .any(|own| own.trim_end_matches('.').eq_ignore_ascii_case(text.trim_end_matches('.')))
        };
        let context = if is_shared(entry, has_text) { entry.context[0] } else { "" };
        let forms = as_people_have_it(&format!("{} {context}", filled(text)));
        let found = find(&forms[turn % forms.len()]);
        let is_twin =
            |first: &Entry| context.is_empty() && first.texts.iter().any(|own| own.starts_with(text));
        // A wrapper yields to a code that its own text has.
        let is_right = |first: &&Entry| {
            first.id == entry.id
                || is_twin(first)
                || entry.wraps && found.iter().any(|one| one.id == entry.id)
        };
        if !found.first().is_some_and(is_right) {
            wrong.push(format!("{}: {text}: {:?}", entry.id, found.first().map(|first| first.id)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Each code is tried in one of its spellings, in turn.
#[test(thorough)]
fn every_code_is_found_however_it_is_written() {
    let codes = entries().flat_map(|entry| entry.codes.iter().map(move |code| (entry, code)));
    let mut wrong = Vec::new();
    for (turn, (entry, code)) in codes.enumerate() {
        let spellings = spellings(*code);
        let asked = &spellings[turn % spellings.len()];
        if !is_shared(entry, |general| general.codes.contains(code)) && !ids(asked).contains(&entry.id) {
            wrong.push(format!("{asked}: {:?}, not {}", ids(asked), entry.id));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_message_as_people_post_it_gets_its_answer_and_no_advice_for_another_product() {
    let mut wrong = Vec::new();
    for (expected, message) in read(PASTED).lines().map(|line| line.split_once('\t').unwrap()) {
        let found = find(&message.replace("\\n", "\n"));
        let is_about_ssis =
            |entry: &Entry| format!("{} {} {}", entry.title, entry.cause, entry.fix).contains("SSIS");
        let may_name_ssis =
            found.first().is_some_and(|first| is_about_ssis(first) || first.id == "anonymous logon");
        if found.first().map_or("-", |first| first.id) != expected
            || !may_name_ssis && found.iter().any(|one| is_about_ssis(one))
        {
            wrong.push(format!(
                "{expected}: {message}: {:?}",
                found.iter().map(|one| one.id).collect::<Vec<_>>()
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_general_message_without_a_context_lists_each_context() {
    for (message, general, contexts) in [
        ("Access is denied.", "error 5", ["M-4", "SQL error 4861", "remoting: access denied"]),
        ("0x80070005", "error 5", ["M-4", "SQL error 3201", "remoting: share"]),
        (
            "Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'.",
            "anonymous logon",
            ["M-3", "SQL error 7413", "anonymous logon: IIS"],
        ),
    ] {
        let found = ids(message);
        assert!(found[0] == general && contexts.iter().all(|id| found.contains(id)), "{message}: {found:?}");
    }
}

#[test]
fn a_guess_is_not_a_match() {
    let said =
        callboard(&["explain", "ERROR 1060 (42S21): Duplicate column name in the table", "--format", "json"]);
    let answer: Value = serde_json::from_str(&said.out).unwrap();
    assert_eq!(
        (said.code, answer["matches"].get(0), &answer["guesses"][0]["id"]),
        (4, None, &"error 1060".into())
    );
}

#[test]
fn every_rehearsal_runs() {
    let commands: BTreeSet<&str> =
        entries().filter_map(|entry| entry.rehearse.strip_prefix("callboard ")).collect();
    for command in commands {
        let said = callboard(&super::arguments(command));
        assert!(said.code < 2 && !said.out.is_empty(), "{command}: {}", said.err);
    }
}

#[test(thorough)]
fn every_entry_is_found_by_its_name_and_says_what_to_do() {
    let mut seen = BTreeSet::new();
    for entry in entries() {
        assert!(seen.insert(entry.id), "{} stands there twice", entry.id);
        // "error 9002" names no source, so the meaning of SQL Server may come first.
        let of_sql_server = format!("SQL {}", entry.id);
        assert_eq!(ids(entry.id).into_iter().find(|id| *id != of_sql_server), Some(entry.id));
        for part in [entry.title, entry.cause, entry.fix] {
            assert!(!part.is_empty(), "{}", entry.id);
        }
        assert!(entry.cause.ends_with('.') && entry.fix.ends_with('.'), "{}", entry.id);
        for code in entry.rules {
            assert!(by_code(code).is_some(), "{} names {code}, which is no rule", entry.id);
        }
    }
    let (_, advice) = SECTIONS.iter().find(|(section, _)| *section == "advice").unwrap();
    let has_message = |entry: &&Entry| {
        !entry.texts.is_empty()
            || !entry.codes.is_empty()
            || [entry.context, entry.traits.outer, entry.traits.phrases, entry.traits.hints]
                .iter()
                .any(|list| !list.is_empty())
    };
    let is_advice = |entry: &&Entry| advice.iter().any(|other| other.id == entry.id);
    assert!(entries().all(|entry| has_message(&entry) || is_advice(&entry)));
}

/// Secondary and assumed clustering rules are never shown as documented.
#[test]
fn an_entry_is_trusted_no_further_than_what_it_rests_on() {
    for entry in entries().filter(|entry| entry.grade == Grade::Documented) {
        let ids = entry.sources.iter().filter_map(|source| source.strip_prefix("wsfc:W-"));
        for id in ids {
            let claim = clustering_rules().find(|claim| claim.id.strip_prefix("W-") == Some(id));
            let grade = claim.unwrap_or_else(|| panic!("W-{id} is not a known rule")).grade;
            assert_eq!(grade, Grade::Documented, "{} rests on W-{id}", entry.id);
        }
    }
}

#[test]
fn every_source_exists() {
    let sources = read(SOURCES);
    let known: BTreeSet<&str> = sources.lines().collect();
    for entry in entries() {
        assert!(!entry.sources.is_empty(), "{}", entry.id);
        for source in entry.sources {
            let is_tension = page_conflicts().iter().any(|tension| tension.id == *source);
            let is_address = source.starts_with("https://");
            assert!(
                is_tension || is_address || known.contains(source),
                "{} names {source}, which is not there",
                entry.id
            );
        }
    }
}

#[test]
fn every_message_is_answered_by_an_entry_that_rests_on_it() {
    let messages = read(MESSAGES);
    for (source, message) in messages.lines().map(|line| line.split_once('\t').unwrap()) {
        let context = if source.starts_with("ssis:") { " (Integration Services)" } else { "" };
        let found = find(&format!("{message}{context}"));
        let of_it = |entry: &&Entry| entry.sources.contains(&source);
        assert!(found.iter().any(of_it), "{source}: {message}: {:?}", ids(message));
    }
    for id in ["D-01", "D-02", "D-10", "D-11", "D-13", "D-14", "F-02", "F-04", "F-05"] {
        assert_eq!(ids(&format!("ssis:{id}"))[0], format!("ssis:{id}"));
    }
}

#[test(thorough)]
fn every_event_of_the_cluster_service_is_answered_at_its_level() {
    let events = read(EVENTS);
    for (id, level) in events.lines().map(|line| line.split_once(' ').unwrap()) {
        let code = Code::Event("FailoverClustering", id.parse().unwrap());
        let best = find(&format!("event {id}")).first().copied().filter(|entry| entry.codes.contains(&code));
        let entry = best.unwrap_or_else(|| panic!("event {id}"));
        let claimed = [("Information", "information"), ("Warning", "warning")];
        let claimed = claimed.iter().find(|(word, _)| entry.cause.starts_with(word));
        if let (Some((_, claimed)), [_]) = (claimed, entry.codes) {
            assert_eq!(*claimed, level, "event {id}: {}", entry.cause);
        }
    }
}

/// What a KDC and Windows answer where a second hop is refused.
#[test]
fn every_name_of_a_refusal_is_answered() {
    for name in [
        "KDC_ERR_BADOPTION",
        "KDC_ERR_C_PRINCIPAL_UNKNOWN",
        "KDC_ERR_POLICY",
        "KDC_ERR_PRINCIPAL_NOT_UNIQUE",
        "KDC_ERR_S_PRINCIPAL_UNKNOWN",
        "KRB_AP_ERR_BADMATCH",
        "KRB_AP_ERR_BAD_INTEGRITY",
        "KRB_AP_ERR_MODIFIED",
        "STATUS_ACCOUNT_RESTRICTION",
        "STATUS_NOT_FOUND",
        "STATUS_NOT_SUPPORTED",
        "STATUS_NO_MATCH",
    ] {
        assert!(find(name).first().is_some_and(|entry| entry.codes.contains(&Code::Name(name))), "{name}");
    }
}

#[test]
fn a_pasted_dialog_is_answered_by_what_stands_inside() {
    let dialog = "TITLE: Connect to Server\n------------------------------\n\nCannot connect to SSISV.\n\n\
        ------------------------------\nADDITIONAL INFORMATION:\n\nFailed to retrieve data for this request. \
        (Microsoft.SqlServer.Management.Sdk.Sfc)\n\n------------------------------\n\n\
        Connecting to the Integration Services service on the computer \u{201c}SSISV\u{201d} failed with the following \
        error: \u{201c}Access is denied.\u{201d}\n\nBy default, only administrators have access.\n\n\
        ------------------------------\nBUTTONS:\n\nOK\n------------------------------\n";
    assert_eq!(ids(dialog)[0], "M-4");
    let store = "Failed to retrieve data for this request. (Microsoft.SqlServer.SmoEnum)\n\
        The SQL Server specified in Integration Services service configuration is not present or is not available. This \
        might occur when there is no default instance of SQL Server on the computer. For more information, see the topic.\n\
        Login Timeout Expired\nNamed Pipes Provider: Could not open a connection to SQL Server [2]. (MsDtsSvr).";
    assert_eq!(ids(store), ["M-2"]);
    let event = "A Kerberos error message was received (event 3): Error Code: 0xd KDC_ERR_BADOPTION, Extended Error: \
        0xc00000bb, Client Realm: , Server Name: MSSQLSvc/sqlv1.contoso.com:1433";
    assert_eq!(ids(event), ["STATUS_NOT_SUPPORTED", "KDC_ERR_BADOPTION", "event 3"]);
    let log = "1205 The Cluster service failed to bring clustered role 'SSISG' completely online or offline.\n\
        1069 Cluster resource 'SSIS' failed.\nError: The specified service does not exist as an installed service.";
    assert_eq!(ids(log)[0], "error 1060");
}

#[test]
fn a_number_with_several_meanings_lists_each() {
    assert_eq!(ids("18456"), ["delegation:D-43", "anonymous logon"]);
    assert_eq!(ids("5120"), ["event 5120", "SQL error 5120"]);
    assert_eq!(ids("1069"), ["event 1069", "event 7038"]);
    assert_eq!(ids("Msg 5120, Level 16, State 101"), ["SQL error 5120"]);
}

#[test]
fn a_terminal_is_told_once_that_nothing_matches() {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let exit = callboard::run(
        ["callboard", "explain", "hello world"].map(Into::into),
        &mut Io { watched: true, width: Some(120), ..Io::captured(&mut out, &mut err) },
    );
    assert!(out.starts_with(b"NO MATCH"));
    assert_eq!((exit.code(), String::from_utf8(err).unwrap()), (4, String::new()));
}

#[test(thorough)]
fn nothing_is_invented() {
    for stray in ["hello world", "13", "0xd", "event 424242", "0xDEADBEEF", "the", "failed", "\u{1f600}", " "]
    {
        let said = callboard(&["explain", stray]);
        assert!(
            said.code == 4 && said.out.starts_with("NO MATCH") && said.out.contains("Get-ClusterLog"),
            "{stray}: {}",
            said.out
        );
        assert!(said.err.contains("no match for") && said.err.contains("--list"), "{}", said.err);
    }
    let said = callboard(&["explain", "a\u{1b}[31m", &"b".repeat(500)]);
    assert!(said.err.contains("a\\u{1b}[31m") && said.err.len() < 400, "{}", said.err);
}

#[test]
fn what_looks_like_a_rule_is_an_unknown_rule() {
    for (asked, near) in
        [("SSIS0006", "SSIS006"), ("ssis999", "SSIS009"), ("CLU01", "CLU001"), ("SIS021", "SSIS021")]
    {
        let said = callboard(&["explain", asked]);
        assert_eq!((said.code, said.out.as_str()), (2, ""), "{asked}");
        assert!(said.err.contains(&format!("did you mean {near}?")), "{}", said.err);
    }
    assert_eq!(callboard(&["explain"]).code, 2, "something must be asked");
    assert_eq!(callboard(&["explain", "--list", "1060"]).code, 2);
}

#[test]
fn the_page_of_a_rule_is_shown_as_ever() {
    let said = callboard(&["explain", "ssis006"]);
    let rule = by_code("SSIS006").unwrap();
    let shown = |line: &str| match line.strip_prefix("```") {
        Some(info) => format!("```{}", info.split(' ').next().unwrap()),
        None => line.to_owned(),
    };
    let body: Vec<String> = rule.page.split_once('\n').unwrap().1.trim_end().lines().map(shown).collect();
    let body = body.join("\n");
    let (fix, rest) = body.split_at(body.find("**What people see.**").unwrap());
    let head = format!("# SSIS006 · {}\n{fix}The commands use example names", rule.name);
    let rest = format!("{rest}\n\nrule      {}\nseverity  error\n", rule.summary);
    assert!(said.code == 0 && said.out.starts_with(&head) && said.out.contains(&rest));
    assert!(said.out.ends_with("`callboard validate --show-harm SSIS006` simulates what goes wrong.\n"));
}

#[test]
fn an_answer_reads_cause_fix_message_rules_sources() {
    let said = callboard(&["explain", "SSIS", "Login", "failed", "for", "user", "'(null)'", "-v"]);
    assert_eq!(said.code, 0);
    let places = [
        "M-3 · double hop",
        "\nCause ",
        "\nTry ",
        "\nmessage ",
        "\ncodes ",
        "\nrules     DEL001 ",
        "\nsources ",
    ]
    .map(|part| said.out.find(part).unwrap_or_else(|| panic!("no {part}: {}", said.out)));
    assert!(places.is_sorted(), "{}", said.out);
    assert!(said.out.contains("(documented)\n"), "{}", said.out);
    let several = callboard(&["explain", "18456", "--format", "text"]);
    assert!(several.out.starts_with("2 MATCHES  the likeliest is "), "{}", several.out);
}

#[test]
fn programs_get_the_same_and_an_empty_list_where_nothing_is_known() {
    let json = |arguments: &[&str]| -> (u8, Value) {
        let said = callboard(&[&["explain", "--format", "json"], arguments].concat());
        (said.code, serde_json::from_str(&said.out).unwrap())
    };
    let (code, known) = json(&["SSIS service -2147221164"]);
    let first = &known["matches"][0];
    assert_eq!((code, &known["schema"], &known["rule"]), (0, &"explain/1".into(), &Value::Null));
    assert_eq!((&known["query"], &first["id"]), (&"SSIS service -2147221164".into(), &"M-6".into()));
    assert_eq!(first["codes"][0]["value"], "0x80040154");
    assert_eq!(first["rules"][0]["code"], "SSIS022");
    for key in ["title", "texts", "cause", "fix", "sources", "grade"] {
        assert!(!first[key].is_null(), "{key}");
    }
    let (code, rule) = json(&["DEL001"]);
    assert_eq!(
        (code, &rule["rule"]["code"], &rule["matches"]),
        (0, &"DEL001".into(), &Value::Array(Vec::new()))
    );
    let (code, nothing) = json(&["hello", "world"]);
    assert_eq!((code, &nothing["matches"]), (4, &Value::Array(Vec::new())));
    let (code, all) = json(&["--list"]);
    assert_eq!((code, all["matches"].as_array().unwrap().len()), (0, entries().count()));
}

#[test]
fn the_list_has_a_line_for_each_and_an_answer_is_a_handful() {
    let said = callboard(&["explain", "--list"]);
    assert_eq!((said.code, said.out.lines().count()), (0, entries().count()));
    let ids = said.out.lines().zip(entries()).all(|(line, entry)| line.contains(entry.id));
    assert!(ids && said.out.contains("\nadvice    ssis:D-13 "));
    let everything: String =
        entries().flat_map(|entry| entry.texts).step_by(40).map(|text| format!("{text}\n")).collect();
    assert_eq!(find(&everything).len(), MAX_MATCHES);
}

/// `callboard explain - < dialog.txt`.
fn explain_input(input: &[u8]) -> Said {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let mut files = Overlay::default();
    files.0.insert("-".to_owned(), input.to_vec());
    let mut io = Io::captured(&mut out, &mut err);
    io.files = Box::new(files);
    let code = callboard::run(["callboard", "explain", "-"].map(Into::into), &mut io).code();
    drop(io);
    Said { out: String::from_utf8(out).unwrap(), err: String::from_utf8(err).unwrap(), code }
}

#[test]
fn standard_input_may_hold_anything() {
    let said = explain_input(b"error:\r\n\"Class not\r\nregistered\" \xff\xfe\r\n");
    assert!(
        said.code == 0 && said.out.lines().next().unwrap().contains("REGDB_E_CLASSNOTREG · "),
        "{}",
        said.out
    );
    assert_eq!(explain_input(&[0xff; 1000]).code, 4);
    assert_eq!(explain_input(b"").code, 4);
}

#[test]
fn the_words_of_a_title_are_found_without_its_fillers() {
    for query in ["node quarantined", "quarantined node", "the node was quarantined"] {
        assert_eq!(ids(query).first(), Some(&"event 1672"), "{query}");
    }
    let reworded =
        "The node 'HV03' has been quarantined and will not be allowed to join the cluster until 14:32.";
    let said = callboard(&["explain", reworded]);
    assert!(said.code == 4 && said.out.contains("\nevent 1672 "), "{}", said.out);
}

#[test]
fn an_answer_is_headed_by_the_number_that_was_pasted() {
    for (query, heading) in [
        ("Msg 1412, Level 16", "SQL error 1412 · the secondary copy"),
        ("Msg 1408, Level 16", "SQL error 1408 · the secondary copy"),
        ("system error 1069", "error 1069 · a service could not log on"),
        (
            "Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'. (Microsoft SQL Server, Error: 18456) on a linked server",
            "SQL error 18456 · double hop: a linked server",
        ),
    ] {
        let out = callboard(&["explain", query]).out;
        assert!(out.lines().next().unwrap().contains(heading), "{out}");
    }
}
