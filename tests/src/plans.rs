//! Approves plans, and checks where their scripts arrive.

use crate::answers::has_no_steps;
use crate::changes::TestFolder;

/// Approves a plan, and returns the call of `gate` up to the name of an export.
pub fn approve(files: &TestFolder, name: &str, inputs: &str) -> String {
    let said = files.run(&format!("plan {inputs} -o @{name}.json"));
    assert_eq!(said.code, 0, "{inputs}: {}{}", said.out, said.err);
    let plan: serde_json::Value = files.read(&format!("{name}.json")).parse().unwrap();
    format!("gate @{name}.json --approved {} --current", plan["hash"].as_str().unwrap())
}

/// Every `on-*.state` is the desired estate, and every `back-*.state` the current one. Gives their number.
pub fn assert_arrived(change: &TestFolder) -> usize {
    let names = std::fs::read_dir(change.0.path())
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let states: Vec<String> = names.filter(|name| name.ends_with(".state")).collect();
    for state in &states {
        let goal = if state.starts_with("on-") { "@desired.toml" } else { "@current.toml" };
        let exported = change.run(&format!("serve @current.toml --state @{state} --export @{state}.d"));
        let rest = change.run(&format!("plan @{state}.d/estate.toml {goal}"));
        assert!(has_no_steps(&rest.out), "{state}: {}{}{}", exported.err, rest.out, rest.err);
        assert!(
            state.starts_with("on-") || !rest.out.to_lowercase().contains("delete"),
            "{state}: {}",
            rest.out
        );
    }
    states.len()
}
