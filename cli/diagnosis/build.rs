//! Compiles the message files in `messages/` into a constant table, so that nothing is parsed at startup.

use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

/// The sections of `messages::SECTIONS`, and the files of each.
const SECTIONS: [(&str, &[&str]); 11] = [
    ("dcom", &["dcom"]),
    ("ssis", &["ssis"]),
    ("sql", &["sql-clients", "sql-server", "sql-files", "sql-startup", "sql-setup", "availability-groups"]),
    ("kerberos", &["kerberos", "remoting-and-web"]),
    ("windows", &["windows", "cluster-tools"]),
    ("cluster", &["events-resources"]),
    ("cluster", &["events-roles"]),
    ("cluster", &["events-membership"]),
    ("cluster", &["events-quorum"]),
    ("cluster", &["events-networks"]),
    ("advice", &["advice", "checks"]),
];

const KEYS: [&str; 26] = [
    "like",
    "title",
    "cause",
    "fix",
    "text",
    "code",
    "refines",
    "context",
    "check",
    "rehearse",
    "rule",
    "powershell",
    "source",
    "grade",
    "kind",
    "carries",
    "covers",
    "outer",
    "inner",
    "yields-to",
    "phrase",
    "hint",
    "symptom",
    "reason",
    "destructive",
    "loss",
];

/// One entry of a message file.
struct Record {
    id: String,
    fields: Vec<(String, String)>,
}

impl Record {
    fn all(&self, key: &str) -> Vec<&str> {
        self.fields.iter().filter(|(name, _)| name == key).map(|(_, value)| value.as_str()).collect()
    }

    /// Returns the values of a key whose lines are lists.
    fn list(&self, key: &str) -> Vec<&str> {
        self.all(key).into_iter().flat_map(|line| line.split(" | ")).collect()
    }

    fn one(&self, key: &str) -> &str {
        self.all(key).first().copied().unwrap_or_default()
    }
}

fn main() {
    println!("cargo::rerun-if-changed=messages");
    let mut table = String::from("[");
    for (section, files) in SECTIONS {
        let records: Vec<Record> =
            files.iter().flat_map(|file| parse(&format!("messages/{file}.txt"))).collect();
        let entries: String = records.iter().map(|record| entry(record, &records)).collect();
        writeln!(table, "({section:?}, &[{entries}]),").expect("a string takes any text");
    }
    let folder = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(Path::new(&folder).join("messages.rs"), table + "]").expect("OUT_DIR is writable");
}

fn parse(path: &str) -> Vec<Record> {
    let text = fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}"));
    let mut records: Vec<Record> = Vec::new();
    for (number, line) in
        (1..).zip(text.lines()).filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
    {
        if let Some(id) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            records.push(Record { id: id.to_owned(), fields: Vec::new() });
            continue;
        }
        let fields =
            &mut records.last_mut().unwrap_or_else(|| panic!("{path}:{number}: expected [ID]")).fields;
        match (line.strip_prefix("    "), fields.last_mut(), line.split_once(": ")) {
            (Some(continued), Some((_, value)), _) => value.extend(["\n", continued]),
            (None, _, Some((key, value))) if KEYS.contains(&key) => {
                fields.push((key.to_owned(), value.to_owned()));
            }
            _ => panic!("{path}:{number}: expected `KEY: VALUE` with one of {KEYS:?}"),
        }
    }
    records
}

/// Writes a record as an `Entry` expression.
fn entry(record: &Record, section: &[Record]) -> String {
    let id = &record.id;
    let advice = match record.one("like") {
        "" => record,
        like => {
            section.iter().find(|other| other.id == like).unwrap_or_else(|| panic!("[{id}]: no [{like}]"))
        }
    };
    let codes: Vec<String> = record.all("code").into_iter().map(code).collect();
    let context = record.list("context");
    let blocks: Vec<String> =
        advice.all("powershell").into_iter().map(|block| format!("# {block}")).collect();
    let grade = match advice.one("grade") {
        "documented" => "Documented",
        "observed" => "Observed",
        "derived" => "Derived",
        "secondary" => "Secondary",
        other => panic!("[{id}]: unknown grade {other:?}"),
    };
    let [title, cause, fix, check, rehearse] =
        ["title", "cause", "fix", "check", "rehearse"].map(|key| advice.one(key));
    let [texts, refines] = ["text", "refines"].map(|key| record.all(key));
    let [rules, sources] = ["rule", "source"].map(|key| advice.all(key));
    format!(
        "Entry {{ id: {id:?}, title: {title:?}, texts: &{texts:?}, codes: &[{}], cause: {cause:?}, rules: &{rules:?}, \
         fix: {fix:?}, powershell: &{blocks:?}, sources: &{sources:?}, grade: Grade::{grade}, wraps: {}, \
         check: {check:?}, rehearse: {rehearse:?}, refines: &{refines:?}, context: &{context:?}, traits: {} }},\n",
        codes.join(", "),
        matches!(advice.one("kind"), "wrapper" | "consequence"),
        traits(record, advice),
    )
}

