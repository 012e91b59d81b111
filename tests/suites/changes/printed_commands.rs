//! Every command that callboard prints for administrators says where it runs, and passes `check-commands.ps1`: the real
//! PowerShell parser, the cmdlets and parameters of each release, and known mistakes. No command is run.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use callboard::messages::entries;
use callboard_tests::powershell;
use callboard_tests::{callboard, chains, workspace};
use callboard_validator::rules::RULES;
use serde_json::{Value, json};

/// Windows programs that the checker does not know.
const ACCEPTED: [&str; 4] = ["winrm", "findstr", "dsacls", "netdom"];

/// Programs whose name starts a command in a sentence.
const PROGRAMS: [&str; 9] = ["reg", "sc", "sc.exe", "net", "setspn", "icacls", "klist", "nltest", "sqlcmd"];

/// The example names of roles, resources, networks, accounts and folders, which readers replace.
const NAMES: &[&str] = &[
    "SSIS",
    "SSIS for the warehouse",
    "SQLG",
    "ISG",
    "AG1",
    "App",
    "Application",
    "Importer",
    "SQL Server",
    "SQL Server Agent",
    "SQL Server (MSSQLSERVER)",
    "SQL Network Name (SQLV1)",
    "SQLV1",
    "ISV1",
    "SQL IP",
    "IS IP",
    "Disk P",
    "Disk S",
    "Disk T",
    "Disk X",
    "Cluster Disk 3",
    "Cluster Disk 4",
    "Cluster Network 1",
    "anna",
    "dba",
    "sqlsvc",
    r"CONTOSO\OPS",
    r"CONTOSO\sqlsvc",
    r"CONTOSO\oldsvc",
    r"S:\Packages",
    r"S:\SSIS\MsDtsSrvr.ini.xml",
    r"\\FS1\witness",
];

/// What a reader pastes at once.
struct Snippet {
    id: String,
    /// The sentence that introduces a block.
    caption: String,
    text: String,
}

/// The blocks of every rule page and every message.
fn blocks() -> Vec<Snippet> {
    let mut all = Vec::new();
    for rule in RULES {
        let parts: Vec<&str> = rule.page.split("\n\n```powershell\n").collect();
        assert_eq!(parts.len() - 1, rule.page.matches("```powershell").count(), "{}", rule.code);
        all.extend(parts.windows(2).map(|pair| Snippet {
            id: rule.code.to_owned(),
            caption: pair[0].rsplit("\n\n").next().unwrap().replace('\n', " "),
            text: pair[1].split_once("\n```").unwrap().0.to_owned(),
        }));
    }
    for entry in entries() {
        let destructive = entry.traits.destructive.filter(|advice| !advice.command.is_empty());
        all.extend(destructive.map(|advice| Snippet {
            id: entry.id.to_owned(),
            caption: format!("# {}:", advice.action),
            text: advice.command.to_owned(),
        }));
        all.extend(entry.powershell.iter().map(|block| {
            let (caption, text) = block.split_once('\n').unwrap();
            Snippet { id: entry.id.to_owned(), caption: caption.to_owned(), text: text.to_owned() }
        }));
    }
    all
}

fn is_command(span: &str) -> bool {
    let first = span.trim_start_matches('(').split(' ').next().unwrap();
    let is_capitalized =
        |word: &str| matches!(word.as_bytes(), [b'A'..=b'Z', b'a'..=b'z', ..] | [b'A', b'D', _, ..]);
    let is_cmdlet =
        first.split_once('-').is_some_and(|(verb, noun)| is_capitalized(verb) && is_capitalized(noun));
    is_cmdlet || span.contains(' ') && (PROGRAMS.contains(&first) || ACCEPTED.contains(&first))
}

/// Commands between backticks in the sources, which hold every finding, help text, schema and lesson.
fn in_sentences(path: &Path) -> Vec<Snippet> {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().flat_map(|entry| in_sentences(&entry.unwrap().path())).collect();
    }
    if !path.extension().is_some_and(|ending| ending == "rs" || ending == "md" || ending == "toml") {
        return Vec::new();
    }
    let source = fs::read_to_string(path).unwrap().replace("\\\"", "\"");
    // Only here do comments become help texts and schemas.
    let prints_comments = ["cli", "validator/check/src/document"]
        .iter()
        .any(|folder| path.starts_with(workspace().join(folder)));
    let lines = source.lines().filter(|line| prints_comments || !line.trim_start().starts_with("//"));
    let spans = lines.flat_map(|line| line.split('`').skip(1).step_by(2));
    let commands: BTreeSet<&str> = spans.filter(|span| is_command(span)).collect();
    let snippet = |text: &str| Snippet {
        id: path.display().to_string(),
        caption: String::new(),
        text: text.to_owned(),
    };
    commands.into_iter().map(snippet).collect()
}

/// The commands of the fixes for every case of a chain of calls, and for one with awkward names.
fn chain_fixes() -> Vec<Snippet> {
    let awkward = json!({
        "client": { "computer": "Tonight's $(PC)", "user": r"CONTOSO\O'Neil ü" },
        "chain": [{ "kind": "winrm", "computer": "it's #1" }, { "kind": "sql-server", "account": r"CONTOSO\a b’c" }, { "kind": "file-share" }],
    });
    let results = chains::rule_cases()
        .into_iter()
        .chain([awkward])
        .flat_map(|case| chains::chains(&chains::estate(&case)));
    let fixes = results.flat_map(|chain| chain["fixes"].as_array().cloned().unwrap());
    let texts: BTreeSet<String> =
        fixes.filter_map(|fix| fix["powershell"].as_str().map(str::to_owned)).collect();
    assert!(texts.len() > 40, "{}", texts.len());
    let snippet = |text| Snippet { id: "hop".to_owned(), caption: "Windows PowerShell".to_owned(), text };
    texts.into_iter().map(snippet).collect()
}

