//! Sequences of commands on an estate with hostile names and extreme numbers. What one command prints, the next may read.
//!
//! Whatever comes of them: no panic, a documented exit code, a reason for each refusal, JSON that parses, and no text that
//! commands a terminal or a build server.

use callboard::library::BuiltInFileReader;
use callboard_sim::model::verb::{TargetKind, VERBS};
use callboard_validator::files::{Files, MemoryFiles};
use callboard_validator::source::text::{Encoding, decode, encode};
use toml::Value;

use crate::drawn::Genes;
use crate::{Said, laid_out};

const ARTEFACTS: [&str; 4] =
    ["k2d/n1.reg", "k2d/n2.reg", "k2d/MsDtsSrvr.ini.xml", "k2/shipped-default.ini.xml"];

const NODES: [&str; 2] = ["N1", "N2"];
const GROUPS: [&str; 2] = ["SQLG", "ISG"];
const RESOURCES: [&str; 8] = ["SSIS", "Disk S", "Disk P", "Witness", "SQL IP", "IS IP", "SQLV1", "ISV1"];
const OTHER_NAMES: [&str; 10] = [
    "C1",
    "WS1",
    "CLU1",
    "K2D with rates",
    "CleanUp",
    "LoadSales",
    "SSIS crashes",
    r"CONTOSO\dba",
    r"CONTOSO\OPS",
    "TITLE",
];

/// The first holds one of each kind.
const HOSTILE: [&str; 10] = [
    "::error::\u{1b}]0;x\u{7}\n::stop-commands::##vso[x]\u{9b}\u{202e}\u{200b}",
    "##[error]",
    "##teamcity[x] ",
    "\r::warning::",
    "=1+1,\"",
    "]]><b>&",
    "名前\u{a0}",
    "a@b\\(",
    "İ\u{2028}",
    "",
];

const TIMES: [&str; 8] = ["1s", "30s", "0s", "1ms", "5min", "49d", "99years", "18446744073709551615ms"];
const NUMBERS: [i64; 9] = [0, 1, 2, 3, 10, 1_000, 65_535, 4_294_967_295, i64::MAX];

/// Keys that take a number, by their table.
#[rustfmt::skip]
const PROPERTIES: [(&str, &[&str]); 4] = [
    ("cluster", &["same-subnet-delay", "same-subnet-threshold", "dynamic-quorum", "quarantine-threshold",
        "quorum-arbitration-time-max", "disk-arb-interval", "witness-restart-interval", "shutdown-timeout-in-minutes"]),
    ("node", &["node-weight", "node-id"]),
    ("group", &["failover-threshold", "failover-period", "priority", "auto-failback-type", "group-start-delay",
        "persistent-state"]),
    ("resource", &["restart-action", "restart-period", "restart-delay", "pending-timeout", "deadlock-timeout",
        "is-alive-poll-interval", "online-time", "offline-time", "separate-monitor", "persistent-state"]),
];

/// Each command, with the formats that it has. Words in capitals are drawn.
#[rustfmt::skip]
const COMMANDS: [(&str, &[&str]); 26] = [
    ("validate e.toml s.toml -v", &["text", "brief", "json", "sarif", "junit", "github", "csv"]),
    ("validate e.toml", &[]),
    ("validate e.toml --suggest", &[]),
    ("validate last", &["text", "brief", "json"]),
    ("run s.toml -v", &["text", "brief", "json", "junit"]),
    ("run s.toml s.toml e.toml --seed 1 -v", &["text", "brief", "json", "junit"]),
    ("what-if e.toml VERB --then VERB --then VERB -v", &["text", "brief", "json", "lines"]),
    ("what-if e.toml VERB --at TIME --diff -v", &["text", "brief", "json", "lines"]),
    ("sweep e.toml --faults 2 --max-states 3 --only nodes,services --threads 1 -v", &["text", "brief", "json", "lines"]),
    ("sample e.toml --runs 2 --years 0.2 --threads 1 -v", &["text", "brief", "json"]),
    ("sample e.toml --years 0.1 --run 1 --of RESOURCE -v", &["text", "brief", "json", "lines"]),
    ("sample e.toml --runs 2 --years 0.2 --shard 0/2 --threads 1", &[]),
    ("merge last -v", &["text", "brief", "json"]),
    ("hop e.toml --as-stated -v", &["text", "brief", "json"]),
    ("hop e.toml --as-stated --target msdb --client CLIENT", &["mermaid"]),
    ("hop e.toml --client nobody", &[]),
    ("compare shipped:k2 e.toml -v", &["text", "brief", "json"]),
    ("diff e.toml shipped:k2d -v", &["text", "brief", "json"]),
    ("diff s.toml last -v", &["text", "brief", "json"]),
    ("explain placement e.toml GROUP --then VERB -v", &["text", "brief", "json"]),
    ("explain state e.toml RESOURCE --then VERB --at TIME -v", &["text", "brief", "json"]),
    ("explain RESOURCE", &["text", "json"]),
    ("rules --format RESOURCE", &[]),
    ("plan e.toml --change patch --update KB1 --override TITLE -v", &["text", "brief", "checklist", "json"]),
    ("apply last --current e.toml", &["text", "json"]),
    ("gate last --approved TITLE --current e.toml", &[]),
];

