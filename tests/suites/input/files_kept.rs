//! Users' files are never lost: what callboard changes is whole, where it was, and as it was but for the change.

use std::fs;
use std::path::Path;

use callboard::disk::DiskFiles;
use callboard_tests::platform::symlink;
use callboard_tests::{Said, callboard, callboard_on, workspace};
use callboard_validator::files::Files;
use tempfile::TempDir;

/// An estate for which callboard suggests changes to two files: `ssis-same-role.toml` and `k2/n2.reg`.
fn estate() -> TempDir {
    let folder = callboard_tests::scratch::folder();
    let estates = workspace().join("scenarios/estates");
    fs::create_dir(folder.path().join("k2")).unwrap();
    for (from, to) in [
        ("k2/n1.reg", "k2/n1.reg"),
        ("k2/default.reg", "k2/n2.reg"),
        ("k2/MsDtsSrvr.ini.xml", "k2/MsDtsSrvr.ini.xml"),
        ("k2/shipped-default.ini.xml", "k2/shipped-default.ini.xml"),
    ] {
        fs::write(folder.path().join(to), fs::read(estates.join(from)).unwrap()).unwrap();
    }
    let text = fs::read_to_string(estates.join("ssis-same-role.toml")).unwrap();
    let text = text.replace("service-name = \"MsDtsServer130\"", "service-name = \"MsDtsServer\"");
    fs::write(folder.path().join("ssis-same-role.toml"), text).unwrap();
    folder
}

fn correct(estate: &Path) -> Said {
    callboard(&["validate", estate.to_str().unwrap(), "--suggest", "--write"])
}

fn is_corrected(file: &Path) -> bool {
    fs::read_to_string(file).unwrap().contains("service-name = \"MsDtsServer130\"")
}

/// The files of a folder and of those in it.
fn names(folder: &Path) -> Vec<String> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let entry = entry.unwrap();
        names.push(entry.file_name().into_string().unwrap());
        if entry.file_type().unwrap().is_dir() {
            names.extend(self::names(&entry.path()));
        }
    }
    names.sort();
    names
}

#[test(thorough)]
fn a_change_leaves_nothing_beside_the_files() {
    let folder = estate();
    let before = names(folder.path());
    let said = correct(&folder.path().join("ssis-same-role.toml"));
    assert_eq!(said.out.matches("changed ").count(), 2, "{}{}", said.out, said.err);
    assert!(is_corrected(&folder.path().join("ssis-same-role.toml")));
    assert_eq!(names(folder.path()), before);
}

#[test(thorough)]
#[cfg_attr(not(unix), ignore = "symbolic links need a privilege on Windows")]
fn a_link_stays_and_the_file_behind_it_is_changed() {
    let folder = estate();
    let (link, file) = (folder.path().join("ssis-same-role.toml"), folder.path().join("k2/real.toml"));
    fs::rename(&link, &file).unwrap();
    symlink("k2/real.toml", &link).unwrap();
    let said = correct(&link);
    assert!(said.out.contains("changed "), "{}", said.err);
    assert_eq!(fs::read_link(&link).unwrap(), Path::new("k2/real.toml"));
    assert!(is_corrected(&file));
}

#[test(thorough)]
#[cfg_attr(not(unix), ignore = "it needs the permissions of Unix")]
fn a_file_keeps_its_owner_and_its_permissions() {
    #[cfg(unix)]
    {
        use std::os::unix::fs::{MetadataExt, PermissionsExt, chown};

        let folder = estate();
        let file = folder.path().join("ssis-same-role.toml");
        // Only root can give a file away. For others this is about the permissions.
        let _ = chown(&file, Some(12345), Some(23456));
        fs::set_permissions(&file, PermissionsExt::from_mode(0o664)).unwrap();
        let about = |file: &Path| {
            let about = fs::metadata(file).unwrap();
            (about.uid(), about.gid(), about.mode())
        };
        let before = about(&file);
        let said = correct(&file);
        assert!(is_corrected(&file), "{}", said.err);
        assert_eq!(about(&file), before);
    }
}

