//! Words as people type them and as Windows prints them: the same estate as with the plain word, or the real cause.

use callboard_tests::answers::labelled;
use callboard_tests::fresh::read;
use callboard_tests::{Overlay, Said, callboard, callboard_on};
use callboard_validator::check;
use callboard_validator::finding::{Report, Severity};
use callboard_validator::words::{accounts, keywords, releases, times};

const K2D: &str = "scenarios/estates/ssis-with-rates.toml";
const KEY: &str = r"SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile";

const NODE: &str = "[[node]]\nname = 'N1'";
const SERVICE: &str = "[[node]]\nname = 'N1'\n[[node.service]]\nname = 'MsDtsServer130'";
const GROUP: &str = "[[group]]\nname = 'SQLG'";
const WINDOW: &str = "[[group]]\nname = 'SQLG'\nauto-failback-type = 1\nfailback-window-end = 2";
const SQL: &str = "[[resource]]\nname = 'SQL Server'";
const DISK: &str = "[[resource]]\nname = 'Disk P'";
const GRANT: &str = "[[resource]]\nname = 'Disk P'\n[[resource.folder]]\npath = 'p:/packages/'\n[[resource.folder.grant]]\nto = 'contoso/ops'";
const CLIENT: &str = "[[client]]\nname = 'C1'";
const ACCOUNT: &str = "[[directory.account]]\nname = 'dba'";

/// A table, a key, and values that mean the same as the first.
#[rustfmt::skip]
const SPELLINGS: &[(&str, &str, &[&str])] = &[
    ("", "windows-server", &["'2008 R2'", "'2008r2'", "'Microsoft Windows Server 2008 R2 Standard'", "6.1", "'6.1.7601'"]),
    ("", "windows-server", &["'2019'", "2019", "'WS2019'", "'10.0.17763 N/A Build 17763'", "17763"]),
    ("", "sql-server", &["'2014'", "12.0", "120", "'SQL Server 2014 SP2'", "'12.0.5000.0'"]),
    ("[quorum]", "quorum-type", &["'DiskOnly'", "'No Majority: Disk Only'"]),
    ("[cluster]", "same-subnet-threshold", &["10", "'10'", "10.0", "'0x0000000a (10)'"]),
    ("[[network]]\nname = 'LAN'", "role", &["1", "'1'", "'Cluster'", "'Cluster Only'"]),
    ("[assumptions]", "Or_Wait", &["'first'", "'First'"]),
    ("[transfer]", "link-speed", &["'2.5Gbps'", "'2,5 Gbit/s'"]),
    (NODE, "dcom-access", &[r"['CONTOSO\dba']", "'dba@contoso.com'", "'Jeder'", r"['X\y; CONTOSO/OPS']", "'OPS'",
        r"'CONTOSO\Domänen-Benutzer'", r"'VORDEFINIERT\Benutzer'", "'S-1-5-11'", "'CN=OPS,OU=Groups,DC=contoso,DC=com'"]),
    (NODE, "dcom-access", &["[]", r"'OTHER\dba'", r"'CONTOSO\Benutzer'", r"'OTHER\Domain Users'", "'Administratoren'"]),
    (NODE, "open-keys", &[r"['SOFTWARE\A']", r"'HKLM:\SOFTWARE\A\'", r"'Computer\HKEY_LOCAL_MACHINE\SOFTWARE\\A'",
        r"'Registry::HKEY_LOCAL_MACHINE\SOFTWARE\A'", "'HKLM/SOFTWARE/A'"]),
    (NODE, "registry", &["'k2/n1.reg'", "'\"k2\\n1.reg\"'"]),
    (SERVICE, "start-type", &["'Automatic'", "'Auto'", "2", "'2   AUTO_START  (DELAYED)'"]),
    (SERVICE, "account", &["'LocalSystem'", "'Local System'", r"'NT-AUTORITÄT\SYSTEM'", r"'.\LocalSystem'"]),
    (GROUP, "owner-node", &["'N2'", "' n2 '", "'n2.contoso.com'", r"'\\N2'"]),
    (GROUP, "preferred-owners", &["['N2', 'N1']", "'N2, N1'", "'{N2, N1}'", "'@(\"N2\",\"N1\")'"]),
    (GROUP, "persistent-state", &["0", "'no'", "'False'", "'$false'", "'0'"]),
    (GROUP, "priority", &["0", "'No Auto Start'"]),
    (GROUP, "auto-failback-type", &["1", "true", "'Allow failback'"]),
    (WINDOW, "failback-window-start", &["22", "'22'", "'22:00'", "'10 PM'"]),
    (WINDOW, "failback-window-start", &["-1", "4294967295"]),
    (SQL, "type", &["'SQL Server'", "'SQLServer'", "'SQL Server (MSSQLSERVER)'", "'SQL\u{a0}Server'"]),
    (SQL, "instance-name", &["'MSSQLSERVER'", "''", "'(default)'", r"'SQLV1\MSSQLSERVER'"]),
    (SQL, "instance-name", &["'DWH'", "'MSSQL$DWH'", r"'SQLV1\DWH'"]),
    (SQL, "virtual-server-name", &["'SQLV1'", "'SQLV1.contoso.com'"]),
    (SQL, "restart-period", &["600000", "'600000'", "'10 Minutes'", "'00:10:00'", "'PT10M'"]),
    (SQL, "retry-period-on-failure", &["4294967295", "-1", "'0xFFFFFFFF'"]),
    (SQL, "restart-action", &["0", "'Do not restart'"]),
    (SQL, "state", &["'Offline'", "'Stopped'"]),
    (SQL, "depends-on", &["['Disk S', 'SQL IP']", "'Disk S, SQL IP'", "'[Disk S, SQL IP]'", "['Disk\u{a0}S', 'sql ip']"]),
    (SQL, "packages", &["['A', 'B']", "['A.dtsx', 'B.DTSX']", "'A, B.dtsx'"]),
    (DISK, "volumes", &["['P:', 'R:']", r"'P:\, R'"]),
    (GRANT, "rights", &["['Modify']", "'FullControl'", "['Modify, Synchronize']", "'(OI)(CI)(M)'"]),
    (GRANT, "rights", &["['List Folders', 'Read']", "'ReadAndExecute'", "'Read & execute'"]),
    (CLIENT, "user", &[r"'CONTOSO\eva'", r"'CONTOSO\\eva'", "'CONTOSO/eva'", "'CN=eva,CN=Users,DC=CONTOSO,DC=com'"]),
    (ACCOUNT, "member-of", &["['Protected Users']", r"'CONTOSO\Protected Users'", "'CN=Protected Users,CN=Users,DC=a'"]),
    (ACCOUNT, "user-account-control", &["['NORMAL_ACCOUNT', 'NOT_DELEGATED']", "1049088", "'0x100200'",
        "'normal_account | AccountNotDelegated'"]),
];