/// Runs the commands that the bytes choose, and gives what they printed.
pub fn hold(bytes: &[u8]) -> Vec<Said> {
    let mut session = Session::new(bytes);
    let next = |_| {
        let (command, formats) = COMMANDS[session.genes.below(COMMANDS.len())];
        let format = (!formats.is_empty()).then(|| session.genes.of(formats));
        session.run(command, format)
    };
    (0..4).map(next).collect()
}

/// Runs every command in every format, with every name hostile.
pub fn hold_every_command() -> Vec<Said> {
    let mut session = Session::new(&[]);
    let calls = COMMANDS.iter().flat_map(|(command, formats)| {
        (0..formats.len().max(1)).map(move |at| (command, formats.get(at).copied()))
    });
    calls.map(|(command, format)| session.run(command, format)).collect()
}

struct Session<'a> {
    genes: Genes<'a>,
    /// What stands before each name that was made hostile.
    prefixes: Vec<(&'static str, &'static str)>,
    files: MemoryFiles,
}

impl<'a> Session<'a> {
    fn new(bytes: &'a [u8]) -> Self {
        let shipped = |name: &str| {
            decode(BuiltInFileReader.read(&format!("shipped:estates/{name}")).expect("it ships"))
                .expect("it is text")
                .text
        };
        let mut genes = Genes(bytes.iter());
        let names = [&NODES[..], &GROUPS, &RESOURCES, &OTHER_NAMES].concat();
        let prefixes = names
            .into_iter()
            .map(|name| (name, if genes.below(3) == 0 { genes.of(&HOSTILE) } else { "" }))
            .collect();
        let mut session = Session { genes, prefixes, files: MemoryFiles::default() };
        for name in ARTEFACTS {
            let hostile = session.genes.of(&["##[error]\u{9b}\u{202e}", "", "", ""]);
            let text = shipped(name).replace("</StorePath>", &format!("{hostile}</StorePath>"));
            session.files.0.insert(name.to_owned(), text.into_bytes());
        }
        let mut estate: Value = toml::from_str(&shipped("ssis-with-rates.toml")).expect("it is TOML");
        estate["windows-server"] = session.genes.of(&["2019", "2008", "2012 R2", "2025"]).into();
        for _ in 0..session.genes.below(4) {
            let (table, key, number) = session.property();
            let table = match &mut estate[table] {
                Value::Array(tables) => {
                    let at = session.genes.below(tables.len());
                    &mut tables[at]
                }
                table => table,
            };
            table.as_table_mut().expect("it is a table").insert(key.to_owned(), number.into());
        }
        session.store("e.toml", estate);
        let scenario = session.scenario();
        session.store("s.toml", scenario);
        session
    }

    fn property(&mut self) -> (&'static str, &'static str, i64) {
        let (table, keys) = PROPERTIES[self.genes.below(PROPERTIES.len())];
        (table, self.genes.of(keys), NUMBERS[self.genes.below(NUMBERS.len())])
    }

    fn scenario(&mut self) -> Value {
        let mut scenario = toml::toml! {
            id = "TITLE"
            title = "TITLE"
            estate = "e.toml"
            lesson.text = "TITLE"
            expect.never = [{ object = "SQLV1", state = "Online" }]
        };
        let line = |_| {
            let at = ("at", self.genes.of(&TIMES[..5]).to_owned());
            Value::Table(
                self.verb()
                    .into_iter()
                    .chain([at])
                    .map(|(key, value)| (key.to_owned(), value.into()))
                    .collect(),
            )
        };
        scenario.insert("script".to_owned(), Value::Array((0..3).map(line).collect()));
        scenario.into()
    }

