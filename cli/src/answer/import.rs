//! The answer of `import`: what was found, what is wrong or missing, and the next command.

use std::collections::BTreeSet;

use callboard_text::count_with_noun;
use callboard_text::phrases::{display_host, join_list, quote_argument, singular_or_plural, truncate_chars};
use callboard_validator::import::{COLLECTED_ALL_FORMAT, ChainSummary, Imported};
use callboard_validator::keys::Key;

use super::model::fetch::{self, Source};
use super::{Answer, FinishedAnswer, Headline, Priority, Statement, Table, Unknown};
use crate::cluster_exports::failures::is_refused;
use crate::json::import::ImportV1;
use crate::json::parts::{CommandV1, LabelV1, ToneV1};

const MAX_LISTED_FINDINGS: usize = 4;
const MAX_TABLE_ROWS: usize = 8;

pub(crate) fn import_answer(imported: &Imported, result: &ImportV1) -> FinishedAnswer {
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
    let contents = if result.estate.is_none() {
        format!(
            "the files {}describe no cluster",
            found.map_or(String::new(), |found| format!("have {found}, but "))
        )
    } else if imported.has_only_accounts && imported.chain.is_some() {
        describe_chain_facts(imported)
    } else if imported.has_only_accounts {
        found.unwrap_or_default()
    } else {
        format!("{cluster}{}", found.map_or(String::new(), |found| format!(": {found}")))
    };
    let mut answer = Answer::new(headline(result).saying(contents));
    if let Some(estate) = &result.estate {
        let others = imported.files.0.len().saturating_sub(1);
        let more =
            if others > 0 { format!(" and {}", count_with_noun(others, "more file")) } else { String::new() };
        answer.add(Statement::verbatim(LabelV1::Wrote, format!("{estate}{more}")));
    }
    for finding in result.findings.iter().take(MAX_LISTED_FINDINGS) {
        let text = format!("{}: {}", finding.place, truncate_chars(&finding.text, 300));
        answer.add(Statement::verbatim(LabelV1::Warning, text));
    }
    if let more @ 1.. = result.findings.len().saturating_sub(MAX_LISTED_FINDINGS) {
        answer.state(
            LabelV1::Warning,
            [format!("{} (--show findings)", count_with_noun(more, "more finding"))],
        );
    }
    let remarks = imported
        .notes
        .remarks
        .iter()
        .map(|remark| vec![Statement::verbatim(LabelV1::Note, truncate_chars(remark, 300))]);
    answer.add_first(MAX_LISTED_FINDINGS, remarks.collect());
    if let count @ 1.. = result.not_understood.len() {
        let items = count_with_noun(count, "item");
        let were = singular_or_plural(count, "was", "were");
        answer.state(
            LabelV1::Skipped,
            [format!("{items} in the files {were} not imported (--show not-understood)")],
        );
    }
    add_next_steps(&mut answer, imported, result);
    answer.table = Table::of(
        &["FILE", "READ AS"],
        result.files.iter().map(|file| vec![file.place.clone(), file.text.clone()]).collect(),
        MAX_TABLE_ROWS,
    );
    // If all went well, nobody needs to know how each file was read.
    if result.estate.is_some() && imported.is_recognized {
        answer.tables = Some(Vec::new());
    }
    "Only files were read; your cluster was not touched.".clone_into(&mut answer.basis);
    answer.finish()
}

