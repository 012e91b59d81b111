//! CLU001: dependencies must name resources of the same role and form no cycle.

use crate::finding::suggestion::{Edit, EstateEdit};
use crate::finding::{Findings, Grade, Severity};
use crate::rules::rule::{Check, HarmDemonstration, Rule};
use crate::survey::Survey;
use crate::survey::dependencies::DependencyProblem;

pub(super) static RULE: Rule = rule! {
    code: "CLU001",
    name: "impossible-dependency",
    severity: Severity::Error,
    subject: Resource,
    summary: "dependencies must name resources of the same role and form no cycle",
    grade: Grade::Documented,
    sources: &["seed:058", "wsfc:W-DEP-01", "wsfc:W-DEP-02"],
    page: include_str!("impossible_dependency.md"),
    harm: HarmDemonstration::Scenario("scenarios/ssis/dependencies/s08-dependency-across-groups.toml"),
    checks: &[Check::Estate(check_dependencies)],
    effect: NoStart,
};

fn check_dependencies(survey: &Survey, findings: &mut Findings<'_>) {
    let name = |resource: usize| survey.resources[resource].name.value.clone();
    for problem in survey.dependency_problems() {
        match problem {
            DependencyProblem::Malformed { resource, why } => {
                let message =
                    format!("the dependency expression of `{}` is invalid: {}", name(resource), why.value);
                findings
                    .report(name(resource), why.place, message)
                    .help("write a list of names, or an expression such as `([a] or [b]) and [c]`");
            }
            DependencyProblem::Unknown { resource, name: provider } => {
                let message = format!(
                    "`{}` depends on `{}`, but no resource has that name",
                    name(resource),
                    provider.value
                );
                let names = survey.resources.iter().map(|resource| resource.name.value.as_str());
                let near = findings.suggest_name(&provider, names).map(str::to_owned);
                let help = match &near {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => "name a resource of the same role".to_owned(),
                };
                let rename =
                    near.map(|near| EstateEdit::Rename { resource, from: provider.value.clone(), to: near });
                let finding = findings.report(name(resource), provider.place, message);
                finding.about(&provider.value).help(help).suggest(rename.map(Edit::Estate));
            }
            DependencyProblem::OtherGroup { resource, name: written, provider } => {
                let message = format!(
                    "`{}` depends on `{}` in another role, which Windows rejects (error 87)",
                    name(resource),
                    written.value
                );
                findings
                    .report(name(resource), written.place, message)
                    .about(&written.value)
                    .help("remove the dependency, or put both resources in one role")
                    .add_related(survey.resources[provider].name.place, "in another role");
            }
            DependencyProblem::Cycle { members, place } => {
                let names: Vec<String> =
                    members.iter().map(|member| format!("`{}`", name(*member))).collect();
                let message = match names.len() {
                    1 => format!("{} depends on itself", names[0]),
                    _ => format!(
                        "{} depend on each other, so none of them can come online",
                        names.join(" and ")
                    ),
                };
                let finding = findings.report(name(members[0]), place, message);
                finding.help("remove one dependency of the cycle");
                for member in &members[1..] {
                    finding.add_related(survey.resources[*member].name.place, "in the cycle");
                }
            }
        }
    }
}