fn patched(patch: &str) -> Report {
    const PATCH: &str = "scenarios/estates/patch.toml";
    check::check_with_overrides(&Overlay([(PATCH.to_owned(), patch.into())].into()), K2D, PATCH)
}

#[test(thorough)]
fn every_spelling_gives_the_estate_and_the_findings_of_the_plain_one() {
    for (table, key, values) in SPELLINGS {
        let meaning = |value: &str| {
            let report = patched(&format!("{table}\n{key} = {value}\n"));
            assert!(report.estate.is_some(), "{key} = {value}: {:?}", report.findings);
            let findings: Vec<_> =
                report.findings.iter().map(|finding| (finding.code, finding.severity)).collect();
            (format!("{:?}", report.estate), findings)
        };
        let plain = meaning(values[0]);
        for value in &values[1..] {
            assert!(meaning(value) == plain, "{key} = {value} is not {}", values[0]);
        }
    }
}

#[test(thorough)]
fn the_same_is_meant_in_another_place() {
    let estate = |patch: &str| format!("{:?}", patched(patch).estate.unwrap());
    assert_eq!(
        estate(&format!("{CLIENT}\ngroups = 'OPS, Protected Users'")),
        estate(&format!("{ACCOUNT}\nmember-of = 'Protected Users'"))
    );
    assert_eq!(estate("[cluster]\nlower-quorum-priority-node-id = 0"), estate(""));
    let lose_n2 = ["what-if", K2D, "node-power-off", "N2"];
    assert_eq!(with("\"Physical Disk\" = ", "PhysicalDisk = ", &lose_n2), callboard(&lose_n2));
}

