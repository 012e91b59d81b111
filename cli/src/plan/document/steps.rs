//! The steps of `plan/1`.

use std::collections::BTreeMap;

use callboard_sim::model::time::Millis;
use callboard_validator::change::{Kind, ReplicaOperation, Setting, Value};
use callboard_validator::finding::Severity;

use super::{all_of, facts, reasons, seconds, sources};
use crate::json::plan::{ByHandV1, Call, ChangeV1, OriginV1, SideEffectV1, StepV1};
use crate::plan::commands::{self, Transition, by_hand};
use crate::plan::planner::conditions::Condition;
use crate::plan::planner::failures::{Failure, Way};
use crate::plan::planner::step::{Change, Tie, holder_of, time_between};
use crate::plan::planner::{Plan, RehearsedStep};
use crate::text::phrases::{agree, duration};

impl ChangeV1 {
    pub(crate) fn line(&self) -> String {
        match (&self.from, &self.to) {
            _ if self.sensitive => format!("{}: not shown", self.what),
            (Some(from), Some(to)) => format!("{}: {from} -> {to}", self.what),
            (Some(from), None) => format!("{}: {from}, which the undo sets again", self.what),
            (None, to) => format!("{}: {}", self.what, to.as_deref().unwrap_or_default()),
        }
    }
}

pub(super) fn of(plan: &Plan, origin: &OriginV1) -> Vec<StepV1> {
    (1..).zip(&plan.steps).map(|(id, rehearsed)| step(id, rehearsed, plan, origin)).collect()
}

fn forward(change: &Change) -> Transition<'_> {
    Transition {
        setting: &change.setting,
        from: &change.from,
        to: &change.to,
        before: &change.before,
        then: &change.after,
        is_undo: false,
    }
}

