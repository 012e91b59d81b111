//! The examples of the pages about chains give the verdicts that they state, and together they use every key.

use callboard_sim::model::service_type::SERVICE_TYPES;
use callboard_tests::chains::chains;
use callboard_tests::{callboard, workspace};
use callboard_validator::document::keys::{TableKind, ValueType};
use serde_json::Value;

fn page() -> String {
    ["docs/double-hop.md", "docs/reference/chains.md"]
        .map(|page| std::fs::read_to_string(workspace().join(page)).unwrap())
        .concat()
}

fn examples(page: &str) -> impl Iterator<Item = &str> {
    page.split("```toml\n").skip(1).map(|rest| rest.split_once("```").unwrap().0)
}

#[test]
fn each_example_has_the_verdicts_of_its_last_line() {
    for example in examples(&page()) {
        let stated = example.lines().last().unwrap().strip_prefix("# hop: ").unwrap();
        let results = chains(&toml::from_str::<Value>(example).unwrap());
        let verdicts: Vec<&str> = results.iter().map(|chain| chain["verdict"].as_str().unwrap()).collect();
        assert_eq!(verdicts.join(", "), stated, "{example}");
    }
}

#[test]
fn each_key_has_a_row_and_an_example_and_each_kind_a_row() {
    let page = page();
    let tables = [
        TableKind::Client,
        TableKind::CalledService,
        TableKind::Call,
        TableKind::Directory,
        TableKind::Account,
        TableKind::Trust,
    ];
    for key in tables
        .into_iter()
        .flat_map(TableKind::keys)
        .filter(|key| !matches!(key.row().value_type, ValueType::Table(_)))
    {
        assert!(page.contains(&format!("| `{key}` |")), "{key}");
        assert!(examples(&page).any(|example| example.contains(&format!("{key} = "))), "{key}");
    }
    for row in SERVICE_TYPES {
        assert!(page.contains(&format!("| `{}` |", row.name)), "{}", row.name);
    }
}

#[test]
fn each_shipped_chain_is_listed_fails_and_has_a_safe_fix() {
    let page = page();
    for file in std::fs::read_dir(workspace().join("scenarios/estates/double-hop")).unwrap() {
        let name = format!("shipped:{}", file.unwrap().path().file_stem().unwrap().to_str().unwrap());
        assert!(page.contains(&format!("| `{name}` |")), "{name}");
        let result: Value =
            serde_json::from_str(&callboard(&["hop", &name, "--format", "json"]).out).unwrap();
        let failing =
            result["chains"].as_array().unwrap().iter().find(|chain| chain["verdict"] != "as-user").unwrap();
        assert!(failing["message"].is_string() && failing["fixes"][0]["weakens_security"] == false, "{name}");
    }
}
