//! Files as Windows, PowerShell, editors and git save them, and results as other programs read them.

use std::io::Read;

use callboard_tests::fresh::read;
use callboard_tests::json::parse_output;
use callboard_tests::{Overlay, Said, callboard, callboard_on};
use callboard_validator::files::{FileNameOrigin, Files, OpenFile};
use callboard_validator::source::conversion::{Conversion, Shell};
use callboard_validator::source::input::{self, FileFormat, ReadError};
use callboard_validator::source::text::{Encoding, decode, encode};
use serde_json::Value;

const K2: &str = "scenarios/estates/ssis-same-role.toml";
const RATES: &str = "scenarios/estates/ssis-with-rates.toml";
const XML: &str = "scenarios/estates/k2/MsDtsSrvr.ini.xml";
const REG: &str = "scenarios/estates/k2/n1.reg";

fn text(name: &str) -> String {
    decode(Overlay::default().read(name).unwrap()).unwrap().text
}

fn with(name: &str, bytes: impl Into<Vec<u8>>, arguments: &[&str]) -> Said {
    callboard_on(Overlay([(name.to_owned(), bytes.into())].into()), arguments)
}

/// What the service works with, given one of its files.
fn effective(name: &str, bytes: &[u8]) -> Value {
    parse_output(&with(name, bytes, &["what-if", K2, "restart", "SSIS", "--format=json"]))["after"]["resources"]["SSIS"]["effective"].take()
}

#[test(thorough)]
fn a_configuration_file_is_read_as_dotnet_reads_it() {
    for (declared, name, saved, cause) in [
        ("utf-8", "Büro", Encoding::Utf8Bom, ""),
        ("UTF-16", "Büro", Encoding::Utf16Be, ""),
        ("windows-1252", "Büro", Encoding::CodePage, ""),
        ("windows-1251", "Пакеты", Encoding::CodePage, ""),
        ("ibm850", "Office", Encoding::Utf8, ""),
        ("utf-8", "Büro", Encoding::CodePage, "saved as ANSI"),
        ("utf-8", "Büro", Encoding::Utf16Le, "is saved as UTF-16"),
        ("utf-16", "Büro", Encoding::Utf8, "is not saved as UTF-16"),
        ("UTF8", "Büro", Encoding::Utf8, "does not know the encoding `UTF8`"),
    ] {
        let text = text(XML).replace("utf-8", declared).replace("File System", name);
        let bytes = encode(&text, saved);
        assert_eq!(decode(bytes.clone()).unwrap().text, text);
        assert_eq!(
            effective(XML, &bytes),
            if cause.is_empty() { "as-intended" } else { "defaults" },
            "{declared} {saved:?}"
        );
        let said = with(XML, bytes, &["validate", XML]);
        assert!(said.code == u8::from(!cause.is_empty()) && said.out.contains(cause), "{said:?}");
    }
    let laid_out = text(XML).replace("<StorePath>", "<StorePath>\n  ");
    assert_eq!(effective(XML, laid_out.as_bytes()), "wrong-values");
    assert!(with(XML, laid_out, &["validate", XML]).out.contains("line break"));
}

