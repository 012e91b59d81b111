//! The problems of a cluster, as `answer/1`, `report/1` and `plan/1` hold them.

use std::borrow::Borrow;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The things to fix in a cluster.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ProblemsV1")]
pub struct ProblemsV1<P = ProblemV1> {
    /// The things that are wrong before any further failure, the worst first.
    pub broken_now: Vec<P>,
    /// The failures that the cluster is built to survive and does not, nodes and replicas that could not take
    /// over, broken promises, errors, and warnings that a failover will fail.
    pub mistakes: Vec<P>,
    /// Sentences on what can't be judged, and why.
    pub undecided: Vec<String>,
    /// The number of warnings of `validate` that belong to no problem.
    #[serde(default)]
    pub other_warnings: usize,
    /// Sentences on what does not move with an availability group and is no mistake.
    #[serde(default)]
    pub other_side: Vec<String>,
    /// A sentence on what was not compared between replicas; null if all was. It doesn't change the status.
    #[serde(default)]
    pub not_compared: Option<String>,
    /// `broken_now` and `mistakes` as answers show them: what several availability groups have is one entry, without a
    /// `role`, and repetitions are left out. Missing if that changes nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub folded: Option<FoldedProblemsV1<P>>,
}

/// The problems of a cluster, with one entry for all availability groups that have the same.
#[derive(Debug, Clone, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "FoldedProblemsV1")]
pub struct FoldedProblemsV1<P = ProblemV1> {
    /// What is broken now.
    pub broken_now: Vec<P>,
    /// The mistakes of the configuration.
    pub mistakes: Vec<P>,
}

/// The worst kind of news about a cluster. A limit of the design is no bad news.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[schemars(rename = "Status")]
pub enum StatusV1 {
    BrokenNow,
    Mistakes,
    /// No mistake was found, but a missing fact can hide one.
    Unknown,
    NothingToFix,
}

impl<P: Borrow<ProblemV1>> ProblemsV1<P> {
    pub fn to_json(&self) -> ProblemsV1 {
        self.map(|problem| problem.borrow().clone())
    }

    /// Converts each problem. Answers keep further facts with theirs.
    pub fn map<Q>(&self, convert: impl Fn(&P) -> Q) -> ProblemsV1<Q> {
        let list = |problems: &[P]| problems.iter().map(&convert).collect();
        ProblemsV1 {
            broken_now: list(&self.broken_now),
            mistakes: list(&self.mistakes),
            undecided: self.undecided.clone(),
            other_warnings: self.other_warnings,
            other_side: self.other_side.clone(),
            not_compared: self.not_compared.clone(),
            folded: self.folded.as_ref().map(|folded| FoldedProblemsV1 {
                broken_now: list(&folded.broken_now),
                mistakes: list(&folded.mistakes),
            }),
        }
    }

    pub fn has_only_warnings(&self) -> bool {
        self.other_warnings > 0
            && self.mistakes.is_empty()
            && self.broken_now.is_empty()
            && self.undecided.is_empty()
    }

    /// Iterates over all lists of problems, including the folded ones.
    pub fn lists_mut(&mut self) -> impl Iterator<Item = &mut Vec<P>> {
        let folded = self.folded.iter_mut().flat_map(|folded| [&mut folded.broken_now, &mut folded.mistakes]);
        [&mut self.broken_now, &mut self.mistakes].into_iter().chain(folded)
    }

    /// Adds the problems of another cluster.
    pub fn merged(mut self, other: Self) -> Self {
        self.folded = None;
        self.broken_now.extend(other.broken_now);
        self.mistakes.extend(other.mistakes);
        self.undecided.extend(other.undecided);
        self.other_warnings += other.other_warnings;
        self.other_side.extend(other.other_side);
        self.not_compared = self.not_compared.or(other.not_compared);
        self
    }

    /// Returns what is broken now, and the mistakes, as answers show them.
    pub fn shown(&self) -> [&Vec<P>; 2] {
        self.folded
            .as_ref()
            .map_or([&self.broken_now, &self.mistakes], |folded| [&folded.broken_now, &folded.mistakes])
    }

