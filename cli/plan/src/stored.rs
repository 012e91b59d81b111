//! Reads a stored plan of any version, and verifies its hash and whether this version would run the same commands.
//!
//! The hash proves that the file is unchanged since its approval. Its commands are then compared with those
//! of a plan that is built and simulated again from the embedded estates. Everything else, such as texts,
//! times and checks, comes from that new plan.

use std::fmt;

use callboard_text::sha256;
use callboard_validator::document::secrets;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value as Json;

use super::document::values::has_sign_of_secret;
use crate::file::{PlanInputsV1, PowerShellCall, SqlActionV1};
use crate::model::{PlanDocument, PlanReason, SafetyChecks};

/// The reason why a file is rejected as a plan.
#[derive(Debug, Clone, Copy)]
pub enum PlanFileError {
    NotAPlan,
    NoEmbeddedEstates,
    EditedAfterPlanning,
}

/// The fields of `plan/1` that are read back from a file of any version.
#[derive(Deserialize)]
pub struct StoredPlan {
    pub hash: String,
    /// The version of callboard that wrote the plan. Missing before 0.1.2.
    pub version: Option<String>,
    pub origin: PlanInputsV1,
    pub gate: StoredSafetyGate,
    pub(super) title: String,
    interruptions: Vec<StoredInterruption>,
    warnings: Vec<Json>,
    #[serde(default)]
    pub(super) preparations: Vec<String>,
    pub(super) not_included: Vec<String>,
    pub(super) steps: Vec<StoredStep>,
}

#[derive(Deserialize)]
pub struct StoredSafetyGate {
    pub open: bool,
    objections: Vec<String>,
    /// Missing before 0.1.2.
    reasons: Option<Vec<StoredReason>>,
}

#[derive(Deserialize)]
struct StoredReason {
    kind: String,
    objects: Vec<String>,
}

impl StoredSafetyGate {
    /// Returns the reasons against a plan that its approver has not seen. Their texts change between versions, so
    /// they are compared by kind and object.
    pub fn find_unapproved<'a>(&self, planned: &'a SafetyChecks) -> Vec<&'a PlanReason> {
        let is_approved = |reason: &PlanReason| match &self.reasons {
            Some(stored) => stored.iter().any(|one| one.kind == reason.kind && one.objects == reason.objects),
            None => planned.objections.len() <= self.objections.len(),
        };
        planned.reasons().filter(|reason| !is_approved(reason)).collect()
    }
}

#[derive(Deserialize)]
struct StoredInterruption {
    of: String,
}

#[derive(Deserialize)]
pub(super) struct StoredStep {
    pub(super) title: String,
    pub(super) interruption: Option<String>,
    /// The reason why the step cannot be rolled back.
    pub(super) no_way_back: Option<String>,
    #[serde(default)]
    pub(super) point_of_no_return: bool,
    #[serde(default)]
    pub(super) stays_done: bool,
    #[serde(default)]
    pub(super) requires: Vec<StoredCondition>,
    #[serde(default)]
    pub(super) undo_requires: Vec<StoredCondition>,
    pub(super) changes: Vec<StoredChange>,
}

#[derive(Deserialize)]
pub(super) struct StoredCondition {
    pub(super) what: String,
    pub(super) is: String,
}

#[derive(Deserialize)]
pub(super) struct StoredChange {
    pub(super) what: String,
    pub(super) from: Option<String>,
    pub(super) to: Option<String>,
    read: PowerShellCall,
    #[serde(rename = "do")]
    make: Option<PowerShellCall>,
    undo: Option<PowerShellCall>,
    sensitive: bool,
    #[serde(default)]
    sql: Vec<SqlActionV1>,
    #[serde(default)]
    undo_sql: Vec<SqlActionV1>,
    pub(super) by_hand: Option<StoredInstructions>,
    pub(super) undo_by_hand: Option<StoredInstructions>,
}

/// How to make a change without the script.
#[derive(Deserialize)]
pub(super) struct StoredInstructions {
    pub(super) menu: Option<String>,
    pub(super) task: Option<String>,
    pub(super) command: Option<String>,
}

impl StoredChange {
    /// Returns true if a value may hold a password. A file marks fewer values than are hidden today.
    pub(super) fn is_secret(&self) -> bool {
        let values = || self.from.iter().chain(&self.to);
        self.sensitive
            || values().any(|value| secrets::mask(value) != *value)
            || self.read.reads_registry() && values().chain([&self.what]).any(|text| has_sign_of_secret(text))
    }

    /// Returns true for a wait, which was once a person's step and is now a condition of the next one.
    fn is_wait(&self) -> bool {
        self.read.is_confirmation() && self.what.starts_with("Wait for the replica ")
    }
}

