//! What became of a scenario: it was simulated, or its estate cannot exist; and whether that was expected.

use callboard_sim::choices::Seeded;
use callboard_sim::choices::Stated;
use callboard_sim::judge::Judgement;
use callboard_sim::run::{self, Run, Verdict};
use callboard_sim::verdict::Assessment;
use callboard_validator::finding::Finding;

use callboard_validator::check::{Refusal, Rehearsal, Stage, judge_findings, stage};
use callboard_validator::files::Files;
use callboard_validator::finding::{Report, Severity};

/// A scenario that was read, and what came of it.
#[derive(Debug)]
pub struct Outcome {
    /// Its file.
    pub path: String,
    /// What validation found before.
    pub report: Report,
    /// What came of it.
    pub course: Course,
    /// Whether validation found what was expected.
    pub on_findings: Vec<Judgement>,
}

/// What came of a scenario.
#[derive(Debug)]
pub enum Course {
    /// It was simulated.
    Played(Box<Played>),
    /// Windows clustering would refuse its estate, so nothing was simulated.
    Refused(Refusal),
}

/// A scenario that was simulated.
#[derive(Debug)]
pub struct Played {
    /// The scenario.
    pub rehearsal: Rehearsal,
    /// What happened.
    pub run: Run,
}

/// How scenarios are simulated and judged.
#[derive(Debug, Clone, Copy, Default)]
pub struct Terms {
    /// The seed for random times and choices; without it they have typical values.
    pub seed: Option<u64>,
    /// A finding of this severity or above that a scenario does not expect fails it.
    pub fail_on: Severity,
}

impl Outcome {
    /// Reads a scenario and simulates it. The report alone when it cannot be read as it was meant.
    pub fn of(files: &dyn Files, path: &str, terms: Terms) -> Result<Outcome, Report> {
        let (report, stage) = stage(files, path);
        let expected = match &stage {
            Stage::Unreadable => return Err(report),
            Stage::Ready(rehearsal) => &rehearsal.expected,
            Stage::Refused(refusal) => &refusal.expected,
        };
        let on_findings = judge_findings(&report, expected, terms.fail_on);
        let course = match stage {
            Stage::Ready(mut rehearsal) => {
                rehearsal.scenario.expect.findings.clone_from(&on_findings);
                Course::Played(Box::new(play(*rehearsal, terms.seed)))
            }
            Stage::Refused(refusal) => Course::Refused(refusal),
            Stage::Unreadable => unreachable!("its report was given back"),
        };
        let on_findings = on_findings.iter().map(Judgement::from).collect();
        Ok(Outcome { path: path.to_owned(), report, course, on_findings })
    }

    /// The scenario's short name.
    pub fn id(&self) -> Option<&str> {
        match &self.course {
            Course::Played(played) => played.rehearsal.id.as_deref(),
            Course::Refused(refusal) => refusal.id.as_deref(),
        }
    }

    /// Whether the scenario expects a finding of this rule.
    pub fn expects(&self, code: &str) -> bool {
        let expected = match &self.course {
            Course::Played(played) => &played.rehearsal.expected,
            Course::Refused(refusal) => &refusal.expected,
        };
        expected.iter().any(|expected| expected.code == code)
    }

    /// The scenario's title.
    pub fn title(&self) -> &str {
        match &self.course {
            Course::Played(played) => &played.rehearsal.scenario.title,
            Course::Refused(refusal) => &refusal.title,
        }
    }

    /// What there is to learn.
    pub fn lesson(&self) -> Option<&str> {
        match &self.course {
            Course::Played(played) => played.rehearsal.lesson.as_deref(),
            Course::Refused(refusal) => refusal.lesson.as_deref(),
        }
    }

    /// Every expectation.
    pub fn judgements(&self) -> Vec<Judgement> {
        let refusal = match &self.course {
            Course::Played(played) => return played.run.judgements.clone(),
            Course::Refused(refusal) => refusal,
        };
        let wanted = refusal.wants_run.then(|| Judgement {
            text: "a rehearsal".to_owned(),
            held: false,
            at: None,
            detail: "not simulated: Windows would reject this cluster".to_owned(),
        });
        self.on_findings.iter().cloned().chain(wanted).collect()
    }

    /// The line of the file on which one of [`Outcome::judgements`] is expected.
    pub(crate) fn line_of_expectation(&self, number: usize) -> Option<usize> {
        let Course::Played(played) = &self.course else { return None };
        let places = &played.rehearsal.places;
        // One line stands for all promises.
        let place = places.get(number.checked_sub(self.on_findings.len())?).or(places.last())?;
        Some(self.report.sources.position(*place).line)
    }

    /// `pass`, `fail` or `unknown`.
    pub fn verdict(&self) -> &'static str {
        let given_up =
            matches!(&self.course, Course::Played(played) if played.run.verdict() == Verdict::Unknown);
        match self.judgements().iter().all(|judgement| judgement.held) {
            _ if given_up => "unknown",
            true => "pass",
            false => "fail",
        }
    }

    /// Whether every expectation held.
    pub fn passed(&self) -> bool {
        self.verdict() == "pass"
    }
}

fn play(rehearsal: Rehearsal, seed: Option<u64>) -> Played {
    let run = match seed {
        None => rehearsal.simulate(),
        Some(seed) => run::run(&rehearsal.scenario, &mut Seeded::new(seed)),
    };
    Played { rehearsal, run }
}

impl Played {
    /// The meaning of the run, which was simulated with this seed.
    pub(crate) fn assess(&self, seed: Option<u64>, findings: &[Finding]) -> Assessment {
        let scenario = &self.rehearsal.scenario;
        let suspects = super::findings::suspect_roles(&scenario.estate, findings);
        match seed {
            None => Assessment::of_run(scenario, &self.run, &mut Stated::new(&scenario.choices), &suspects),
            Some(seed) => Assessment::of_run(scenario, &self.run, &mut Seeded::new(seed), &suspects),
        }
    }
}
