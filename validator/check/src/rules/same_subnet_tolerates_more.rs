//! CLU012: heartbeat settings within a subnet should not be higher than those between subnets.

use callboard_sim::model::version::WindowsVersion;

use crate::document::values::{Quantity, Unit};
use crate::finding::suggestion::{Edit, EstateTable};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::source::Place;
use crate::survey::Survey;
use crate::syntax::field::Field;

pub(super) static RULE: Rule = rule! {
    code: "CLU012",
    name: "same-subnet-tolerates-more",
    severity: Severity::Warning,
    subject: Cluster,
    summary: "heartbeat settings within a subnet should not be higher than those between subnets",
    grade: Grade::Documented,
    sources: &["wsfc:W-HB-06"],
    page: include_str!("same_subnet_tolerates_more.md"),
    harm: HarmDemonstration::None("the settings change only how soon the cluster notices a lost node"),
    checks: &[Check::Estate(check_heartbeat_settings)],
    effect: None,
    needs: [("cross-subnet-threshold", WholeEstate)],
};

fn check_heartbeat_settings(survey: &Survey, findings: &mut Findings<'_>) {
    let Some(windows) = survey.windows else { return };
    let cluster = &survey.document.cluster;
    check_same_subnet_not_higher(
        survey,
        ("SameSubnetDelay", heartbeat_delay_ms(&cluster.same_subnet_delay)),
        ("CrossSubnetDelay", "cross-subnet-delay", heartbeat_delay_ms(&cluster.cross_subnet_delay)),
        cluster.same_subnet_delay.place().or(cluster.cross_subnet_delay.place()),
        findings,
    );
    let (same, cross) = heartbeat_thresholds(survey, windows);
    check_same_subnet_not_higher(
        survey,
        ("SameSubnetThreshold", same),
        ("CrossSubnetThreshold", "cross-subnet-threshold", cross),
        cluster.same_subnet_threshold.place().or(cluster.cross_subnet_threshold.place()),
        findings,
    );
}

fn heartbeat_delay_ms(field: &Field<Quantity>) -> u64 {
    field.value().and_then(|value| value.time(Unit::Milliseconds)).map_or(1_000, |time| time.0)
}

fn heartbeat_thresholds(survey: &Survey, windows: WindowsVersion) -> (u64, u64) {
    let cluster = &survey.document.cluster;
    let stated = |field: &Field<u32>| field.value().copied().map(u64::from);
    (
        stated(&cluster.same_subnet_threshold)
            .unwrap_or(survey.release_for_heartbeat_defaults(windows).same_subnet_threshold()),
        stated(&cluster.cross_subnet_threshold)
            .unwrap_or(survey.release_for_heartbeat_defaults(windows).cross_subnet_threshold()),
    )
}

fn check_same_subnet_not_higher(
    survey: &Survey,
    (same, same_value): (&str, u64),
    (cross, key, cross_value): (&str, &'static str, u64),
    stated: Option<Place>,
    findings: &mut Findings<'_>,
) {
    let Some(place) = stated.filter(|_| same_value > cross_value) else { return };
    let message = format!(
        "{same} ({same_value}) is higher than {cross} ({cross_value}), so nodes in another subnet are removed sooner"
    );
    let name = survey.document.cluster.name.text().unwrap_or("cluster");
    let raised = i64::try_from(same_value).ok();
    findings
        .report(name, place, message)
        .help(format!("raise {cross} to at least {same_value}"))
        .suggest(raised.map(|raised| Edit::number(EstateTable::Single("cluster"), key, raised)));
}
