//! The types that describe a validation rule and its check functions.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::NodeSet;
use callboard_sim::model::scenario::Scenario;
use callboard_sim::model::time::SimTime;
use callboard_sim::quorum::{self, VoteAssignment, WitnessState};
use callboard_sim::run::Run;
use callboard_sim::world::World;

use crate::artefact::configuration_file::ConfigurationFile;
use crate::artefact::registry_export::RegistryExport;
use crate::finding::codes::FindingRuleMetadata;
use crate::finding::{Finding, Findings, Grade, Severity, Subject};
use crate::source::Place;
use crate::survey::Survey;
use crate::survey::script::{Script, Step};

/// A validation rule with its metadata and check functions. Codes are permanent, so a retired rule keeps its
/// entry.
#[derive(Debug)]
pub struct Rule {
    /// The permanent code of the rule, such as `CLU001`.
    pub code: &'static str,
    /// The kebab-case name of the problem that the rule detects.
    pub name: &'static str,
    /// The default severity of the rule's findings.
    pub severity: Severity,
    /// The kind of thing that its findings name.
    #[doc(hidden)]
    pub subject: Subject,
    /// The requirement that the rule enforces, in one line.
    pub summary: &'static str,
    /// The strength of the evidence behind the rule.
    pub grade: Grade,
    /// The ids of the documentation that supports the rule, such as `seed:009` or `ssis:S-02`.
    pub sources: &'static [&'static str],
    /// The Markdown page that `explain` shows. Tests run its examples.
    pub page: &'static str,
    /// The scenario that demonstrates the consequences of a violation, or why there is none.
    pub harm: HarmDemonstration,
    /// The check functions, one for each kind of input that the rule applies to.
    pub checks: &'static [Check],
    /// The meaning of the rule's findings for a plan, a report or a simulation.
    pub implies: &'static [Implication],
    #[doc(hidden)]
    pub effect: RuleEffect,
    /// The codes of the rules that its error leaves with nothing to check.
    #[doc(hidden)]
    pub hides: &'static [&'static str],
    /// The code of a rule whose fix ends its findings too, so that both are one problem.
    #[doc(hidden)]
    pub fixed_with: Option<&'static str>,
    /// The estate keys whose default it would wrongly assume if they were not read. Its findings are then dropped.
    #[doc(hidden)]
    pub needs: &'static [(&'static str, KeyLookupScope)],
    /// An estate key without which its findings are right, but it can miss some.
    #[doc(hidden)]
    pub incomplete_without: Option<&'static str>,
}

/// Builds a [`Rule`]. The fields after `effect` may be left out, because most rules have none.
macro_rules! rule {
    (
        code: $code:expr, name: $name:expr, severity: $severity:expr, subject: $subject:ident, summary: $summary:expr,
        grade: $grade:expr, sources: $sources:expr, page: $page:expr, harm: $harm:expr, checks: $checks:expr,
        effect: $effect:ident,
        $(implies: [$($implied:ident),+],)?
        $(hides: [$($hidden:literal),+],)?
        $(fixed_with: $fixed_with:literal,)?
        $(needs: [$(($key:literal, $scope:ident)),+ $(,)?],)?
        $(incomplete_without: $incomplete_without:literal,)?
    ) => {
        Rule {
            code: $code, name: $name, severity: $severity, summary: $summary,
            grade: $grade, sources: $sources, page: $page, harm: $harm, checks: $checks,
            subject: $crate::finding::Subject::$subject,
            implies: &[$($($crate::rules::rule::Implication::$implied),+)?],
            effect: $crate::rules::rule::RuleEffect::$effect,
            hides: &[$($($hidden),+)?],
            fixed_with: rule!(@optional $($fixed_with)?),
            needs: &[$($(($key, $crate::rules::rule::KeyLookupScope::$scope)),+)?],
            incomplete_without: rule!(@optional $($incomplete_without)?),
        }
    };
    (@optional) => { None };
    (@optional $value:literal) => { Some($value) };
}

/// The harm that the fact of a rule can lead to in a simulation. A report then counts both as one cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[doc(hidden)]
pub enum RuleEffect {
    /// No simulation shows it, or its findings name their causes themselves, as those about flaws do.
    None,
    /// Its resource or role comes online nowhere.
    NoStart,
    FailoverThreshold,
    OlderRelease,
    OutOfReach,
    WrongConfiguration,
    /// A node refuses the clients of SSIS.
    Refusal,
    AntiAffinity,
    /// The resource for SSIS runs no service, so no error of that service does harm yet.
    ServiceNotRun,
    /// The rule only says that a resource is offline, for any reason.
    Offline,
}

