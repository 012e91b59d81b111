//! CLU068: computer objects and TLS certificates should be valid.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU068",
    name: "clients-may-be-refused",
    severity: Severity::Warning,
    subject: Resource,
    summary: "computer objects and TLS certificates should be valid",
    grade: Grade::Secondary,
    sources: &["start:T-24", "start:T-14"],
    page: include_str!("clients_may_be_refused.md"),
    harm: HarmDemonstration::None("the role comes online; `what-if` names the warning"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "may refuse clients", |kind, _| {
        matches!(
            kind,
            FlawKind::ComputerObjectDeleted
                | FlawKind::ComputerObjectDisabled
                | FlawKind::CertificateExpired
                | FlawKind::DnsFailed
                | FlawKind::KerberosFailed
                | FlawKind::ListenerWithoutSpn
                | FlawKind::CertificateNotFound
                | FlawKind::OtherAccount
                | FlawKind::SpnWithOtherPort
                | FlawKind::SelfSignedCertificate
                | FlawKind::BrowserNotStarted
                | FlawKind::DefaultDcomAccess
        )
    });
}
