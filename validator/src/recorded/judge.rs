//! Simulates the cases and compares.

use std::collections::BTreeMap;

use callboard_sim::delegation::encryption::Cipher;
use callboard_sim::delegation::kdc::Kdc;
use callboard_sim::delegation::mode::Mode;
use callboard_sim::delegation::play::play;
use callboard_sim::delegation::played::{Arrival, Played};
use callboard_sim::delegation::step::{HopStep, StepKind};

use super::{Case, CaseTable, Observed, Published, Recorded};
use crate::source::Place;

/// The comparisons of one mode, counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Tally {
    /// The number of simulated results that match the record.
    pub passed: usize,
    /// The number of simulated results that differ from the record.
    pub failed: usize,
    /// The number of cases whose expected result is not known.
    pub unknown: usize,
}

/// The result of comparing a table of cases with the simulation.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Verified {
    /// The counts for each requested mode.
    pub modes: BTreeMap<Mode, Tally>,
    /// The comparisons that failed.
    pub mismatches: Vec<Mismatch>,
}

impl Verified {
    /// Adds up the counts of all modes.
    pub fn total(&self) -> Tally {
        self.modes.values().fold(Tally::default(), |sum, tally| Tally {
            passed: sum.passed + tally.passed,
            failed: sum.failed + tally.failed,
            unknown: sum.unknown + tally.unknown,
        })
    }

    /// Whether there was nothing to compare.
    pub fn is_empty(&self) -> bool {
        self.total() == Tally::default()
    }
}

/// A comparison that failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mismatch {
    /// The case.
    pub case: String,
    /// The position of the case in its file.
    pub place: Place,
    /// The simulated KDC.
    pub mode: Mode,
    /// The recorded result, in one line.
    pub expected: String,
    /// The simulated result, in one line.
    pub came: String,
    /// Every field in which the two differ.
    pub differences: Vec<Difference>,
    /// The step that decided what came.
    pub step: StepKind,
    /// The reason for the refusal, if that step was refused.
    pub why: Option<&'static str>,
    /// The rules that decided that step.
    pub rules: Vec<&'static str>,
}

/// A field in which the simulation differs from the record.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    /// The name of the field.
    pub what: String,
    /// The recorded value.
    pub expected: String,
    /// The simulated value.
    pub came: String,
}

/// Simulates every case as every KDC that is asked for and recorded.
pub fn verify(table: &CaseTable, modes: &[Mode]) -> Verified {
    let mut verified = Verified::default();
    for mode in modes {
        let tally = verified.modes.entry(*mode).or_default();
        for case in &table.cases {
            for (_, recorded) in case.recorded.iter().filter(|(recorded, _)| recorded == mode) {
                match compare(case, *mode, recorded) {
                    Comparison::Unknown => tally.unknown += 1,
                    Comparison::Same => tally.passed += 1,
                    Comparison::Differs(mismatch) => {
                        tally.failed += 1;
                        verified.mismatches.push(*mismatch);
                    }
                }
            }
        }
    }
    verified
}

enum Comparison {
    Unknown,
    Same,
    Differs(Box<Mismatch>),
}

fn compare(case: &Case, mode: Mode, recorded: &Recorded) -> Comparison {
    let played = play(&case.directory, mode, &case.hop);
    let kdc = Kdc { directory: &case.directory, mode, policy: case.hop.policy };
    let (expected, differences) = match recorded {
        Recorded::Unknown => return Comparison::Unknown,
        Recorded::Observed(observed) => {
            let error = observed.error.as_deref();
            (
                line(observed.ok, observed.failed_step, error, observed.sql_sees.as_deref()),
                with_observed(kdc, &played, observed),
            )
        }
        Recorded::Published(published) => {
            let error = published.error.as_deref();
            (
                line(published.ok, published.failed_step, error, published.sql_sees.as_deref()),
                with_published(kdc, &played, published),
            )
        }
    };
    let Some(first) = differences.first() else { return Comparison::Same };
    let step = decisive(&played, first);
    let came = line(played.is_ok(), failed_step(&played), error(&played).as_deref(), sees(&played));
    Comparison::Differs(Box::new(Mismatch {
        case: case.id.clone(),
        place: case.place,
        mode,
        expected,
        came,
        step: step.kind,
        why: step.refusal().map(|refusal| refusal.why),
        rules: step.rules.clone(),
        differences,
    }))
}

fn line(ok: bool, step: Option<StepKind>, error: Option<&str>, sees: Option<&str>) -> String {
    match (ok, sees) {
        (true, Some(sees)) => format!("SQL Server sees {sees}"),
        (true, None) => "a ticket to itself".to_owned(),
        (false, _) => {
            let step = step.map_or("some step", StepKind::name);
            format!("{step} refused{}", error.map(|error| format!(", {error}")).unwrap_or_default())
        }
    }
}

