//! A plan in a file: its hash, and whether this version would run the same commands.
//!
//! The hash shows that the file is as it was approved. Its commands are then compared with those of a new rehearsal of the
//! estates that it carries. Everything else, such as sentences, times and checks, comes from that rehearsal.

use std::fmt;

use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value as Json;

use crate::json::answer::AnswerV1;
use crate::json::plan::{Call, OriginV1, PlanV1};
use crate::text::sha256;

/// Why a file is not accepted as a plan.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Defect {
    NotAPlan,
    NoEstates,
    Edited,
}

/// The parts of `plan/1` that every version reads.
#[derive(Deserialize)]
pub(crate) struct StoredPlan {
    pub(crate) hash: String,
    /// Missing before 0.1.2.
    pub(crate) version: Option<String>,
    pub(crate) origin: OriginV1,
    pub(crate) gate: StoredGate,
    pub(crate) interruptions: Vec<StoredInterruption>,
    steps: Vec<StoredStep>,
}

#[derive(Deserialize)]
pub(crate) struct StoredGate {
    pub(crate) open: bool,
    pub(crate) objections: Vec<String>,
}

#[derive(Deserialize)]
pub(crate) struct StoredInterruption {
    pub(crate) of: String,
}

#[derive(Deserialize)]
struct StoredStep {
    title: String,
    changes: Vec<StoredChange>,
}

#[derive(Deserialize)]
struct StoredChange {
    read: Call,
    #[serde(rename = "do")]
    make: Option<Call>,
    undo: Option<Call>,
    sensitive: bool,
}

/// A `do` or an `undo`, with its place in a plan.
pub(crate) struct Command<'a> {
    pub(crate) step: usize,
    pub(crate) title: &'a str,
    pub(crate) is_undo: bool,
    /// The call may hold a password.
    pub(crate) sensitive: bool,
    pub(crate) call: &'a Call,
    read: &'a Call,
}

/// The first command in which two plans differ. One of them may have ended.
pub(crate) struct Deviation<'a> {
    pub(crate) stored: Option<Command<'a>>,
    pub(crate) planned: Option<Command<'a>>,
}

impl StoredPlan {
    pub(crate) fn parse(text: &str) -> Result<StoredPlan, Defect> {
        let file: Json = serde_json::from_str(text).unwrap_or_default();
        if file["schema"] != "plan/1" {
            return Err(Defect::NotAPlan);
        }
        OriginV1::deserialize(&file["origin"]).map_err(|_| Defect::NoEstates)?;
        let stored = StoredPlan::deserialize(&file).map_err(|_| Defect::Edited)?;
        // Plans before 0.1.2 have no hash of their answer. Nothing is read from it.
        let answer_fits = file["answer"].is_null()
            || file["answer_hash"]
                .as_str()
                .is_none_or(|hash| hash == answer_hash(&file["answer"], &stored.hash));
        let content_fits =
            stored.hash == hash(file) || Some(&stored.hash) == hash_in_file_order(text).as_ref();
        if answer_fits && content_fits { Ok(stored) } else { Err(Defect::Edited) }
    }

    /// Compares the commands in their order. Titles, and how commands are grouped into steps, do not count.
    pub(crate) fn deviation<'a>(&'a self, planned: &'a PlanV1) -> Option<Deviation<'a>> {
        let of_stored = (1..).zip(&self.steps).flat_map(|(id, step)| {
            step.changes.iter().flat_map(move |one| {
                commands(id, &step.title, one.sensitive, &one.read, [&one.make, &one.undo])
            })
        });
        let of_planned = planned.steps.iter().flat_map(|step| {
            step.changes.iter().flat_map(|one| {
                commands(step.id, &step.title, one.sensitive, &one.read, [&one.make, &one.undo])
            })
        });
        let (mut of_stored, mut of_planned) = (of_stored.fuse(), of_planned.fuse());
        loop {
            match (of_stored.next(), of_planned.next()) {
                (None, None) => return None,
                (Some(one), Some(other)) if one.identity() == other.identity() => {}
                (stored, planned) => return Some(Deviation { stored, planned }),
            }
        }
    }
}

fn commands<'a>(
    step: usize,
    title: &'a str,
    sensitive: bool,
    read: &'a Call,
    calls: [&'a Option<Call>; 2],
) -> impl Iterator<Item = Command<'a>> {
    [false, true].into_iter().zip(calls).filter_map(move |(is_undo, call)| {
        Some(Command { step, title, is_undo, sensitive, call: call.as_ref()?, read })
    })
}

impl Command<'_> {
    /// A request to a person is identified by the object that is read afterwards, because its sentence may be reworded.
    fn identity(&self) -> (bool, Json) {
        let mut call = to_json(self.call);
        if self.call.task().is_some() {
            let read = &to_json(self.read)["parameters"];
            call["parameters"]["Task"] =
                ["Node", "Name", "Service"].iter().map(|key| read[key].clone()).collect();
        }
        (self.is_undo, call)
    }
}

impl PlanV1 {
    /// Sets both hashes. `answer` must have been made while `hash` was empty.
    pub(crate) fn seal(&mut self, answer: &AnswerV1) {
        self.answer_hash = answer_hash(&to_json(answer), "");
        self.hash = hash(to_json(self));
    }
}

fn to_json(value: &impl Serialize) -> Json {
    serde_json::to_value(value).expect("a plan is JSON")
}

/// With sorted keys, so that a tool that reorders them changes nothing.
fn hash(mut plan: Json) -> String {
    plan["hash"] = "".into();
    if let Some(fields) = plan.as_object_mut() {
        fields.remove("answer");
    }
    plan.sort_all_objects();
    sha256(plan.to_string().as_bytes())
}

/// Leaves out the hash of the plan, which the answer quotes, and `to_do`, which names the file.
fn answer_hash(answer: &Json, plan_hash: &str) -> String {
    let mut answer = answer.clone();
    if let Some(fields) = answer.as_object_mut() {
        fields.remove("to_do");
    }
    answer.sort_all_objects();
    sha256(answer.to_string().replace(plan_hash, "").as_bytes())
}

/// The hash of versions before 0.1.2.
fn hash_in_file_order(text: &str) -> Option<String> {
    let mut plan: OrderedObject = serde_json::from_str(text).ok()?;
    plan.0.retain(|(key, _)| key != "answer");
    plan.0.iter_mut().find(|(key, _)| key == "hash")?.1 = OrderedJson::Scalar("".into());
    Some(sha256(&serde_json::to_vec(&plan).ok()?))
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum OrderedJson {
    Object(OrderedObject),
    Array(Vec<OrderedJson>),
    Scalar(Json),
}

#[derive(Default)]
struct OrderedObject(Vec<(String, OrderedJson)>);

impl Serialize for OrderedObject {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

impl<'de> Deserialize<'de> for OrderedObject {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(OrderedObject::default())
    }
}

impl<'de> Visitor<'de> for OrderedObject {
    type Value = OrderedObject;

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