/// The objects on which a rule looks up an estate key, seen from the object of a finding.
#[derive(Debug, Clone, Copy)]
#[doc(hidden)]
pub enum KeyLookupScope {
    SameResource,
    SameRole,
    WholeEstate,
}

/// A consequence of a finding that its severity does not express.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Implication {
    /// The result can't work, so even a warning stops a plan.
    Unworkable,
    /// An estate may keep its databases on a share, but an instance that loses its last disk loses its system
    /// databases. So `what-if` refuses such a change.
    SystemDatabasesLost,
    /// Two objects claim one address, letter or name, and collide as soon as both are online.
    Duplicate,
    /// A role has no node, address or replica to fail over to.
    NoFailoverTarget,
    /// A single fault costs quorum.
    QuorumLoss,
    /// A role fails over in the simulation, but may not work on a real cluster.
    UnsimulatedFailure,
    /// A role needs disks on which it does not depend, so it only seems to survive their loss.
    HiddenDiskDependency,
    /// The finding is a limit of callboard, not a defect of the cluster.
    SimulationLimit,
    /// The file could not be read at all, so nothing in it was checked.
    UnreadableFile,
    /// An SSIS configuration could not be read, so the rules about it were not checked.
    UnreadableConfiguration,
    /// Part of the file may not have been read as it was meant.
    DoubtfulInput,
    /// A failover fails, or a node or replica takes no part after its next restart, although the loss of
    /// one node need not show it.
    BreaksFailover,
    /// A node lacks something that no simulated outage shows, so a comparison of outages would miss it.
    UnreadyNode,
    /// A replica lacks a server object that its group needs.
    #[doc(hidden)]
    NeededObjectDiffers,
    /// The finding concerns the SSIS service, even if it names a file or a node.
    #[doc(hidden)]
    ConcernsSsis,
    /// The replicas behind a listener run under different accounts.
    #[doc(hidden)]
    OtherListenerAccount,
    /// A client can be refused.
    #[doc(hidden)]
    ClientRefused,
    /// A warning says that SSIS starts at boot on a node. No other finding of the rule has its effect.
    #[doc(hidden)]
    StartsAtBoot,
    /// Two resources run one service, so even a warning can keep one from starting.
    #[doc(hidden)]
    SharedService,
    /// No node can own the role.
    #[doc(hidden)]
    NoPossibleOwner,
    /// SSIS lacks a dependency or a checkpoint, which shows only at a failover.
    #[doc(hidden)]
    ShowsAtFailover,
    /// An availability group has no replica that can take over automatically.
    #[doc(hidden)]
    NoAutomaticPartner,
    /// The finding says that a fact was not read, and not that it is wrong.
    #[doc(hidden)]
    UnreadFact,
    /// SSIS must pass a client's credentials on to another server.
    #[doc(hidden)]
    SecondHop,
    /// A failover leaves something behind. A report words such warnings first.
    #[doc(hidden)]
    LeftBehind,
    /// Like `LeftBehind`, but a report words these warnings after those.
    #[doc(hidden)]
    MinorLeftBehind,
}

impl Rule {
    /// Returns the metadata that the rule's findings inherit.
    pub(crate) fn finding_defaults(&self) -> FindingRuleMetadata {
        FindingRuleMetadata {
            rule_code: self.code,
            severity: self.severity,
            subject: self.subject,
            evidence_grade: self.grade,
            documentation_ids: self.sources,
        }
    }
}

/// A demonstration of what happens if a validation rule is violated. Every rule with an `SSIS`, `DEL` or
/// `CLU` code that is an error by default has a scenario for this.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HarmDemonstration {
    /// The path of the smallest built-in scenario that shows the consequences of violating the rule.
    Scenario(&'static str),
    /// No scenario shows the consequences of violating the rule, for the given reason.
    None(&'static str),
}

/// The input for rules that need a simulation: a scenario and its run with typical values.
#[derive(Debug, Clone, Copy)]
pub struct ScenarioWithRun<'a> {
    /// The estate file with its names resolved, which gives the source locations for findings.
    pub survey: &'a Survey,
    /// The scenario's script with its names resolved, which gives the source locations for findings.
    pub script: &'a Script,
    /// The scenario that was simulated.
    pub scenario: &'a Scenario,
    /// The quorum votes at the start of the run.
    pub start: &'a VotesAtStart,
    /// The trace and final state of the simulation.
    pub run: &'a Run,
    #[doc(hidden)]
    pub expectation_places: &'a [Place],
}