fn headline(result: &ImportV1) -> Headline {
    if result.estate.is_none() {
        Headline::new(ToneV1::Bad, "NOT IMPORTED")
    } else if result.unknown.is_empty() && result.findings.is_empty() {
        Headline::new(ToneV1::Good, "IMPORTED")
    } else {
        Headline::new(ToneV1::Caution, "IMPORTED, WITH GAPS")
    }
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
    const MAX_FAILED_CHECKS: usize = 3;
    answer.state_first(MAX_FAILED_CHECKS, LabelV1::Warning, chain.failed_checks.clone());
    let hop = command("hop", estate);
    if !chain.has_calls {
        let text = "add a [[client]] and its [[call]], or import your chain file with these files; then run";
        return advise(answer, Priority::Proceed, text, hop);
    }
    let collect =
        CommandV1::callboard(format!("hop {} --collector -o collect-chain.ps1", quote_argument(estate)));
    advise(answer, Priority::Proceed, "follow the calls", hop);
    if !chain.unread_computers.is_empty() {
        let computers = join_list(chain.unread_computers.iter().map(|name| display_host(name)), "and");
        let subject = format!("the settings of {computers}");
        let how = "run this script there, and import its file into the same folder";
        answer.unknown.push(Unknown::new(subject, Source::Command(how, collect)));
    }
}

fn advise(answer: &mut Answer, priority: Priority, clause: &str, command: CommandV1) {
    answer.add(Statement::to_do(clause).with_commands([command]).claiming_next(priority));
}

fn command(name: &str, file: &str) -> CommandV1 {
    CommandV1::callboard(format!("{name} {}", quote_argument(file)))
}

fn add_next_steps(answer: &mut Answer, imported: &Imported, result: &ImportV1) {
    let Some(estate) = &result.estate else {
        if is_refused(imported) || imported.notes.denials.iter().any(|denial| denial.error.is_some()) {
            let step =
                Statement::to_do("correct what stopped the query, then run it again and import its result");
            answer.add(step.claiming_next(Priority::Fetch));
            return;
        }
        let text = "add the output of Get-ClusterNode and Get-ClusterResource, or the file that this script writes on a node";
        return advise(answer, Priority::Fetch, text, fetch::collector_command());
    };
    if let Some(chain) = &imported.chain {
        add_chain_steps(answer, chain, estate);
        if imported.has_only_accounts {
            return;
        }
    }
    if imported.has_only_accounts {
        advise(answer, Priority::Proceed, "check the SPNs", command("validate", estate));
        return advise(answer, Priority::Look, "follow the calls that it describes", command("hop", estate));
    }
    if imported.counts[0] == 0 {
        let text = "no file names a node; import the output of this into the same folder";
        advise(answer, Priority::Fetch, text, CommandV1::on_server("Get-ClusterNode | Format-List *"));
    }
    if imported.unknown.contains("windows-server") {
        let clause =
            "no file names the version of Windows Server; import again with it, as in --windows-server 2019";
        answer.add(Statement::to_do(clause));
    }
    if !answer.has_advice() {
        // The report has the findings of `validate`, and says what they mean for a failover.
        advise(
            answer,
            Priority::Proceed,
            "see whether it would survive a failure",
            command("report", estate),
        );
    }
    if let Some(scenario) = result.scenarios.last() {
        advise(
            answer,
            Priority::Look,
            "compare a recorded failover with the simulation",
            command("run", scenario),
        );
    }
    if !result.unknown.is_empty() {
        answer.unknown.push(describe_gaps(imported, &result.unknown));
    }
}

fn describe_gaps(imported: &Imported, keys: &[String]) -> Unknown {
    let is_named = |key: &&Key| keys.iter().any(|name| name == key.name());
    let exports: BTreeSet<_> =
        Key::ALL.iter().filter(is_named).filter_map(|key| key.row().export_source).collect();
    let is_long = exports.len() > 3;
    let mut subject =
        join_list(exports.into_iter().map(|export| fetch::contents_for_cluster(export).to_owned()), "and");
    let keys = join_list(keys.iter().map(|key| format!("`{key}`")), "and");
    if subject.is_empty() {
        subject.clone_from(&keys);
    }
    if imported.formats.iter().any(|(_, format)| *format == COLLECTED_ALL_FORMAT) {
        let phrase = format!("{subject}, in part; an answer that needs one of them says how to add it");
        return Unknown::new(phrase, Source::None).with_detail(keys);
    }
    let unknown = Unknown::new(format!("{subject}, at least in part"), Source::Collector).with_detail(keys);
    if is_long { unknown.summarized_as("the settings that only the collector reads") } else { unknown }
}
