//! A line that keeps its availability group and its steps as data, so that it can be worded for one group or for many.

use std::collections::BTreeSet;
use std::fmt;

use callboard_validator::finding::Finding;

use super::like_groups::{Class, Groups, MIN_FOLDED_GROUPS, SomeGroups};
use super::phrases::{capitalize, quoted_name};

/// The placeholder for the group in a template. No name has control characters.
pub const GROUP: &str = "\u{1}";
/// The placeholder for the next of the line's [`Steps`].
pub const STEPS: &str = "\u{2}";
/// The place at which a text about one group is extended to the others.
pub const LIKEWISE: &str = "\u{3}";

/// A time in a plan.
#[derive(Clone, Copy, PartialEq)]
pub struct Steps {
    form: StepsForm,
    first: usize,
    last: usize,
}

#[derive(Clone, Copy, PartialEq)]
enum StepsForm {
    Range,
    Single,
    Period,
}

impl Steps {
    /// `step 3`, or `steps 3 to 5`.
    pub fn range(first: usize, last: usize) -> Steps {
        Steps { form: StepsForm::Range, first, last }
    }

    /// `step 3`, where a plural would not fit.
    pub fn single(step: usize) -> Steps {
        Steps { form: StepsForm::Single, first: step, last: step }
    }

    /// `from step 3 to step 5`.
    pub fn period(first: usize, last: usize) -> Steps {
        Steps { form: StepsForm::Period, first, last }
    }

    /// Words a time that covers this one and those of other groups.
    fn describe(self, others: &[Steps]) -> String {
        let first = others.iter().map(|one| one.first).fold(self.first, usize::min);
        let last = others.iter().map(|one| one.last).fold(self.last, usize::max);
        match self.form {
            StepsForm::Period if others.iter().all(|one| *one == self) => {
                format!("from step {first} to step {last}")
            }
            StepsForm::Period => format!("for part of steps {first} to {last}"),
            StepsForm::Range | StepsForm::Single if first == last => format!("step {first}"),
            StepsForm::Range => format!("steps {first} to {last}"),
            StepsForm::Single => format!("one of steps {first} to {last}"),
        }
    }
}

#[derive(Clone, Default)]
pub struct Line {
    template: String,
    /// The role or resource that it is about, which need not be a group. Without one, it has no placeholders.
    object: Option<String>,
    steps: Vec<Steps>,
    /// What like lines have in common, if that is not their template.
    likeness: Option<String>,
    is_clause: bool,
}

impl From<String> for Line {
    fn from(template: String) -> Line {
        Line { template, ..Line::default() }
    }
}

impl Line {
    pub fn sentence(object: &str, template: String) -> Line {
        Line { object: Some(object.to_owned()), ..Line::from(template) }
    }

    /// A clause begins in lower case, and has its name in quotes.
    pub fn clause(object: &str, template: String) -> Line {
        Line { is_clause: true, ..Line::sentence(object, template) }
    }

    /// A text that names its object itself can only serve as an example, so its template has [`LIKEWISE`].
    pub fn example(object: &str, likeness: String, template: String) -> Line {
        Line { likeness: Some(likeness), ..Line::sentence(object, template) }
    }

    pub fn of_finding(finding: &Finding, template: String) -> Line {
        Line::example(&finding.object, likeness_of(finding), template)
    }

    pub fn with_steps(self, steps: impl IntoIterator<Item = Steps>) -> Line {
        Line { steps: steps.into_iter().collect(), ..self }
    }

    /// Puts words around it.
    pub fn between(&self, before: &str, after: &str) -> Line {
        let extend = |text: &String| format!("{before}{text}{after}");
        Line {
            template: extend(&self.template),
            likeness: self.likeness.as_ref().map(extend),
            ..self.clone()
        }
    }

    /// Returns this line as one that is folded with the same groups as `whole`.
    pub fn as_part_of(&self, whole: &Line) -> Line {
        Line { likeness: Some(whole.likeness.as_ref().unwrap_or(&whole.template).clone()), ..self.clone() }
    }

    /// Words it for its own object, or for the groups of some like lines.
    fn fill(&self, alike: &[&Line], groups: Option<&SomeGroups<'_>>) -> String {
        let Some(object) = &self.object else { return self.template.clone() };
        let mut text = self.template.replace(LIKEWISE, &groups.map_or_default(SomeGroups::likewise));
        for (at, own) in self.steps.iter().enumerate() {
            let others = Vec::from_iter(alike.iter().filter_map(|line| line.steps.get(at).copied()));
            text = text.replacen(STEPS, &own.describe(&others), 1);
        }
        text = match groups {
            Some(groups) => text.replacen(GROUP, &groups.each(), 1).replace(GROUP, "each"),
            None if self.is_clause => text.replace(GROUP, &quoted_name(object)),
            None => text.replace(GROUP, object),
        };
        // A name keeps its letter case.
        let begins_with_words =
            self.template.starts_with(STEPS) || groups.is_some() && self.template.starts_with(GROUP);
        if begins_with_words && !self.is_clause { capitalize(&text) } else { text }
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.fill(&[], None))
    }
}

/// Returns what the findings of one fault in several groups have in common.
pub fn likeness_of(finding: &Finding) -> String {
    let causes =
        Vec::from_iter(finding.stated_causes.iter().map(|cause| (cause.kind, &cause.server, &cause.item)));
    format!("{:?}", (finding.code, finding.severity, causes, &finding.help))
}

impl Class<'_> {
    /// Words its members as one text. `lines` has a line for each item that was classified.
    pub fn word(&self, lines: &[Line]) -> String {
        let alike = Vec::from_iter(self.members.iter().map(|at| &lines[*at]));
        alike[0].fill(&alike, self.groups.as_ref())
    }
}

impl Groups {
    /// Joins the lines that differ only in their group and their steps.
    pub fn classify_lines<'a>(&'a self, lines: &'a [Line]) -> Vec<Class<'a>> {
        let keys = lines
            .iter()
            .map(|line| Some((line.object.as_deref()?, line.likeness.as_ref().unwrap_or(&line.template))));
        self.classify(MIN_FOLDED_GROUPS, keys)
    }

    /// Words like lines as one. Returns each text with the position of a line that it stands for.
    pub fn fold_with_positions(&self, lines: &[Line]) -> Vec<(usize, String)> {
        self.classify_lines(lines).iter().map(|class| (class.members[0], class.word(lines))).collect()
    }

    /// Like [`Self::fold_with_positions`], and says nothing twice.
    pub fn fold(&self, lines: impl IntoIterator<Item = Line>) -> Vec<String> {
        let mut seen = BTreeSet::new();
        let texts = self.fold_with_positions(&Vec::from_iter(lines)).into_iter().map(|(_, text)| text);
        texts.filter(|text| seen.insert(text.clone())).collect()
    }
}
