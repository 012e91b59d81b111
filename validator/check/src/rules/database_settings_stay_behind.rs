//! CLU071: each replica should have the instance settings that its databases use.

use callboard_sim::model::flaw::FlawKind;

use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::rules::wording::report_flaws;
use crate::survey::Survey;

pub(super) static RULE: Rule = rule! {
    code: "CLU071",
    name: "database-settings-stay-behind",
    severity: Severity::Warning,
    subject: Resource,
    summary: "each replica should have the instance settings that its databases use",
    grade: Grade::Derived,
    sources: &["start:T-30", "start:T-33", "start:T-34"],
    page: include_str!("database_settings_stay_behind.md"),
    harm: HarmDemonstration::None("code in a database is not simulated; `what-if` names the setting"),
    checks: &[Check::Estate(check)],
    effect: None,
    implies: [UnreadyNode],
};

fn check(survey: &Survey, findings: &mut Findings<'_>) {
    report_flaws(survey, findings, "may not fully work after a failover", |kind, _| {
        matches!(
            kind,
            FlawKind::NotTrustworthy
                | FlawKind::OtherOwner
                | FlawKind::MasterKeyClosed
                | FlawKind::ClrDisabled
                | FlawKind::OtherCollation
                | FlawKind::AgentDisabled
                | FlawKind::AgentNotStarted
                | FlawKind::AgentCannotLogOn
                | FlawKind::LoginDenied
                | FlawKind::LoginLacksRights
                | FlawKind::OtherDataFolder
        )
    });
}
