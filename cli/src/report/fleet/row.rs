//! Sums the report of one cluster up as a row, with what was read for it and when.

use std::collections::{BTreeMap, BTreeSet};

use callboard_diagnosis::checkup::accepted::Acceptances;
use callboard_diagnosis::checkup::causes::calls::FailingCalls;
use callboard_diagnosis::checkup::causes::{Evidence, IdleJob, Inventory, needed_jobs};
use callboard_diagnosis::checkup::{Checkup, Exam};
use callboard_sim::impact::cause::CauseId;
use callboard_sim::model::cluster::WitnessKind;
use callboard_sim::model::estate::Estate;
use callboard_sim::model::object::Object;
use callboard_sim::model::replica_health::ReplicaCheck;
use callboard_sim::model::unknown::UnknownFact;
use callboard_sim::model::verb::Action;
use callboard_validator::import::ClusterInstances;
use callboard_validator::words::names::{folded, same_name, short_computer_name};
use jiff::Timestamp;

use super::stored::Signs;
use super::urgency::Urgency;
use crate::answer::Statement;
use crate::answer::broken_chains::describe_call;
use crate::answer::checkup;
use crate::answer::fleet::ClusterNotes;
use crate::answer::fleet::reasons::{self, EXPORT, RESULT};
use crate::answer::phrases::replicas::missing_lists;
use crate::answer::phrases::unknown::describe_other_roles;
use crate::json::accepted::OfferedEntryV1;
use crate::json::checkup::{ProblemsV1, StatusV1};
use crate::json::fleet::{ClusterCauseV1, ClusterReadingV1, ClusterRowV1, ShareWitnessV1};
use crate::json::parts::LabelV1;
use crate::json::parts::{PartsV1, ToneV1};

/// A row, with what its comparison with an earlier one needs.
pub(crate) struct Row {
    pub(crate) json: ClusterRowV1,
    pub(crate) notes: ClusterNotes,
    pub(crate) urgency: Urgency,
    pub(super) evidence: Evidence,
    pub(super) inventory: Inventory,
    pub(super) idle_jobs: Vec<IdleJob>,
    /// The signs by which each cause is found among stored causes that have no `fact`.
    pub(super) signs: BTreeMap<CauseId, Signs>,
    /// The folded names of the nodes and replicas; `None` if the cluster could not be read.
    pub(super) servers: Option<BTreeSet<String>>,
    /// The instances that its results list.
    pub(super) instances: ClusterInstances,
    /// The files that could not be read.
    pub(super) unreadable: Vec<String>,
    /// The reasons why its own report is in doubt.
    pub(super) doubts: Vec<checkup::WordedDoubt>,
    /// The position of the input that it was made from; `None` for a missing cluster.
    pub(crate) input: Option<usize>,
    pub(crate) acceptances: Acceptances,
    /// The entries that would accept its open causes.
    pub(crate) offered_entries: Vec<OfferedEntryV1>,
}

impl Default for Row {
    fn default() -> Row {
        Row::unread(String::new())
    }
}

impl Row {
    pub(crate) fn unread(name: String) -> Row {
        let json = ClusterRowV1 {
            name,
            nodes: Vec::new(),
            path: None,
            status: StatusV1::Unknown,
            word: String::new(),
            read_at: None,
            causes: Vec::new(),
            acknowledged: None,
            acceptances: None,
            masked: None,
            unread_checks: None,
            objects: Vec::new(),
            gone: Vec::new(),
            needed_jobs: BTreeMap::new(),
            unknown: Vec::new(),
            readings: Vec::new(),
            witness: None,
            warnings: 0,
            lacks_comparison: false,
            log_full: None,
            lines: Vec::new(),
        };
        Row {
            json,
            notes: ClusterNotes::default(),
            urgency: Urgency::default(),
            evidence: Evidence::default(),
            inventory: Inventory::default(),
            idle_jobs: Vec::new(),
            signs: BTreeMap::new(),
            servers: None,
            instances: ClusterInstances::default(),
            unreadable: Vec::new(),
            doubts: Vec::new(),
            input: None,
            acceptances: Acceptances::default(),
            offered_entries: Vec::new(),
        }
    }