#[test]
fn a_new_file_has_the_permissions_of_any_new_file() {
    let folder = callboard_tests::scratch::folder();
    let [ours, other] = ["report.json", "other"].map(|name| folder.path().join(name));
    fs::write(&other, "").unwrap();
    callboard(&["validate", "shipped:k2", "--output", ours.to_str().unwrap()]);
    assert_eq!(fs::metadata(ours).unwrap().permissions(), fs::metadata(other).unwrap().permissions());
}

#[test(thorough)]
fn a_read_only_file_is_not_changed_and_neither_are_the_others() {
    let folder = estate();
    let (file, export) = (folder.path().join("ssis-same-role.toml"), folder.path().join("k2/n2.reg"));
    let before = (fs::read(&file).unwrap(), fs::read(&export).unwrap());
    let mut permissions = fs::metadata(&export).unwrap().permissions();
    permissions.set_readonly(true);
    fs::set_permissions(&export, permissions).unwrap();
    let said = correct(&file);
    assert_eq!(said.code, 2);
    assert!(said.err.contains("n2.reg`: it is read-only"), "{}", said.err);
    assert_eq!(said.out, "");
    assert_eq!((fs::read(&file).unwrap(), fs::read(&export).unwrap()), before);
}

/// The system decides who may write to the file that the user names: an administrator may, as with an editor.
#[test(thorough)]
fn a_read_only_file_that_is_named_is_changed_by_who_may_write_to_it() {
    let folder = estate();
    let file = folder.path().join("ssis-same-role.toml");
    let mut permissions = fs::metadata(&file).unwrap().permissions();
    permissions.set_readonly(true);
    fs::set_permissions(&file, permissions.clone()).unwrap();
    // Windows lets nobody replace a read-only file, although Wine lets root open it.
    let may_write = cfg!(unix) && fs::OpenOptions::new().write(true).open(&file).is_ok();
    let said = correct(&file);
    assert_eq!(is_corrected(&file), may_write, "{}", said.err);
    assert_eq!(fs::metadata(&file).unwrap().permissions(), permissions);
}

#[test(thorough)]
fn a_file_with_two_names_does_not_become_two_files() {
    let folder = estate();
    let (file, other) = (folder.path().join("ssis-same-role.toml"), folder.path().join("other.toml"));
    fs::hard_link(&file, &other).unwrap();
    let said = correct(&file);
    assert_eq!(said.code, 2);
    assert!(said.err.contains("hard links"), "{}", said.err);
    assert!(!is_corrected(&file));
}

#[test(thorough)]
#[cfg_attr(not(unix), ignore = "symbolic links need a privilege on Windows")]
fn what_somebody_has_beside_the_file_is_left_alone() {
    let folder = estate();
    let file = folder.path().join("ssis-same-role.toml");
    let precious = folder.path().join("precious.txt");
    fs::write(&precious, "precious").unwrap();
    for name in ["ssis-same-role.toml.callboard-new", ".ssis-same-role.toml.AbCdEfGh.callboard-new"] {
        symlink(&precious, folder.path().join(name)).unwrap();
    }
    let before = names(folder.path());
    correct(&file);
    assert!(is_corrected(&file));
    assert!(!file.is_symlink());
    assert_eq!(fs::read_to_string(&precious).unwrap(), "precious");
    assert_eq!(names(folder.path()), before);
}

#[test(thorough)]
fn what_an_interrupted_run_left_is_removed_and_told() {
    let folder = estate();
    fs::write(folder.path().join(".ssis-same-role.toml.AbCdEfGh.callboard-new"), "half").unwrap();
    fs::write(folder.path().join("k2/.n2.reg.AbCdEfGh.callboard-old"), "half").unwrap();
    let said = correct(&folder.path().join("ssis-same-role.toml"));
    assert!(said.err.contains("interrupted before it changed"), "{}", said.err);
    assert!(said.err.contains("interrupted after it changed"), "{}", said.err);
    assert!(names(folder.path()).iter().all(|name| !name.contains(".callboard-")));
}

