//! A redacted estate answers as its original does, and holds none of its names.

use callboard::difference::estates::{faults, idle_simulation};
use callboard_sim::choices::Nominal;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::ScriptStep;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::run::run;
use callboard_tests::cases::thinned;
use callboard_tests::hostile::PIECES;
use callboard_tests::manual::{EXAMPLE, K2, Manual};
use callboard_tests::pages::{as_estate, examples, laid_over};
use callboard_tests::{Overlay, callboard_on, drawn, estates, workspace};
use callboard_validator::check;
use callboard_validator::files::{Files, MemoryFiles};
use callboard_validator::finding::{Report, Severity};
use callboard_validator::redact::{ESTATE_FILE_NAME, Redaction, redact};
use callboard_validator::rules::RULES;
use callboard_validator::source::text::{Encoding, decode, encode};

/// Rule, severity and line of each finding.
fn findings(report: &Report) -> Vec<(&str, Severity, Option<usize>)> {
    let line = |place| report.sources.position(place).line;
    let mut all: Vec<_> =
        report.findings.iter().map(|one| (one.code, one.severity, one.place.map(line))).collect();
    all.sort_unstable();
    all
}

/// Records hold ids and no names, so those of a copy must be the very same, after each single fault.
fn assert_same_runs(original: Estate, copy: Estate) {
    let faults = faults(&original).unwrap();
    let mut scenarios = [original, copy].map(|estate| idle_simulation(estate).scenario);
    for (line, fault) in faults {
        let [original, copy] = scenarios.each_mut().map(|scenario| {
            scenario.horizon = SimTime::START + Millis::hours(1);
            scenario.script =
                fault.iter().map(|fault| ScriptStep { at: SimTime::START, action: fault.clone() }).collect();
            run(scenario, &mut Nominal).trace
        });
        assert_eq!(original, copy, "{line}");
    }
}

fn assert_alike(files: &dyn Files, name: &str) -> Redaction {
    let redaction = redact(files, name).unwrap();
    let (original, copy) = (check::estate(files, name), check::estate(&redaction.files, ESTATE_FILE_NAME));
    let text = String::from_utf8_lossy(&redaction.files.0[ESTATE_FILE_NAME]);
    assert_eq!(findings(&original), findings(&copy), "{name}\n{text}");
    assert!(redaction.likeness.has_same_order, "{name}\n{text}");
    if let Some(original) = original.estate {
        assert_same_runs(*original, *copy.estate.unwrap());
    }
    redaction
}

#[test(thorough)]
fn shipped_estates_have_the_same_findings_runs_and_answers() {
    let paths = callboard::disk::files_below(&workspace().join("scenarios/estates"), &["toml"]);
    assert!(paths.len() > 20);
    for path in thinned(paths.into_iter()) {
        let name = path.to_str().unwrap();
        let redaction = assert_alike(&Overlay::default(), name);
        // Lists of names may be in another order, and columns of another width.
        let words = |text: &str| {
            let mut words: Vec<String> = text
                .split(|c: char| !c.is_alphanumeric())
                .filter(|word| !word.is_empty())
                .map(str::to_lowercase)
                .collect();
            words.sort();
            words
        };
        let original = callboard_on(Overlay::default(), &["hop", name, "-v"]).out;
        let copy = callboard_on(redaction.files, &["hop", ESTATE_FILE_NAME, "-v"])
            .out
            .replace(ESTATE_FILE_NAME, name);
        let restored = redaction.private_list.restore(&copy, &str::to_owned);
        assert!(words(&original) == words(&restored), "{original}\n{restored}");
    }
}

#[test(thorough)]
fn drawn_estates_have_the_same_findings_and_runs() {
    for seed in 0..40 {
        let name = "scenarios/estates/estate.toml";
        let text = estates::made(&drawn::bytes(seed, 400)).estate();
        assert_alike(&Overlay([(name.to_owned(), text.into())].into()), name);
    }
}