#[test(thorough)]
fn an_export_is_read_as_an_import_reads_it() {
    let export = text(REG);
    let old_format = export.replace("Windows Registry Editor Version 5.00", "REGEDIT4");
    for (text, saved) in [
        (export.replace("@=", "\"Note\"=\"one \\\"\r\n[two]\\\\\"\r\n@="), Encoding::Utf16Le),
        (export.replace("@=", "\"Bytes\"=hex:01,02,\r\n@="), Encoding::Utf8),
        (old_format.replace("@=", "\"Büro\"=\"ä\"\r\n@="), Encoding::CodePage),
        (export.replace("ServiceConfigFile]", "ServiceConfigFile\\]"), Encoding::Utf8),
        (format!("{export}\u{feff}{export}\u{1a}"), Encoding::Utf16Le),
    ] {
        assert_eq!(effective(REG, &encode(&text, saved)), "as-intended", "{text}");
    }
    let by_hand = export.replace(r"\\SSIS\\", r"\SSIS\");
    assert_eq!(effective(REG, by_hand.as_bytes()), "defaults");
    assert_eq!(with(REG, by_hand, &["validate", REG]).code, 1);
}

#[test(thorough)]
fn what_cannot_be_read_is_refused_with_its_cause() {
    let through_git = encode(&text(REG), Encoding::Utf16Le)
        .split(|byte| *byte == b'\n')
        .collect::<Vec<_>>()
        .join(&b"\r\n"[..]);
    for (name, bytes, cause) in [
        (REG, through_git.as_slice(), "line endings"),
        (REG, b"\r\nHKEY_LOCAL_MACHINE\\SOFTWARE\r\n", "`reg query`"),
        (REG, b"regf\x01\0\0\0", "`reg save`"),
        (REG, b"", "it is empty"),
        (K2, b"\n\nname = 'B\xfcro'", "in line 3 is not UTF-8"),
        (K2, b"\xff\xfe\0\0a\0\0\0", "UTF-32"),
        (K2, b"[{\"Name\": \"N1\"}]", "is JSON"),
    ] {
        let said = with(name, bytes, &["validate", K2]);
        assert!(said.code > 0 && format!("{}{}", said.out, said.err).contains(cause), "{cause}: {said:?}");
    }
}

#[test(thorough)]
fn the_advised_powershell_command_converts_a_file() {
    let folder = tempfile::tempdir().unwrap();
    let name = "N1's [1].txt";
    for (conversion, bytes) in [
        (Conversion::FromCodePage, &encode("Škoda", Encoding::CodePage)[..]),
        (Conversion::FromUtf16Le, &encode("Škoda", Encoding::Utf16Le)[2..]),
    ] {
        let mut shell = callboard_tests::powershell::command();
        std::fs::write(folder.path().join(name), bytes).unwrap();
        let advice = conversion.advice(name, Shell::PowerShell);
        let command = advice.split('`').nth(1).unwrap();

        assert!(shell.current_dir(folder.path()).args(["-Command", command]).status().unwrap().success());
        assert_eq!(std::fs::read_to_string(folder.path().join(name)).unwrap(), "Škoda");
    }
}

#[test(thorough)]
fn no_line_of_a_file_that_is_something_else_is_shown() {
    let scenario = "scenarios/ssis/registry-key/s10-steps-to-the-letter.toml";
    for secret in
        ["root:SECRET:19000\n", "[client]\npassword = 'SECRET'\n", "<SECRET a='SECRET'/>", "{\"SECRET\": 1}"]
    {
        for (name, checked) in [(REG, K2), (XML, K2), (K2, scenario)] {
            let said = with(name, secret, &["validate", checked]);
            assert!(
                said.code == 1 && said.out.contains(name) && !said.out.contains("SECRET"),
                "{}",
                said.out
            );
        }
    }
}

/// A file that begins so and claims a size.
struct Claimed(&'static str, usize);

impl Files for Claimed {
    fn read(&self, _: &str) -> Result<Vec<u8>, String> {
        Err("it is read in pieces".to_owned())
    }

    fn open(&self, _: &str, _: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        Ok(OpenFile { bytes: Box::new(self.0.as_bytes()), size: Some(self.1 as u64) })
    }
}

#[test]
fn each_format_has_its_limit() {
    for (start, format, mib) in [
        ("a = 1", FileFormat::Toml, 32),
        ("<a", FileFormat::Xml, 32),
        ("{", FileFormat::Json, 256),
        ("REGEDIT4", FileFormat::Registry, 1024),
    ] {
        assert_eq!(
            input::read_whole_file(&Claimed(start, mib << 20), "x", FileNameOrigin::Typed),
            Ok(start.into())
        );
        assert_eq!(
            input::read_whole_file(&Claimed(start, (mib << 20) + 1), "x", FileNameOrigin::Typed),
            Err(ReadError::TooLarge(format))
        );
    }
}

#[test]
fn pieces_give_the_text_of_the_whole() {
    let text = "a line with ü and 😀\r\n".repeat(2_000);
    let utf16 = encode(&text, Encoding::Utf16Le);
    for bytes in [&utf16, &encode(&text, Encoding::Utf16Be), &encode(&text, Encoding::Utf8Bom)] {
        let mut read = String::new();
        input::stream_utf8(&|_: &str| Ok(bytes.to_vec()), "x", FileNameOrigin::Named)
            .unwrap()
            .read_to_string(&mut read)
            .unwrap();
        assert!(read == text);
    }
}

#[test(thorough)]
fn stored_results_are_read_however_they_were_saved() {
    let run = callboard(&["run", "shipped:s10-steps-to-the-letter", "--format=json"]).out;
    assert_eq!(
        with("a", encode(&run, Encoding::Utf16Le), &["diff", "a", "shipped:s10-steps-to-the-letter"]).code,
        0
    );

    let first = callboard(&["sample", RATES, "--runs=4", "--shard=0/2"]).out;
    let copy = "scenarios/estates/copy.toml";
    let second =
        |estate: String| parse_output(&with(copy, estate, &["sample", copy, "--runs=4", "--shard=1/2"]));
    let same = second(
        read(RATES)
            .replace('\n', " # a note\r\n")
            .replace("name = \"N1\" # a note\r\nnode-id = 1", "node-id = 1\nname = 'N1'"),
    );
    let whole = callboard(&["sample", RATES, "--runs=4"]).out;
    for joined in [format!("{first}\u{feff}{same:#}"), format!("[{first},{same}]")] {
        assert_eq!(with("parts", encode(&joined, Encoding::Utf16Le), &["merge", "parts"]).out, whole);
    }
    let other = second(read(RATES).replace("8000h", "8001h"));
    assert!(with("parts", format!("{first}{other}"), &["merge", "parts"]).err.contains("a different sample"));
}

#[test]
fn results_for_programs_hold_what_the_text_holds() {
    let runs = parse_output(&with(
        "s.toml",
        "title = 't'\nestate = 'nowhere.toml'",
        &["run", "s.toml", "--format=json"],
    ));
    assert_eq!((&runs["failed"], &runs["runs"][0]["findings"][0]["rule"]), (&1.into(), &"SYN007".into()));
    for id in ["seed:059", "wsfc:W-FO-02"] {
        let source = &parse_output(&callboard(&["explain", id, "--format=json"]))["source"];
        assert!(callboard(&["explain", id]).out.contains(source["says"].as_str().unwrap()));
    }
    let harm = ["validate", "--show-harm", "SYN001", "--format=json"];
    assert_eq!(parse_output(&callboard(&harm))["note"], callboard(&harm[..3]).out.trim());
    let lasting =
        callboard(&["what-if", K2, "fail", "SSIS", "--then", "pause", "N2", "--diff", "--format=lines"]).out;
    assert!(lasting.lines().count() == 1 && lasting.contains("node=N2 action=paused"), "{lasting}");
}

#[test(thorough)]
fn an_estate_is_judged_for_itself_and_no_finding_is_shown_twice() {
    let repairs = format!(
        "title = 't'\nestate = '{K2}'\n[[change.resource]]\nname = 'SSIS'\ndepends-on = ['SQL Server', 'Disk S']"
    );
    let broken = read(K2).replace("[\"SQL Server\", \"Disk S\"]", "[\"Disk S\"]");
    let files = Overlay([("a.toml".to_owned(), repairs.into()), (K2.to_owned(), broken.into())].into());
    let found = parse_output(&callboard_on(files, &["validate", "a.toml", K2, K2, "--format=json"]));
    let count = |rule: &str| {
        found["findings"].as_array().unwrap().iter().filter(|finding| finding["rule"] == rule).count()
    };
    assert_eq!((count("SSIS006"), count("SSIS033")), (1, 1));
}

#[test(thorough)]
fn an_alert_stays_the_same_when_its_message_changes_and_goes_when_it_is_accepted() {
    let alerts = |estate: String, only: &str| {
        parse_output(&with(
            K2,
            estate,
            &["validate", K2, "--only", only, "--hide-acknowledged", "--format=sarif"],
        ))["runs"][0]["results"]
            .take()
    };
    let [one, other] = ["SQL IP", "SQLV1"].map(|name| {
        alerts(read(K2).replace("[\"SQL Server\", \"Disk S\"]", &format!("[\"{name}x\"]")), "CLU001")[0]
            .take()
    });
    assert_ne!(one["message"], other["message"]);
    assert_eq!(
        one["partialFingerprints"]["primaryLocationLineHash"],
        other["partialFingerprints"]["finding/v1"]
    );
    let accepted = format!("{}\n[[acknowledge]]\nrule = 'SSIS001'\nreason = 'decided'\n", read(K2));
    assert_eq!(
        [read(K2), accepted].map(|estate| alerts(estate, "SSIS001").as_array().unwrap().len()),
        [1, 0]
    );
}

#[test]
fn arguments_out_of_bounds_are_refused() {
    let braces = format!("{}a{}:SSIS", "{".repeat(250), "}".repeat(250));
    for arguments in [
        &["what-if", K2, "--at", "9999999h", "pause", "N1"][..],
        &["sample", RATES, "--precision=-5"],
        &["sample", RATES, "--precision=nan"],
        &["sample", RATES, "--precision=inf"],
        &["validate", K2, "--per-file-ignore", &braces],
    ] {
        assert_eq!(callboard(arguments).code, 2, "{arguments:?}");
    }
}

#[test(thorough)]
fn stored_runs_are_paired_by_their_files_when_titles_and_folders_have_changed() {
    let new = callboard(&["run", "shipped:ssis/registry-key", "--format=json"]).out;
    let old =
        new.replace("\"title\": \"", "\"title\": \"once: ").replace("shipped:ssis/registry-key", "scenarios");
    let diff = |old: &str| {
        parse_output(&callboard_on(
            Overlay([("a".to_owned(), old.into()), ("b".to_owned(), new.clone().into())].into()),
            &["diff", "a", "b", "--format=json"],
        ))
    };
    assert_eq!(diff(&old), diff(&new));
}
