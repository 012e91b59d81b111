//! The reasons against a plan and its warnings, in words that keep their parts.

use callboard_sim::impact::cause::CauseId;
use callboard_text::like_groups::Groups;
use callboard_text::line::Line;
use callboard_validator::change::Key;

/// The result of the safety checks, which decide whether a plan may run.
pub struct SafetyChecks {
    pub open: bool,
    /// The current settings that the estate lacks. No override accepts them.
    pub unread: Vec<PlanReason>,
    /// The reasons why the script would not reach the desired estate. No override accepts them.
    pub obstacles: Vec<PlanReason>,
    /// The harmful effects, which `--override` can accept.
    pub objections: Vec<PlanReason>,
    /// The reason that was given with `--override`.
    pub overridden: Option<String>,
}

impl SafetyChecks {
    /// Iterates over all reasons against the plan.
    pub fn reasons(&self) -> impl Iterator<Item = &PlanReason> {
        self.unread.iter().chain(&self.obstacles).chain(&self.objections)
    }
}

/// A problem that the rehearsal found, which blocks the plan or causes a warning.
#[derive(Clone)]
pub struct PlanReason {
    /// The keyword by which a stored plan knows the reason, together with `objects`.
    pub(crate) kind: &'static str,
    pub step: Option<usize>,
    /// The affected roles, nodes, resources or settings.
    pub objects: Vec<String>,
    /// The whole reason, as sentences.
    pub line: Line,
    pub parts: ReasonParts,
    /// The key that the plan needs, and that was not collected.
    pub(crate) unread_key: Option<Key>,
}

/// The parts of a reason that an answer can show apart.
#[derive(Clone)]
pub enum ReasonParts {
    /// The reason is shown only as a whole.
    Whole,
    /// The reason ends in a command.
    Instruction { lead: String, command: String, is_callboard: bool },
    Clauses {
        /// The problem, and then its causes.
        clauses: Vec<String>,
        /// Whether they say only what `what-if` says of the same move.
        repeats_what_if: bool,
    },
    /// A node is not ready for a role.
    Unready {
        /// What is left to say if a problem of the cluster states the `causes`, and their fix.
        effect: Line,
        causes: Vec<CauseId>,
    },
    /// A group does not work on a replica that lacks server objects.
    Gaps { effect: Line, server: String, why: String, causes: Vec<CauseId> },
}

impl PlanReason {
    /// The kind of a warning that names the further failure which the cluster would not survive during a step.
    pub(crate) const REDUCED_REDUNDANCY: &str = "must-not-fail";

    pub fn text(&self) -> String {
        self.line.to_string()
    }

    pub fn is_about_scenario(&self) -> bool {
        self.kind.starts_with("scenario")
    }

    pub fn is_about_unread_replicas(&self) -> bool {
        self.unread_key == Some(Key::Replicas)
    }

    pub fn is_about_reduced_redundancy(&self) -> bool {
        self.kind == Self::REDUCED_REDUNDANCY
    }

    pub fn repeats_what_if(&self) -> bool {
        matches!(self.parts, ReasonParts::Clauses { repeats_what_if: true, .. })
    }

    /// Returns the reasons as people are shown them: once for all groups of which they say the same.
    pub fn fold<'a>(all: impl IntoIterator<Item = &'a PlanReason>, groups: &Groups) -> Vec<PlanReason> {
        let all = Vec::from_iter(all);
        let lines = Vec::from_iter(all.iter().map(|reason| reason.line.clone()));
        let effects = Vec::from_iter(all.iter().map(|reason| reason.effect_line()));

        let mut folded = Vec::new();
        for class in groups.classify_lines(&lines) {
            let mut reason = PlanReason { line: class.word(&lines).into(), ..all[class.members[0]].clone() };
            if let ReasonParts::Unready { effect, causes } | ReasonParts::Gaps { effect, causes, .. } =
                &mut reason.parts
            {
                *effect = class.word(&effects).into();
                *causes = class.members.iter().flat_map(|at| all[*at].causes()).cloned().collect();
            }
            folded.push(reason);
        }
        folded
    }

    fn causes(&self) -> &[CauseId] {
        match &self.parts {
            ReasonParts::Unready { causes, .. } | ReasonParts::Gaps { causes, .. } => causes,
            ReasonParts::Whole | ReasonParts::Instruction { .. } | ReasonParts::Clauses { .. } => &[],
        }
    }

    /// Returns what happens, as a line that is folded with the same groups as the whole reason.
    fn effect_line(&self) -> Line {
        match &self.parts {
            ReasonParts::Unready { effect, .. } | ReasonParts::Gaps { effect, .. } => {
                effect.as_part_of(&self.line)
            }
            ReasonParts::Whole | ReasonParts::Instruction { .. } | ReasonParts::Clauses { .. } => {
                self.line.clone()
            }
        }
    }
}

/// A problem that does not block the plan.
pub struct WeightedWarning {
    /// The code of the validation rule, if the warning comes from one.
    pub rule: Option<&'static str>,
    pub weight: WarningWeight,
    /// Whether the warning is still true when the plan has ended.
    pub lasts: bool,
    pub reason: PlanReason,
}

impl WeightedWarning {
    pub fn to_line(&self) -> Line {
        self.reason.line.between(&self.rule.map_or_default(|rule| format!("{rule}: ")), "")
    }
}

/// The weight of a warning, heaviest first. The short answer has room for only a few.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum WarningWeight {
    /// Something stops working, without a further failure.
    Harm,
    /// The verdict is unknown because of it.
    Doubt,
    /// One failure costs more than today, also after the plan.
    LastingRisk,
    /// During the plan, one failure stops the cluster or puts data at risk.
    GraveRisk,
    Caution,
    Note,
}
