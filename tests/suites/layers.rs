//! Each folder of a crate calls only those below it: an import that runs upward fails here, with its place. Cargo
//! guards the order of the crates.

use std::fs;
use std::path::{Path, PathBuf};

use callboard_tests::workspace;

/// The folders and files of `sim/src`, from the top down.
const SIM: &[&str] = &[
    "live",
    "verdict/diagnosis",
    "verdict/survival",
    "verdict",
    "verdict/expectations",
    "verdict/takeover",
    "verdict/chain_sweep",
    "verdict/witness_site",
    "verdict/availability/sweep",
    "verdict/availability/data_loss",
    "verdict/recovery",
    "verdict/assessment",
    "verdict/unread",
    "verdict/absences",
    "verdict/evaluated",
    "verdict/next_failure",
    "verdict/trial",
    "verdict/effects",
    "verdict/arrivals",
    "verdict/orders",
    "verdict/causes",
    "verdict/availability",
    "verdict/doubts",
    "verdict/locations",
    "verdict/missing_evidence",
    "verdict/failures",
    "verdict/completed_run",
    "trade_off",
    "impact",
    "sweep",
    "sample",
    "chain",
    "run",
    "engine",
    "engine/operator",
    "engine/membership",
    "engine/groups",
    "engine/resources",
    "engine/context",
    "judge",
    "working",
    "history",
    "call_chain",
    "second_hop",
    "decisions",
    "world",
    "containers",
    "model",
    "delegation",
];

/// The folders of `validator/check/src`, from the top down.
const CHECK: &[&str] = &[
    "check", "lower", "rules", "survey", "reader", "recorded", "finding", "document", "artefact", "syntax",
    "source", "words",
];

#[test]
fn nothing_in_check_calls_a_layer_above() {
    assert_layers("validator/check", CHECK);
    // `rules` and `lower` stand side by side: either may be the upper one.
    let mut swapped = CHECK.to_vec();
    let position = |folder| CHECK.iter().position(|known| *known == folder).expect("it is in the list");
    swapped.swap(position("lower"), position("rules"));
    assert_layers("validator/check", &swapped);
}

/// The folders of `cli/plan/src`, from the top down.
const PLAN: &[&str] = &[
    "advice",
    ALL_OTHERS,
    "file",
    "planner",
    "planner/gate",
    "planner/rehearsal",
    "planner/order",
    "planner/tasks",
    "planner/differences",
    "planner/dr_test",
    "planner/workloads",
    "planner/databases",
    "planner/changed",
    "planner/series",
    "planner/step",
    "planner/health",
    "planner/protection",
    "planner/cloud",
    "planner/seeding",
    "planner/services",
    "planner/addresses",
    "planner/scenarios",
];
const ALL_OTHERS: &str = "*";

#[test]
fn nothing_in_plan_calls_a_layer_above() {
    assert_layers("cli/plan", PLAN);
}

/// The folders and files of `cli/src`, from the top down.
const CLI: &[&str] = &[
    "commands",
    "commands/options",
    "report",
    "formats",
    "render",
    "scenarios",
    "answer",
    "json",
    "scenarios/outcome",
    "sampling",
    "inputs",
    "cluster_exports",
    "saved_answer",
    "dashes",
    "quotes",
    "workers",
    "io",
    "clock",
    "progress",
    "notices",
    "library",
    "disk",
    "error",
    "exit",
];

#[test]
fn nothing_in_cli_calls_a_layer_above() {
    assert_layers("cli", CLI);
}

#[test]
fn nothing_in_sim_calls_a_layer_above() {
    assert_layers("sim", SIM);
}

/// `lib.rs` stands above all others and is not listed.
fn assert_layers(krate: &str, layers: &[&str]) {
    let root = workspace().join(krate).join("src");
    let mut upward = Vec::new();
    for file in sources(&root) {
        let module = module_of(&root, &file);
        if module.is_empty() || module == ["main"] {
            continue;
        }
        let here =
            layer(layers, &module).unwrap_or_else(|| panic!("{krate}: no layer has {}", file.display()));
        let text = fs::read_to_string(&file).expect("a source is text");
        for path in imports(&text, &module) {
            let Some(there) = layer(layers, &path) else {
                upward.push(format!("{}: `{}` is in no layer", file.display(), path.join("::")));
                continue;
            };
            if there < here {
                upward.push(format!("{}: {} calls up to {}", file.display(), layers[here], path.join("::")));
            }
        }
    }
    assert!(upward.is_empty(), "{krate}:\n{}", upward.join("\n"));
}

/// The layer that a module belongs to: the longest name in the list that its path begins with.
fn layer(layers: &[&str], module: &[String]) -> Option<usize> {
    (1..=module.len())
        .rev()
        .find_map(|length| {
            let name = module[..length].join("/");
            layers.iter().position(|layer| *layer == name)
        })
        .or_else(|| layers.iter().position(|layer| *layer == ALL_OTHERS))
}

fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).expect("the crate has sources") {
        let path = entry.expect("the folder can be read").path();
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            found.push(path);
        }
    }
    found.sort();
    found
}

fn module_of(root: &Path, file: &Path) -> Vec<String> {
    let path = file.strip_prefix(root).expect("it lies in the crate").with_extension("");
    let mut names: Vec<String> =
        path.iter().map(|name| name.to_str().expect("names of modules are text").to_owned()).collect();
    if names.last().is_some_and(|name| name == "mod" || name == "lib") {
        names.pop();
    }
    names
}

