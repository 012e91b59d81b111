//! Microsoft's parser accepts every T-SQL text that callboard prints or runs, also with hostile names. Its binder
//! also knows the views and columns of the query. `.ci/tsql-parser` fetches it.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use callboard::messages::entries;
use callboard_tests::changes::TestFolder;
use callboard_tests::groups::{between, resource, with_keys};
use callboard_tests::many_groups::estate_with_groups;
use callboard_tests::tools::Tool;
use callboard_tests::{callboard, groups, powershell, workspace};
use callboard_validator::rules::RULES;
use serde_json::{Value, json};

/// Syntax that is newer than the parser, which is of 2019.
const TOO_NEW: [&str; 2] = ["(REMOVE IP (", "CONTAINED) FOR"];

const FIRST_WORDS: [&str; 9] =
    ["SELECT ", "ALTER ", "CREATE ", "DROP ", "GRANT ", "REVOKE ", "BACKUP ", "RESTORE ", "EXEC "];

/// Names of the estate, each with one that ends a careless quote or starts a comment.
const HOSTILE_NAMES: [(&str, &str); 3] =
    [("Orders AG", "O]; DROP 'x /* é"), ("Billing", "B]]' -- [b"), ("Stock", "it's]; GO")];

/// A permission such as ALTER ANY DATABASE is no statement.
fn is_sql(text: &str) -> bool {
    FIRST_WORDS.iter().any(|word| text.strip_prefix(word).is_some_and(|rest| !rest.starts_with("ANY ")))
}

/// The text itself if it is T-SQL, or else the statement with which a sentence ends.
fn sql_in(text: &str) -> Option<&str> {
    let text = text.split_once(". Simulated: ").map_or(text, |(remedy, _)| remedy);
    let after_colon = text.match_indices(": ").map(|(at, _)| &text[at + 2..]);
    [text].into_iter().chain(after_colon).find(|rest| is_sql(rest) && !rest.contains("..."))
}

/// The T-SQL in the strings of an output. A person's task has several statements, which the plan also lists.
/// The title of a source only names a statement.
fn in_json(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) => Vec::from_iter(sql_in(text).map(str::to_owned)),
        Value::Array(items) => items.iter().flat_map(in_json).collect(),
        Value::Object(fields) => {
            let is_skipped = |key: &str| ["Task", "task", "what", "origin", "sources"].contains(&key);
            fields.iter().filter(|(key, _)| !is_skipped(key)).flat_map(|(_, one)| in_json(one)).collect()
        }
        _ => Vec::new(),
    }
}

/// The `sql` blocks of Markdown, and the queries of `sqlcmd`.
fn in_page(page: &str) -> Vec<String> {
    let between = |start, end| {
        page.split(start).skip(1).filter_map(move |rest| Some(rest.split_once(end)?.0.to_owned()))
    };
    between("```sql\n", "\n```").chain(between(" -Q \"", "\"")).collect()
}

/// The string literals of a PowerShell script that are T-SQL, with an example for what the script fills in.
fn in_script(script: &str) -> Vec<String> {
    let examples = [
        ("$(Format-SqlText $Group)", "N'G'"),
        ("$(Format-SqlText $Server)", "N'S'"),
        ("$(Format-SqlText $Source)", "N'S'"),
        ("$(Format-SqlText $s.Group)", "N'G'"),
        ("$(Format-SqlText $Database)", "N'D'"),
        ("$(Format-SqlName $database.name)", "[D]"),
        ("$($missing -join \"', '\")", "CONNECT SQL"),
        ("$(Format-SqlText $Mode)", "N'MANUAL'"),
        ("$ofGroup", "WHERE 1 = 1"),
        ("$sid", "0x01"),
    ];
    let script = &examples.iter().fold(script.to_owned(), |text, (code, value)| text.replace(code, value));
    let literals = |quote: char| {
        let starts = script
            .match_indices(quote)
            .map(|(at, _)| &script[at + 1..])
            .filter(|rest| rest.starts_with("SELECT "));
        starts.map(move |rest| {
            let unescaped = rest.replace(&format!("{quote}{quote}"), "\0");
            unescaped.split(quote).next().unwrap().replace('\0', &quote.to_string())
        })
    };
    literals('\'').chain(literals('"')).collect()
}

