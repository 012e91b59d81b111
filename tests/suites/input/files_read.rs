//! Nothing that an estate names or a folder holds stops callboard: it is a file, or it is reported.

use std::fs;
use std::path::Path;

use callboard_tests::platform::symlink;
use callboard_tests::{Said, callboard, workspace};
use tempfile::TempDir;

/// The shipped estate K2 in a folder of its own.
fn estate() -> TempDir {
    let folder = callboard_tests::scratch::folder();
    let estates = workspace().join("scenarios/estates");
    fs::create_dir(folder.path().join("k2")).unwrap();
    for name in [
        "ssis-same-role.toml",
        "k2/n1.reg",
        "k2/n2.reg",
        "k2/MsDtsSrvr.ini.xml",
        "k2/shipped-default.ini.xml",
    ] {
        fs::write(folder.path().join(name), fs::read(estates.join(name)).unwrap()).unwrap();
    }
    folder
}

fn validate(path: &Path) -> Said {
    callboard(&["validate", path.to_str().unwrap()])
}

/// A pipe that nobody writes to: whoever opens it as a file waits for ever.
fn pipe(path: &Path) {
    let made = std::process::Command::new("mkfifo").arg(path).status().unwrap();
    assert!(made.success());
}

#[test]
#[cfg_attr(not(unix), ignore = "it needs mkfifo")]
fn what_an_estate_names_must_be_a_regular_file() {
    let folder = callboard_tests::scratch::folder();
    pipe(&folder.path().join("pipe"));
    #[cfg(unix)]
    let _socket = std::os::unix::net::UnixListener::bind(folder.path().join("socket")).unwrap();
    let estate = folder.path().join("e.toml");
    for (name, why) in [
        ("pipe", "it is not a regular file"),
        ("socket", ""),
        ("/dev/zero", "it is not a regular file"),
        (".", "it is a folder"),
        ("-", "there is no such file"),
    ] {
        let text = format!("windows-server = \"2019\"\n[[node]]\nname = \"N1\"\nregistry = \"{name}\"\n");
        fs::write(&estate, text).unwrap();
        let said = validate(&estate);
        assert_eq!(said.code, 1, "{name}: {}{}", said.out, said.err);
        assert!(said.out.contains("SYN007") && said.out.contains(why), "{name}: {}", said.out);
    }
}

#[test]
fn standard_input_is_meant_only_on_the_command_line() {
    // Beside this estate, `-` has no folder before it.
    let text = "windows-server = \"2019\"\n[[node]]\nname = \"N1\"\nregistry = \"-\"\n";
    let files = |name: &str| match name {
        "e.toml" => Ok(text.as_bytes().to_vec()),
        other => callboard_validator::files::Files::read_named(&callboard::disk::DiskFiles, other),
    };
    let said = callboard_tests::callboard_on(files, &["validate", "e.toml"]);
    assert!(said.out.contains("there is no such file"), "{}{}", said.out, said.err);
}

#[test]
#[cfg_attr(not(unix), ignore = "it needs mkfifo")]
fn a_bad_entry_of_a_folder_is_reported_and_the_rest_is_checked() {
    let folder = estate();
    pipe(&folder.path().join("k2/waits.reg"));
    symlink("loop.toml", folder.path().join("loop.toml")).unwrap();
    let broken = "windows-server = \"2019\"\n[[node]]\nname = \"N1\"\nnode-id = \"x\"\n";
    fs::write(folder.path().join("z.toml"), broken).unwrap();
    let said = validate(folder.path());
    assert_eq!(said.code, 2, "{}", said.err);
    for part in
        ["waits.reg` cannot be read: it is not a regular file", "loop.toml` cannot be read", "z.toml:4"]
    {
        assert!(said.out.contains(part), "{part}: {}", said.out);
    }
}

#[test]
#[cfg_attr(not(unix), ignore = "symbolic links need a privilege on Windows")]
fn a_link_to_nowhere_is_passed_over() {
    let folder = estate();
    symlink("me@host.1234:1700000000", folder.path().join(".#ssis-same-role.toml")).unwrap();
    let said = validate(folder.path());
    assert_eq!(said.code, 0, "{}{}", said.out, said.err);
}

#[test]
#[cfg_attr(not(unix), ignore = "it needs mkfifo")]
fn a_suite_goes_on_after_an_entry_that_cannot_be_read() {
    let folder = estate();
    let scenario = "title = \"N1 is lost\"\nestate = \"ssis-same-role.toml\"\n[[script]]\nat = \"1s\"\ndo = \"node-power-off\"\ntarget = \"N1\"\n";
    fs::write(folder.path().join("s.toml"), scenario).unwrap();
    pipe(&folder.path().join("a.toml"));
    let said = callboard(&["run", folder.path().to_str().unwrap()]);
    assert_eq!(said.code, 2, "{}{}", said.out, said.err);
    assert!(said.err.contains("a.toml` cannot be read: it is not a regular file"), "{}", said.err);
    assert!(said.out.contains("N1 is lost"), "{}", said.out);
}
