//! The answer of `import`: what was found, what is wrong or missing, and the next command.

use std::collections::BTreeSet;

use callboard_validator::import::{COLLECTED_ALL_FORMAT, ChainSummary, Imported};
use callboard_validator::keys::Key;

use super::model::fetch::{self, Source};
use super::{Answer, Headline, OldWeight, Priority, Unknown};
use crate::json::answer::{AnswerV1, TableV1};
use crate::json::import::ImportV1;
use crate::json::parts::{CommandV1, LabelV1, LineV1, ToneV1};
use crate::text::count_with_noun;
use crate::text::phrases::{
    display_host, join_list, quote_argument, singular_or_plural, to_sentence, truncate_chars,
};

const MAX_LISTED_FINDINGS: usize = 4;
const MAX_TABLE_ROWS: usize = 8;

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
    let sentence = match &result.estate {
        Some(estate) if imported.has_only_accounts && imported.chain.is_some() => {
            format!("Imported {} into {estate}.", describe_chain_facts(imported))
        }
        Some(estate) if imported.has_only_accounts => {
            format!("Imported {} into {estate}.", found.as_deref().unwrap_or_default())
        }
        Some(estate) => format!(
            "Imported {cluster}{} into {estate}.",
            found.as_ref().map_or(String::new(), |found| format!(" with {found}"))
        ),
        None => format!(
            "No estate was written: the files {}describe no cluster.",
            found.as_ref().map_or(String::new(), |found| format!("have {found}, but "))
        ),
    };
    let mut answer = Answer::default();
    answer.detail(OldWeight::Headline, [sentence]);
    let contents = if imported.has_only_accounts && imported.chain.is_some() {
        describe_chain_facts(imported)
    } else if imported.has_only_accounts {
        found.unwrap_or_default()
    } else {
        format!("{cluster}{}", found.map_or(String::new(), |found| format!(": {found}")))
    };
    answer.head(headline(result, &contents));
    if let Some(estate) = &result.estate {
        let others = imported.files.0.len().saturating_sub(1);
        let more =
            if others > 0 { format!(" and {}", count_with_noun(others, "more file")) } else { String::new() };
        answer.show(LineV1::verbatim(LabelV1::Wrote, format!("{estate}{more}")));
    }
    for finding in result.findings.iter().take(MAX_LISTED_FINDINGS) {
        let text = format!("{}: {}", finding.place, truncate_chars(&finding.text, 300));
        answer.detail(OldWeight::Note, [format!("Finding at {text}.")]);
        answer.show(LineV1::verbatim(LabelV1::Warning, text));
    }
    if let more @ 1.. = result.findings.len().saturating_sub(MAX_LISTED_FINDINGS) {
        let more = format!("{} (--show findings).", count_with_noun(more, "more finding"));
        answer.say_as(LabelV1::Warning, OldWeight::Note, [more]);
    }
    for remark in imported.notes.remarks.iter().take(MAX_LISTED_FINDINGS) {
        answer.note(to_sentence(&truncate_chars(remark, 300)));
    }
    if let count @ 1.. = result.not_understood.len() {
        answer.say_as(
            LabelV1::Skipped,
            OldWeight::Note,
            [format!(
                "{} in the files {} not in the estate (--show not-understood).",
                count_with_noun(count, "item"),
                singular_or_plural(count, "is", "are")
            )],
        );
    }
    add_next_steps(&mut answer, imported, result);
    answer.table = TableV1::of(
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

fn headline(result: &ImportV1, contents: &str) -> Headline {
    if result.estate.is_none() {
        Headline::new(ToneV1::Bad, "NOT IMPORTED")
    } else if result.unknown.is_empty() && result.findings.is_empty() {
        Headline::new(ToneV1::Good, "IMPORTED").saying(contents)
    } else {
        Headline::new(ToneV1::Caution, "IMPORTED, WITH GAPS").saying(contents)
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
    let hop = command("hop", estate);
    if !chain.has_calls {
        let text = "Add a [[client]] and its [[call]], or import your chain file with these files. Then";
        return answer.advise_command(Priority::Proceed, text, hop);
    }
    let collect =
        CommandV1::callboard(format!("hop {} --collector -o collect-chain.ps1", quote_argument(estate)));
    answer.advise_command(Priority::Proceed, "Follow the calls", hop);
    if !chain.unread_computers.is_empty() {
        let computers = join_list(chain.unread_computers.iter().map(|name| display_host(name)), "and");
        let subject = format!("the settings of {computers}");
        let how = "Run this script there, and import its file into the same folder";
        let fact = Unknown::from(format!("{subject}. {how}: {}", collect.text));
        answer.unknown.push(fact.read_by(Source::Command(how, collect), subject));
    }
}

fn command(name: &str, file: &str) -> CommandV1 {
    CommandV1::callboard(format!("{name} {}", quote_argument(file)))
}

fn add_next_steps(answer: &mut Answer, imported: &Imported, result: &ImportV1) {
    let Some(estate) = &result.estate else {
        let text = "Add the output of Get-ClusterNode and Get-ClusterResource, or the file that this script writes on a node";
        return answer.advise_command(Priority::Fetch, text, fetch::collector_command());
    };
    if let Some(chain) = &imported.chain {
        add_chain_steps(answer, chain, estate);
        if imported.has_only_accounts {
            return;
        }
    }
    if imported.has_only_accounts {
        answer.advise_command(Priority::Proceed, "Check the SPNs", command("validate", estate));
        return answer.advise_command(
            Priority::Look,
            "Follow the calls that it describes",
            command("hop", estate),
        );
    }
    if imported.counts[0] == 0 {
        let text = "No file names a node. Import the output of this into the same folder";
        answer.advise_command(Priority::Fetch, text, CommandV1::on_server("Get-ClusterNode | Format-List *"));
    }
    if imported.unknown.contains("windows-server") {
        answer.advise(
            "No file names the release of Windows Server. Import again with it, as in --windows-server 2019",
        );
    }
    if !answer.has_advice() {
        answer.advise_in_detail(format!("Check it: {}", command("validate", estate).text));
        // The report has the findings of `validate`, and says what they mean for a failover.
        let report =
            LineV1::next("see whether it would survive a failure").with_commands([command("report", estate)]);
        answer.propose(Priority::Proceed, report);
    }
    if let Some(scenario) = result.scenarios.last() {
        answer.advise_command(
            Priority::Look,
            "Compare a recorded failover with the simulation",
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
    let mut subject =
        join_list(exports.into_iter().map(|export| fetch::contents_for_cluster(export).to_owned()), "and");
    let keys = join_list(keys.iter().map(|key| format!("`{key}`")), "and");
    if subject.is_empty() {
        subject.clone_from(&keys);
    }
    if imported.formats.iter().any(|(_, format)| *format == COLLECTED_ALL_FORMAT) {
        let advice = "An answer that needs one of them says how to add it";
        let fact = Unknown::from(format!("{keys}, where the estate says so. {advice}"));
        return fact.read_by(Source::None, format!("{subject}, in part. {advice}"));
    }
    let advice = "Most is read by running this script on a node, with -All";
    let fact = Unknown::from(format!(
        "{keys}, where the estate says so. {advice}: {}",
        fetch::collector_command().text
    ));
    fact.read_by(Source::Collector, format!("{subject}, at least in part"))
}