    pub(in crate::report) fn of_cluster(
        estate: &Estate,
        checkup: &Checkup,
        problems: &ProblemsV1,
        parts: &PartsV1,
    ) -> Row {
        let stated = [&estate.name, &estate.cluster.name]
            .into_iter()
            .find(|name| !name.is_empty() && *name != crate::report::DEFAULT_ESTATE_NAME);
        let mut row = Row::unread(stated.cloned().unwrap_or_default());
        row.evidence = Evidence::of(&checkup.exam);
        row.inventory = Inventory::of(estate);
        row.json.objects.clone_from(&row.inventory.objects);
        row.idle_jobs = IdleJob::find(estate);
        row.json.needed_jobs = needed_jobs(estate);
        let unread = row.json.unread_checks.insert(BTreeMap::new());
        for one in row.evidence.checks_to_store() {
            unread.entry(one.check.keyword().to_owned()).or_default().push(one.place.clone());
        }
        row.json.nodes = estate.cluster.nodes.iter().map(|node| node.name.clone()).collect();
        row.json.nodes.sort();
        let replicas = estate.replicas.iter().map(|replica| &replica.server_name);
        row.servers = Some(row.json.nodes.iter().chain(replicas).map(|name| folded(name)).collect());
        row.json.status = problems.status();
        let causes = checkup.causes();
        row.json.causes = checkup::describe_causes(checkup, &causes.all);
        row.mark_stopped_jobs(checkup);
        row.json.masked = Some(causes.masked.iter().map(Into::into).collect());
        row.signs = causes
            .all
            .iter()
            .map(|cause| (cause.id.clone(), Signs::of(&checkup.exam.estate, cause)))
            .collect();
        row.doubts = checkup::list_doubts(checkup, row.json.status < StatusV1::Unknown);
        row.json.witness = share_witness(&checkup.exam);
        row.json.warnings = problems.other_warnings;
        row.json.lacks_comparison = problems.not_compared.is_some();
        let kinds = BTreeSet::from_iter(missing_lists(estate).into_iter().map(|(_, kind)| kind));
        row.notes.not_compared = kinds.into_iter().map(|kind| kind.info().plural.to_owned()).collect();
        row.json.lines = parts.lines().cloned().collect();
        // A row has no closing line in which to say so.
        if let Some(scope) = describe_other_roles(estate) {
            row.json.lines.extend(Statement::new(LabelV1::Note, scope).to_lines());
        }
        row.add_readings_of(estate);
        row
    }

    /// Sums up an estate that has services and calls, but no cluster.
    pub(in crate::report) fn of_calls(name: &str, estate: &Estate, parts: &PartsV1) -> Row {
        let mut row = Row::unread(name.to_owned());
        row.servers = Some(BTreeSet::new());
        row.json.lines = parts.lines().cloned().collect();
        match parts.tone {
            ToneV1::Bad => {
                row.add_failing_calls(estate, &parts.clause);
                row.json.status = StatusV1::BrokenNow;
            }
            ToneV1::Unknown => {}
            ToneV1::Good | ToneV1::Neutral | ToneV1::Caution => {
                row.json.status = StatusV1::NothingToFix;
                row.evidence = Evidence::complete();
            }
        }
        row
    }

    /// `worst` words the worst path.
    fn add_failing_calls(&mut self, estate: &Estate, worst: &str) {
        let FailingCalls { all, masked } = FailingCalls::find(estate);
        let cause = |text, id: Option<&CauseId>| ClusterCauseV1 {
            broken_now: true,
            fact: id.map(Into::into),
            ..ClusterCauseV1::new("authentication/services".to_owned(), text)
        };
        self.json.causes = if all.len() > 1 {
            all.iter().map(|(id, call)| cause(describe_call(estate, *call), Some(id))).collect()
        } else {
            vec![cause(worst.to_owned(), all.keys().next())]
        };
        self.json.masked = Some(masked.iter().map(Into::into).collect());
        self.evidence = Evidence::complete();
    }