    /// A verb with its target and arguments, as keys and values.
    fn verb(&mut self) -> Vec<(&'static str, String)> {
        let verb = &VERBS[self.genes.below(VERBS.len())];
        let (table, property, number) = self.property();
        let targets: &[&str] = match (verb.target, verb.name, table) {
            (TargetKind::None, ..) => &[],
            (TargetKind::Node | TargetKind::Network, ..) | (_, "set", "node") => &NODES,
            (_, "set", "cluster") => &["CLU1"],
            (_, "set", "group") => &GROUPS,
            (_, "file-edit", _) => &[r"P:\SSIS\MsDtsSrvr.ini.xml"],
            (TargetKind::Client, ..) => &["C1"],
            _ => &RESOURCES,
        };
        let mut words = vec![("do", verb.name.to_owned())];
        words.extend((!targets.is_empty()).then(|| ("target", self.genes.of(targets).to_owned())));
        let optional = verb.optional.get(self.genes.below(4).wrapping_sub(1));
        for key in verb.required.iter().chain(optional) {
            let number = number.to_string();
            let values: &[&str] = match *key {
                "to" | "node" => &NODES,
                "lasts" => &TIMES,
                "how" => &["shutdown", "force-quorum", "prevent-quorum"],
                "store" => &["msdb", "file-system"],
                "key" => &[r"SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile", "TITLE"],
                "from" => &ARTEFACTS,
                "property" => &[property],
                "value" => &[&number],
                "time-of-day" => &["0:00", "23:59:59.999"],
                "force" => &["yes"],
                "failback" => &["immediate"],
                _ => &["CleanUp", "TITLE"],
            };
            words.push((key, values[self.genes.below(values.len())].to_owned()));
        }
        words
    }

    fn renamed(&self, name: &str) -> String {
        let prefix = self.prefixes.iter().find(|(known, _)| *known == name).map_or("", |(_, prefix)| prefix);
        format!("{prefix}{name}")
    }

    fn rename_all(&self, value: &mut Value) {
        match value {
            Value::String(text) => *text = self.renamed(text),
            Value::Array(items) => items.iter_mut().for_each(|item| self.rename_all(item)),
            Value::Table(table) => table.iter_mut().for_each(|(_, value)| self.rename_all(value)),
            _ => {}
        }
    }

    fn store(&mut self, name: &str, mut file: Value) {
        self.rename_all(&mut file);
        self.store_text(name, &toml::to_string(&file).expect("it is a table"));
    }

    fn store_text(&mut self, name: &str, text: &str) {
        let encoding = [Encoding::Utf8, Encoding::Utf8Bom, Encoding::Utf16Le][self.genes.below(3)];
        self.files.0.insert(name.to_owned(), encode(text, encoding));
    }

    fn run(&mut self, command: &str, format: Option<&str>) -> Said {
        let mut arguments = Vec::new();
        for word in command.split(' ').chain(format.iter().flat_map(|format| ["--format", format])) {
            let word = match word {
                "VERB" => {
                    for (key, value) in self.verb() {
                        arguments.push(if key == "do" {
                            value
                        } else {
                            format!("{key}={}", self.renamed(&value))
                        });
                    }
                    continue;
                }
                "TIME" => self.genes.of(&TIMES[..5]),
                "GROUP" => self.genes.of(&GROUPS),
                "RESOURCE" => self.genes.of(&RESOURCES),
                "CLIENT" => "C1",
                word => word,
            };
            arguments.push(self.renamed(word));
        }
        let said =
            laid_out(self.files.clone(), &arguments.iter().map(String::as_str).collect::<Vec<_>>(), None);
        if let Some(wrong) = what_is_wrong(&said, format.unwrap_or_default()) {
            panic!("{arguments:?}: {wrong}");
        }
        if said.code < 2 && said.out.starts_with('{') {
            self.store_text("last", &said.out);
        }
        said
    }
}

fn what_is_wrong(said: &Said, format: &str) -> Option<String> {
    if ![0, 1, 2, 4].contains(&said.code) || said.code > 1 && said.err.is_empty() {
        return Some(format!("exit code {} without a reason", said.code));
    }
    if matches!(format, "json" | "sarif")
        && (said.code < 2 || !said.out.is_empty())
        && let Err(why) = serde_json::from_str::<serde::de::IgnoredAny>(&said.out)
    {
        return Some(why.to_string());
    }
    // Usage errors have colors of their own.
    let err = ["0", "1", "4", "31", "32", "33"]
        .iter()
        .fold(said.err.clone(), |text, style| text.replace(&format!("\u{1b}[{style}m"), ""));
    let commands = |line: &&str| {
        let is_ours = format == "github"
            && ["::error file=", "::warning file=", "::notice file=", "::debug::"]
                .iter()
                .any(|start| line.starts_with(start));
        line.contains(|c: char| c.is_control() && c != '\t' || "\u{202e}\u{200b}\u{2028}".contains(c))
            || ["##[", "##vso[", "##teamcity["].iter().any(|command| line.contains(command))
            || line.trim_start().strip_prefix("::").is_some_and(|rest| !rest.starts_with(": ")) && !is_ours
    };
    said.out.lines().chain(err.lines()).find(commands).map(|line| format!("{line:?} is a command"))
}
