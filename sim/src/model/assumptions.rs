//! Assumptions: named settings for behavior on which Microsoft's documentation is silent or contradicts
//! itself.

use super::time::Millis;

/// A set of assumptions about undocumented behavior.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct AssumptionSet(u64);

impl AssumptionSet {
    /// Adds an assumption to the set.
    pub(crate) fn insert(&mut self, assumption: Assumption) {
        self.0 |= 1 << assumption as u32;
    }

    /// Adds all assumptions of another set.
    pub(crate) fn extend(&mut self, others: AssumptionSet) {
        self.0 |= others.0;
    }

    /// Returns whether an assumption is in the set.
    pub(crate) fn contains(self, assumption: Assumption) -> bool {
        self.0 >> assumption as u32 & 1 == 1
    }

    /// Iterates over the assumptions in declaration order.
    pub fn iter(self) -> impl Iterator<Item = Assumption> {
        ASSUMPTIONS.iter().map(|info| info.knob).filter(move |assumption| self.contains(*assumption))
    }
}

/// The values that an assumption can have.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AllowedValues {
    /// A list of allowed keywords, of which the first is the default.
    Words(&'static [&'static str]),
    /// Any duration is allowed. The field is the default.
    Time(Millis),
}

/// One row of the assumption table: name, allowed values and meaning.
#[derive(Debug, Clone, Copy)]
pub struct AssumptionInfo {
    /// The assumption about undocumented behavior that this row of [`ASSUMPTIONS`] describes.
    pub knob: Assumption,
    /// The assumption's name in files and reports.
    pub name: &'static str,
    /// The assumption's allowed values and its default.
    pub domain: AllowedValues,
    /// The id of the documented Windows or SQL Server rule that leaves the assumed behavior open.
    pub rule: &'static str,
    /// A description of the assumption for users.
    pub meaning: &'static str,
}

/// A keyword that an assumption can be set to. Each enum in [`assumed`] converts to it.
#[derive(Debug, Clone, Copy)]
pub struct AssumedValue {
    pub(crate) assumption: Assumption,
    index: u64,
}