/// The text with an ending added to every example name. No quotes are added, so a name that lacks them breaks.
fn renamed(text: &str, ending: &str) -> String {
    let mut renamed = String::new();
    for (position, part) in text.split('\'').enumerate() {
        let rename =
            |name: &str| if NAMES.contains(&name) { format!("{name}{ending}") } else { name.to_owned() };
        if position % 2 == 1 {
            renamed.extend(["'", &rename(part).replace(']', &format!("{ending}]")), "'"]);
        } else {
            let line = |line: &str| line.split(' ').map(rename).collect::<Vec<_>>().join(" ");
            renamed += &part.split('\n').map(line).collect::<Vec<_>>().join("\n");
        }
    }
    renamed
}

/// The checker's input: the snippet as printed, with blanks and parentheses, and with a doubled apostrophe.
fn variants(snippet: &Snippet) -> Vec<Value> {
    let says = |words: &str| snippet.caption.contains(words);
    let shell = if says("Windows PowerShell") { "windows-powershell" } else { "powershell" };
    let from = if says("Windows Server 2016 and later") { "2016" } else { "2012" };
    let texts = [
        snippet.text.clone(),
        renamed(&snippet.text, " (night shift)"),
        renamed(&snippet.text, " of O''Neil"),
    ];
    let variant = |text| json!({ "id": snippet.id, "text": text, "shell": shell, "from": from });
    BTreeSet::from(texts).into_iter().map(variant).collect()
}

/// Returns what the checker finds.
fn check(snippets: &[Snippet]) -> Vec<Value> {
    let checker = powershell::file("checker/check-commands.ps1");
    let scratch = callboard_tests::scratch::folder_in(env!("CARGO_TARGET_TMPDIR"));

    let input = scratch.path().join("snippets.json");
    fs::write(&input, snippets.iter().flat_map(variants).collect::<Value>().to_string()).unwrap();
    let output = powershell::command().arg("-File").arg(checker).arg(input).arg("-Json").output().unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1)), "{}", String::from_utf8_lossy(&output.stderr));
    let mut findings: Vec<Value> = serde_json::from_slice(&output.stdout).unwrap();
    findings.retain(|finding| {
        let program = finding["command"].as_str().unwrap().split(' ').next().unwrap();
        finding["rule"] != "command" || !ACCEPTED.contains(&program.trim_end_matches(".exe"))
    });
    findings
}

#[test(thorough)]
fn the_checker_finds_nothing() {
    let mut snippets = blocks();
    let sources = callboard_tests::SOURCE_FOLDERS.into_iter().chain(["scenarios"]);
    let inline: Vec<Snippet> = sources.flat_map(|folder| in_sentences(&workspace().join(folder))).collect();
    assert!(
        snippets.len() > 200 && inline.len() > 10,
        "{} blocks, {} in sentences",
        snippets.len(),
        inline.len()
    );
    snippets.extend(inline);
    snippets.extend(chain_fixes());
    // The control shows that the check can fail: its name lacks quotes. Its second line is accepted.
    let text = "Start-ClusterGroup SQLG\nwinrm quickconfig".to_owned();
    snippets.push(Snippet { id: "control".to_owned(), caption: String::new(), text });
    let findings = check(&snippets);
    let (control, real): (Vec<_>, Vec<_>) = findings.iter().partition(|found| found["id"] == "control");
    assert!(real.is_empty(), "{real:#?}");
    assert!(!control.is_empty() && control.iter().all(|found| found["line"] == 1), "{control:#?}");
}

#[test]
fn every_block_names_the_module_that_it_needs() {
    let modules =
        [("Invoke-Sqlcmd", "SqlServer module"), ("-AD", "ActiveDirectory module"), ("-Dba", "dbatools")];
    for Snippet { id, caption, text } in blocks() {
        for (_, module) in modules.iter().filter(|(cmdlet, _)| text.contains(cmdlet)) {
            assert!(caption.contains(module), "{id}: {caption}");
        }
    }
    let with_directory = entries().filter(|entry| entry.check.contains("Get-AD"));
    for entry in with_directory {
        let printed = callboard(&["explain", entry.id]).out;
        assert!(!printed.contains(entry.check) || printed.contains("ActiveDirectory module"), "{printed}");
    }
}

#[test]
fn no_check_rebuilds_a_secure_channel() {
    assert!(entries().all(|entry| !entry.check.contains("sc_verify") && !entry.check.contains("sc_reset")));
}

#[test(thorough)]
fn every_block_says_where_it_runs_and_is_printed_whole() {
    for page in blocks().chunk_by(|one, next| one.id == next.id) {
        let id = &page[0].id;
        let printed = callboard(&["explain", id]).out;
        for Snippet { caption, text, .. } in page {
            assert!(caption.contains("in Windows PowerShell as administrator on "), "{id}: {caption}");
            assert!(text.lines().all(|line| printed.contains(&format!("{line}\n"))), "{printed}");
        }
        let verbose = callboard(&["explain", id, "-v"]).out;
        assert!(verbose.contains("'Tonight''s"), "{id} does not say how to write an apostrophe");
    }
}
