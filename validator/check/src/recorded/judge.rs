//! Simulates recorded Kerberos test cases and compares the results with the recordings.

use std::collections::BTreeMap;

use callboard_sim::delegation::encryption::Cipher;
use callboard_sim::delegation::kdc::Kdc;
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::delegation::play::simulate_hop;
use callboard_sim::delegation::played::{HopTrace, IdentityAtTarget};
use callboard_sim::delegation::step::{HopStep, StepKind};

use super::{Case, CaseTable, DocumentedResult, ExpectedResult, ObservedResult};
use crate::source::Place;

/// The numbers of passed, failed and unknown test cases for one KDC implementation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Tally {
    /// The number of simulated results that match the record.
    pub passed: usize,
    /// The number of simulated results that differ from the record.
    pub failed: usize,
    /// The number of cases whose expected result is not known.
    pub unknown: usize,
}

/// The result of comparing recorded Kerberos test cases with the simulation.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct VerificationReport {
    /// The counts of test cases for each requested KDC implementation.
    pub modes: BTreeMap<KdcMode, Tally>,
    /// The test cases whose simulated result differs from the recording.
    pub mismatches: Vec<Mismatch>,
}

impl VerificationReport {
    /// Adds up the counts of all KDC implementations.
    pub fn total(&self) -> Tally {
        self.modes.values().fold(Tally::default(), |sum, tally| Tally {
            passed: sum.passed + tally.passed,
            failed: sum.failed + tally.failed,
            unknown: sum.unknown + tally.unknown,
        })
    }

    /// Whether no test case was recorded for the requested KDC implementations.
    pub fn is_empty(&self) -> bool {
        self.total() == Tally::default()
    }
}

/// A test case whose simulated result differs from its recording.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mismatch {
    /// The id of the test case.
    pub case: String,
    /// The position of the case in its file.
    pub place: Place,
    /// The KDC implementation that was simulated.
    pub mode: KdcMode,
    /// The recorded result of the test case, summarized in one line.
    pub expected: String,
    /// The simulated result of the test case, summarized in one line.
    pub came: String,
    /// Every field in which the simulation differs from the recording.
    pub differences: Vec<Difference>,
    /// The Kerberos exchange that is blamed for the mismatch: the one that failed, else the one that the
    /// first difference names, else the last.
    pub step: StepKind,
    /// The reason why the Kerberos exchange blamed for the mismatch was refused, if it was.
    pub why: Option<&'static str>,
    /// The ids of the Kerberos protocol rules that decided the exchange blamed for the mismatch.
    pub rules: Vec<&'static str>,
}

/// A field in which the simulated result of a Kerberos test case differs from the recorded one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    /// The name of the field in which the simulated result of a test case differs from the recorded one.
    pub what: String,
    /// The value of the field in the recorded result of the test case.
    pub expected: String,
    /// The value of the field in the simulated result of the test case.
    pub came: String,
}

/// Simulates every test case with each of the given KDC implementations, and compares it with its recording.
pub fn verify(table: &CaseTable, modes: &[KdcMode]) -> VerificationReport {
    let mut verified = VerificationReport::default();
    for mode in modes {
        let tally = verified.modes.entry(*mode).or_default();
        for case in &table.cases {
            for (_, recorded) in case.recorded.iter().filter(|(recorded, _)| recorded == mode) {
                match compare_case(case, *mode, recorded) {
                    CaseComparison::NoExpectedResult => tally.unknown += 1,
                    CaseComparison::Same => tally.passed += 1,
                    CaseComparison::Differs(mismatch) => {
                        tally.failed += 1;
                        verified.mismatches.push(*mismatch);
                    }
                }
            }
        }
    }
    verified
}

enum CaseComparison {
    NoExpectedResult,
    Same,
    Differs(Box<Mismatch>),
}

