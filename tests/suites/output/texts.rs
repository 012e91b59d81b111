//! What people read of every command is what its golden says: a line that is lost or a condition that is turned round
//! shows there. `run`, `what-if`, `diff`, `lesson` and `explain` have goldens beside their suites.

use std::collections::BTreeMap;

use callboard_tests::fresh::{assert_golden, read};
use callboard_tests::{Overlay, callboard, callboard_on};

const RATES: &str = "scenarios/estates/ssis-with-rates.toml";
const K2: &str = "scenarios/estates/ssis-same-role.toml";
const K2D: &str = "scenarios/estates/ssis-own-role.toml";
const N3: &str = "scenarios/estates/n3.toml";
const MODEL: &str = "tests/oracle/two_node_coverage.toml";
const PARTS: &str = "tests/oracle/series_parallel.toml";
/// K2, where SSIS does not wait for SQL Server.
const UNORDERED: &str = "scenarios/estates/unordered.toml";
/// A scenario that expects too much.
const FAILING: &str = "scenarios/failing.toml";
const EXPECTS: &str = "title = \"too much\"\nestate = \"estates/ssis-same-role.toml\"\n\
    [[script]]\nat = \"0s\"\ndo = \"fail\"\ntarget = \"SSIS\"\n\
    [expect]\nfinal = { SSIS = \"Online@N1\", SQLG = \"Online@N2\" }\nvalidate = [\"SSIS006\"]\n\
    never = [{ object = \"SSIS\", state = \"Failed\" }]\noutage = [{ object = \"SQL Server\" }]\n";

const CALLS: &[(&str, &[&str])] = &[
    ("validate", &["validate", K2D]),
    ("validate-short", &["validate", UNORDERED]),
    ("validate-many", &["validate", "scenarios/ssis/registry-key", "--only", "SSIS018,SSIS010"]),
    ("validate-suggest", &["validate", UNORDERED, "--suggest"]),
    ("show-harm", &["validate", "--show-harm", "SSIS015"]),
    ("run-many", &["run", "scenarios/ssis"]),
    ("run-failed", &["run", FAILING]),
    ("what-if-same", &["what-if", K2, "pause", "N2", "--then", "resume", "N2", "--diff"]),
    ("diff-same", &["diff", K2, K2]),
    ("lessons", &["lesson"]),
    ("sweep-broken", &["sweep", RATES]),
    ("sweep-kept", &["sweep", K2, "--only", "witness", "--assumptions"]),
    ("sweep-folded", &["sweep", "scenarios/estates/n3.toml", "--faults", "1"]),
    ("sweep-incomplete", &["sweep", N3, "--faults", "2", "--max-states", "40", "--threads", "1"]),
    ("sample", &["sample", RATES, "--runs", "60"]),
    ("sample-any", &["sample", PARTS, "--runs", "20", "--years", "9", "--of", "GA", "--of", "GB", "--any"]),
    ("sample-rare", &["sample", MODEL, "--runs", "3", "--rare"]),
    ("sample-one", &["sample", MODEL, "--years", "0.3", "--run", "2"]),
    ("compare", &["compare", K2, K2D, "scenarios/estates/ssis-not-clustered.toml"]),
    ("hop", &["hop", K2D]),
    ("hop-one", &["hop", K2D, "--client", "C1", "--target", "msdb", "--as-stated"]),
    ("hop-verify", &["hop", "verify", "tests/kdc-lab/truth.json"]),
    ("explain-rule", &["explain", "SSIS018"]),
    ("explain-message", &["explain", "Error: 18456"]),
    ("rules", &["rules"]),
    ("rules-about", &["rules", "--about"]),
];

#[test(thorough)]
fn what_people_read_is_what_the_goldens_say() {
    let unordered = read(K2).replace("[\"SQL Server\", \"Disk S\"]", "[\"Disk S\"]");
    let files = [(UNORDERED, unordered), (FAILING, EXPECTS.to_owned())];
    let files = Overlay(files.map(|(name, text)| (name.to_owned(), text.into_bytes())).into());
    let mut goldens = BTreeMap::<&str, String>::new();
    for (name, arguments) in CALLS {
        let has_sections = !["lesson", "explain", "rules"].contains(&arguments[0])
            && !["verify", "--suggest", "--show-harm", "--diff"].iter().any(|word| arguments.contains(word));
        let arguments =
            &[*arguments, if has_sections && *name != "validate-short" { &["-v"] } else { &[] }].concat();
        let said = match arguments.contains(&UNORDERED) || arguments.contains(&FAILING) {
            true => callboard_on(files.clone(), arguments),
            false => callboard(arguments),
        };
        // What was remembered depends on the machine's word size.
        let told = said.err.lines().filter(|line| !line.contains(" kB"));
        let told: String = told.map(|line| format!("{line}\n")).collect();
        *goldens.entry(arguments[0]).or_default() +=
            &format!("## {name}\n{}{told}exit code {}\n\n", said.out, said.code);
    }
    for (command, text) in goldens {
        assert_golden(&format!("text-{command}"), &text);
    }
}