    /// Counts what is broken now, and the mistakes, without repetitions.
    pub fn counts(&self) -> [usize; 2] {
        [&self.broken_now, &self.mistakes]
            .map(|list| list.iter().map(P::borrow).filter(|one| !one.is_repetition).count())
    }

    pub fn status(&self) -> StatusV1 {
        if !self.broken_now.is_empty() {
            StatusV1::BrokenNow
        } else if !self.mistakes.is_empty() {
            StatusV1::Mistakes
        } else if !self.undecided.is_empty() {
            StatusV1::Unknown
        } else {
            StatusV1::NothingToFix
        }
    }

    /// Returns whether it is known that there is nothing to fix.
    pub(crate) fn is_empty(&self) -> bool {
        self.status() == StatusV1::NothingToFix
    }

    /// Returns whether `plan --change fix` has a step to plan.
    pub fn has_cure(&self) -> bool {
        self.planned().next().is_some()
    }

    pub fn planned(&self) -> impl Iterator<Item = &P> {
        self.shown().into_iter().flatten().filter(|one| P::borrow(one).is_planned())
    }
}

impl ProblemV1 {
    /// Returns whether `plan --change fix` cures it.
    pub fn is_planned(&self) -> bool {
        self.remedy == RemedyV1::Change
    }

    /// Returns what the fix plan ends, if that is less than the harm.
    pub fn solved_part(&self) -> Option<String> {
        self.outlasts_plan.then(|| match &self.cause {
            Some(cause) => format!("one of several causes: {cause}"),
            None => format!("only in part: {}", self.summary),
        })
    }
}

/// One thing to fix, with its remedy.
#[derive(Debug, Clone, Default, Serialize, Deserialize, JsonSchema)]
pub struct ProblemV1 {
    /// The problem and its cause, as a clause.
    pub text: String,
    /// The remedy, with its simulated result and its price.
    pub advice: String,
    /// The kind of the remedy.
    pub remedy: RemedyV1,
    /// The first fault that shows the problem, as a clause that can follow "if"; null if it takes none.
    pub fault: Option<String>,
    /// What is wrong, without its cause, as a clause.
    #[serde(default)]
    pub summary: String,
    /// The cause, as a clause; null if none is known beside `summary`.
    #[serde(default)]
    pub cause: Option<String>,
    /// The other wrong facts that `fix` is for, each as a clause.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub further_causes: Vec<String>,
    /// Whether it breaks a promise, beside what `summary` says.
    #[serde(default)]
    pub breaks_promise: bool,
    /// The things to do, each as a clause in the imperative.
    #[serde(default)]
    pub fix: Vec<String>,
    /// A command that helps with `fix`, to run on a node.
    #[serde(default)]
    pub command: Option<String>,
    /// The simulated result of `fix`, as a clause; null if it was not simulated.
    #[serde(default)]
    pub result: Option<String>,
    /// The drawbacks of `fix`, each as a clause.
    #[serde(default)]
    pub price: Vec<String>,
    /// The codes of the findings that show the problem.
    #[serde(default)]
    pub findings: Vec<String>,
    /// All faults that show the problem, each as a clause that can follow "if".
    #[serde(default)]
    pub faults: Vec<String>,
    /// The role that suffers; null if it is the whole cluster, or no role.
    #[serde(default)]
    pub role: Option<String>,
    /// Whether another entry covers it, as a server that is down covers its replicas, or has the same fix.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_repetition: bool,
    /// Whether the fix plan removes only its cause, because the failover also needs a fix that is left to a person.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub outlasts_plan: bool,
}

/// The kind of a remedy.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum RemedyV1 {
    /// A simulated change, which `plan --change fix` plans.
    Change,
    /// A simulated change that needs a name, a share, hardware or a decision.
    Decision,
    /// Advice that was not simulated, such as to look for a cause.
    #[default]
    Other,
}