/// The examples use the keys of the format, so a new key whose value must stay fails here.
#[test(thorough)]
fn the_examples_of_the_format_have_the_same_findings_and_runs() {
    let page = Manual::with_rare_keys();
    let base = std::fs::read_to_string(workspace().join(K2)).unwrap().replace("\"k2/", "\"estates/k2/");
    for block in page.examples(&["estate", "patch"]) {
        let text =
            if block.kind() == "patch" { laid_over(&base, &block.text).unwrap() } else { block.text.clone() };
        assert_alike(&page.files(text), EXAMPLE);
    }
}

#[test(thorough)]
fn the_examples_of_rules_keep_their_findings() {
    let mut differing = Vec::new();
    // A file that can't be decoded, or is too large, is not copied. A pseudonym has neither the length nor the
    // beginning of its name, and `redact` names the rules that differ.
    let exempt = ["SYN001", "SYN004", "SYN008", "CLU053", "CLU054"];
    for rule in RULES.iter().filter(|rule| !exempt.contains(&rule.code)) {
        for example in examples(rule.page) {
            let Some((name, files)) = as_estate(&example) else { continue };
            let copy = redact(&files, &name).unwrap().files;
            if findings(&check::estate(&files, &name)) != findings(&check::estate(&copy, ESTATE_FILE_NAME)) {
                differing.push(format!("{}\n{}", rule.code, example[0].text));
            }
        }
    }
    assert!(differing.is_empty(), "{}", differing.join("\n"));
}

/// Each `§` takes a name of its own.
const HOSTILE_ESTATE: &str = r#"
name = "§" # §
windows-server = "2019"
sql-server = "§"
"§" = "§"
cluster = { name = "§", preferred-site = "§", "§" = { "§" = ["§"] }, same-subnet-delay = "§" }
directory = { domain = "§.§", account = [{ name = "§$", service-principal-name = ["§/§.§:§"], member-of = "CN=§,DC=§" }] }
acknowledge = [{ rule = "§", reason = """§""", until = "§" }]
promise = [{ is = "Online@§", resource = "resource:§", package = "§.dtsx" }]
timings.online."§" = "§"
timings.online."SQL Server (§)" = "5s"
assumptions."§" = "§"
[[node]]
name = "§"
subnet = "§"
registry = "zq.reg"
dcom-access = ["§\\§", "§@§"]
service = [{ name = "MSSQL$§", account = "NT SERVICE\\§", start-type = "§" }, { name = "§" }]
file = [{ path = "C:\\§\\§.xml", from = "zq.xml" }, { path = "\\\\§\\§", from = "zq.txt" }, { from = "§" }]
[[group]]
name = "§"
unknown = ["§"]
[[resource]]
name = "SQL Server (§)"
type = "§"
group = "role:§"
depends-on = "([§] or [§]) § [§]"
command-line = "MsDtsSrvr.exe §"
volumes = ["§"]
"#;

const HOSTILE_EXPORT: &str = r#"Windows Registry Editor Version 5.00
; §
[HKEY_LOCAL_MACHINE\SOFTWARE\§\SSIS] §
@="S:\\§"
"§"="§" ; §
"§"=hex(2):¶
@=hex(7):¶
@=hex:¶
§
"#;

const HOSTILE_CONFIGURATION: &str = r#"<?xml version="1.0" encoding="§"?><!DOCTYPE § [<!ENTITY § "§">]><!-- § -->
<DtsServiceConfiguration §="§"><TopLevelFolders><Folder xsi:type="§"><Name>§</Name><ServerName>tcp:§\§,§</ServerName>
<StorePath><![CDATA[§]]></StorePath><§>§</§></Folder>§</TopLevelFolders></DtsServiceConfiguration>§"#;

/// Every hostile name has some of these, and no copy may.
const MARKS: [&str; 6] = ["zq", "ж", "株", "🦀", "77777", "10.77."];

#[derive(Default)]
struct HostileNames {
    count: u64,
}