/// The quorum votes of a cluster before the first script step.
#[derive(Debug, Clone)]
pub struct VotesAtStart {
    /// The nodes that are cluster members.
    pub view: NodeSet,
    /// The quorum votes that the cluster members have.
    pub weighing: VoteAssignment,
    /// The state of the quorum witness before the first script step.
    pub witness: WitnessState,
}

impl VotesAtStart {
    /// Reads the quorum votes from the initial state of a scenario.
    pub fn of(scenario: &Scenario, world: &World) -> Self {
        let estate = &scenario.estate;
        let weighing = quorum::assign_votes(estate, world, world.view);
        VotesAtStart { view: world.view, weighing, witness: WitnessState::of(estate, world) }
    }
}

impl ScenarioWithRun<'_> {
    /// Returns the source location of the last script step at or before `at`. Client requests and package
    /// runs cause no failures, so they are skipped.
    pub(crate) fn cause(&self, at: SimTime) -> Option<Place> {
        let is_cause = |step: &Step| !matches!(step, Step::Client { .. } | Step::PackageRun { .. });
        let line = self.script.lines.iter().rfind(|line| line.at <= at && is_cause(&line.step));
        line.map(|line| line.place)
    }
}

/// Configuration files and registry exports that were given together, without an estate.
#[derive(Debug, Clone, Copy)]
pub struct FilesWithoutEstate<'a> {
    /// The parsed SSIS configuration files.
    pub configurations: &'a [ConfigurationFile],
    /// Registry exports, each with the name it was given under.
    pub exports: &'a [(String, RegistryExport)],
}

/// A check function of a rule, by the kind of input that it needs.
#[derive(Debug, Clone, Copy)]
pub enum Check {
    /// The rule is reported while files are parsed, and has no check function of its own.
    Reading,
    /// Checks an SSIS configuration file, with or without an estate.
    Configuration(fn(&ConfigurationFile, &mut Findings<'_>)),
    /// Checks an SSIS configuration file that is given without an estate.
    Alone(fn(&ConfigurationFile, &mut Findings<'_>)),
    /// Checks a registry export that is given without an estate.
    Registry(fn(&RegistryExport, &mut Findings<'_>)),
    /// Compares files that are given together, as if they came from the nodes of one cluster.
    Together(fn(&FilesWithoutEstate<'_>, &mut Findings<'_>)),
    /// Checks the configuration in an estate.
    Estate(fn(&Survey, &mut Findings<'_>)),
    /// Checks the steps of a scenario's script, given the estate before them.
    Steps(fn(&Survey, &Script, &mut Findings<'_>)),
    /// Checks a simulated run of a scenario, or of an estate without faults, in which every duration has its
    /// typical value. Skipped if the files cannot be simulated.
    Rehearsal(fn(&ScenarioWithRun<'_>, &mut Findings<'_>)),
    /// Lists the rule as not checked when a configuration file is given without an estate.
    NeedsEstateForConfiguration,
    /// Lists the rule as not checked when a registry export is given without an estate.
    NeedsEstateForRegistry,
    /// Checks the initial states in an estate. Skipped for scenarios, which set up their states on purpose.
    State(fn(&Survey, &mut Findings<'_>)),
    /// The rule is reported by the importer, when exports are validated instead of an estate.
    Import,
    /// Checks an estate's services and the authenticated calls between them, whether or not it has a cluster.
    Calls(fn(&Survey, &Estate, &mut Findings<'_>)),
}

impl Finding {
    /// Creates a finding with the default severity, grade and sources of `rule`.
    pub fn new(rule: &Rule, object: String, place: Option<Place>, message: String) -> Self {
        Finding::with_defaults(rule.finding_defaults(), object, place, message)
    }

    /// Returns the harm that its fact can lead to in a simulation.
    #[doc(hidden)]
    pub fn effect(&self) -> RuleEffect {
        let applies = |rule: &&Rule| {
            self.severity == Severity::Warning || !rule.implies.contains(&Implication::StartsAtBoot)
        };
        super::by_code(self.code)
            .filter(|rule| !self.has_no_effect && applies(rule))
            .map_or(RuleEffect::None, |rule| rule.effect)
    }

    /// Returns true if the finding or its rule has this implication.
    pub fn implies(&self, implication: Implication) -> bool {
        self.breaks_failover && implication == Implication::BreaksFailover
            || super::by_code(self.code).is_some_and(|rule| rule.implies.contains(&implication))
    }
}
