//! Compiles the message files in `messages/` into a constant table, so that nothing is parsed at startup.

use std::fmt::Write;
use std::path::Path;
use std::{env, fs};

/// The sections of `messages::SECTIONS`, and the files of each.
const SECTIONS: [(&str, &[&str]); 11] = [
    ("dcom", &["dcom"]),
    ("ssis", &["ssis"]),
    ("sql", &["sql-clients", "sql-server", "availability-groups"]),
    ("kerberos", &["kerberos", "remoting-and-web"]),
    ("windows", &["windows", "cluster-tools"]),
    ("cluster", &["events-resources"]),
    ("cluster", &["events-roles"]),
    ("cluster", &["events-membership"]),
    ("cluster", &["events-quorum"]),
    ("cluster", &["events-networks"]),
    ("advice", &["advice", "checks"]),
];

const KEYS: [&str; 15] = [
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
    "wraps",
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

    fn one(&self, key: &str) -> &str {
        self.all(key).first().copied().unwrap_or_default()
    }
}

fn main() {
    // `include_dir` does not tell cargo what it has read.
    println!("cargo::rerun-if-changed=powershell/modules");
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
    let context: Vec<&str> = record.all("context").into_iter().flat_map(|line| line.split(" | ")).collect();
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
         check: {check:?}, rehearse: {rehearse:?}, refines: &{refines:?}, context: &{context:?} }},\n",
        codes.join(", "),
        advice.one("wraps") == "yes",
    )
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
