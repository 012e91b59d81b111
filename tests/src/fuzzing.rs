//! What must hold for any bytes that a user's file may have: the fuzz targets and their kept inputs ask the same.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::OnceLock;

use callboard::io::Io;
use callboard::json::findings::FindingsV1;
use callboard::json::write_json;
use callboard::render;
use callboard_validator::check;
use callboard_validator::files::FileNameOrigin;
use callboard_validator::files::Files;
use callboard_validator::finding::Report;
use callboard_validator::import::{ESTATE_FILE_NAME, Options, import};
use callboard_validator::logs::{Cause, LogSet, Observation, Outcome};
use callboard_validator::source::Place;

use crate::{Overlay, workspace};

/// What the bytes are taken for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    /// An estate, beside the artefacts of the shipped estates.
    Estate,
    /// A scenario, beside the shipped estates.
    Scenario,
    /// `MsDtsSrvr.ini.xml`: alone, and as the file on the shared disk of the estate K2.
    IniXml,
    /// A registry export: alone, and as that of a node of the estate K2.
    Reg,
    /// Choices for a hostile estate, and for the commands that are run on it.
    Commands,
    /// An export that is lines of text: console output, CSV, LDIF.
    ExportText,
    /// An export that is a tree: JSON, CLIXML, the registry.
    ExportTree,
    /// A log: `cluster.log` for `import`, and any log for `explain`.
    ExportLog,
    /// A ZIP archive of exports.
    ExportZip,
    /// T-SQL: it is read, and its queries are run.
    Tsql,
    /// Several logs, separated by form feeds, which are put on one clock.
    Logs,
    /// An Extended Events file.
    Xel,
    /// The result of the query of `import --query`, without any other export.
    QueryResult,
}

impl Target {
    /// Every one.
    pub const ALL: [Target; 13] = [
        Target::Estate,
        Target::Scenario,
        Target::IniXml,
        Target::Reg,
        Target::Commands,
        Target::ExportText,
        Target::ExportTree,
        Target::ExportLog,
        Target::ExportZip,
        Target::Tsql,
        Target::Logs,
        Target::Xel,
        Target::QueryResult,
    ];

    /// The name of the fuzz target and of the folder with its kept inputs.
    pub fn name(self) -> &'static str {
        match self {
            Target::Estate => "estate",
            Target::Scenario => "scenario",
            Target::IniXml => "ini_xml",
            Target::Reg => "reg",
            Target::Commands => "commands",
            Target::ExportText => "export_text",
            Target::ExportTree => "export_tree",
            Target::ExportLog => "export_log",
            Target::ExportZip => "export_zip",
            Target::Tsql => "tsql",
            Target::Logs => "logs",
            Target::Xel => "xel",
            Target::QueryResult => "query_result",
        }
    }

    /// Checks the bytes as `validate` does, and what it says about them.
    pub fn hold(self, bytes: &[u8]) {
        match self {
            Target::Estate => hold_file("estates/fuzzed.toml", bytes, &["estates/fuzzed.toml"]),
            Target::Scenario => hold_file("fuzzed.toml", bytes, &["fuzzed.toml"]),
            Target::IniXml => hold_file("estates/k2/MsDtsSrvr.ini.xml", bytes, &[K2_FILE, K2]),
            Target::Reg => hold_file("estates/k2/n1.reg", bytes, &[K2_EXPORT, K2]),
            Target::ExportText => {
                hold_export(&[b"PS> \n", bytes].concat());
                hold_facts(bytes);
            }
            Target::ExportTree => {
                hold_export(bytes);
                hold_facts(bytes);
            }
            Target::ExportLog => {
                hold_export(&[b"[=== Cluster Logs ===]\n", bytes].concat());
                hold_log(bytes);
            }
            Target::ExportZip => hold_export(&[b"PK\x03\x04", bytes.get(4..).unwrap_or_default()].concat()),
            Target::Tsql => crate::tsql::hold(&String::from_utf8_lossy(bytes)),
            Target::Logs => hold_incidents(&Vec::from_iter(bytes.split(|byte| *byte == b'\x0c'))),
            Target::Xel => hold_xel(bytes),
            Target::QueryResult => hold_query_result(bytes),
            Target::Commands => drop(crate::command_sequences::hold(bytes)),
        }
    }
}