/// Writes a `Traits` expression. `advice` is the record that has the cause and the fix.
fn traits(record: &Record, advice: &Record) -> String {
    let kind = variant(advice.all("kind").first().unwrap_or(&"cause"));
    let carries: String = advice.all("carries").into_iter().map(inner_place).collect();
    let symptoms: String = advice.all("symptom").into_iter().map(symptom).collect();
    let covers_any = advice.one("covers") == "any";
    let covers = if covers_any { Vec::new() } else { advice.list("covers") };
    let yields_to = advice.list("yields-to");
    let [outer, inner, phrases, hints] = ["outer", "inner", "phrase", "hint"].map(|key| record.list(key));
    format!(
        "Traits {{ kind: MessageKind::{kind}, carries: &[{carries}], covers: &{covers:?}, covers_any: {covers_any}, \
         outer: &{outer:?}, inner: &{inner:?}, yields_to: &{yields_to:?}, phrases: &{phrases:?}, hints: &{hints:?}, \
         symptoms: &[{symptoms}], reason: {}, destructive: {} }}",
        reason(advice.one("reason")),
        destructive(advice),
    )
}

/// Writes `account-blocked is locked-out` as an optional `StatedReason` expression.
fn reason(text: &str) -> String {
    if text.is_empty() {
        return "None".to_owned();
    }
    let (family, causes) = text.split_once(" is ").unwrap_or((text, ""));
    let causes = Vec::from_iter(causes.split_terminator(" | "));
    format!("Some(StatedReason {{ family: {} causes: &{causes:?} }})", symptom(family))
}

fn destructive(record: &Record) -> String {
    let [advice, loss, check] = ["destructive", "loss", "check"].map(|key| record.one(key));
    if advice.is_empty() {
        return "None".to_owned();
    }
    assert!(!loss.is_empty() && !check.is_empty(), "[{}]: `destructive` needs `loss` and `check`", record.id);
    let (action, command) = advice.split_once('\n').unwrap_or((advice, ""));
    format!("Some(DestructiveAdvice {{ action: {action:?}, command: {command:?}, loss: {loss:?} }})")
}

/// Writes `windows after error code | status` as an `InnerPlace` expression.
fn inner_place(text: &str) -> String {
    const PROVIDERS: &str =
        "TCP Provider | SSL Provider | Named Pipes Provider | Shared Memory Provider | Network Interfaces";
    let (numbering, after) = match text.split_once(" after ") {
        Some(parts) => parts,
        None if text == "provider" => (text, PROVIDERS),
        None => panic!("expected `LIST after WORDS` in `{text}`"),
    };
    let after = Vec::from_iter(after.split(" | "));
    format!("InnerPlace {{ numbering: Numbering::{}, after: &{after:?} }},", variant(numbering))
}

/// Writes `wrong-key file-share if cifs` as a `LogonSymptom` expression.
fn symptom(text: &str) -> String {
    let (words, conditions) = text.split_once(" if ").unwrap_or((text, ""));
    let conditions = Vec::from_iter(conditions.split_terminator(" | "));
    let (symptom, targets) = words.split_once(' ').unwrap_or((words, ""));
    let targets = targets.split_whitespace().flat_map(|target| match target {
        "sql" => vec!["sql-server", "ssis-catalog"],
        "web" => vec!["iis", "asp-net-core", "report-server", "reverse-proxy"],
        one => vec![one],
    });
    let targets =
        Vec::from_iter(targets.map(|target| format!("ServiceType::{}", variant(target)))).join(", ");
    format!(
        "LogonSymptom {{ symptom: Symptom::{}, targets: &[{targets}], conditions: &{conditions:?} }},",
        variant(symptom)
    )
}

/// Writes `wrong-key` as `WrongKey`. The compiler refuses a word that is no variant.
fn variant(word: &str) -> String {
    word.split('-').map(|part| part[..1].to_uppercase() + &part[1..]).collect()
}

/// Writes `event 1069 FailoverClustering` or `win32 5` as a `Code` expression.
fn code(text: &str) -> String {
    match text.splitn(3, ' ').collect::<Vec<_>>()[..] {
        ["event", id, source] => format!("Code::Event({source:?}, {id})"),
        ["hresult", value] => format!("Code::Hresult({value})"),
        ["ntstatus", value] => format!("Code::NtStatus({value})"),
        ["win32", value] => format!("Code::Win32({value})"),
        ["sql", value] => format!("Code::Sql({value})"),
        ["kerberos", value] => format!("Code::Kerberos({value})"),
        ["bugcheck", value] => format!("Code::Bugcheck({value})"),
        ["name", name] => format!("Code::Name({name:?})"),
        _ => panic!("unknown code `{text}`"),
    }
}