/// A `do` or `undo` command of a plan, with the step that it belongs to.
pub struct PlanCommand<'a> {
    pub step_number: usize,
    pub step_title: &'a str,
    pub is_undo: bool,
    /// Whether the command may contain a password.
    pub may_contain_password: bool,
    pub call: &'a PowerShellCall,
    read_back_call: &'a PowerShellCall,
    sql: &'a [SqlActionV1],
}

/// The first command that differs between a stored plan and the plan that is built again from its estates.
/// `None` means that this plan has no further command.
pub struct PlanCommandMismatch<'a> {
    pub stored_command: Option<PlanCommand<'a>>,
    pub replanned_command: Option<PlanCommand<'a>>,
}

impl StoredPlan {
    pub fn parse(text: &str) -> Result<StoredPlan, PlanFileError> {
        let file: Json = serde_json::from_str(text).unwrap_or_default();
        if file["schema"] != "plan/1" {
            return Err(PlanFileError::NotAPlan);
        }
        PlanInputsV1::deserialize(&file["origin"]).map_err(|_| PlanFileError::NoEmbeddedEstates)?;
        let mut stored = StoredPlan::deserialize(&file).map_err(|_| PlanFileError::EditedAfterPlanning)?;
        stored.convert();

        // Plans before 0.1.2 have no answer hash. That is safe, because the stored answer is never used.
        let is_answer_intact = file["answer"].is_null()
            || file["answer_hash"]
                .as_str()
                .is_none_or(|hash| hash == hash_plan_summary(&file["answer"], &stored.hash));
        let is_content_intact =
            stored.hash == hash_plan(file) || Some(&stored.hash) == hash_in_file_order(text).as_ref();
        if is_answer_intact && is_content_intact {
            Ok(stored)
        } else {
            Err(PlanFileError::EditedAfterPlanning)
        }
    }

    /// Fills in what the files of earlier versions lack.
    fn convert(&mut self) {
        let Some(problems) = &mut self.origin.problems else { return };
        for problem in problems.broken_now.iter_mut().chain(&mut problems.mistakes) {
            if problem.summary.is_empty() {
                problem.summary.clone_from(&problem.text);
            }
        }
    }

    /// Names the version of callboard that wrote the file.
    pub fn writer(&self) -> &str {
        self.version.as_deref().unwrap_or("0.1.0 or 0.1.1")
    }

    /// Gives the plan that was built again from this file its hash, and the limits of its approval.
    pub fn adopt(&self, planned: PlanDocument) -> PlanDocument {
        let runs_statements =
            planned.steps.iter().flat_map(|step| &step.changes).any(|one| !one.sql.is_empty());
        PlanDocument {
            hash: self.hash.clone(),
            has_unapproved_sql: runs_statements && !self.has_statements(),
            // The record came with this trait, in the middle of 0.2.3, so the version does not tell.
            may_lack_record: self.origin.problems.is_some() && !self.origin.traits.makes_repairs,
            ..planned
        }
    }

    pub fn interrupts(&self, workload: &str) -> bool {
        self.interruptions.iter().any(|one| one.of == workload)
    }

    /// Returns true if the file has a warning of the same kind about the same objects.
    pub fn warns_of(&self, warning: &PlanReason) -> bool {
        let objects = Json::from(warning.objects.clone());
        self.warnings.iter().any(|one| one["kind"] == warning.kind && one["objects"] == objects)
    }

    /// Returns true if the manual work before or after the steps names an object.
    pub fn has_manual_work_on(&self, name: &str) -> bool {
        self.preparations.iter().chain(&self.not_included).any(|work| work.contains(name))
    }

    /// Returns true if the file lists T-SQL statements for the script to run. Earlier ones had them only as
    /// tasks of a person, so their approval does not cover `-RunSql`.
    fn has_statements(&self) -> bool {
        let mut changes = self.steps.iter().flat_map(|step| &step.changes);
        changes.any(|change| !change.sql.is_empty() || !change.undo_sql.is_empty())
    }

    /// Returns the first command in which the stored plan and a newly built plan differ. Titles, reads,
    /// waits and the grouping into steps are ignored.
    pub fn first_mismatch<'a>(&'a self, planned: &'a PlanDocument) -> Option<PlanCommandMismatch<'a>> {
        let of_stored = (1..).zip(&self.steps).flat_map(|(id, step)| {
            step.changes.iter().filter(|one| !one.is_wait()).flat_map(move |one| {
                change_commands(
                    id,
                    &step.title,
                    one.is_secret(),
                    &one.read,
                    [(&one.make, &one.sql), (&one.undo, &one.undo_sql)],
                )
            })
        });
        let of_planned = planned.steps.iter().flat_map(|step| {
            step.changes.iter().flat_map(|change| {
                change_commands(
                    step.id,
                    &step.title,
                    change.is_secret,
                    &change.read,
                    [(&change.make, &change.sql), (&change.undo, &change.undo_sql)],
                )
            })
        });
        let has_statements = self.has_statements();
        let (mut of_stored, mut of_planned) = (of_stored.fuse(), of_planned.fuse());
        loop {
            match (of_stored.next(), of_planned.next()) {
                (None, None) => return None,
                (Some(one), Some(other)) if one.approves(&other, has_statements) => {}
                (stored, planned) => {
                    return Some(PlanCommandMismatch { stored_command: stored, replanned_command: planned });
                }
            }
        }
    }
}

