//! `apply/1`: the JSON output of `apply` and of the change script.

use callboard_plan::file::ClusterIdentityV1;
use callboard_plan::model::PlanDocument;
use callboard_text::printable;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::exit::Exit;

/// The result of running the change script.
#[derive(Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ApplyV1")]
pub(crate) struct ApplyResultV1 {
    /// The format identifier, always `apply/1`.
    pub(crate) schema: String,
    /// The hash of the plan.
    pub(crate) plan: String,
    lineage: ClusterIdentityV1,
    /// The script's exit code: 0 done; 1 failed, or ended with a role offline; 2 started in the wrong place, or during
    /// another run; 3 another cluster or a stale plan; 3010 waiting for a manual step, or for a node that a rollback needs.
    pub(crate) exit: u32,
    pub(crate) message: String,
    /// Whether the script changed the cluster; in a preview, whether it would.
    pub(crate) changed: bool,
    /// Whether the script waits for you to install or remove an update, and to restart the node that `message` names.
    restart_required: bool,
    /// The reason given with `--override` for running the plan despite the harmful effects that its
    /// simulation found.
    #[serde(rename = "override")]
    overridden: Option<String>,
    pub(crate) differences: Vec<SettingMismatchV1>,
    pub(crate) steps: Vec<AppliedStepV1>,
    /// The T-SQL that the script asks a person to run now, in order.
    #[serde(default)]
    statements: Vec<OpenStatementV1>,
    /// The steps and conditions that the script could not read, and has to take a person's word for.
    #[serde(default)]
    unverified: Vec<String>,
    /// The faults that keep the cluster from failing over after the plan or its rollback has finished. Only a
    /// resource that is offline changes the exit code.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    problems: Vec<String>,
    /// The results, warnings and unread facts of the test that `--backend powershell` makes before the script.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) checks: Vec<String>,
    /// The reason why `--backend powershell` started the script without checking today's cluster, such as a failed
    /// collector. That takes `--unchecked`, or a change that has begun.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    cluster_not_checked: Option<String>,
    /// The number of the plan's changes that the script found made when it started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) changes_made: Option<usize>,
    /// The step that the script did not start, because of `-StopBefore`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) stopped_before: Option<usize>,
}

/// A T-SQL statement that has not had its effect yet.
#[derive(Serialize, Deserialize, JsonSchema)]
struct OpenStatementV1 {
    /// The instance to run it on, in master.
    server: String,
    statement: String,
    /// What to wait for before running it, if the script could not see that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    awaits: Option<String>,
}

/// A setting whose actual value differs from the one that the plan expects.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "DifferenceV1")]
pub(crate) struct SettingMismatchV1 {
    pub(crate) setting: String,
    pub(crate) expected: String,
    pub(crate) found: String,
}

/// The result of one step of the change script.
#[derive(Serialize, Deserialize, JsonSchema)]
pub(crate) struct AppliedStepV1 {
    id: usize,
    /// The step's result: `done`, `already`, `undone`, `failed`, `waiting` or `not-reached`.
    pub(crate) outcome: String,
    before: Vec<String>,
    pub(crate) after: Vec<String>,
    seconds: u64,
    predicted_seconds: u64,
}

impl ApplyResultV1 {
    /// Adds what an `earlier` run of the script has done in the same call.
    pub(crate) fn after(mut self, earlier: ApplyResultV1) -> ApplyResultV1 {
        self.changed |= earlier.changed;
        self.changes_made = earlier.changes_made;
        for (step, old) in self.steps.iter_mut().zip(earlier.steps).filter(|(_, old)| old.outcome == "done") {
            *step = old;
        }
        self
    }

    /// Records why today's cluster was not checked, also in the first line, which may be all that a pipeline shows.
    pub(crate) fn mark_unchecked(&mut self, why: &str, is_by_option: bool) {
        let why = printable(why);
        let end = self.message.find('\n').unwrap_or(self.message.len());
        let period = if self.message[..end].ends_with('.') { "" } else { "." };
        let option = if is_by_option { " (--unchecked)" } else { "" };
        self.message.insert_str(end, &format!("{period} Today's cluster was not checked{option}: {why}."));
        self.cluster_not_checked = Some(why.into_owned());
    }

    /// Adds the `refusal` for which the script was told to stop.
    pub(crate) fn explain_stop(&mut self, refusal: ApplyResultV1, advice: Option<String>) {
        self.differences = refusal.differences;
        if refusal.exit == u32::from(Exit::CouldNot.code()) {
            self.exit = refusal.exit;
        }
        for line in [refusal.message].into_iter().chain(advice) {
            self.message.extend(["\n", &line]);
        }
    }

    /// Creates the result of a call that changed nothing. `done` has the numbers of the steps that were already
    /// complete.
    pub(crate) fn without_changes(
        plan: &PlanDocument,
        done: &[usize],
        exit: u32,
        lines: &[String],
    ) -> ApplyResultV1 {
        ApplyResultV1 {
            schema: "apply/1".to_owned(),
            plan: plan.hash.clone(),
            lineage: plan.lineage.clone(),
            exit,
            message: lines
                .iter()
                .cloned()
                .chain(plan.safety_override_notice())
                .map(|line| printable(&line).into_owned())
                .collect::<Vec<_>>()
                .join("\n"),
            changed: false,
            restart_required: false,
            overridden: plan.gate.overridden.clone(),
            differences: Vec::new(),
            statements: Vec::new(),
            unverified: Vec::new(),
            problems: Vec::new(),
            checks: Vec::new(),
            cluster_not_checked: None,
            changes_made: None,
            stopped_before: None,
            steps: plan
                .steps
                .iter()
                .map(|step| AppliedStepV1 {
                    id: step.id,
                    outcome: if done.contains(&step.id) { "already" } else { "not-reached" }.to_owned(),
                    before: Vec::new(),
                    after: Vec::new(),
                    seconds: 0,
                    predicted_seconds: step.seconds,
                })
                .collect(),
        }
    }
}