#[test(thorough)]
fn encoding_and_line_endings_stay() {
    let folder = estate();
    let (file, export) = (folder.path().join("ssis-same-role.toml"), folder.path().join("k2/n2.reg"));
    let text = fs::read_to_string(&file).unwrap().replace('\n', "\r\n");
    fs::write(&file, format!("\u{feff}{text}")).unwrap();
    let before = fs::read(&export).unwrap();
    let said = correct(&file);
    assert!(said.out.contains("n2.reg"), "{}{}", said.out, said.err);
    let text = fs::read_to_string(&file).unwrap();
    assert!(text.starts_with('\u{feff}') && is_corrected(&file));
    assert_eq!(text.matches('\n').count(), text.matches("\r\n").count());
    let after = fs::read(&export).unwrap();
    assert_eq!(after[..8], before[..8], "it is still UTF-16");
    assert_ne!(after, before);
}

/// The disk as it was before somebody saved the estate again.
struct Earlier(Vec<u8>);

impl Files for Earlier {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        if name.ends_with("ssis-same-role.toml") { Ok(self.0.clone()) } else { DiskFiles.read(name) }
    }
}

#[test(thorough)]
fn what_somebody_saved_meanwhile_is_not_overwritten() {
    let folder = estate();
    let file = folder.path().join("ssis-same-role.toml");
    let read = fs::read(&file).unwrap();
    let saved = [read.as_slice(), b"# one more line\n"].concat();
    fs::write(&file, &saved).unwrap();
    let export = fs::read(folder.path().join("k2/n2.reg")).unwrap();
    let said = callboard_on(Earlier(read), &["validate", file.to_str().unwrap(), "--suggest", "--write"]);
    assert_eq!(said.code, 2);
    assert!(said.err.contains("it changed since it was read"), "{}", said.err);
    assert_eq!(fs::read(&file).unwrap(), saved);
    assert_eq!(fs::read(folder.path().join("k2/n2.reg")).unwrap(), export);
}

/// An estate that breaks two promises soon.
const BROKEN: &str = r#"
windows-server = "2019"
[quorum]
quorum-type = "NodeMajority"
[[node]]
name = "N1"
[[node]]
name = "N2"
[[node]]
name = "N3"
[[group]]
name = "A"
owner-node = "N1"
[[resource]]
name = "IP A"
type = "IP Address"
group = "A"
[[group]]
name = "B"
owner-node = "N2"
[[resource]]
name = "IP B"
type = "IP Address"
group = "B"
[[promise]]
group = "A"
is = "Online"
within = "1ms"
after = "any-one-loss"
[[promise]]
group = "B"
is = "Online"
within = "1ms"
after = "any-one-loss"
"#;

fn sweep(folder: &TempDir, options: &[&str]) -> Said {
    let estate = folder.path().join("broken.toml");
    fs::write(&estate, BROKEN).unwrap();
    let file = folder.path().join("found.toml");
    let start = ["sweep", estate.to_str().unwrap(), "--counterexample", file.to_str().unwrap()];
    callboard(&[&start, options].concat())
}

#[test]
fn where_a_result_goes_is_looked_at_before_the_work() {
    let folder = callboard_tests::scratch::folder();
    fs::write(folder.path().join("found.toml"), "mine").unwrap();
    let said = sweep(&folder, &[]);
    assert_eq!((said.code, said.out.as_str()), (2, ""));
    assert!(said.err.contains("it is there already; --force overwrites it"), "{}", said.err);
    assert_eq!(fs::read_to_string(folder.path().join("found.toml")).unwrap(), "mine");
}

#[test(thorough)]
fn a_result_is_printed_when_its_file_cannot_be_written() {
    let folder = callboard_tests::scratch::folder();
    fs::write(folder.path().join("found-2.toml"), "mine").unwrap();
    let said = sweep(&folder, &[]);
    assert_eq!(said.code, 2);
    assert!(said.out.contains("broken"), "{}{}", said.out, said.err);
    assert!(said.err.contains("found-2.toml"), "{}", said.err);
    assert_eq!(names(folder.path()), ["broken.toml", "found-2.toml"], "all of them are written, or none");
    let forced = sweep(&folder, &["--force"]);
    assert_eq!(forced.code, 1, "{}", forced.err);
    assert_eq!(names(folder.path()), ["broken.toml", "found-2.toml", "found.toml"]);
    assert_ne!(fs::read_to_string(folder.path().join("found-2.toml")).unwrap(), "mine");
}