/// The step that ended it; else the one whose ticket differs; else the last.
fn decisive<'a>(played: &'a Played, difference: &Difference) -> &'a HopStep {
    let named = || played.steps.iter().find(|step| difference.what.starts_with(step.kind.name()));
    played.failed().or_else(named).or(played.steps.last()).expect("a hop has a step")
}

fn failed_step(played: &Played) -> Option<StepKind> {
    played.failed().map(|step| step.kind)
}

fn error(played: &Played) -> Option<String> {
    played.failed().and_then(HopStep::refusal).map(|refusal| refusal.error.to_string())
}

fn sees(played: &Played) -> Option<&str> {
    match &played.arrival {
        Arrival::As(account) => Some(account),
        _ => None,
    }
}

/// The encryption type of the service ticket that a step obtained.
fn cipher(kdc: Kdc<'_>, step: &HopStep) -> Option<&'static str> {
    let service = kdc.service(&step.ticket()?.service).ok()?;
    kdc.ticket_cipher(service).ok().map(Cipher::name)
}

#[derive(Default)]
struct Differences(Vec<Difference>);

impl Differences {
    fn between(&mut self, what: &str, expected: Option<&str>, came: Option<&str>) {
        if expected != came {
            let shown = |value: Option<&str>| value.unwrap_or("nothing").to_owned();
            self.0.push(Difference { what: what.to_owned(), expected: shown(expected), came: shown(came) });
        }
    }
}

fn outcome(ok: bool) -> Option<&'static str> {
    Some(if ok { "ok" } else { "fail" })
}

fn with_observed(kdc: Kdc<'_>, played: &Played, observed: &Observed) -> Vec<Difference> {
    let mut differences = Differences::default();
    differences.between("outcome", outcome(observed.ok), outcome(played.is_ok()));
    let name = |step: Option<StepKind>| step.map(StepKind::name);
    let mechanism = |mechanism: Option<_>| mechanism.map(callboard_sim::delegation::hop::Mechanism::name);
    differences.between("mechanism", mechanism(observed.mechanism), mechanism(played.mechanism));
    differences.between("failed step", name(observed.failed_step), name(failed_step(played)));
    differences.between("error", observed.error.as_deref(), error(played).as_deref());
    differences.between("sql_sees", observed.sql_sees.as_deref(), sees(played));
    with_steps(kdc, played, observed, &mut differences);
    differences.0
}

fn with_steps(kdc: Kdc<'_>, played: &Played, observed: &Observed, differences: &mut Differences) {
    let names = |kinds: Vec<StepKind>| kinds.into_iter().map(StepKind::name).collect::<Vec<_>>().join(", ");
    let expected = names(observed.steps.iter().map(|step| step.kind).collect());
    let came = names(played.steps.iter().map(|step| step.kind).collect());
    differences.between("steps", Some(&expected), Some(&came));
    for (expected, came) in observed.steps.iter().zip(&played.steps).filter(|(e, c)| e.kind == c.kind) {
        let what = |part: &str| format!("{} {part}", came.kind.name());
        differences.between(&what("result"), outcome(expected.ok), outcome(came.is_allowed()));
        if let Some(expected) = &expected.cipher {
            differences.between(&what("encryption type"), Some(expected), cipher(kdc, came));
        }
        let expected = expected.flags.as_ref().map(|flags| flags.join(" "));
        let came = came.ticket().map(|ticket| ticket.flags.names().join(" "));
        differences.between(&what("flags"), expected.as_deref(), came.as_deref());
    }
}

fn with_published(kdc: Kdc<'_>, played: &Played, published: &Published) -> Vec<Difference> {
    let mut differences = Differences::default();
    differences.between("outcome", outcome(published.ok), outcome(played.is_ok()));
    let name = |step: Option<StepKind>| step.map(StepKind::name);
    differences.between("failed step", name(published.failed_step), name(failed_step(played)));
    differences.between("sql_sees", published.sql_sees.as_deref(), sees(played));
    if let Some(expected) = &published.error {
        differences.between("error", Some(expected), error(played).as_deref());
    }
    if let Some(expected) = &published.ntstatus {
        let refusal = played.failed().and_then(HopStep::refusal);
        let status = refusal.and_then(|refusal| refusal.ntstatus).map(|status| status.name());
        differences.between("ntstatus", Some(expected), status);
    }
    if let Some(expected) = &published.cipher {
        let came = played.steps.iter().rev().find_map(|step| cipher(kdc, step));
        differences.between("encryption type", Some(expected), came);
    }
    if let Some(expected) = published.s4u2self_forwardable {
        let word = |forwardable: bool| if forwardable { "forwardable" } else { "not forwardable" };
        let ticket = played.step(StepKind::S4u2Self).and_then(HopStep::ticket);
        let came = ticket.map(|ticket| word(ticket.flags.forwardable));
        differences.between("s4u2self ticket", Some(word(expected)), came);
    }
    differences.0
}