const K2: &str = "estates/ssis-same-role.toml";
const K2_FILE: &str = "estates/k2/MsDtsSrvr.ini.xml";
const K2_EXPORT: &str = "estates/k2/n1.reg";

/// The shipped estates and their artefacts, with one file replaced or added.
struct Around<'a> {
    name: &'a str,
    bytes: &'a [u8],
}

impl Files for Around<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        let name = name.trim_start_matches("../");
        let kept = || shipped().get(name).map(Vec::as_slice);
        let bytes = if name == self.name { Some(self.bytes) } else { kept() };
        bytes.map(<[u8]>::to_vec).ok_or_else(|| "there is no such file".to_owned())
    }
}

fn shipped() -> &'static BTreeMap<String, Vec<u8>> {
    static SHIPPED: OnceLock<BTreeMap<String, Vec<u8>>> = OnceLock::new();
    SHIPPED.get_or_init(|| {
        let mut files = BTreeMap::new();
        let folder = workspace().join("scenarios");
        collect(&folder.join("estates"), &folder, &mut files);
        files
    })
}

fn collect(folder: &Path, root: &Path, files: &mut BTreeMap<String, Vec<u8>>) {
    for entry in std::fs::read_dir(folder).expect("the folder is shipped") {
        let path = entry.expect("the folder can be listed").path();
        if path.is_dir() {
            collect(&path, root, files);
        } else {
            let name = path.strip_prefix(root).expect("it lies below").to_string_lossy().replace('\\', "/");
            files.insert(name, std::fs::read(&path).expect("the file can be read"));
        }
    }
}

fn hold_file(name: &str, bytes: &[u8], checked: &[&str]) {
    let files = Around { name, bytes };
    for checked in checked {
        hold_report(&check::check(&files, checked), checked);
    }
}

/// What holds for every report: its places exist, and it can be rendered.
pub fn hold_report(report: &Report, name: &str) {
    for finding in &report.findings {
        for place in finding.place.iter().chain(finding.related.iter().map(|(place, _)| place)) {
            assert!(lies_inside(*place, report), "{place:?} of {finding:?}");
        }
    }
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let reports = std::slice::from_ref(report);
    {
        let mut io = Io::captured(&mut out, &mut err);
        render::findings::render(&[name.to_owned()], reports, &mut io).expect("text goes to memory");
    }
    let text = String::from_utf8(out).expect("the program prints UTF-8");
    assert!(!text.contains(|c: char| c.is_control() && c != '\n'), "the terminal is commanded: {text:?}");
    write_json(&FindingsV1::of(reports), &mut std::io::sink()).expect("JSON goes nowhere");
}

fn lies_inside(place: Place, report: &Report) -> bool {
    let text = &report.sources.get(place.source).text;
    place.start <= place.end && text.get(place.span()).is_some()
}

/// Beside a small cluster, any bytes give a refusal or an estate that is TOML. Importing them again keeps a comment, and changes nothing.
fn hold_export(bytes: &[u8]) {
    const SMALL: &str = "Name,Id,NodeWeight,BuildNumber\nALMA1,1,1,17763\nALMA2,2,1,17763\nName,OwnerGroup,ResourceType\nOrders,Orders,Physical Disk\n";
    let files = |name: &str| Ok(if name == "small" { SMALL.as_bytes() } else { bytes }.to_vec());
    let names = ["ALMA1.txt", "small"].map(|name| (name.to_owned(), FileNameOrigin::Typed));
    let Ok(mut first) = import(&files, &names, &Options::default(), &|_| Ok(None)) else { return };
    let estate = first.files.0.get_mut(ESTATE_FILE_NAME).expect("there is a cluster");
    estate.extend(b"# mine\n");
    let text = String::from_utf8(estate.clone()).expect("an estate is UTF-8");
    assert!(text.parse::<toml::Table>().is_ok(), "{text}");
    let again = import(&files, &names, &Options::default(), &|name| Ok(first.files.0.get(name).cloned()))
        .expect("it was imported before");
    assert_eq!(String::from_utf8_lossy(&again.files.0[ESTATE_FILE_NAME]), text);
}

