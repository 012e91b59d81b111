//! `redact`: what it writes, what it refuses, and the way back.

use std::fs;

use callboard_tests::schemas::Schema;
use callboard_tests::{Said, callboard};
use callboard_validator::files::MemoryFiles;
use callboard_validator::redact::{ESTATE_FILE_NAME, Redaction, redact};
use callboard_validator::source::text::{Encoding, encode};
use serde_json::Value;
use tempfile::TempDir;

struct Folder(TempDir);

impl Folder {
    fn new() -> Folder {
        Folder(callboard_tests::scratch::folder())
    }

    fn path(&self, name: &str) -> String {
        self.0.path().join(name).to_str().unwrap().to_owned()
    }

    fn redact(&self, estate: &str, more: &[&str]) -> Said {
        callboard(&[&["redact", estate, "-o", &self.path("copy")], more].concat())
    }

    /// An answer about the copy, saved by Windows PowerShell and translated back.
    fn restored(&self, question: &[&str]) -> String {
        let answer = callboard(&[&["what-if", &self.path("copy/estate.toml")], question].concat()).out;
        fs::write(self.path("answer"), encode(&answer.replace('\n', "\r\n"), Encoding::Utf16Le)).unwrap();
        callboard(&["redact", "--restore", &self.path("copy.private.json"), &self.path("answer")]).out
    }
}

fn redacted(estate: &str, export: &str) -> (String, Redaction) {
    let files = [("mine.toml", format!("windows-server = 2019\n{estate}")), ("n.reg", export.to_owned())];
    let files = MemoryFiles(files.map(|(name, text)| (name.to_owned(), text.into())).into());
    let redaction = redact(&files, "mine.toml").unwrap();
    (String::from_utf8(redaction.files.0[ESTATE_FILE_NAME].clone()).unwrap(), redaction)
}

#[test]
fn an_answer_about_the_copy_translates_back() {
    let folder = Folder::new();
    let said = folder.redact("shipped:k2d", &[]);
    assert!(said.code == 0 && said.out.contains("has the same"), "{said:?}");
    let original = callboard(&["what-if", "shipped:k2d", "lose", "N2"]).out;
    let restored = folder.restored(&["lose", "node-2"]);
    // Names in lower case, as the copy has them, are quoted; the next step names the file.
    let statements = |answer: &str| answer.split_once("\nNext ").unwrap().0.replace('"', "");
    assert_eq!(statements(&restored), statements(&original));
}

