//! Reads a stored report of any version, and answers what the comparison asks about its clusters.
//!
//! The causes of a stored report are copied into the next one as they are. So what an earlier version left out, or
//! called by another name, is filled in by the methods of [`EarlierRow`], and the stored row stays unchanged.

mod sentences;

use callboard_diagnosis::checkup::causes::{CauseSnapshot, ClusterObject, Stage};
use callboard_sim::impact::cause::CauseId;
use callboard_validator::words::names::same_name;
use serde::Deserialize;

pub(super) use self::sentences::{Signs, UnidentifiedCauses, identify, may_be_about};
use crate::answer::fleet::reasons::{EXPORT, RESULT, missing_part};
use crate::json::fleet::{CauseStateV1, ClusterCauseV1, ClusterRowV1};

/// The first version that lists every doubt in `unknown`, and follows a job from one primary to the next.
const FIRST_WITH_ALL_DOUBTS: [u32; 3] = [0, 2, 7];

/// The fields of `report/1` that are read back.
#[derive(Deserialize)]
struct ReportFile {
    #[serde(default)]
    schema: String,
    #[serde(default)]
    version: String,
    #[serde(default)]
    clusters: Vec<ClusterRowV1>,
}

pub(crate) struct StoredReport {
    /// The version of callboard that wrote it.
    pub(crate) version: String,
    pub(crate) clusters: Vec<EarlierRow>,
}

/// One cluster of a stored report.
#[derive(Clone)]
pub(crate) struct EarlierRow {
    pub(crate) json: ClusterRowV1,
    /// All that a report without facts says about the cluster.
    texts: Vec<String>,
    /// For a report before 0.2.7, the doubts in its lines, which its `unknown` may lack.
    unlisted_doubts: Option<Vec<String>>,
}

impl StoredReport {
    /// Parses the text of a report. The error is a clause that says why it cannot be compared with.
    pub(crate) fn parse(text: &str) -> Result<StoredReport, String> {
        if !text.trim_start().starts_with('{') {
            return Err("it is not JSON".to_owned());
        }
        let ReportFile { schema, version, clusters } =
            serde_json::from_str(text).map_err(|why| format!("it is damaged ({why})"))?;
        if schema != "report/1" {
            return Err("it is not a report".to_owned());
        }
        if clusters.is_empty() {
            return Err("it is the report of a plan or of an older version, and lists no clusters".to_owned());
        }

        let release = Vec::from_iter(version.split('.').map_while(|number| number.parse::<u32>().ok()));
        let omits_doubts = release[..] < FIRST_WITH_ALL_DOUBTS[..];
        let needs_sentences = omits_doubts || clusters.iter().any(lacks_facts);
        let whole = needs_sentences.then(|| serde_json::from_str(text).ok()).flatten().unwrap_or_default();

        let rows = clusters.into_iter().enumerate().map(|(at, json)| EarlierRow {
            texts: if lacks_facts(&json) { sentences::texts_of(&whole, at) } else { Vec::new() },
            unlisted_doubts: omits_doubts.then(|| sentences::doubts_of(&whole, at)),
            json,
        });
        Ok(StoredReport { version, clusters: rows.collect() })
    }
}

fn lacks_facts(row: &ClusterRowV1) -> bool {
    row.masked.is_none() && row.path.is_some()
}

/// Returns the stage of a cause. A report of 0.2.3 has it only in the sentence.
pub(super) fn stage_of(cause: &ClusterCauseV1) -> Option<Stage> {
    cause.stage.as_deref().map_or_else(|| sentences::stage_of(cause), Stage::named)
}

impl EarlierRow {
    /// Iterates over the causes that it does not call fixed or removed.
    pub(super) fn open_causes(&self) -> impl Iterator<Item = &ClusterCauseV1> {
        self.json.all_causes().filter(|cause| cause.state < CauseStateV1::Fixed)
    }

    /// Returns the open causes that have no `fact`.
    pub(super) fn unidentified_causes(&self) -> UnidentifiedCauses<'_> {
        UnidentifiedCauses::new(self.open_causes(), &self.texts)
    }

    /// Lists the objects of the cluster. Before 0.2.6, only the causes named any.
    pub(super) fn objects(&self) -> Vec<ClusterObject> {
        if self.json.objects.is_empty() {
            ClusterObject::named_by(self.open_causes().filter_map(ClusterCauseV1::id))
        } else {
            self.json.objects.clone()
        }
    }

    /// Gives its causes the worst stage that each may have had. Before 0.2.6, every suspension was `stopped`.
    pub(super) fn widen_stages(&self, causes: &mut CauseSnapshot) {
        if self.json.objects.is_empty() {
            let stopped = causes.shown.values_mut().filter(|cause| cause.stage == Some(Stage::Stopped));
            stopped.for_each(|cause| cause.stage = Some(Stage::SuspendedBySystem));
        }
    }

    /// Returns whether it is known that only secondaries lacked a job. Reports before 0.2.7 do not show that.
    pub(super) fn was_only_on_secondaries(&self, job: &CauseId) -> bool {
        self.unlisted_doubts.is_none() && self.json.find_cause(job).is_some_and(|cause| !cause.is_on_primary)
    }

    /// Returns the cause of a job that nobody has fixed. Versions before 0.2.7 called a job fixed in the week of the
    /// failover.
    pub(super) fn find_unfixed_job(&self, job: &CauseId) -> Option<&ClusterCauseV1> {
        let cause = self.json.find_cause(job)?;
        (cause.state < CauseStateV1::Fixed || self.unlisted_doubts.is_some()).then_some(cause)
    }

    /// Returns whether it has called nothing fixed, because a version before 0.2.7 missed an export that it had.
    pub(super) fn has_withheld_fixes(&self) -> bool {
        self.unlisted_doubts.is_some()
            && matches!(&self.json.unknown[..], [only] if missing_part(only) == Some((EXPORT, "")))
            && self.json.readings.iter().any(|reading| reading.part == EXPORT && !reading.server.is_empty())
    }

    /// Returns whether it had a doubt that its `unknown` lacks: about a server, or without one, about anything. Beside
    /// a problem, a report before 0.2.7 gave no reason for a doubt.
    pub(super) fn had_unlisted_doubt(&self, server: Option<&str>) -> bool {
        /// The most doubts that those reports named.
        const MAX_LISTED: usize = 3;
        let Some(doubts) = &self.unlisted_doubts else { return false };
        let Some(server) = server else { return !doubts.is_empty() };

        // A clustered instance without a replica has no readings, so only the lines tell.
        let host = server.split('\\').next().unwrap_or(server);
        let ClusterRowV1 { nodes, readings, .. } = &self.json;
        let lacks_reading = nodes.iter().any(|node| same_name(node, host))
            && !readings.iter().any(|reading| reading.part == RESULT && same_name(&reading.server, server));
        lacks_reading
            || doubts.len() > MAX_LISTED
            || doubts.iter().any(|doubt| sentences::names(doubt, server))
    }
}