/// Every path into the crate that a file names, in `use` and elsewhere, apart from its unit tests and its comments.
fn imports(text: &str, module: &[String]) -> Vec<Vec<String>> {
    let code = text.split("#[cfg(test)]\nmod ").next().unwrap_or_default();
    let code: String =
        code.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n");
    let mut found = Vec::new();
    for (start, word) in code.match_indices("crate::").chain(code.match_indices("super::")) {
        let before = code[..start].chars().next_back();
        if before.is_some_and(|before| before.is_alphanumeric() || "_:$".contains(before)) {
            continue;
        }
        // A visibility uses nothing of the module that it names.
        if code[..start].ends_with("pub(in ") {
            continue;
        }
        let mut base = if word == "crate::" { Vec::new() } else { module[..module.len() - 1].to_vec() };
        let mut rest = &code[start + word.len()..];
        while let Some(after) = rest.strip_prefix("super::") {
            base.pop();
            rest = after;
        }
        for name in first_names(rest) {
            found.push(base.iter().cloned().chain(name).collect());
        }
    }
    found
}

/// The paths behind `crate::`: one, or those in braces, each as far as its own braces.
fn first_names(rest: &str) -> Vec<Vec<String>> {
    let Some(group) = rest.strip_prefix('{') else {
        let end = rest.find(|letter: char| !(letter.is_alphanumeric() || "_:".contains(letter)));
        let path = &rest[..end.unwrap_or(rest.len())];
        return vec![path.split("::").filter(|name| !name.is_empty()).map(str::to_owned).collect()];
    };
    let mut depth = 0;
    let mut names = vec![String::new()];
    for letter in group.chars() {
        match letter {
            '{' => depth += 1,
            '}' if depth == 0 => break,
            '}' => depth -= 1,
            ',' if depth == 0 => names.push(String::new()),
            _ if depth == 0 => names.last_mut().expect("there is one from the start").push(letter),
            _ => {}
        }
    }
    names.iter().map(|name| name.trim()).filter(|name| !name.is_empty()).flat_map(first_names).collect()
}

#[test]
fn an_import_is_found_however_it_is_written() {
    let module = ["engine".to_owned(), "groups".to_owned(), "drain".to_owned()];
    let text = "use crate::run;\nuse crate::{world::{self, World}, model::ids::*};\nuse super::moves;\n\
                use super::super::step::Step;\nfn f() { crate::judge::Judge::new() }\n// crate::sweep\n\
                #[cfg(test)]\nmod tests { use crate::sample; }\n";
    let found: Vec<String> = imports(text, &module).iter().map(|path| path.join("/")).collect();
    let expected =
        ["run", "world", "model/ids", "judge/Judge/new", "engine/groups/moves", "engine/step/Step"];
    assert_eq!(found, expected);
    assert_eq!(layer(SIM, &module), layer(SIM, &["engine".to_owned(), "groups".to_owned()]));
}

#[test]
fn nothing_in_answer_simulates() {
    const SIMULATIONS: [&str; 12] = [
        "simulate_chain",
        "CAUSES",
        "Trial",
        "run::run(",
        "chain::simulate",
        "Assessment::",
        "Recovery::find",
        "Recovery::of_stated",
        "find_way_back(",
        "find_recovery(",
        "commands_succeed(",
        "WaysOut::",
    ];
    for file in sources(&workspace().join("cli/src/answer")) {
        let text = fs::read_to_string(&file).expect("a source is text");
        let found = SIMULATIONS.iter().find(|name| text.replace("_CAUSES", "").contains(**name));
        assert_eq!(found, None, "{}: simulate in `cli/diagnosis`, and pass the result", file.display());
    }
}

/// The shared modules of `answer`, from the top down. Each other module is the answer of one command.
const SHARED_ANSWERS: &[&str] = &["simulation", "checkup", "broken_chains", "chains", "phrases", "model"];

#[test]
fn the_answer_of_a_command_uses_only_shared_modules() {
    let root = workspace().join("cli/src");
    let mut wrong = Vec::new();
    for file in sources(&root.join("answer")) {
        let module = module_of(&root, &file);
        let Some(own) = module.get(1) else { continue };
        let text = fs::read_to_string(&file).expect("a source is text");
        for path in imports(&text, &module).iter().filter(|path| path[0] == "answer") {
            // The types that `answer` exports are those of the model.
            let is_other_module = |used: &&String| *used != own && used.starts_with(char::is_lowercase);
            let Some(used) = path.get(1).filter(is_other_module) else { continue };
            let depth = |name: &str| SHARED_ANSWERS.iter().position(|shared| *shared == name);
            // `explain` answers about messages and about the logs that contain them.
            let is_same_command = own == "incident" && used == "message";
            if depth(used) <= depth(own) && !is_same_command {
                wrong.push(format!("{}: {}", file.display(), path.join("::")));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn no_analysis_or_answer_decides_by_the_code_of_a_rule() {
    let folders = ["cli/diagnosis/src", "cli/src/answer", "cli/text/src"].map(|name| workspace().join(name));
    for file in folders
        .iter()
        .flat_map(|folder| sources(folder))
        .filter(|file| !file.ends_with("causes/keys.rs") && !file.iter().any(|part| part == "reference"))
    {
        let text = fs::read_to_string(&file).expect("a source is text");
        let code = text.split('"').find(|part| {
            part.ends_with(char::is_numeric) && callboard_validator::rules::by_code(part).is_some()
        });
        assert_eq!(code, None, "{}: give the rule an implication, and ask for that", file.display());
    }
}