fn step(
    id: usize,
    RehearsedStep { step, checks, failures, conditions }: &RehearsedStep,
    plan: &Plan,
    origin: &OriginV1,
) -> StepV1 {
    let changes: Vec<ChangeV1> =
        step.changes.iter().map(|one| change(one, step.is_simulated, plan, origin)).collect();
    let by_person = |call: fn(&ChangeV1) -> &Option<Call>| {
        changes.iter().flat_map(call).any(|call| call.task().is_some())
    };
    let main = step.changes.iter().rfind(|change| change.tie == Tie::None).unwrap_or(step.last());
    let during = || plan.outages.iter().filter_map(|outage| Some((outage, *outage.steps.get(&id)?)));
    let interrupted: BTreeMap<String, Millis> =
        during().map(|(outage, time)| (outage.name.clone(), time)).collect();
    let mut offline = plan.workloads.offline(step.after());
    if offline.is_empty() {
        offline = plan.workloads.all_offline(step.after());
    }
    let is_all_simulated = plan.steps[..id].iter().all(|earlier| earlier.step.is_simulated);
    let mut sources: Vec<_> =
        step.changes.iter().filter(|one| one.tie == Tie::None).flat_map(sources::of).collect();
    sources.dedup();
    let no_way_back = match step.changes.iter().any(|change| is_unread(change, plan)) {
        true => Some("the old value was not read".to_owned()),
        false => failures.undo.as_ref().err().map(ToString::to_string),
    };
    let undone = failures
        .undo
        .iter()
        .filter(|_| no_way_back.is_none())
        .map(|interrupted| format!("The undo leads back, and interrupts {}.", with_times(interrupted)));
    let errors = checks.findings.iter().filter(|finding| finding.severity == Severity::Error);
    let facts = |all: &[Condition]| all.iter().map(|one| facts::of(one, plan, origin)).collect();
    let [held, votes, needed] = checks.votes;
    StepV1 {
        id,
        title: step.title.clone(),
        phase: None,
        documented: Vec::new(),
        who: if by_person(|change| &change.make) { "person" } else { "script" },
        simulated: step.is_simulated,
        sources,
        run_on: match (&main.setting, holder_of(&main.setting), main.role()) {
            (Setting::Node(_) | Setting::Property(..) | Setting::Name { .. }, ..) => "any-node".to_owned(),
            (_, (Kind::Node, node), _) => format!("node:{node}"),
            (
                Setting::Folder(..) | Setting::File(..) | Setting::Rights { .. } | Setting::Files { .. },
                _,
                Some(role),
            ) => {
                format!("owner-of:{role}")
            }
            _ => "any-node".to_owned(),
        },
        seconds: seconds(time_between(step.before(), step.after())),
        interruption: match (step.is_simulated, interrupted.is_empty()) {
            (true, _) => with_times(&interrupted),
            (false, true) => "not simulated".to_owned(),
            (false, false) => format!("{}; the rest is not simulated", with_times(&interrupted)),
        },
        interrupts: interrupted.into_keys().collect(),
        undo: if no_way_back.is_some() {
            "no way back".to_owned()
        } else {
            format!(
                "{}{}",
                undo_in_short(main, step.changes.len()),
                if by_person(|change| &change.undo) { ", by hand" } else { "" }
            )
        },
        now: format!(
            "{}{} The cluster has {held} of {votes} votes, and needs {needed}.",
            if offline.is_empty() && !is_all_simulated {
                "What is interrupted was not simulated.".to_owned()
            } else if offline.is_empty() {
                "Nothing is interrupted.".to_owned()
            } else {
                format!("{} {} offline.", all_of(offline.iter().cloned()), agree(offline.len(), "is", "are"))
            },
            step.after()
                .description()
                .names(Kind::Node)
                .into_iter()
                .filter(|node| step.after().read(&Setting::Node(node.clone())) == Value::PAUSED)
                .flat_map(|node| [" ".to_owned(), node, " is paused.".to_owned()])
                .collect::<String>()
        ),
        risk: by_hand::risk(&forward(
            step.changes
                .iter()
                .rfind(|change| matches!(change.setting, Setting::Rights { .. }))
                .unwrap_or(main),
        )),
        checks: errors
            .map(|finding| format!("Error {}: {}.", finding.code, finding.message))
            .chain(checks.broken_promises.iter().map(|promise| format!("A promise is not kept: {promise}.")))
            .chain(checks.refusals.iter().map(|refusal| format!("{refusal}.")))
            .collect(),
        failures: match step.is_simulated {
            true => failures.each.iter().map(failure).chain(undone).collect(),
            false => vec!["The step, its failures and its undo are not simulated.".to_owned()],
        },
        no_way_back,
        requires: facts(&conditions.before),
        undo_requires: facts(&conditions.before_undo),
        results: facts(&conditions.after),
        changes,
    }
}

fn is_unread(change: &Change, plan: &Plan) -> bool {
    plan.gate.unread.iter().any(|unread| unread.identity() == change.setting.identity())
}

fn with_times(interrupted: &BTreeMap<String, Millis>) -> String {
    if interrupted.is_empty() {
        return "nothing".to_owned();
    }
    all_of(interrupted.iter().map(|(name, time)| format!("{name} ({})", duration(*time))))
}

fn failure(failure: &Failure) -> String {
    let mut results = Vec::new();
    if !failure.interrupted.is_empty() {
        results.push(format!("it interrupts {}", with_times(&failure.interrupted)));
    }
    if !failure.offline_anyway.is_empty() {
        results.push(format!(
            "it leaves {} offline, as it would today",
            all_of(failure.offline_anyway.iter().cloned())
        ));
    }
    if !failure.offline.is_empty() {
        results.push(format!(
            "it leaves {} offline{}",
            all_of(failure.offline.iter().cloned()),
            match failure.way {
                Some(Way::Start) => " until you bring it online, if need be on another node",
                Some(Way::On) => " until you do the remaining steps that can be done",
                Some(Way::Back) => " until you undo the steps that can be undone, and bring it online",
                Some(Way::Failover) => " until you fail it over in SQL Server",
                Some(Way::ForcedFailover) => " until the node is back; a forced failover can lose data",
                None => ", and no way on or back helps",
            }
        ));
    }
    format!(
        "If {}, {}.",
        reasons::mishap(&failure.mishap),
        if results.is_empty() { "nothing is interrupted".to_owned() } else { results.join("; ") }
    )
}