fn with_hostile_names(change: &TestFolder) -> TestFolder {
    let rename = |file| {
        let quoted = |text: String, (old, new): &(&str, &str)| {
            text.replace(&format!("\"{old}\""), &format!("\"{new}\""))
        };
        HOSTILE_NAMES.iter().fold(change.read(file), quoted)
    };
    TestFolder::between(&rename("current.toml"), &rename("desired.toml"))
}

fn of_plan(change: TestFolder, options: &str) -> Vec<String> {
    let change = change.handed_over(options);
    let plan = serde_json::from_str(&change.read("plan.json")).unwrap();
    [in_json(&plan), in_page(&change.read("checklist.md"))].concat()
}

fn of_plans() -> Vec<String> {
    let kinds =
        ["sql-server = '2022'", &resource("Orders AG", "contained = true, health-check-timeout = 45000")];
    let endpoints = ["'TCP://n3:5022'", "\"TCP://o'neil:5022\""]
        .map(|url| with_keys(["", "", &format!("endpoint-url = {url}")]));
    let basic = [
        groups::replicas(&[("N1", groups::AUTOMATIC), ("N2", groups::AUTOMATIC)]),
        resource("Orders AG", "basic = 1, databases = []"),
    ];
    let rare = [
        between(&[kinds[0], groups::NO_LISTENER, groups::NO_GROUP], &kinds),
        between(&[groups::NO_LISTENER, groups::NO_GROUP], &[&basic[0], &basic[1]]),
        between(&[&endpoints[0]], &[&endpoints[1]]),
        between(&[], &["sql-server = '2022'"]),
    ];
    let changes = groups::ordinary().into_iter().map(|(_, change, _)| change).chain(rare);
    let blocks = of_plan(TestFolder::between(&estate_with_groups(3, &[]), ""), "--change patch");
    let patch = of_plan(with_hostile_names(&between(&[], &[])), "--change patch");
    changes.flat_map(|change| of_plan(with_hostile_names(&change), "")).chain(patch).chain(blocks).collect()
}

/// The recoveries and the advice after failures and refusals.
fn of_advice() -> Vec<String> {
    let required = resource("Orders AG", "required-synchronized-secondaries-to-commit = 1");
    let locked_out = with_keys(["", "granted-to-system = []", ""]);
    let calls = [
        ("", "site-loss Main"),
        ("", "failover Orders to N3 allow-data-loss=true"),
        ("", "move Orders to N3"),
        ("", "patch"),
        (&required, "node-power-off N2"),
        (&locked_out, "failover Orders to N2"),
    ];
    let texts = |(patch, words): (&str, &str)| {
        let said = with_hostile_names(&between(&[patch], &[]))
            .run(&format!("what-if @current.toml {words} --format json"));
        in_json(&serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{words}: {}", said.err)))
    };
    calls.into_iter().flat_map(texts).collect()
}

/// The texts that do not depend on an estate: of `explain`, the rules, the manual, the query and the scripts.
fn fixed_texts() -> Vec<String> {
    let files = |folder: &str, ending: &'static str| {
        let paths = fs::read_dir(workspace().join(folder)).unwrap().map(|entry| entry.unwrap().path());
        paths
            .filter(move |path| path.extension().is_some_and(|one| one == ending))
            .map(|path| fs::read_to_string(path).unwrap())
    };
    let checks = entries().map(|entry| entry.check).filter(|one| is_sql(one)).map(str::to_owned);
    let blocks = entries().flat_map(|entry| entry.powershell).flat_map(|block| in_page(block));
    (checks.chain(blocks))
        .chain(RULES.iter().flat_map(|rule| in_page(rule.page)))
        .chain(files("docs", "md").flat_map(|page| in_page(&page)))
        .chain(files("cli/plan/apply", "ps1").flat_map(|script| in_script(&script)))
        .chain(with_dynamic_sql(&callboard(&["import", "--query"]).out))
        .collect()
}

/// Returns a batch and the texts that it gives to sp_executesql, which are only strings to the parser.
fn with_dynamic_sql(batch: &str) -> Vec<String> {
    let inner = batch.split("sp_executesql N'").skip(1).map(|rest| rest.split("'; END TRY").next().unwrap());
    inner.map(|text| text.replace("''", "'")).chain([batch.to_owned()]).collect()
}