    fn add_readings_of(&mut self, estate: &Estate) {
        let is_known = |of, key| !estate.unknown.contains(&UnknownFact { of, key });
        for replica in estate.replicas.iter() {
            if let Some(time) = parse_time(replica.read_at.as_deref()) {
                self.add_reading(&replica.server_name, RESULT, Some(time));
            }
            for kind in &replica.compared {
                self.add_reading(&replica.server_name, kind.info().name, None);
            }
            // A missing permission shows in causes of many kinds, so none is fixed while it goes unread.
            for check in replica
                .health
                .checked
                .iter()
                .filter(|check| matches!(check, ReplicaCheck::Permissions | ReplicaCheck::Connect))
            {
                self.add_reading(&replica.server_name, check.name(), None);
            }
            if replica.log_backups.is_some() {
                self.add_reading(&replica.server_name, "log-backup", None);
            }
        }
        for (id, node) in estate.cluster.nodes.pairs() {
            if let Some(time) = parse_time(node.read_at.as_deref()) {
                self.add_reading(&node.name, EXPORT, Some(time));
            }
            if is_known(Object::Node(id), "service") {
                self.add_reading(&node.name, "service", None);
            }
        }
        for (key, part) in [("resource", "resource"), ("checkpoint", "checkpoint"), ("directory", "account")]
        {
            if is_known(Object::Cluster, key) {
                self.add_reading("", part, None);
            }
        }
    }

    /// Notes that something was read. Of several readings, the import uses the newest.
    pub(crate) fn add_reading(&mut self, server: &str, part: &str, time: Option<Timestamp>) {
        let readings = &mut self.json.readings;
        let known = readings.iter().position(|one| one.part == part && same_name(&one.server, server));
        let earlier = known.and_then(|at| parse_time(readings.swap_remove(at).read_at.as_deref()));
        let read_at = time.max(earlier).map(|time| format!("{time:.0}"));
        readings.push(ClusterReadingV1 { server: server.to_owned(), part: part.to_owned(), read_at });
    }

    pub(crate) fn add_unreadable(&mut self, file: &str, why: &str) {
        if !self.unreadable.iter().any(|known| known == file) {
            self.unreadable.push(file.to_owned());
            self.json.unknown.push(reasons::unreadable(file, why));
        }
    }

    /// Gives each instance without a result a reason of its own, so that no problem hides it.
    pub(crate) fn add_instances(&mut self, instances: ClusterInstances) {
        for server in instances.unread.iter().cloned() {
            let reading = ClusterReadingV1 { server, part: RESULT.to_owned(), read_at: None };
            self.json.unknown.push(reasons::missing(&reading));
        }
        self.instances = instances;
    }

    /// Whether a result of an earlier report is from an instance that is now excluded.
    pub(super) fn excludes_result_of(&self, before: &ClusterRowV1) -> bool {
        let mut results = before.readings.iter().filter(|reading| reading.part == RESULT);
        results.any(|reading| self.instances.excluded.contains(&folded(&reading.server)))
    }

    pub(crate) fn was_read(&self) -> bool {
        self.servers.is_some()
    }

    pub(super) fn times(&self) -> impl Iterator<Item = Timestamp> {
        self.json.readings.iter().filter_map(|reading| parse_time(reading.read_at.as_deref()))
    }
}

pub(super) fn parse_time(text: Option<&str>) -> Option<Timestamp> {
    text?.parse().ok()
}

fn share_witness(Exam { estate, diagnosis, .. }: &Exam) -> Option<ShareWitnessV1> {
    estate.cluster.witness.filter(|witness| witness.kind == WitnessKind::FileShare)?;
    let share = estate.cluster.witness_share.as_ref();
    let host = share.and_then(|share| share.path.strip_prefix(r"\\")?.split('\\').next());
    let is_address = |host: &str| host.parse::<std::net::IpAddr>().is_ok();
    let loss = diagnosis.losses_now().iter().find(|loss| loss.fault == Action::WitnessLoss);
    Some(ShareWitnessV1 {
        host: host.map(|host| if is_address(host) { host } else { short_computer_name(host) }.to_uppercase()),
        // A server of the cluster itself takes more than the witness with it.
        is_loss_survived: loss.is_some_and(|loss| loss.is_survived())
            && share.is_none_or(|share| share.host.is_none()),
    })
}
