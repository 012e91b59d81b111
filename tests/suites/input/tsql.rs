//! The reader of T-SQL, and its queries.

use callboard_sim::model::availability_group::{AvailabilityMode, FailoverMode};
use callboard_tests::drawn;
use callboard_tests::tsql::{TwoViews, hold};
use callboard_validator::tsql::{self, GroupAction, OptionName, OptionValue, Origin, Statement};

const WIZARD: &str = include_str!("../../fixtures/fuzzed/tsql/wizard");
const QUERIES: &str = include_str!("../../fixtures/fuzzed/tsql/queries");

fn first(text: &str) -> Result<Statement, tsql::Error> {
    tsql::read(text)?.remove(0).statement
}

/// The rows of a query as `a,b|c,d`, or the number of its error.
fn answer(text: &str) -> String {
    let Statement::Select(query) = first(text).unwrap() else { panic!("{text} is no query") };
    let line = |row: &Vec<tsql::Value>| row.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    match query.run(&TwoViews) {
        Ok(table) => table.rows.iter().map(line).collect::<Vec<_>>().join("|"),
        Err(error) => format!("error {}", error.number),
    }
}

#[test]
fn the_script_of_the_wizard_gives_its_group_however_lines_end() {
    for end in ["\n", "\r\n", "\r"] {
        let items = tsql::read(&WIZARD.replace('\n', end)).unwrap();
        let of_group = |item: &&tsql::Item| {
            use Statement::{AlterGroup, CreateGroup, DropGroup, SetHadr};
            let statement = item.statement.as_ref().unwrap();
            matches!(statement, CreateGroup(_) | AlterGroup { .. } | DropGroup(_) | SetHadr { .. })
        };
        let found: Vec<_> = items.iter().filter(of_group).collect();
        let places: Vec<_> = found.iter().map(|item| (item.line, item.server.as_deref().unwrap())).collect();
        assert_eq!(places, [(20, "N1"), (27, "N1"), (36, "n2"), (37, "n2"), (47, "n2")]);

        let Ok(Statement::CreateGroup(group)) = &found[0].statement else { panic!("{:?}", found[0]) };
        assert_eq!((&*group.name, group.databases.join(" ")), ("Sa]les", "Orders Stock".to_owned()));
        assert_eq!(
            tsql::Setting::value_of(OptionName::ReuseSystemDatabases, &group.options),
            Some(&OptionValue::Word("ON"))
        );
        let second = &group.replicas[1];
        assert_eq!(
            (&*second.server, second.availability_mode(), second.failover_mode()),
            (r"n2\O'B", Some(AvailabilityMode::AsynchronousCommit), Some(FailoverMode::Manual))
        );
        let Ok(Statement::AlterGroup { action: GroupAction::AddListener(listener), .. }) =
            &found[1].statement
        else {
            panic!("{:?}", found[1])
        };
        assert_eq!((listener.addresses.len(), listener.port), (2, Some(1433)));
    }
}

#[test]
fn a_mistake_is_named_and_hides_no_other_statement() {
    let replica = "ALTER AVAILABILITY GROUP G MODIFY REPLICA ON";
    for (text, cause) in [
        (format!("{replica} 'N1' WITH (FAILOVER_MODE = MANUALLY)"), "found `MANUALLY`"),
        (format!("{replica} 'N1' WITH (SESSION_TIMEOUT = 4)"), "SESSION_TIMEOUT from 5"),
        (format!("{replica} 'N1' WITH (DB_FAILOVER = ON)"), "an option of the replica"),
        (format!("{replica} 'N1' WITH (BACKUP_PRIORITY = 1, BACKUP_PRIORITY = 2)"), "twice"),
        (format!("{replica} 'N1' WITH (BACKUP_PRIORITY = 1"), "expected `)`"),
        (format!("{replica} N'<node1>' WITH (BACKUP_PRIORITY = 1)"), "placeholder"),
        ("DROP AVAILABILITY GROUP ${name}".to_owned(), "placeholder"),
        ("DROP AVAILABILITY GROUP [$(Name)]".to_owned(), "placeholder"),
        ("DROP AVAILABILITY GROUP <name>".to_owned(), "placeholder"),
        ("ALTER AVAILABILITY GROUP G FAILOVER NOW".to_owned(), "the end of the statement"),
        (
            "ALTER AVAILABILITY GROUP G ADD REPLICA ON 'N' WITH (ENDPOINT_URL = '')".to_owned(),
            "AVAILABILITY_MODE",
        ),
        ("ALTER AVAILABILITY GROUP G MODIFY LISTENER 'L' (ADD IP ('192.0.2.1'))".to_owned(), "subnet mask"),
        ("SELECT 1 FROM sys.replicas WHERE is_local".to_owned(), "a comparison"),
        ("SELECT name INTO #t FROM sys.groups".to_owned(), "does not read INTO"),
        ("SELECT COUNT(*) OVER () FROM sys.groups".to_owned(), "does not read OVER"),
    ] {
        let items = tsql::read(&format!("{text}\nDROP AVAILABILITY GROUP H")).unwrap();
        let error = items[0].statement.as_ref().unwrap_err();
        assert!(error.message.contains(cause), "{text}: {error}");
        assert_eq!(items.last().unwrap().statement, Ok(Statement::DropGroup("H".to_owned())), "{text}");
    }
}

#[test]
fn a_batch_has_no_commands_of_sqlcmd_and_no_placeholders() {
    let items = tsql::read_from("DROP AVAILABILITY GROUP [$(x)<y>];\nGO", Origin::Batch).unwrap();
    let statements: Vec<_> = items.into_iter().map(|item| item.statement.unwrap()).collect();
    assert_eq!(statements, [Statement::DropGroup("$(x)<y>".to_owned()), Statement::Other("GO".to_owned())]);
}