impl HostileNames {
    fn next(&mut self) -> String {
        #[rustfmt::skip]
        const DECOYS: [&str; 14] = [
            "SQL Server", "MsDtsServer150", "Cluster Group", "Online", "node-1", "S-1-5-21-", "BUILTIN\\", "role:", "-->", ".", ":", "#",
            "(", "]",
        ];
        self.count += 1;
        let mut name = String::new();
        for genes in drawn::bytes(self.count, 3 * (1 + self.count as usize % 3)).chunks(3) {
            let pick = |options: &[&'static str], gene: u8| {
                options.get(usize::from(gene) % (2 * options.len())).copied()
            };
            // A file with a NUL is no text, and would not be copied at all.
            name.extend(pick(&PIECES, genes[0]).filter(|piece| *piece != "\0"));
            name.extend(pick(&DECOYS, genes[1]));
            name.push_str(MARKS[usize::from(genes[2]) % MARKS.len()]);
            name.push_str(&if name.ends_with('.') {
                format!("{}.{}", genes[0], genes[1])
            } else {
                format!("k{}", self.count)
            });
        }
        name
    }

    fn fill(&mut self, template: &str, escape: fn(&str) -> String) -> String {
        let filled = template.chars().map(|character| match character {
            '§' => escape(&self.next()),
            '¶' => in_hex(&self.next()),
            other => other.to_string(),
        });
        filled.collect()
    }
}

fn in_hex(text: &str) -> String {
    text.encode_utf16()
        .flat_map(u16::to_le_bytes)
        .map(|byte| format!("{byte:02x}"))
        .collect::<Vec<_>>()
        .join(",")
}

fn in_toml(name: &str) -> String {
    let escaped = |c: char| {
        if c.is_control() || "\"\\".contains(c) { format!("\\u{:04x}", u32::from(c)) } else { c.into() }
    };
    name.chars().map(escaped).collect()
}

fn assert_nothing_leaks(count: u64) {
    let mut names = HostileNames::default();
    while names.count < count {
        let files = [
            ("zq.toml", names.fill(HOSTILE_ESTATE, in_toml), Encoding::Utf8Bom),
            ("zq.reg", names.fill(HOSTILE_EXPORT, str::to_owned), Encoding::Utf16Le),
            ("zq.xml", names.fill(HOSTILE_CONFIGURATION, str::to_owned), Encoding::Utf8),
            ("zq.txt", names.next(), Encoding::Utf8),
        ];
        let files = files.map(|(name, text, encoding)| (name.to_owned(), encode(&text, encoding)));
        let copy = redact(&MemoryFiles(files.into()), "zq.toml").unwrap().files;
        assert_eq!(copy.0.len(), 4);
        assert!(
            check::estate(&copy, ESTATE_FILE_NAME).findings.iter().all(|finding| finding.code != "SYN001")
        );
        for (name, bytes) in copy.0 {
            let text = name + &decode(bytes).unwrap().text.to_lowercase();
            for mark in MARKS {
                assert!(!text.contains(mark) && !text.contains(&in_hex(mark)), "{mark} in {text}");
            }
        }
    }
}

#[test]
fn hostile_names_leak_nothing() {
    assert_nothing_leaks(4_000);
}

#[test]
#[ignore = "long: in .ci/full"]
fn a_hundred_thousand_hostile_names_leak_nothing() {
    assert_nothing_leaks(100_000);
}

#[test(thorough)]
fn an_estate_with_hostile_names_has_the_same_runs() {
    let base = std::fs::read_to_string(workspace().join("scenarios/estates/ssis-own-role.toml")).unwrap();
    let mut names = HostileNames::default();
    for _ in 0..25 {
        let mut text = base.clone();
        for name in
            ["N1", "N2", "SQLG", "ISG", "Witness", "Disk S", "Disk P", "SQL IP", "IS IP", "SSIS", "C1"]
        {
            text = text.replace(&format!("\"{name}\""), &format!("\"{}\"", in_toml(&names.next())));
        }
        let name = "scenarios/estates/hostile.toml";
        let files = Overlay([(name.to_owned(), text.clone().into())].into());
        let redaction = redact(&files, name).unwrap();
        // The warning of an invisible character goes with the name.
        assert!(
            matches!(redaction.likeness.rules_that_differ[..], [] | ["SYN003"]),
            "{:?}\n{text}",
            redaction.likeness
        );
        let copy = check::estate(&redaction.files, ESTATE_FILE_NAME);
        assert_same_runs(*check::estate(&files, name).estate.unwrap(), *copy.estate.unwrap());
    }
}