fn change_commands<'a>(
    step: usize,
    title: &'a str,
    sensitive: bool,
    read: &'a PowerShellCall,
    calls: [(&'a Option<PowerShellCall>, &'a Vec<SqlActionV1>); 2],
) -> impl Iterator<Item = PlanCommand<'a>> {
    [false, true].into_iter().zip(calls).filter_map(move |(is_undo, (call, sql))| {
        Some(PlanCommand {
            step_number: step,
            step_title: title,
            is_undo,
            may_contain_password: sensitive,
            call: call.as_ref()?,
            read_back_call: read,
            sql,
        })
    })
}

impl PlanCommand<'_> {
    /// Returns true if this stored command does the same as a newly planned one.
    fn approves(&self, planned: &PlanCommand<'_>, has_statements: bool) -> bool {
        let is_same_call = self.comparison_key() == planned.comparison_key();
        if has_statements {
            return is_same_call && self.statements().eq(planned.statements());
        }
        // The statement was part of a person's task, which may have been confirmed in another way.
        let task = self.call.manual_instruction().unwrap_or_default();
        let is_same_statement = matches!(
            planned.statements().collect::<Vec<_>>()[..],
            [(server, statement)] if task.contains(server) && task.ends_with(&format!(" {statement};"))
        );
        is_same_call || is_same_statement && self.is_undo == planned.is_undo
    }

    /// Returns each T-SQL statement of the command, after its server.
    fn statements(&self) -> impl Iterator<Item = (&str, &str)> {
        self.sql.iter().filter_map(|one| Some((&*one.server, one.statement.as_deref()?)))
    }

    /// Returns the key for comparing commands. A manual task is identified by the node, object or service
    /// that the script checks afterwards, because a later version may reword its text.
    fn comparison_key(&self) -> (bool, Json) {
        let mut call = to_json_value(self.call);
        if self.call.manual_instruction().is_some() {
            let read = &to_json_value(self.read_back_call)["parameters"];
            call["parameters"]["Task"] =
                ["Node", "Name", "Service"].iter().map(|key| read[key].clone()).collect();
        }
        (self.is_undo, call)
    }
}

impl PlanDocument {
    /// Computes the hash of the plan and that of its summary `answer`, which must have been built while the
    /// plan's `hash` was still empty.
    pub fn compute_hashes(&mut self, answer: &impl Serialize) {
        self.answer_hash = hash_plan_summary(&to_json_value(answer), "");
        self.hash = hash_plan(to_json_value(&self.to_file()));
    }
}

fn to_json_value(value: &impl Serialize) -> Json {
    serde_json::to_value(value).expect("a plan is JSON")
}

/// Hashes a plan without its `hash` and `answer`. Keys are sorted, so that a tool that reorders them does not
/// change the hash.
fn hash_plan(mut plan: Json) -> String {
    plan["hash"] = "".into();
    if let Some(fields) = plan.as_object_mut() {
        fields.remove("answer");
    }
    plan.sort_all_objects();
    sha256(plan.to_string().as_bytes())
}

/// Hashes a plan's summary (`answer`) without the plan hash, which it quotes, and without its advice and its
/// parts, which contain the file name.
fn hash_plan_summary(answer: &Json, plan_hash: &str) -> String {
    let mut answer = answer.clone();
    if let Some(fields) = answer.as_object_mut() {
        fields.remove("to_do");
        fields.remove("advice");
        fields.remove("parts");
    }
    answer.sort_all_objects();
    sha256(answer.to_string().replace(plan_hash, "").as_bytes())
}

/// Hashes a plan as versions before 0.1.2 did, with the keys in file order.
fn hash_in_file_order(text: &str) -> Option<String> {
    let mut plan: OrderedJsonObject = serde_json::from_str(text).ok()?;
    plan.0.retain(|(key, _)| key != "answer");
    plan.0.iter_mut().find(|(key, _)| key == "hash")?.1 = OrderedJson::Scalar("".into());
    Some(sha256(&serde_json::to_vec(&plan).ok()?))
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum OrderedJson {
    Object(OrderedJsonObject),
    Array(Vec<OrderedJson>),
    Scalar(Json),
}

#[derive(Default)]
struct OrderedJsonObject(Vec<(String, OrderedJson)>);

impl Serialize for OrderedJsonObject {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

impl<'de> Deserialize<'de> for OrderedJsonObject {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(OrderedJsonObject::default())
    }
}

impl<'de> Visitor<'de> for OrderedJsonObject {
    type Value = OrderedJsonObject;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some(entry) = map.next_entry()? {
            self.0.push(entry);
        }
        Ok(self)
    }
}
