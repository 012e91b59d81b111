//! The files that `report` writes and replaces.

use std::fs;

use callboard_tests::callboard;

use super::plan;

#[test(thorough)]
fn a_named_file_is_replaced_only_if_it_is_a_page_or_a_report() {
    let folder = callboard_tests::scratch::folder();
    let path = |name: &str| folder.path().join(name).display().to_string();
    let write = |name: &str| callboard(&["report", "shipped:m2", "-o", &path(name)]);
    fs::write(path("old.html"), "<p>mine").unwrap();
    for (name, start) in [
        ("old.html", "<!doctype"),
        ("new.txt", "<!doctype"),
        ("new.txt", "<!doctype"),
        ("r.json", "{"),
        ("r.json", "{"),
    ] {
        let said = write(name);
        assert!(
            said.code == 0 && said.out.starts_with("FIX NEEDED  M2") && said.err.contains(name),
            "{said:?}"
        );
        assert!(fs::read_to_string(path(name)).unwrap().starts_with(start));
    }
    fs::write(path("notes.txt"), "mine").unwrap();
    plan(&folder, &["shipped:m2", "shipped:m2"]);
    for name in ["notes.txt", "plan.json"] {
        let (before, said) = (fs::read(path(name)).unwrap(), write(name));
        assert!(said.code == 2 && said.err.contains("it is not a report of callboard"), "{}", said.err);
        assert_eq!(fs::read(path(name)).unwrap(), before);
    }
    let mixed = callboard(&["report", "shipped:m2", &path("plan.json"), "-o", "-"]);
    assert!(mixed.code == 2 && mixed.err.contains("a plan gets a page of its own"), "{}", mixed.err);
}
