//! The answer of `what-if`.

use std::collections::BTreeSet;

use callboard_sim::chain::{Chain, ChainOutcome};
use callboard_sim::impact::Aftermath;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::verb::{Action, Settable};
use callboard_validator::finding::Report;
use callboard_validator::words::names::same_name;

use super::flaws;
pub(crate) use super::impact::Harm;
use super::impact::Simulated;
use super::wording::nodes;
use crate::output::answer::{AnswerV1, Verdict};
use crate::text::phrases::{argument, name};

pub(crate) fn of(
    path: &str,
    chain: &Chain,
    played: &ChainOutcome,
    aftermath: &Aftermath,
    report: &Report,
) -> (AnswerV1, Harm) {
    let scenario = &chain.scenario;
    let script = chain.script(&played.starts);
    let steps = script.iter().map(|step| (step.at, &step.action)).collect();
    let simulated = Simulated {
        path,
        scenario,
        steps,
        before: &played.before,
        run: &played.run,
        aftermath,
        findings: &report.findings,
    };
    let (mut answer, harm) = simulated.answer();
    let gone = played.before.working_members().difference(played.run.last.working_members());
    if answer.verdict == Some(Verdict::Yes) {
        answer.sentences.push(
            "One more failure of a node or the witness would cost no more roles than it does today."
                .to_owned(),
        );
    }
    if answer.to_do.is_empty() && !gone.is_empty() {
        let more = if harm.unknown || simulated.is_helped() { "" } else { " The roles need no help." };
        answer.to_do.push(format!("Bring {} back.{more}", nodes(&scenario.estate, gone)));
    }
    let estate = &scenario.estate;
    let hit: BTreeSet<_> =
        played.run.outages.iter().map(|outage| estate.resources[outage.resource].group).collect();
    flaws::add_errors(&mut answer, path, estate, &report.findings, &|role| hit.contains(&role));
    answer.sentences.extend(script.iter().find_map(|step| which_is_meant(estate, &step.action)));
    (answer, harm)
}

/// Of an order that fits both a role and the resource of the same name.
fn which_is_meant(estate: &Estate, action: &Action) -> Option<String> {
    let role = match action {
        Action::OnlineGroup(role) | Action::OfflineGroup(role) => *role,
        Action::Set(setting) => match setting.of {
            Settable::Group(role) if setting.property == "persistent-state" => role,
            _ => return None,
        },
        _ => return None,
    };
    let called = &estate.groups[role].name;
    estate.resources.iter().any(|one| same_name(&one.name, called)).then(|| {
        format!(
            "{} means the role here. For the resource of that name, write {}",
            name(called),
            argument(&format!("resource:{called}"))
        )
    })
}
