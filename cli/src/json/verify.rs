//! `verify/1`: the JSON output of `hop verify`.

use std::collections::BTreeMap;

use callboard_validator::recorded::{CaseTable, Difference, Mismatch, Tally, VerificationReport};
use schemars::JsonSchema;
use serde::Serialize;

/// The result of comparing simulated delegation with a table of recorded cases.
#[derive(Debug, Serialize, JsonSchema)]
pub struct VerifyV1 {
    /// The format identifier, always `verify/1`.
    schema: &'static str,
    /// The result counts for each simulated kind of domain controller (KDC): `samba-4.17`, `samba-4.22` or
    /// `windows`.
    modes: BTreeMap<&'static str, CaseCountsV1>,
    /// The cases whose simulated result differs from the record.
    mismatches: Vec<CaseMismatchV1>,
}

/// The numbers of recorded cases that passed, failed or could not be compared.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "TallyV1")]
struct CaseCountsV1 {
    /// The number of simulated results that match the record.
    passed: usize,
    /// The number of simulated results that differ from the record.
    failed: usize,
    /// The number of cases whose expected result is not known.
    unknown: usize,
}

/// A recorded delegation case whose simulated result differs from the record.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "MismatchV1")]
struct CaseMismatchV1 {
    /// The name of the recorded case.
    case: String,
    /// The kind of domain controller (KDC) that was simulated.
    mode: &'static str,
    /// The recorded result, in one line.
    expected: String,
    /// The simulated result, in one line.
    came: String,
    /// Each detail in which the simulated result differs from the record.
    differences: Vec<CaseDifferenceV1>,
    /// The protocol exchange that decided the simulated result.
    step: &'static str,
    /// The reason why the deciding exchange was refused, if it was.
    why: Option<&'static str>,
    /// The ids of the rules behind the protocol exchange that decided the simulated result.
    rules: Vec<&'static str>,
    /// The path of the file that contains the case.
    path: String,
    /// The line number of the case in its file, from 1.
    line: usize,
}

/// One detail in which a simulated result differs from the record.
#[derive(Debug, Serialize, JsonSchema)]
#[schemars(rename = "DifferenceV1")]
struct CaseDifferenceV1 {
    /// The name of the detail in which simulation and record differ: `outcome`, `mechanism`, `failed step`,
    /// `error`, `ntstatus`, `sql_sees`, `steps`, or one field of a protocol step.
    what: String,
    /// The value in the recorded case.
    expected: String,
    /// The value that the simulation produced.
    came: String,
}

impl VerifyV1 {
    /// Converts the result of verifying a table of recorded cases to JSON.
    pub fn of(table: &CaseTable, verified: &VerificationReport) -> VerifyV1 {
        VerifyV1 {
            schema: "verify/1",
            modes: verified.modes.iter().map(|(mode, tally)| (mode.name(), tally_to_json(*tally))).collect(),
            mismatches: verified
                .mismatches
                .iter()
                .map(|mismatch| mismatch_to_json(table, mismatch))
                .collect(),
        }
    }
}

fn tally_to_json(Tally { passed, failed, unknown }: Tally) -> CaseCountsV1 {
    CaseCountsV1 { passed, failed, unknown }
}

fn mismatch_to_json(table: &CaseTable, mismatch: &Mismatch) -> CaseMismatchV1 {
    CaseMismatchV1 {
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