#[test]
fn what_could_mean_something_else_is_not_guessed() {
    for time in ["15:00", "1,500s", "00:60:00", "00:00:60", "15", "1 month", "5 min ago"] {
        assert_eq!(times::parse_time(time), None, "{time}");
    }
    for time in ["", "24:00", "07:60", "07:5", "07:00:60", "07:00:00:00", "-1:00", "7", "13 pm", "noon"] {
        assert_eq!(times::time_of_day(time), None, "{time}");
    }
    for release in ["10.0", "2016 R2", "2012 R3", "SQL Server 2019", "6.30", "Windows 10"] {
        assert_eq!(releases::parse_windows_release(release), None, "{release}");
    }
    assert_eq!(releases::parse_sql_release("Windows Server 2016"), None);
    assert_eq!((keywords::parse_bool("-1"), keywords::number("5 (0x6)")), (None, None));
    assert!(!accounts::same_account(r"COM\eva", "eva@contoso.com"));
    for account in [r"NT SERVICE\x", r"CONTOSO\gmsa$", r".\eva"] {
        assert!(!accounts::acl_entry_covers_account("Domain Users", account), "{account}");
    }
}

#[test]
fn times_and_releases_have_their_values() {
    for (time, ms) in [("1.02:03:04.5", 93_784_500), ("1,5 h", 5_400_000), ("1 week, 2 days", 777_600_000)] {
        assert_eq!(times::parse_time(time).unwrap().0, ms, "{time}");
    }
    for (time, ms) in
        [("9:30", 34_200_000), ("12:00 AM", 0), ("12 pm", 43_200_000), ("21:59:59.999", 79_199_999)]
    {
        assert_eq!(times::time_of_day(time).unwrap().0, ms, "{time}");
    }
    for (written, release) in [
        ("10.50.6000", "2008 R2"),
        ("10.0.6000", "2008"),
        ("Microsoft SQL Server 2012 (SP4) on Windows Server 2008 R2", "2012"),
    ] {
        assert_eq!(releases::parse_sql_release(written).unwrap().to_string(), release);
    }
    assert!(accounts::same_account("eva@ad.contoso.com", r"CONTOSO\Eva"));
}

fn changed(plain: &str, typed: &str) -> Overlay {
    assert!(read(K2D).contains(plain), "{plain}");
    Overlay([(K2D.to_owned(), read(K2D).replacen(plain, typed, 1).into())].into())
}

fn with(plain: &str, typed: &str, arguments: &[&str]) -> Said {
    callboard_on(changed(plain, typed), arguments)
}