fn undo_in_short(change: &Change, count: usize) -> String {
    match (&change.setting, &change.from, &change.to) {
        (Setting::Property(..), ..) if count > 1 => "the old values",
        (Setting::Property(_, property), ..) if property.may_hold_password() => "the old value",
        (Setting::Node(_), Value::None, _) => "evict it",
        (Setting::Instance { .. }, ..) => "Setup again",
        (Setting::Files { .. }, ..) => "move them back",
        (Setting::Replica(work), ..) => match &work.operation {
            ReplicaOperation::SetMode { from, .. } => return format!("back to {}", from.key_and_value().1),
            ReplicaOperation::Synchronize(_) => "only a confirmation",
            ReplicaOperation::SetKey { .. } => "the old value",
            ReplicaOperation::Add(_) => "remove it",
            ReplicaOperation::Remove(_) => "add it again",
        },
        (Setting::FilePaths(_), ..) => "the old paths",
        (Setting::Folder(..), Value::None, _) => "delete it if it is empty",
        (_, Value::None, _) => "remove it",
        (.., Value::None) => "add it again",
        (Setting::State(_) | Setting::Service { .. }, _, to) => {
            if [Value::ONLINE, Value::RUNNING].contains(to) { "stop it" } else { "start it" }
        }
        (Setting::Resource(_), ..) => "move it back",
        (Setting::File(..), ..) => "the old content",
        (Setting::RegistryValue { .. } | Setting::Other { .. }, ..) => "the old value",
        (_, from, _) => return format!("back to {from}"),
    }
    .to_owned()
}

fn change(change: &Change, is_simulated: bool, plan: &Plan, origin: &OriginV1) -> ChangeV1 {
    let setting = &change.setting;
    let is_read = |setting: &Setting| !commands::needs_confirmation(setting, plan);
    let (from, to) = match is_read(setting) {
        true if is_unread(change, plan) => (&Value::Unknown, &change.to),
        true => (&change.from, &change.to),
        false => (&Value::None, &Value::DONE),
    };
    let commands = |transition: Transition<'_>| {
        let mut call = commands::writing(&transition, plan, origin);
        let command = call.task().is_none().then(|| by_hand::writing(&transition));
        if !is_simulated && command.is_some() {
            let Transition { from, to, .. } = transition;
            call = commands::by_person(&format!(
                "Find out what this interrupts, then do it: {setting}, from {from} to {to}."
            ));
        }
        let task = call.task().map(str::to_owned);
        (call, ByHandV1 { menu: by_hand::menu(&transition), command, task })
    };
    let back = Transition {
        setting,
        from: &change.to,
        to: &change.from,
        before: &change.after,
        then: &change.before,
        is_undo: true,
    };
    let (make, by_hand) = (change.tie != Tie::Removal).then(|| commands(forward(change))).unzip();
    let (undo, undo_by_hand) =
        (change.tie != Tie::Creation && *from != Value::Unknown).then(|| commands(back)).unzip();
    ChangeV1 {
        what: setting.to_string(),
        from: (change.tie != Tie::Creation).then(|| from.to_string()),
        to: (change.tie != Tie::Removal).then(|| to.to_string()),
        read: commands::reading(setting, plan, origin),
        also: change
            .side_effects
            .iter()
            .filter(|(other, ..)| is_read(other))
            .map(|(other, from, to)| SideEffectV1 {
                what: other.to_string(),
                from: from.to_string(),
                to: to.to_string(),
            })
            .collect(),
        sensitive: matches!(setting, Setting::Property(_, property) if property.may_hold_password()),
        make,
        undo,
        by_hand,
        undo_by_hand,
    }
}