#[test]
fn queries_give_what_sql_defines() {
    let joined = "FROM sys.groups g LEFT JOIN sys.replicas r ON r.group_id = g.group_id";
    for (text, rows) in [
        ("SELECT 1 + 2 * 3 - -1, 7 / 2, 7 % 2, 'a' + 'b', '1' + 1, NULL + 1", "8,3,1,ab,2,NULL"),
        ("SELECT name FROM master.sys.replicas WHERE name = 'n1 ' AND is_local = 'true'", "N1|n1"),
        ("SELECT name FROM sys.replicas WHERE NOT lag > 1", "N1"),
        ("SELECT name FROM sys.replicas WHERE lag NOT IN (0, NULL)", ""),
        ("SELECT name FROM sys.replicas WHERE lag IS NULL OR lag BETWEEN 2 AND 6", "n3|n1"),
        ("SELECT name FROM sys.groups WHERE name LIKE '[^h]%[r-t]_' OR name LIKE 'h_'", "HR|Empty"),
        ("SELECT DISTINCT name FROM sys.replicas ORDER BY name DESC", "n3|N2|N1"),
        ("SELECT TOP 2 name FROM sys.replicas ORDER BY is_local, lag", "n3|N2"),
        (
            "SELECT COUNT(*), COUNT(lag), COUNT(DISTINCT name), SUM(lag), MAX(lag) FROM sys.replicas",
            "4,3,3,9,7",
        ),
        ("SELECT COUNT(*), MIN(name) FROM sys.groups WHERE 1 = 0", "0,NULL"),
        (
            &format!("SELECT g.name, n = COUNT(r.name) {joined} GROUP BY g.name ORDER BY n"),
            "Empty,0|HR,1|Sales,3",
        ),
        (&format!("SELECT g.name {joined} GROUP BY g.name HAVING MAX(lag) > 2"), "Sales"),
        (&format!("SELECT g.name, r.name {joined} AND lag = 7"), "Sales,N2|HR,NULL|Empty,NULL"),
        (
            "SELECT name, (SELECT MAX(lag) FROM sys.replicas r WHERE r.group_id = g.group_id) FROM sys.groups g",
            "Sales,7|HR,2|Empty,NULL",
        ),
        ("SELECT name FROM sys.groups WHERE group_id NOT IN (SELECT group_id FROM sys.replicas)", "Empty"),
        ("SELECT d.* FROM (SELECT 'n1' a UNION SELECT @@SERVERNAME UNION ALL SELECT 'N1') d", "n1|N1"),
        ("SELECT CASE lag WHEN 0 THEN 0 ELSE 14 / lag END FROM sys.replicas", "0|2|NULL|7"),
        ("SELECT IIF(1 > NULL, 1, 2), ISNULL(NULLIF(1, 1), 5), CONCAT('a', NULL, 1)", "2,5,a1"),
        ("SELECT SUBSTRING('abc', 0, 3), CHARINDEX('C', 'abc'), RIGHT('abc', 2), LEN('a ')", "ab,3,bc,1"),
        (
            "SELECT CONVERT(char(19), MIN(seen), 126), DATEDIFF(second, MIN(seen), MAX(seen)) FROM sys.replicas",
            "2000-02-29T23:59:53,7",
        ),
        ("SELECT nothing FROM sys.groups WHERE 1 = 0", "error 207"),
        (&format!("SELECT name {joined}"), "error 209"),
        ("SELECT x.name FROM sys.groups", "error 4104"),
        ("SELECT name, COUNT(*) FROM sys.groups", "error 8120"),
        ("SELECT MAX(is_local) FROM sys.replicas", "error 8117"),
        ("SELECT (SELECT name FROM sys.groups)", "error 512"),
        ("SELECT 1 FROM sys.groups WHERE name = 1", "error 245"),
        ("SELECT NEWID() FROM sys.groups WHERE 1 = 0", "error 50000"),
    ] {
        assert_eq!(answer(text), rows, "{text}");
    }
}

#[test(thorough)]
fn past_a_limit_comes_a_refusal() {
    for opening in ["(", "- ", "CASE WHEN ", "(SELECT ", "UPPER("] {
        let error = first(&format!("SELECT {}1", opening.repeat(2000))).unwrap_err();
        assert!(error.message.contains("nesting"), "{opening}: {error}");
    }
    assert!(tsql::read(&" ".repeat(tsql::MAX_SCRIPT_BYTES + 1)).unwrap_err().message.contains("larger"));
    let swelling = format!(":setvar a {}\nSELECT '{}'", "x".repeat(3000), "$(a)".repeat(3000));
    assert!(tsql::read(&swelling).unwrap_err().message.contains("too large"));
    let product: String = (0..20).map(|number| format!(", sys.replicas r{number}")).collect();
    assert_eq!(answer(&format!("SELECT 1 FROM sys.groups{product}")), "error 50000");
    assert_eq!(answer(&format!("SELECT 0{}", " + 1".repeat(5000))), "5000");
}

#[test]
fn scripts_with_words_swapped_and_left_out_hold() {
    for (seed, text) in (0..200).map(|seed| (seed, if seed % 8 == 0 { WIZARD } else { QUERIES })) {
        let mut words: Vec<&str> = text.split_inclusive([' ', '(', ')', ',']).collect();
        for edit in drawn::bytes(seed, 9).chunks(3) {
            let [from, to] = [edit[0], edit[1]].map(|at| usize::from(at) * words.len() / 256);
            words[to] = if edit[2] < 64 { "" } else { words[from] };
        }
        hold(&words.concat());
    }
}