/// Generates [`Assumption`], [`ASSUMPTIONS`] and [`assumed`]. A row has its keywords in brackets, the default
/// first, or its default duration in parentheses.
macro_rules! assumption_table {
    (@allowed [$($variant:ident $word:literal),+]) => { AllowedValues::Words(&[$($word),+]) };
    (@allowed ($default:expr)) => { AllowedValues::Time($default) };
    (@enum $assumption:ident ($default:expr)) => {};
    (@enum $assumption:ident [$($variant:ident $word:literal),+]) => {
        #[derive(Debug, Clone, Copy)]
        pub enum $assumption { $($variant),+ }

        impl From<$assumption> for super::AssumedValue {
            fn from(value: $assumption) -> Self {
                Self { assumption: super::Assumption::$assumption, index: value as u64 }
            }
        }
    };
    ($($assumption:ident $name:literal $values:tt, $rule:literal, $meaning:literal;)*) => {
        /// An undocumented behavior for which the simulator assumes a value. Files and reports use
        /// [`Assumption::name`].
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Assumption { $(#[doc = $meaning] $assumption),* }

        /// The table of all assumptions, in declaration order.
        pub const ASSUMPTIONS: &[AssumptionInfo] = &[$(AssumptionInfo {
            knob: Assumption::$assumption, name: $name, domain: assumption_table!(@allowed $values),
            rule: $rule, meaning: $meaning,
        }),*];

        /// The keywords of each assumption as an enum of the same name, for [`Assumptions::has`].
        #[allow(missing_docs, reason = "`Assumption` has the meanings")]
        pub mod assumed { $(assumption_table!(@enum $assumption $values);)* }
    };
}

assumption_table! {
    CheckpointInitialCopy "checkpoint-initial-copy" [OwnerAtRegistration "owner-at-registration"], "wsfc:W-CHK-06",
        "which values a new registry checkpoint starts with (those on the owner node)";
    CheckpointSaveLagMs "checkpoint-save-lag-ms" (Millis::ZERO), "wsfc:W-CHK-11",
        "how long the cluster takes to save a registry change to the checkpoint";
    CleanLeaveLatencyMs "clean-leave-latency-ms" (Millis(300)), "wsfc:W-HB-07",
        "how long the other nodes take to detect that a node stopped cleanly";
    CoreGroupNext "core-group-next" [NextNodeId "next-node-id", PreviousNodeId "previous-node-id"], "wsfc:W-Q-25",
        "which node takes over Cluster Group when its owner node is lost";
    CountNodeDown "count-node-down" [False "false", True "true"], "wsfc:W-FO-08",
        "whether a failover after the loss of a node counts toward the failover threshold";
    CountOperatorMoves "count-operator-moves" [False "false", True "true"], "wsfc:W-FO-08",
        "whether a move by an administrator counts toward the failover threshold";
    DeadOwnerGroup "dead-owner-group" [OfflineOnSurvivor "offline-on-survivor"], "wsfc:W-PLC-07",
        "what happens to a role when its owner node is lost and no possible owner is up";
    DiskChallengeWait "disk-challenge-wait" (Millis::seconds(6)), "wsfc:W-Q-17m",
        "how long disk arbitration takes after the owner node is lost";
    EvenVote2012 "even-vote-2012" [TwoNodesOnly "two-nodes-only", Always "always", Never "never"], "wsfc:W-Q-09",
        "when Windows Server 2012 removes a vote to make the total odd";
    FailbackCounts "failback-counts" [False "false", True "true"], "wsfc:W-FB-08",
        "whether a failback counts toward the failover threshold";
    FailbackEndInclusive "failback-end-inclusive" [False "false", True "true"], "wsfc:W-FB-05",
        "whether the failback window includes the hour FailbackWindowEnd";
    FailoverWindow "failover-window" [Sliding "sliding", SinceLast "since-last"], "wsfc:W-FO-09",
        "how FailoverPeriod is measured";
    IsolateAfterDeadlock "isolate-after-deadlock" [True "true", False "false"], "wsfc:W-HP-08",
        "whether a resource gets its own RHS process after its DLL deadlocks";
    ManualOnlineResetsCounter "manual-online-resets-counter" [True "true", False "false"], "wsfc:W-RST-12",
        "whether bringing a failed resource online by hand resets its restart count";
    OfflineTimeoutResult "offline-timeout-result" [Offline "offline", Failed "failed"], "wsfc:W-RES-07",
        "the state of a resource that times out while it goes offline";
    OrWait "or-wait" [Settle "settle", First "first"], "wsfc:W-DEP-04",
        "whether a resource with an OR dependency waits until every alternative is online or has failed";
    PausedNodeAllowsRestart "paused-node-allows-restart" [False "false", True "true"], "wsfc:W-NODE-06m",
        "whether a resource that fails on a paused node is restarted there";
    PriorityRelease "priority-release" [NotPending "not-pending"], "wsfc:W-START-02",
        "when roles of the next lower priority start (once no role of a higher priority is pending)";
    PrunePolicy "prune-policy" [LargestClique "largest-clique"], "wsfc:W-RG-05",
        "which nodes stay when some cannot reach each other (the largest fully connected set; in a tie, the lowest NodeIDs)";
    ResetRestartCountOnMove "reset-restart-count-on-move" [True "true", False "false"], "wsfc:W-RST-08",
        "whether the restart count of a resource is reset on another node";
    RestartWindow "restart-window" [Sliding "sliding", Anchored "anchored"], "wsfc:W-RST-07",
        "how RestartPeriod is measured";
    ResumeFailback "resume-failback" [Policy "policy", No "no", Immediate "immediate"], "wsfc:W-DRAIN-03",
        "whether drained roles fail back when a node is resumed without a failback option";
    RetryMode "retry-mode" [Series "series", Once "once"], "wsfc:W-RST-10",
        "whether RetryPeriodOnFailure starts a new series of restarts or one attempt";
    RhsLayout "rhs-layout" [Shared "shared", PerGroup "per-group"], "wsfc:W-HP-07",
        "whether a node runs one RHS process for all resources, or one per role";
    ScmRecovery "scm-recovery" [Off "off", On "on"], "wsfc:W-GS-08",
        "whether the Service Control Manager restarts a failed service before the next health check";
    ServiceAlreadyRunning "service-already-running" [Adopt "adopt", Fail "fail"], "wsfc:W-GS-02",
        "what happens when a Generic Service comes online while its service already runs outside the cluster";
    SqlAgentRestartAction "sql-agent-restart-action" [RestartNoNotify "1", RestartNotify "2", DontRestart "0"], "wsfc:W-SQL-06",
        "the default RestartAction of a SQL Server Agent resource";
    StartTie "start-tie" [OwnerThenName "owner-then-name"], "wsfc:W-START-04",
        "the order in which roles of the same priority start";
    ThresholdExceededOthers "threshold-exceeded-others" [Keep "keep", Offline "offline"], "wsfc:W-FO-07",
        "whether healthy resources stay online when their role cannot fail over";
    HeartbeatUpdate "kb3153887" [Installed "installed", Missing "missing"], "wsfc:W-HB-01",
        "whether Windows Server 2012 R2 has the update that raises its heartbeat thresholds from 5 to 10 and 20";
    ClusterServiceRestart "cluster-service-restart" (Millis::seconds(15)), "wsfc:W-NODE-12",
        "how long Windows waits before it restarts a Cluster service that crashed or lost quorum";
    WitnessVoteDelay "witness-vote-delay" (Millis::seconds(5)), "wsfc:W-Q-11",
        "how long the nodes take to adjust their votes after the witness fails";
    WitnessRetry "witness-retry" [RestartPolicy "restart-policy", Interval "interval"], "wsfc:W-Q-20",
        "whether a disk or cloud witness is retried after RetryPeriodOnFailure or WitnessRestartInterval";
    LostWitnessShare "lost-witness-share" [Fails "fails", Hangs "hangs"], "wsfc:W-Q-20",
        "whether the health check of a lost file share witness fails, or hangs and takes its monitor process down";
    FrozenFailoverDelay "frozen-failover-delay" (Millis::seconds(60)), "wsfc:W-FO-02",
        "how long a SQL Server that does not respond delays the failover of its availability group";
    CatchUpTime "catch-up-time" (Millis::ZERO), "ag:AG-08",
        "how long a replica without a `catch-up-time` needs to become synchronized again";
    SystemPermissions "system-permissions" [Granted "granted", Missing "missing"], "ag:AG-90",
        "whether the cluster has its permissions on the instance of a replica without `granted-to-system`";
    TolerableLag "tolerable-lag" (Millis::seconds(900)), "ag:AG-51",
        "how far a replica may be behind before `report` counts that as broken";
    TolerableRedo "tolerable-redo" (Millis::seconds(300)), "ag:AG-135",
        "how long the redo of a synchronous replica may take before `report` counts that as broken";
    TolerableAbsence "tolerable-absence" (Millis::hours(4)), "ag:AG-132",
        "how long the logs must have room while a replica is down; less is a warning";
    TolerableWait "tolerable-wait" (Millis::minutes(15)), "ag:AG-132",
        "how long a role may wait for the end of a fault before `what-if` answers no";
}

impl Assumption {
    /// Returns this assumption's row of [`ASSUMPTIONS`].
    pub fn info(self) -> &'static AssumptionInfo {
        &ASSUMPTIONS[self as usize]
    }

    /// Returns the assumption's name in files and reports.
    pub fn name(self) -> &'static str {
        self.info().name
    }

    /// Looks up an assumption by name.
    pub fn named(name: &str) -> Option<Assumption> {
        ASSUMPTIONS.iter().find(|info| info.name == name).map(|info| info.knob)
    }
}

