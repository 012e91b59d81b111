//! DEL004: an SPN must be registered on only one account.

use std::collections::BTreeMap;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::spn_on_wrong_account::confirm_account_help;
use crate::survey::directory::DeclaredSpn;
use crate::survey::{Survey, folded, same_name};

pub(super) static RULE: Rule = rule! {
    code: "DEL004",
    name: "duplicate-spn",
    severity: Severity::Warning,
    subject: Other,
    summary: "an SPN must be registered on only one account",
    grade: Grade::Documented,
    sources: &["delegation:D-33"],
    page: include_str!("duplicate_spn.md"),
    harm: HarmDemonstration::None("`callboard hop` shows the connections that fall back to NTLM"),
    checks: &[Check::Estate(check_duplicate_spns)],
    effect: None,
    implies: [ClientRefused],
};

fn check_duplicate_spns(survey: &Survey, findings: &mut Findings<'_>) {
    let stated = survey.declared_spns();
    let mut first_by_spn: BTreeMap<String, Vec<&DeclaredSpn<'_>>> = BTreeMap::new();
    for entry in &stated {
        // Each forest has its own SPNs.
        let firsts = first_by_spn.entry(folded(entry.spn.value)).or_default();
        let is_near = |first: &&&DeclaredSpn<'_>| {
            survey.trusts.share_forest(&first.owner_account, &entry.owner_account)
        };
        let Some(first) = firsts.iter().find(is_near) else {
            firsts.push(entry);
            continue;
        };
        if same_name(&first.owner_account, &entry.owner_account) {
            continue;
        }
        let message = format!(
            "the SPN `{}` is registered on both `{}` and `{}`, so clients get no Kerberos ticket for it and fall back to NTLM",
            entry.spn.value, first.owner_account, entry.owner_account
        );
        findings
            .report(entry.spn.value, entry.spn.place, message)
            .add_related(first.spn.place, "the other registration")
            .help(format!(
                "{}; keep the SPN on that account, and delete the other with `setspn -D`",
                confirm_account_help(entry)
            ));
    }
}
