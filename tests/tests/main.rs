//! One program for the suites: each links the whole product, and one link is quicker than forty. `limits.rs` stands
//! apart because it counts allocations, `installed.rs` because it works in another folder.

mod answers;
mod artefacts;
mod assumption_laws;
mod availability_answers;
mod availability_groups;
mod bad_input;
mod change_script;
mod clauses;
mod compare;
mod coverage;
mod crossing_orders;
mod delegation;
mod delegation_laws;
mod diff;
mod diff_settings;
mod end_states;
mod events;
mod expectations;
mod explain;
mod explain_answers;
mod explain_estate;
mod fidelity;
mod files_kept;
mod files_read;
mod finding_texts;
mod format_page;
mod formats;
mod fuzzed;
mod harm;
mod hop_estate;
mod hop_programs;
mod hop_verify;
mod import;
mod import_replicas;
mod key_laws;
mod key_table;
mod laws;
mod layers;
mod lessons;
mod letter_case;
mod library;
mod library_page;
mod lives_within_sweeps;
mod lost_work;
mod membership_laws;
mod memory;
mod observed;
mod oracle;
mod ordinary_clusters;
mod outcomes;
mod outputs;
mod peers;
mod placement;
mod plain_english;
mod plan;
mod plan_laws;
mod plan_procedures;
mod plan_replicas;
mod predicted_harm;
mod printed_commands;
mod promises;
mod redact;
mod redact_laws;
mod replay;
mod rule_pages;
mod sample;
mod sarif;
mod saved_files;
mod seed;
mod selection;
mod serve;
mod settings;
mod severities;
mod sick_clusters;
mod side_by_side;
mod sites;
mod stated_states;
mod suggestions;
mod sweep;
mod sweep_laws;
mod texts;
mod too_much;
mod transcripts;
mod verdict_laws;
mod versions;
mod what_if;
mod words;

/// Cargo looks for no suites here, so that one that is not named above would never run.
#[test]
fn every_suite_is_part_of_the_program() {
    let listed = include_str!("main.rs");
    let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    for entry in std::fs::read_dir(folder).expect("the folder of this file") {
        let name = entry.expect("it can be listed").file_name().into_string().expect("names are ASCII");
        let Some(suite) =
            name.strip_suffix(".rs").filter(|suite| !["main", "limits", "installed"].contains(suite))
        else {
            continue;
        };
        assert!(listed.contains(&format!("\nmod {suite};\n")), "{name} is no module of main.rs");
    }
}

/// That of the program: the laws spend their time where it does.
#[cfg(unix)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