/// The chosen value of every assumption about undocumented behavior.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Assumptions(Vec<u64>);

impl Default for Assumptions {
    fn default() -> Self {
        let default = |info: &AssumptionInfo| match info.domain {
            AllowedValues::Words(_) => 0,
            AllowedValues::Time(time) => time.0,
        };
        Assumptions(ASSUMPTIONS.iter().map(default).collect())
    }
}

impl Assumptions {
    /// Parses and sets the value of an assumption. The error lists the allowed values.
    pub fn set(&mut self, assumption: Assumption, text: &str) -> Result<(), String> {
        let value = match assumption.info().domain {
            AllowedValues::Words(words) => words
                .iter()
                .position(|word| *word == text)
                .map(|index| index as u64)
                .ok_or_else(|| format!("one of {}", words.join(", "))),
            AllowedValues::Time(_) => text.parse().map_err(|_| "a number of milliseconds".to_owned()),
        }?;
        self.0[assumption as usize] = value;
        Ok(())
    }

    /// Returns the value of an assumption whose type is a duration.
    pub fn time(&self, assumption: Assumption) -> Millis {
        Millis(self.0[assumption as usize])
    }

    /// Returns whether an assumption has this value, such as `RetryMode::Once`.
    pub fn has(&self, value: impl Into<AssumedValue>) -> bool {
        let value = value.into();
        self.0[value.assumption as usize] == value.index
    }

    /// Returns whether an assumption is set to a keyword that is only known as text.
    pub fn is(&self, assumption: Assumption, word: &str) -> bool {
        match assumption.info().domain {
            AllowedValues::Words(words) => words[self.0[assumption as usize] as usize] == word,
            AllowedValues::Time(_) => false,
        }
    }

    /// Returns the value of an assumption as files and reports write it.
    pub fn text(&self, assumption: Assumption) -> String {
        let value = self.0[assumption as usize];
        match assumption.info().domain {
            AllowedValues::Words(words) => {
                words[usize::try_from(value).expect("set() stores an index")].to_owned()
            }
            AllowedValues::Time(_) => value.to_string(),
        }
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn names_are_unique() {
        for info in ASSUMPTIONS {
            assert_eq!(Assumption::named(info.name), Some(info.knob));
        }
    }

    #[test]
    fn an_assumption_accepts_only_its_allowed_values() {
        let mut assumptions = Assumptions::default();
        assert!(assumptions.is(Assumption::OrWait, "settle"));
        assumptions.set(Assumption::OrWait, "first").unwrap();
        assert!(assumptions.is(Assumption::OrWait, "first"));
        assert!(assumptions.has(assumed::OrWait::First) && !assumptions.has(assumed::OrWait::Settle));
        assert!(assumptions.set(Assumption::OrWait, "last").unwrap_err().contains("settle, first"));
        assumptions.set(Assumption::DiskChallengeWait, "2500").unwrap();
        assert_eq!(assumptions.time(Assumption::DiskChallengeWait), Millis(2500));
    }
}
