//! `verify/1`: the JSON output of `hop verify`.

use std::collections::BTreeMap;

use callboard_validator::recorded::{CaseTable, Difference, Mismatch, Tally, VerificationReport};
use schemars::JsonSchema;
use serde::Serialize;

/// The result of comparing simulated delegation with a table of recorded cases.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "VerifyV1")]
pub(crate) struct DelegationVerificationV1 {
    /// The format identifier, always `verify/1`.
    schema: &'static str,
    /// The result counts for each simulated kind of domain controller (KDC): `samba-4.17`, `samba-4.22` or
    /// `windows`.
    modes: BTreeMap<&'static str, VerifiedCaseCountsV1>,
    /// The delegation test cases whose simulated result differs from the recorded one.
    mismatches: Vec<DelegationCaseMismatchV1>,
}

/// The numbers of recorded delegation test cases that passed, failed or could not be compared.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "TallyV1")]
struct VerifiedCaseCountsV1 {
    /// The number of delegation test cases whose simulated result matches the recorded one.
    passed: usize,
    /// The number of delegation test cases whose simulated result differs from the recorded one.
    failed: usize,
    /// The number of delegation test cases whose expected result is not known.
    unknown: usize,
}

/// A recorded delegation case whose simulated result differs from the record.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "MismatchV1")]
struct DelegationCaseMismatchV1 {
    /// The name of the delegation test case, whose expected result is on record.
    case: String,
    /// The kind of domain controller (KDC) that was simulated.
    mode: &'static str,
    /// The recorded result of the delegation test case, in one line.
    expected: String,
    /// The simulated result, in one line.
    came: String,
    /// Each detail in which the simulated result of the delegation test case differs from the recorded
    /// result.
    differences: Vec<CaseDifferenceV1>,
    /// The protocol exchange, such as a Kerberos ticket request, that decided the simulated result of the
    /// delegation test case.
    step: &'static str,
    /// The reason why the protocol exchange that decided the delegation test case was refused, if it was.
    why: Option<&'static str>,
    /// The ids of the delegation rules that governed the decisive protocol exchange of the simulated test
    /// case.
    rules: Vec<&'static str>,
    /// The path of the file that contains the delegation test case.
    path: String,
    /// The line number of the delegation test case in its file, from 1.
    line: usize,
}

/// One detail in which the simulated result of a delegation test case differs from the recorded one.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "DifferenceV1")]
struct CaseDifferenceV1 {
    /// The name of the detail in which the simulated and the recorded result of a delegation test case
    /// differ: `outcome`, `mechanism`, `failed step`, `error`, `ntstatus`, `sql_sees`, `steps`, or one field
    /// of a protocol step.
    what: String,
    /// The expected value, as the delegation test case records it.
    expected: String,
    /// The value that the simulation produced.
    came: String,
}

impl DelegationVerificationV1 {
    /// Converts the result of checking the simulation against recorded delegation test cases to JSON.
    pub(crate) fn of(table: &CaseTable, verified: &VerificationReport) -> DelegationVerificationV1 {
        DelegationVerificationV1 {
            schema: "verify/1",
            modes: verified
                .modes
                .iter()
                .map(|(mode, tally)| (mode.name(), case_counts_to_json(*tally)))
                .collect(),
            mismatches: verified
                .mismatches
                .iter()
                .map(|mismatch| mismatch_to_json(table, mismatch))
                .collect(),
        }
    }
}

fn case_counts_to_json(Tally { passed, failed, unknown }: Tally) -> VerifiedCaseCountsV1 {
    VerifiedCaseCountsV1 { passed, failed, unknown }
}

fn mismatch_to_json(table: &CaseTable, mismatch: &Mismatch) -> DelegationCaseMismatchV1 {
    DelegationCaseMismatchV1 {
        case: mismatch.case.clone(),
        mode: mismatch.mode.name(),
        expected: mismatch.expected.clone(),
        came: mismatch.came.clone(),
        differences: mismatch.differences.iter().map(difference_to_json).collect(),
        step: mismatch.step.name(),
        why: mismatch.why,
        rules: mismatch.rules.clone(),
        path: table.sources.get(mismatch.place.source).name.clone(),
        line: table.sources.position(mismatch.place).line,
    }
}

fn difference_to_json(Difference { what, expected, came }: &Difference) -> CaseDifferenceV1 {
    CaseDifferenceV1 { what: what.clone(), expected: expected.clone(), came: came.clone() }
}
