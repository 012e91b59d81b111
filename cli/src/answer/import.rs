//! The answer of `import`: what was found, what is wrong or missing, and the next command.

use callboard_validator::import::{COLLECTED_ALL_FORMAT, ChainSummary, Imported};

use super::Answer;
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::import::ImportV1;
use crate::text::count_with_noun;
use crate::text::phrases::{
    display_host, join_list, quote_argument, singular_or_plural, to_sentence, truncate_chars,
};

const MAX_LISTED_FINDINGS: usize = 4;
const MAX_TABLE_ROWS: usize = 8;
const COLLECTOR_COMMAND: &str = "callboard import --collector -o collect.ps1";

pub(crate) fn import_answer(imported: &Imported, result: &ImportV1) -> AnswerV1 {
    let [nodes, groups, resources, accounts] = imported.counts;
    // The report and Failover Cluster Manager count roles in the same way.
    let counts = [nodes, groups - imported.built_in_groups, resources, accounts];
    let counts = counts.iter().zip(["node", "role", "resource", "account"]).filter(|(count, _)| **count > 0);
    let found = Some(join_list(counts.map(|(count, what)| count_with_noun(*count, what)), "and"))
        .filter(|found| !found.is_empty());
    let cluster = imported
        .cluster
        .as_ref()
        .map_or("a cluster".to_owned(), |name| format!("cluster {}", display_host(name)));
    let mut answer = Answer::new(match &result.estate {
        Some(estate) if imported.has_only_accounts && imported.chain.is_some() => {
            format!("Imported {} into {estate}.", describe_chain_facts(imported))
        }
        Some(estate) if imported.has_only_accounts => {
            format!("Imported {} into {estate}.", found.unwrap_or_default())
        }
        Some(estate) => format!(
            "Imported {cluster}{} into {estate}.",
            found.map_or(String::new(), |found| format!(" with {found}"))
        ),
        None => format!(
            "No estate was written: the files {}describe no cluster.",
            found.map_or(String::new(), |found| format!("have {found}, but "))
        ),
    });
    for finding in result.findings.iter().take(MAX_LISTED_FINDINGS) {
        answer.note(format!("Finding at {}: {}.", finding.place, truncate_chars(&finding.text, 300)));
    }
    if let more @ 1.. = result.findings.len().saturating_sub(MAX_LISTED_FINDINGS) {
        answer.note(format!("{} (--show findings).", count_with_noun(more, "more finding")));
    }
    for remark in imported.notes.remarks.iter().take(MAX_LISTED_FINDINGS) {
        answer.note(to_sentence(&truncate_chars(remark, 300)));
    }
    if let count @ 1.. = result.not_understood.len() {
        answer.note(format!(
            "{} in the files {} not in the estate (--show not-understood).",
            count_with_noun(count, "item"),
            singular_or_plural(count, "is", "are")
        ));
    }
    add_next_steps(&mut answer, imported, result);
    answer.table = TableV1::of(
        &["FILE", "READ AS"],
        result.files.iter().map(|file| vec![file.place.clone(), file.text.clone()]).collect(),
        MAX_TABLE_ROWS,
    );
    "Only files were read; your cluster was not touched.".clone_into(&mut answer.basis);
    answer.finish()
}

fn describe_chain_facts(imported: &Imported) -> String {
    let (accounts, settings) =
        imported.chain.as_ref().map_or((0, 0), |chain| (chain.accounts, chain.settings));
    let counts = [(accounts + imported.counts[3], "account"), (settings, "setting")];
    let found = join_list(
        counts.iter().filter(|(count, _)| *count > 0).map(|(count, what)| count_with_noun(*count, what)),
        "and",
    );
    if found.is_empty() { "no new fact".to_owned() } else { found }
}

fn add_chain_steps(answer: &mut Answer, chain: &ChainSummary, estate: &str) {
    let estate = quote_argument(estate);
    if !chain.has_calls {
        return answer.advise(format!(
            "Add a [[client]] and its [[call]], or import your chain file with these files. Then: callboard hop {estate}"
        ));
    }
    answer.advise(format!("Follow the calls: callboard hop {estate}"));
    if !chain.unread_computers.is_empty() {
        answer.lacks(format!(
            "the settings of {}. Run this script there, and import its file into the same folder: callboard hop {estate} --collector -o collect-chain.ps1",
            join_list(chain.unread_computers.iter().map(|name| display_host(name)), "and")
        ));
    }
}

fn add_next_steps(answer: &mut Answer, imported: &Imported, result: &ImportV1) {
    let Some(estate) = &result.estate else {
        return answer.advise(format!("Add the output of Get-ClusterNode and Get-ClusterResource, or the file that this script writes on a node: {COLLECTOR_COMMAND}"));
    };
    if let Some(chain) = &imported.chain {
        add_chain_steps(answer, chain, estate);
        if imported.has_only_accounts {
            return;
        }
    }
    if imported.has_only_accounts {
        answer.advise(format!("Check the SPNs: callboard validate {}", quote_argument(estate)));
        return answer
            .advise(format!("Follow the calls that it describes: callboard hop {}", quote_argument(estate)));
    }
    if imported.counts[0] == 0 {
        answer.advise("No file names a node. Import the output of this into the same folder: Get-ClusterNode | Format-List *");
    }
    if imported.unknown.contains("windows-server") {
        answer.advise(
            "No file names the release of Windows Server. Import again with it, as in --windows-server 2019",
        );
    }
    if !answer.has_advice() {
        answer.advise(format!("Check it: callboard validate {}", quote_argument(estate)));
    }
    answer.advise_all(result.scenarios.last().map(|scenario| {
        format!("Compare a recorded failover with the simulation: callboard run {}", quote_argument(scenario))
    }));
    if !result.unknown.is_empty() {
        let advice = match imported.formats.iter().any(|(_, format)| *format == COLLECTED_ALL_FORMAT) {
            true => "An answer that needs one of them says how to add it".to_owned(),
            false => format!("Most is read by running this script on a node, with -All: {COLLECTOR_COMMAND}"),
        };
        answer.lacks(format!(
            "{}, where the estate says so. {advice}",
            join_list(result.unknown.iter().map(|key| format!("`{key}`")), "and")
        ));
    }
}