/// Beside a chain file, and alone, any bytes give a refusal or an estate that is TOML.
fn hold_facts(bytes: &[u8]) {
    let chain = &shipped()["estates/double-hop/iis-to-sql-server.toml"];
    let files = |name: &str| Ok(if name == "chain.toml" { chain } else { bytes }.to_vec());
    let names = ["facts.txt", "chain.toml"].map(|name| (name.to_owned(), FileNameOrigin::Typed));
    for names in [&names[..], &names[..1]] {
        let Ok(imported) = import(&files, names, &Options::default(), &|_| Ok(None)) else { continue };
        let Some(estate) = imported.files.0.get(ESTATE_FILE_NAME) else { continue };
        let text = std::str::from_utf8(estate).expect("an estate is UTF-8");
        assert!(text.parse::<toml::Table>().is_ok(), "{text}");
    }
}

/// Any bytes give a refusal or an estate that is TOML.
fn hold_query_result(bytes: &[u8]) {
    let files = |_: &str| Ok(bytes.to_vec());
    let names = [("result.txt".to_owned(), FileNameOrigin::Typed)];
    let Ok(imported) = import(&files, &names, &Options::default(), &|_| Ok(None)) else { return };
    let Some(estate) = imported.files.0.get(ESTATE_FILE_NAME) else { return };
    let text = std::str::from_utf8(estate).expect("an estate is UTF-8");
    assert!(text.parse::<toml::Table>().is_ok(), "{text}");
}

/// For any bytes, each incident points at lines that exist and has no cause twice.
fn hold_incidents(files: &[&[u8]]) {
    let mut logs = LogSet::default();
    let mut line_counts = Vec::new();
    for (number, mut bytes) in files.iter().copied().enumerate() {
        let summary =
            logs.read_named(&format!("N{number}/ERRORLOG"), &mut bytes).expect("memory can be read");
        line_counts.push(summary.line_count);
    }
    let exists = |record: &Observation| (1..=line_counts[record.file_index]).contains(&record.line);
    for incident in logs.diagnose().incidents {
        let mut records = incident.timeline.iter().chain([&incident.first_cause_observation]);
        assert!(records.all(exists), "{incident:?}");
        assert!(
            !incident.timeline.is_empty() && !incident.consequences.contains(&incident.cause),
            "{incident:?}"
        );
        assert!(incident.cause != Cause::Unknown || !incident.is_cause_certain, "{incident:?}");
        for change in &incident.changes {
            assert!(exists(&change.observation), "{change:?}");
            assert!(change.from.is_some() || change.to.is_some(), "{change:?}");
            assert!(change.outcome != Outcome::Restarted || change.from == change.to, "{change:?}");
        }
    }
}

/// For any bytes, `explain` prints only text, also as a page.
fn hold_log(bytes: &[u8]) {
    hold_incidents(&[bytes]);
    hold_explain(bytes, "-v");
    hold_explain(bytes, "--format=html");
}

/// For any bytes, the first half of a file has the first of its events, and `explain` prints only text.
fn hold_xel(bytes: &[u8]) {
    let times = |mut bytes: &[u8]| {
        let mut times = Vec::new();
        let read = callboard_validator::source::xel::read(&mut bytes, &mut |event| times.push(event.time()));
        assert_eq!(read.unwrap_or_default().event_count, times.len());
        times
    };
    assert!(times(bytes).starts_with(&times(&bytes[..bytes.len() / 2])));
    hold_explain(bytes, "-v");
}

fn hold_explain(bytes: &[u8], option: &str) {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let files = Box::new(Overlay(BTreeMap::from([("-".to_owned(), bytes.to_vec())])));
    let arguments = ["callboard", "explain", "-", option].map(Into::into);
    callboard::run(arguments, &mut Io { files, ..Io::captured(&mut out, &mut err) });
    let text = String::from_utf8([out, err].concat()).expect("the program prints UTF-8");
    assert!(
        !text.contains(|c: char| c.is_control() && !"\n\t".contains(c)),
        "the terminal is commanded: {text:?}"
    );
}