#[test]
fn json_stays_json_whatever_the_names() {
    let folder = Folder::new();
    let estate = "windows-server = 2019\nnode = [{ name = 'N1' }]\ngroup = [{ name = 'a \"b\" \\c' }]\n\
        resource = [{ name = 'Logs', type = 'Physical Disk', group = 'a \"b\" \\c' }]";
    fs::write(folder.path("mine.toml"), estate).unwrap();
    let json = |text: &str| serde_json::from_str::<Value>(text).unwrap();
    let result = json(&folder.redact(&folder.path("mine.toml"), &["--format", "json"]).out);
    if cfg!(thorough) {
        Schema::of("redact").assert_valid(&result);
    }
    let answer = json(&folder.restored(&["lose", "node-1", "--format", "json"]));
    assert_eq!(answer["answer"]["roles"][0]["role"], r#"a "b" \c"#);
}

#[test]
#[cfg_attr(not(unix), ignore = "it needs the permissions of Unix")]
fn only_its_owner_can_read_the_private_list() {
    #[cfg(unix)]
    {
        use std::os::unix::fs::MetadataExt;
        let folder = Folder::new();
        folder.redact("shipped:k2d", &[]);
        assert_eq!(fs::metadata(folder.path("copy.private.json")).unwrap().mode() & 0o777, 0o600);
    }
}

#[test]
fn nothing_is_overwritten_and_the_list_stays_out_of_the_copy() {
    let folder = Folder::new();
    let assert_refused =
        |said: Said, why: &str| assert!(said.code == 2 && said.err.contains(why), "{said:?}");
    assert_refused(
        folder.redact("shipped:k2d", &["--private-list", &folder.path("copy/../copy/list")]),
        "outside",
    );
    assert_refused(folder.redact("shipped:s02-different-group-failover", &[]), "is a scenario");
    assert_eq!(folder.redact("shipped:k2d", &[]).code, 0);
    assert_refused(folder.redact("shipped:k2", &[]), "new or empty folder");
    fs::remove_dir_all(folder.path("copy")).unwrap();
    assert_refused(folder.redact("shipped:k2", &[]), "an earlier copy may need it");
}

#[test]
fn a_name_has_one_stand_in_and_what_windows_gives_stays() {
    let (copy, _) = redacted(
        r"[[node]] # in the basement
name = 'node-1'
subnet = '10.4.7.0/24'
dcom-access = ['VORDEFINIERT\Administratoren', 'HARBOR\NODE-1$', 'S-1-5-21-11-22-33-1301']
service = [{ name = 'MSSQL$SALES', account = 'NT SERVICE\MSSQL$SALES' }]
[[resource]]
name = 'SQL Server (Sales)'
address = '10.4.7.31'
volumes = ['S:\Payroll\6f9619ff-8b86-d011-b42d-00c04fc964ff']
[[directory.account]]
service-principal-name = ['MSSQLSvc/node-1.harbor.example:1433']",
        "",
    );
    let expected = r#"windows-server = "2019"
[[node]]
name = "node-2"
subnet = "198.18.0.0/24"
dcom-access = ['BUILTIN\Administrators', 'domain-1\node-2$', "S-1-5-21-0-0-0-1"]
service = [{ name = "MSSQL$n1-name", account = 'NT SERVICE\MSSQL$n1-name' }]
[[resource]]
name = "SQL Server (n1-name)"
address = "198.18.0.1"
volumes = ['S:\path-1\00000000-0000-4000-8000-000000000001']
[[directory.account]]
service-principal-name = ["MSSQLSvc/node-2.domain-1.domain-2:1433"]"#;
    assert_eq!(copy, expected);
}

#[test]
fn an_exact_name_keeps_its_prefix() {
    let (copy, _) =
        redacted("group = [{ name = 'Web (old)' }]\npromise = [{ group = 'role:web (old)' }]", "");
    assert!(copy.contains("name = \"a1-role\"") && copy.contains("group = \"role:a1-role\""), "{copy}");
}

#[test]
fn what_may_be_a_secret_is_not_even_in_the_private_list() {
    let (_, redaction) = redacted(
        "pin = 4711\ntoken = 'hunter2'\nnode = [{ registry = 'n.reg' }]\nresource = [{ command-line = 'app /p hunter2' }]",
        "REGEDIT4\n[HKEY_LOCAL_MACHINE\\SOFTWARE\\SSIS]\n\"Key\"=\"hunter2\"\n\"Data\"=hex:47,11\n",
    );
    let files: String = redaction.files.0.values().map(|bytes| String::from_utf8_lossy(bytes)).collect();
    let all = format!("{files}{:?}", redaction.private_list);
    assert!(
        all.contains("hex(3):") && ["hunter2", "4711", "47,11"].iter().all(|secret| !all.contains(secret)),
        "{all}"
    );
}

#[test]
fn a_finding_that_goes_with_a_name_is_told() {
    let (_, redaction) = redacted("node = [{ name = 'N\u{200b}1' }]", "");
    assert_eq!(redaction.likeness.rules_that_differ, ["SYN003"]);
}

#[test]
fn the_keys_that_were_not_read_stay() {
    let (copy, _) = redacted("resource = [{ unknown = ['depends-on', 'Payroll'] }]", "");
    assert!(copy.contains(r#"unknown = ["depends-on", "name-1"]"#), "{copy}");
}

#[test]
fn a_service_has_the_same_stand_in_as_its_registry_key() {
    let estate = r"resource = [{ service-name = 'Harbor.Sync' }]
        checkpoint = [{ key = 'SYSTEM\CurrentControlSet\Services\harbor.sync\Parameters' }]";
    let (copy, _) = redacted(estate, "");
    assert!(copy.contains("\"a1-service\"") && copy.contains(r"Services\a1-service\Parameters"), "{copy}");
}

#[test]
fn a_misspelled_operator_is_hidden_and_stays_a_mistake() {
    let (copy, _) = redacted(
        "resource = [{ name = 'A', depends-on = '[B] payroll [C]' }, { name = 'B' }, { name = 'C' }]",
        "",
    );
    let estate: toml::Table = copy.parse().unwrap();
    let between = estate["resource"][0]["depends-on"].as_str().unwrap().split([']', '[']).nth(2).unwrap();
    assert!(!["", "and", "or", "payroll"].contains(&between.trim()), "{copy}");
}