/// Returns the error that a script finds in each text.
fn find_errors(script: PathBuf, texts: &[String]) -> Vec<String> {
    let parser = workspace().join("target/tools/Microsoft.SqlServer.SqlParser.dll");
    let mut shell = powershell::command();
    if !parser.exists() {
        Tool::TsqlParser.abandon_test();
    }
    let folder = callboard_tests::scratch::folder();
    let input = folder.path().join("texts.json");
    fs::write(&input, json!(texts).to_string()).unwrap();
    let output = shell.arg("-File").args([script, parser, input]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

/// The statements that print for an account with a hostile name.
fn of_refused_login() -> Vec<String> {
    let change = TestFolder::between("", "");
    change.write("N1.txt", r"Sqlcmd: Error: Login failed for user 'CORP\o'x]; --'.");
    let said = change.run("import @N1.txt -o @prod").err;
    said.lines().filter_map(|line| line.strip_prefix("    ")).map(str::to_owned).collect()
}

/// Returns each batch that the server compiles for the query, also the one that it puts together for the users.
fn compiled_batches(query: &str) -> Vec<String> {
    let mut batches = with_dynamic_sql(query);
    let builder = batches.iter().find(|text| text.contains("@all_users")).unwrap();
    let literal = |start: &str, end: &str| {
        builder.split_once(start).unwrap().1.split_once(end).unwrap().0.replace("''", "'")
    };
    let users = [
        literal("@all_users nvarchar(max) = N'", "'\n + REPLACE"),
        literal("(SELECT N'", "' + CONVERT"),
        literal("r.group_id)\n + N'", "' + QUOTENAME"),
        "[tempdb]".to_owned(),
        literal("QUOTENAME(d.name)\n + N'", "'\n FROM"),
        literal("N'&') + N'", "';"),
    ];
    batches.push(users.concat());
    batches
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_binder_of_microsoft_knows_every_column_of_the_query() {
    let script = callboard(&["import", "--weekly"]).out;
    let session = script.split_once("$SessionQuery = @'").unwrap().1.split_once("\n'@").unwrap().0;
    let mut texts = compiled_batches(&callboard(&["import", "--query"]).out);
    texts.push(session.to_owned());
    let sound = texts.len();
    assert!(sound >= 20, "{texts:#?}");
    let columns = [
        "is_failover_ready",
        "quorum_state_desc",
        "member_state_desc",
        "is_ipv4",
        "dns_name",
        "node_name",
        "credential_identity",
        "subsystem",
        "is_copy_only",
        "is_cdc_enabled",
        "major_id",
        "expiry_date",
        "suspend_reason_desc",
        "transaction_begin_time",
        "authentication_type",
        "redo_rate",
        "is_percent_growth",
        "volume_mount_point",
        "cntr_value",
        "backup_size",
    ];
    for column in columns {
        let is_inner = |text: &&String| text.contains(column) && !text.contains("sp_executesql");
        texts.push(texts.iter().find(is_inner).unwrap().replace(column, &format!("{column}s")));
    }
    let errors = find_errors(workspace().join("tests/sql-server/bind.ps1"), &texts);
    assert_eq!(errors.len(), texts.len());
    for (text, error) in texts.iter().zip(&errors).take(sound) {
        assert!(error.is_empty(), "{error}: {text}");
    }
    for (column, error) in columns.iter().zip(&errors[sound..]) {
        assert!(error.contains(&format!("'{column}s'")), "the wrong column {column}s binds: {error}");
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_parser_of_microsoft_accepts_every_text() {
    let sources = [(of_plans(), 90), (of_advice(), 7), (fixed_texts(), 25), (of_refused_login(), 9)];
    let mut texts = BTreeSet::new();
    for (found, at_least) in sources {
        let found = BTreeSet::from_iter(found);
        assert!(found.len() >= at_least, "only {} texts: {found:#?}", found.len());
        texts.extend(found);
    }
    for syntax in TOO_NEW {
        assert!(texts.iter().any(|text| text.contains(syntax)), "nothing has {syntax}");
        texts.retain(|text| !text.contains(syntax));
    }
    let unquoted = format!("ALTER AVAILABILITY GROUP [{}] FAILOVER", HOSTILE_NAMES[0].1);
    let texts: Vec<String> = texts.into_iter().chain([unquoted.clone()]).collect();

    let errors = find_errors(powershell::file("check-tsql.ps1"), &texts);
    let refused: Vec<_> = texts.iter().zip(&errors).filter(|(_, error)| !error.is_empty()).collect();
    assert!(errors.len() == texts.len() && refused.len() == 1 && *refused[0].0 == unquoted, "{refused:#?}");
    println!("{} texts parse", texts.len() - 1);
}
