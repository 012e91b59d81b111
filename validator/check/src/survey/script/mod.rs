//! Parses the script of a scenario, and resolves its names against a [`Survey`].

pub(crate) mod aliases;
pub mod asked;
pub(crate) mod batches;
mod faults;
mod files;
mod losses;
mod lost_edits;
pub mod network;
mod nodes;
mod replicas;
mod resource_tracker;
pub mod setting;
pub mod short_forms;
mod shorthands;
mod upgrade;
mod words;
pub mod written;

use callboard_sim::model::availability_group::ModeChange;
use callboard_sim::model::scenario::{RequestAction, ResumeFailback, StartKind, StopKind, StoreName};
use callboard_sim::model::service::CLUSTER_SERVICE;
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::model::verb::{TargetKind, VERBS, Verb};

use crate::document::scenario::ScriptDocument;
use crate::document::values::{Quantity, Unit};
use crate::finding::Finding;
use crate::reader::Reader;
use crate::reader::names::report_unknown_name;
use crate::source::files::resolve;
use crate::source::{Located, Place};
use crate::survey::Survey;
use crate::survey::files::{ConfigurationFile, FileLocation};
use crate::survey::paths::PathKind;
use crate::syntax::field::Field;
use crate::syntax::nearest::nearest;
use crate::words::keywords::{find_keyword, same_word};
use network::NetworkCutScope;
use words::{StepParser, StepSyntax};

pub(crate) use lost_edits::find_overwritten_edits;
pub(crate) use resource_tracker::ResourceStateTracker;

/// The steps of a scenario, with names resolved to indexes.
#[derive(Debug, Clone, Default)]
pub struct Script {
    /// The script's steps, sorted by time.
    pub lines: Vec<TimedScriptStep>,
}

/// One timed step of a script.
#[derive(Debug, Clone)]
pub struct TimedScriptStep {
    /// The simulated time at which the step happens.
    pub at: SimTime,
    /// The source location of the step.
    pub place: Place,
    /// The fault, command or client request that happens at this time.
    pub step: Step,
}

/// A step of a script: a fault, command or client request with its arguments. The numbers are the indexes of
/// nodes, roles and resources in the [`Survey`].
#[derive(Debug, Clone)]
#[allow(missing_docs, reason = "`VERBS` holds each verb's meaning")]
pub enum Step {
    NodePowerOff(usize),
    NodeStop { node: usize, how: StopKind },
    NodeStart { node: usize, how: StartKind },
    NodeReboot(usize),
    NetworkCut(NetworkCutScope),
    NetworkHeal(NetworkCutScope),
    Pause(usize),
    Resume { node: usize, failback: Option<ResumeFailback> },
    Drain { node: usize, to: Option<usize>, force: bool },
    Clock { time_of_day: Millis },
    WitnessLoss,
    WitnessReturn,
    ServiceKill(ServiceRef),
    Fault { fault: FaultRef, lasts: Option<Millis> },
    OnlineResource(usize),
    OnlineGroup(usize),
    OfflineResource(usize),
    OfflineGroup(usize),
    Move { group: usize, to: Option<usize> },
    Fail(usize),
    Restart(usize),
    RegistryEdit { node: usize, key: String, value_name: String, data: Option<Located<String>> },
    FileEdit { at: FileLocation, path: String, content: Option<ConfigurationFile> },
    CheckpointAdd { resource: usize, key: String },
    CheckpointRemove { resource: usize, key: String },
    PackageRun { service: ServiceRef, package: String, lasts: Millis },
    Client { client: usize, action: RequestAction, store: StoreName, package: Option<String> },
    Set(setting::PropertyAssignment),
    ClusterServiceKill(usize),
    OneWayCut(NetworkCutScope),
    Interruption { fault: Box<Step>, lasts: Millis },
    Failover { availability_group: usize, to: Option<usize>, allow_data_loss: bool },
    ResumeReplica { availability_group: usize, node: usize },
    ModifyReplica { availability_group: usize, node: usize, change: ModeChange },
    ServiceStart(ServiceRef),
    SiteLoss(usize),
    Repair(FaultRef),
    DatabaseLoss { availability_group: usize, database: String },
}

/// A fault that persists for some time, such as a hung service. The numbers are the indexes of nodes and
/// resources in the [`Survey`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "`VERBS` holds each verb's meaning")]
pub enum FaultRef {
    ServiceHang(ServiceRef),
    ClusterServiceHang(usize),
    DllHang(usize),
    DiskPathLoss { disk: usize, node: Option<usize> },
    DiskCorrupt(usize),
    IpConflict(usize),
    DnsLoss,
    AdLoss,
    NodeHang(usize),
}

/// A reference to a Windows service, either through its cluster resource or on a specific node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServiceRef {
    /// The Windows service that the cluster resource with this index runs.
    Resource(usize),
    /// A service on one node, as (node index, service index).
    OnNode(usize, usize),
}