fn compare_case(case: &Case, mode: KdcMode, recorded: &ExpectedResult) -> CaseComparison {
    let trace = simulate_hop(&case.directory, mode, &case.hop);
    let kdc = Kdc { policy: case.hop.domain_policy, ..Kdc::new(&case.directory, mode) };
    let (expected, differences) = match recorded {
        ExpectedResult::Unknown => return CaseComparison::NoExpectedResult,
        ExpectedResult::Observed(observed) => {
            let error = observed.error.as_deref();
            (
                summarize_result(observed.ok, observed.failed_step, error, observed.sql_sees.as_deref()),
                compare_with_observed(kdc, &trace, observed),
            )
        }
        ExpectedResult::Published(published) => {
            let error = published.error.as_deref();
            (
                summarize_result(published.ok, published.failed_step, error, published.sql_sees.as_deref()),
                compare_with_published(kdc, &trace, published),
            )
        }
    };
    let Some(first) = differences.first() else { return CaseComparison::Same };
    let step = step_causing_mismatch(&trace, first);
    let came = summarize_result(
        trace.is_ok(),
        failed_step(&trace),
        error_name(&trace).as_deref(),
        account_seen_by_sql_server(&trace),
    );
    CaseComparison::Differs(Box::new(Mismatch {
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

fn summarize_result(ok: bool, step: Option<StepKind>, error: Option<&str>, account: Option<&str>) -> String {
    match (ok, account) {
        (true, Some(account)) => format!("SQL Server sees {account}"),
        (true, None) => "a ticket to itself".to_owned(),
        (false, _) => {
            let step = step.map_or("some step", StepKind::name);
            format!("{step} refused{}", error.map_or_default(|error| format!(", {error}")))
        }
    }
}

/// Returns the Kerberos exchange that a mismatch with the recording is attributed to: the one that failed,
/// else the one that the difference names, else the last.
fn step_causing_mismatch<'a>(trace: &'a HopTrace, difference: &Difference) -> &'a HopStep {
    let named = || trace.steps.iter().find(|step| difference.what.starts_with(step.kind.name()));
    trace.failed_step().or_else(named).or(trace.steps.last()).expect("a hop has a step")
}

fn failed_step(trace: &HopTrace) -> Option<StepKind> {
    trace.failed_step().map(|step| step.kind)
}

fn error_name(trace: &HopTrace) -> Option<String> {
    trace.failed_step().and_then(HopStep::refusal).map(|refusal| refusal.error.to_string())
}

fn account_seen_by_sql_server(trace: &HopTrace) -> Option<&str> {
    match &trace.arrival {
        IdentityAtTarget::As(account) => Some(account),
        _ => None,
    }
}

/// The encryption type of the service ticket that a step obtained.
fn issued_cipher_name(kdc: Kdc<'_>, step: &HopStep) -> Option<&'static str> {
    let service = kdc.service(&step.ticket()?.service).ok()?;
    kdc.ticket_cipher(service).ok().map(Cipher::name)
}

#[derive(Default)]
struct FieldDifferences(Vec<Difference>);

impl FieldDifferences {
    fn push_if_different(&mut self, what: &str, expected: Option<&str>, came: Option<&str>) {
        if expected != came {
            let shown = |value: Option<&str>| value.unwrap_or("nothing").to_owned();
            self.0.push(Difference { what: what.to_owned(), expected: shown(expected), came: shown(came) });
        }
    }
}

fn outcome_keyword(ok: bool) -> Option<&'static str> {
    Some(if ok { "ok" } else { "fail" })
}

fn compare_with_observed(kdc: Kdc<'_>, trace: &HopTrace, observed: &ObservedResult) -> Vec<Difference> {
    let mut differences = FieldDifferences::default();
    differences.push_if_different("outcome", outcome_keyword(observed.ok), outcome_keyword(trace.is_ok()));
    let name = |step: Option<StepKind>| step.map(StepKind::name);
    let mechanism = |mechanism: Option<_>| mechanism.map(callboard_sim::delegation::hop::Mechanism::name);
    differences.push_if_different("mechanism", mechanism(observed.mechanism), mechanism(trace.mechanism));
    differences.push_if_different("failed step", name(observed.failed_step), name(failed_step(trace)));
    differences.push_if_different("error", observed.error.as_deref(), error_name(trace).as_deref());
    differences.push_if_different(
        "sql_sees",
        observed.sql_sees.as_deref(),
        account_seen_by_sql_server(trace),
    );
    compare_steps(kdc, trace, observed, &mut differences);
    differences.0
}

fn compare_steps(
    kdc: Kdc<'_>,
    trace: &HopTrace,
    observed: &ObservedResult,
    differences: &mut FieldDifferences,
) {
    let names = |kinds: Vec<StepKind>| kinds.into_iter().map(StepKind::name).collect::<Vec<_>>().join(", ");
    let expected = names(observed.steps.iter().map(|step| step.kind).collect());
    let simulated = names(trace.steps.iter().map(|step| step.kind).collect());
    differences.push_if_different("steps", Some(&expected), Some(&simulated));
    for (expected, simulated) in observed.steps.iter().zip(&trace.steps).filter(|(e, c)| e.kind == c.kind) {
        let what = |part: &str| format!("{} {part}", simulated.kind.name());
        differences.push_if_different(
            &what("result"),
            outcome_keyword(expected.ok),
            outcome_keyword(simulated.is_allowed()),
        );
        if let Some(expected) = &expected.cipher {
            differences.push_if_different(
                &what("encryption type"),
                Some(expected),
                issued_cipher_name(kdc, simulated),
            );
        }
        let expected = expected.flags.as_ref().map(|flags| flags.join(" "));
        let simulated = simulated.ticket().map(|ticket| ticket.flags.names().join(" "));
        differences.push_if_different(&what("flags"), expected.as_deref(), simulated.as_deref());
    }
}

fn compare_with_published(kdc: Kdc<'_>, trace: &HopTrace, published: &DocumentedResult) -> Vec<Difference> {
    let mut differences = FieldDifferences::default();
    differences.push_if_different("outcome", outcome_keyword(published.ok), outcome_keyword(trace.is_ok()));
    let name = |step: Option<StepKind>| step.map(StepKind::name);
    differences.push_if_different("failed step", name(published.failed_step), name(failed_step(trace)));
    differences.push_if_different(
        "sql_sees",
        published.sql_sees.as_deref(),
        account_seen_by_sql_server(trace),
    );
    if let Some(expected) = &published.error {
        differences.push_if_different("error", Some(expected), error_name(trace).as_deref());
    }
    if let Some(expected) = &published.ntstatus {
        let refusal = trace.failed_step().and_then(HopStep::refusal);
        let status = refusal.and_then(|refusal| refusal.ntstatus).map(|status| status.name());
        differences.push_if_different("ntstatus", Some(expected), status);
    }
    if let Some(expected) = &published.cipher {
        let simulated = trace.steps.iter().rev().find_map(|step| issued_cipher_name(kdc, step));
        differences.push_if_different("encryption type", Some(expected), simulated);
    }
    if let Some(expected) = published.s4u2self_forwardable {
        let word = |forwardable: bool| if forwardable { "forwardable" } else { "not forwardable" };
        let ticket = trace.step(StepKind::S4u2Self).and_then(HopStep::ticket);
        let simulated = ticket.map(|ticket| word(ticket.flags.forwardable));
        differences.push_if_different("s4u2self ticket", Some(word(expected)), simulated);
    }
    differences.0
}