#[test(thorough)]
fn one_mistake_is_one_error_with_its_own_cause() {
    const OWNER: &str = "owner-node = \"N1\"";
    for (plain, typed, cause) in [
        (OWNER, "owner-node = N1", "`owner-node = '...'`"),
        (OWNER, "preferred-owners = [N1, N2]", "each item in quotes"),
        (OWNER, "owner-node = “N1”", "typographic quotes"),
        (OWNER, "owner–node = \"N1\"", "typographic dash"),
        (OWNER, "owner-node\u{a0}= \"N1\"", "no-break space"),
        (OWNER, "owner-node = \"N\u{a0}1\"\u{200b} # –", "invisible character, U+200B"),
        (OWNER, "owner node = \"N1\"", "key contains a space"),
        (OWNER, "OwnerNode = \"N1\"", "did you mean `owner-node`"),
        (OWNER, "persistent-state = True", "`persistent-state = true`"),
        (OWNER, "failover-period = 1,000", "without commas"),
        (OWNER, "failover-period = 1.5", "needs a unit"),
        (OWNER, "failback-window-start = \"22:30\"", "whole hour"),
        (OWNER, "// a note", "`#`"),
        (OWNER, "=======", "merge conflict"),
        (OWNER, "name = \"again\"", "keep only one"),
        (r"'CONTOSO\dba'", r#""CONTOSO\dba""#, "single quotes"),
        ("\"2012 R2\"", "2013", "year of the release"),
        ("\"CLU1\"", "1", "`\"1\"`"),
        ("[\"LoadSales\"]", "[true]", "expected a string"),
        ("[\"LoadSales\"]", "true", "expected an array"),
        ("[cluster]", "[[cluster]]", "expected a table"),
        ("[cluster]", "[network]", "double brackets"),
    ] {
        let report = check::check(&changed(plain, typed), K2D);
        let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
        let errors: Vec<String> = errors
            .map(|error| format!("{}; {}", error.message, error.help.as_deref().unwrap_or_default()))
            .collect();
        assert!(errors.len() == 1 && errors[0].contains(cause), "{typed}: {errors:?}");
    }
    let said = callboard(&["what-if", K2D, "set", "ISG", "property=persistent-state", "value=perhaps"]);
    assert_eq!((said.code, said.err.lines().count()), (2, 1), "{}", said.err);
}

#[test(thorough)]
fn what_is_doubtful_is_said_by_every_command() {
    for (plain, typed, warning) in [
        (r"'CONTOSO\dba'", r#""CONTOSO\bob""#, "control character U+0008"),
        ("\"WS1\"", "\"WS\u{200b}1\"", "invisible character U+200B"),
    ] {
        for command in [
            "validate E",
            "what-if E pause N1",
            "sweep E --only witness",
            "sample E --runs 1",
            "hop E --as-stated",
            "diff E E",
            "compare E E",
            "explain state E SSIS",
        ] {
            let said =
                with(plain, typed, &command.replace(" E", &format!(" {K2D}")).split(' ').collect::<Vec<_>>());
            let is_warned = labelled(&said.out, &["Warning", "Caution"]).contains(warning);
            assert!(said.code < 2 && is_warned, "{command}, {typed}: {}", said.err);
        }
    }
}

#[test(thorough)]
fn command_lines_are_understood_as_shells_and_people_write_them() {
    let edit = |key: &str| format!("registry-edit|N2|key={key}|data=X:\\a.xml|--then|restart|SSIS");
    let verbs = [
        ("node-power-off|N1|N2", "Node_Power_Off|N1,n2.contoso.com"),
        ("move|SQLG|to=N2", "move|SQLG|To=N2"),
        ("move|SQLG|to=N2", "move|SQLG|to|=|N2"),
        ("move|SQLG|to=N2", "move|SQLG|to|=N2"),
        ("move|SQLG|to=N2", "move|SQLG|to|N2"),
        ("fail|SQL Server Agent|Disk P", "fail|SQL|Server|Agent|Disk|P"),
        ("drain|N1|force=true", "drain|N1|force=$True"),
        ("node-stop|N1|how=shutdown", "node-stop|N1|how=Shut down"),
        ("network-cut|between=N1,N2", "network-cut|between=[N1, [N2]]"),
        (
            "client-load|C1|store=file-system|package=CleanUp",
            "client-load|C1|store=File System|package=cleanup.dtsx",
        ),
        ("set|ISG|property=failover-threshold|value=3", "Set|ISG|property=FailoverThreshold|value=3"),
        (&edit(KEY), &edit(&format!("HKLM:\\{KEY}\\|value-name=(Default)"))),
    ]
    .map(|(plain, typed)| [plain, typed].map(|verb| format!("what-if|{K2D}|--format|lines|{verb}")));
    let others = [
        [
            "validate|shipped:k2|--fail-on|warning|--format|json",
            "validate|shipped:k2|--fail-on|Warning|--format|JSON",
        ],
        ["hop|shipped:k2|--client|C1|--client|N1", "hop|shipped:k2|--client|c1,N1"],
        [
            "hop|shipped:k2|--target|msdb|--target|S:\\Packages",
            "hop|shipped:k2|--target|MSDB,s:/packages/,msdb",
        ],
        [
            "sample|shipped:k2d-rates|--runs=2|--of|ISG|--of|SQLG",
            "sample|shipped:k2d-rates|--runs=2|--of|isg, SQLG",
        ],
        ["explain|SSIS001", "explain|warning[SSIS001]: `SSIS` runs the SSIS service"],
        ["explain|SSIS001", "explain|ssis-001"],
        ["schema|what-if", "schema|WhatIf/1"],
    ]
    .map(|pair| pair.map(str::to_owned));
    for pair in verbs.into_iter().chain(others) {
        let [plain, typed] = pair.each_ref().map(|line| callboard(&line.split('|').collect::<Vec<_>>()));
        assert!(
            plain.code < 2 && (plain.code, plain.out) == (typed.code, typed.out),
            "{pair:?}: {}",
            typed.err
        );
    }
}

#[test(thorough)]
fn letter_case_makes_no_difference_between_estates() {
    let other = "scenarios/estates/other.toml";
    let text =
        read(K2D).replace("\"N1\"", "\"n1\"").replace("\"SSIS\"", "\"ssis\"").replace("\"C1\"", "\"c1\"");
    let said = callboard_on(
        Overlay([(other.to_owned(), text.into())].into()),
        &["diff", K2D, other, "--format=json"],
    );
    assert_eq!(said.out.replace(other, K2D), callboard(&["diff", K2D, K2D, "--format=json"]).out);
}