/// Parses the verb and arguments of one script step, ignoring its time.
pub(crate) fn parse_step(
    line: &Located<ScriptDocument>,
    survey: &Survey,
    reader: &mut Reader<'_>,
) -> Option<Step> {
    StepParser { step_document: line, survey, reader, syntax: StepSyntax::ScenarioFile }.parse_step()
}

impl<'a> StepParser<'a, '_> {
    fn parse_step(&mut self) -> Option<Step> {
        let Some(written) = self.step_document.value.verb.located() else {
            self.report_missing_key("do", "say what happens, for example `do = \"lose\"`");
            return None;
        };
        let Some(verb) = Verb::named(written.value) else {
            // Only the target says which fault a loss is.
            if same_word(written.value, "lose") && self.step_document.value.target.0.is_none() {
                self.report_missing_key(
                    "target",
                    "name a node, disk, network, site or database, or `witness`",
                );
            } else if find_keyword(written.value, asked::EVERYDAY_WORDS).is_some() {
                // A failure rate takes no shorthand, so none is suggested.
                report_unknown_name(self.reader, "verb", written, VERBS.iter().map(|info| info.name));
            } else {
                asked::report_unknown_verb(written, self.survey, self.reader);
            }
            return None;
        };
        self.check_step_keys(verb);
        self.parse_arguments(verb)
    }

    fn parse_arguments(&mut self, verb: Verb) -> Option<Step> {
        // The target of a repair is that of its fault.
        let target = if verb == Verb::Repair { None } else { self.parse_target(verb)? };
        Some(match verb {
            Verb::Repair => return self.parse_repair(),
            Verb::WitnessLoss => return self.with_optional_duration(Step::WitnessLoss),
            Verb::WitnessReturn => Step::WitnessReturn,
            Verb::Clock => Step::Clock { time_of_day: self.parse_time_of_day()? },
            Verb::DnsLoss => return self.parse_fault_step(FaultRef::DnsLoss),
            Verb::AdLoss => return self.parse_fault_step(FaultRef::AdLoss),
            Verb::NetworkCut => return self.parse_network_cut(),
            Verb::NetworkHeal => return self.parse_network_heal(),
            Verb::NodePowerOff => {
                return self
                    .resolve_node(target?)
                    .and_then(|node| self.with_optional_duration(Step::NodePowerOff(node)));
            }
            Verb::SiteLoss => Step::SiteLoss(self.resolve_site(target?)?),
            Verb::NodeHang => {
                return self
                    .resolve_node(target?)
                    .and_then(|node| self.parse_fault_step(FaultRef::NodeHang(node)));
            }
            Verb::NodeStop => {
                Step::NodeStop { node: self.resolve_node(target?)?, how: self.parse_node_stop_kind()? }
            }
            Verb::NodeStart => {
                Step::NodeStart { node: self.resolve_node(target?)?, how: self.parse_node_start_kind()? }
            }
            Verb::NodeReboot => Step::NodeReboot(self.resolve_node(target?)?),
            Verb::Pause => Step::Pause(self.resolve_node(target?)?),
            Verb::Resume if self.targets_replica(target?) => self.parse_resume_replica(target?)?,
            Verb::Resume => {
                Step::Resume { node: self.resolve_node(target?)?, failback: self.parse_failback()? }
            }
            Verb::Drain => self.parse_drain(target?)?,
            Verb::ServiceKill => match self.step_document.value.node.located() {
                Some(node) if crate::survey::same_name(target?.value, CLUSTER_SERVICE) => {
                    Step::ClusterServiceKill(self.resolve_node(node)?)
                }
                _ => Step::ServiceKill(self.resolve_service(target?)?),
            },
            Verb::ServiceHang => {
                let hung = match self.step_document.value.node.located() {
                    Some(node) if crate::survey::same_name(target?.value, CLUSTER_SERVICE) => {
                        FaultRef::ClusterServiceHang(self.resolve_node(node)?)
                    }
                    _ => FaultRef::ServiceHang(self.resolve_service(target?)?),
                };
                return self.parse_fault_step(hung);
            }
            Verb::DllHang | Verb::DiskCorrupt | Verb::IpConflict | Verb::DiskPathLoss => {
                return self.parse_resource_fault(verb, target?);
            }
            Verb::Online | Verb::Offline => return self.parse_online_or_offline(verb, target?),
            Verb::Move => {
                let to = match self.step_document.value.to.located() {
                    Some(to) => Some(self.resolve_node(to)?),
                    None => None,
                };
                Step::Move { group: self.resolve_role(target?)?, to }
            }
            Verb::Fail => Step::Fail(self.resolve_resource(target?)?),
            Verb::Restart => Step::Restart(self.resolve_resource(target?)?),
            Verb::RegistryEdit => self.parse_registry_edit(target?)?,
            Verb::FileEdit => self.parse_file_edit(target?)?,
            Verb::CheckpointAdd => Step::CheckpointAdd {
                resource: self.resolve_resource(target?)?,
                key: self.step_document.value.key.text()?.to_owned(),
            },
            Verb::CheckpointRemove => Step::CheckpointRemove {
                resource: self.resolve_resource(target?)?,
                key: self.step_document.value.key.text()?.to_owned(),
            },
            Verb::PackageRun => self.parse_package_run(target?)?,
            Verb::ClientList => self.parse_client_request(target?, RequestAction::List)?,
            Verb::ClientLoad => self.parse_client_request(target?, RequestAction::Load)?,
            Verb::ClientSave => self.parse_client_request(target?, RequestAction::Save)?,
            Verb::Failover => self.parse_failover(target?)?,
            Verb::DatabaseLoss => self.parse_database_loss(target?)?,
            Verb::ServiceStart => self.parse_service_start(target?)?,
            Verb::Set if !self.sets_service() && self.targets_replica(target?) => {
                self.parse_modify_replica(target?)?
            }
            Verb::Set => self.parse_set(target?)?,
        })
    }

    /// Returns the `target` of the step. `Some(None)` if the verb needs none, and `None` if a required one is
    /// missing.
    fn parse_target(&mut self, verb: Verb) -> Option<Option<Located<&'a String>>> {
        let line = self.step_document;
        match (verb.info().target, line.value.target.located()) {
            (TargetKind::None, Some(target)) => {
                let message = format!("`{}` takes no `target`", verb.info().name);
                self.reader.report("SYN002", verb.info().name, target.place, message).help("remove it");
                Some(None)
            }
            (TargetKind::None | TargetKind::Network, target) => Some(target),
            (_, None) => {
                self.report_missing_key("target", "add the name of the object that it applies to");
                None
            }
            (_, target) => Some(target),
        }
    }

    fn resolve_site(&mut self, name: Located<&String>) -> Option<usize> {
        let known = self.survey.find_site(name.value);
        if known.is_none() {
            report_unknown_name(
                self.reader,
                "site",
                name,
                self.survey.fault_domains().iter().map(|site| site.name),
            );
        }
        known
    }

    fn parse_online_or_offline(&mut self, verb: Verb, target: Located<&String>) -> Option<Step> {
        let online = verb == Verb::Online;
        match self.survey.group(target.value) {
            Some(group) if online => Some(Step::OnlineGroup(group)),
            Some(group) => Some(Step::OfflineGroup(group)),
            None if online => self.resolve_resource(target).map(Step::OnlineResource),
            None => self.resolve_resource(target).map(Step::OfflineResource),
        }
    }

    fn parse_package_run(&mut self, target: Located<&String>) -> Option<Step> {
        let service = self.resolve_service(target);
        let package = self.step_document.value.package.text()?.to_owned();
        let lasts = self.step_document.value.lasts.located()?;
        let lasts = self.parse_duration(lasts)?;
        Some(Step::PackageRun { service: service?, package, lasts })
    }

    fn parse_client_request(&mut self, target: Located<&String>, action: RequestAction) -> Option<Step> {
        let client = self.survey.client(target.value);
        if client.is_none() {
            let names = self.survey.clients.iter().map(|client| client.name.value.as_str());
            report_unknown_name(self.reader, "client", target, names);
        }
        let store = self.step_document.value.store.located()?;
        let store = parse_store_name(self.reader, store)?;
        let package = self.step_document.value.package.text().map(str::to_owned);
        if action != RequestAction::List && package.is_none() {
            return None;
        }
        Some(Step::Client { client: client?, action, store, package })
    }
}

/// Parses the name of an SSIS package store, `msdb` or `file-system`, and reports any other value.
pub(crate) fn parse_store_name(reader: &mut Reader<'_>, written: Located<&String>) -> Option<StoreName> {
    match written.value.as_str() {
        "msdb" => Some(StoreName::Msdb),
        "file-system" => Some(StoreName::FileSystem),
        other => {
            let help = match nearest(other, ["msdb", "file-system"]) {
                Some(near) => format!("did you mean `{near}`?"),
                None => "one of: msdb, file-system".to_owned(),
            };
            reader
                .report("SYN003", other, written.place, format!("`{other}` is not a package store"))
                .help(help);
            None
        }
    }
}

/// Parses a time since the start of the simulation, and reports an invalid one. A bare number is
/// milliseconds.
pub(crate) fn parse_sim_time(reader: &mut Reader<'_>, field: &Field<Quantity>) -> Option<SimTime> {
    let written = field.located()?;
    let time = written.value.time(Unit::Milliseconds);
    if time.is_none() {
        let message = format!("`{}` is not a duration", written.value);
        reader
            .report("SYN003", "time", written.place, message)
            .help("for example \"60s\", \"1.5s\", \"15min\"");
    }
    time.map(|time| SimTime(time.0))
}
