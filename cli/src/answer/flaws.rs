//! The findings of an estate that change an answer: its errors, and harm that no simulation shows.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_validator::finding::{Finding, Severity};

use super::impact::{Harm, Simulated};
use super::wording::{node, role};
use crate::output::answer::AnswerV1;
use crate::output::diff::DiffV1;
use crate::text::phrases::{argument, list, name, sentence};
use crate::text::plural;

const DISKS_STAY_BEHIND: &str = "CLU027";
const REGISTRY_DIFFERS: &str = "CLU029";
const MOST_TOLD: usize = 2;

/// The findings about a role that comes Online on another node in the simulation, and may not work there.
fn unseen(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    findings.iter().filter(|one| {
        [DISKS_STAY_BEHIND, REGISTRY_DIFFERS].contains(&one.code) && one.severity > Severity::Info
    })
}

fn role_of(estate: &Estate, finding: &Finding) -> Option<GroupId> {
    let of_resource = estate.resources.iter().find(|one| one.name == finding.object).map(|one| one.group);
    of_resource.or_else(|| estate.groups.find(|one| one.name == finding.object))
}

fn told(finding: &Finding) -> String {
    format!("{} ({})", finding.message.replace('`', "\""), finding.code)
}

/// Of a run that moves such a role, as clauses.
pub(super) fn after_moves(of: &Simulated<'_>, answer: &mut AnswerV1, harm: &mut Harm) -> Vec<String> {
    let estate = of.estate();
    let moved = unseen(of.findings).filter_map(|finding| {
        let hit = role_of(estate, finding)?;
        Some((finding, hit, of.new_owners(hit).next()?))
    });
    moved
        .take(MOST_TOLD)
        .map(|(finding, hit, to)| {
            harm.unknown = true;
            harm.at_risk = true;
            answer.to_do.extend(
                finding.help.as_ref().map(|help| sentence(&format!("first {}", help.replace('`', "\"")))),
            );
            format!("role {} may not work on {}: {}", role(estate, hit), node(estate, to), told(finding))
        })
        .collect()
}

/// Of an answer about every failover.
pub(super) fn add_unseen(answer: &mut AnswerV1, findings: &[Finding]) {
    answer.sentences.extend(
        unseen(findings)
            .take(1)
            .map(|one| format!("A failover may end worse than simulated: {}.", told(one))),
    );
}

/// Names the first error in the roles that an answer is about, and counts all.
pub(super) fn add_errors(
    answer: &mut AnswerV1,
    path: &str,
    estate: &Estate,
    findings: &[Finding],
    is_about: &dyn Fn(GroupId) -> bool,
) {
    let errors: Vec<&Finding> = findings.iter().filter(|one| one.severity == Severity::Error).collect();
    // A finding about a file or a node is one of SSIS; one about the cluster concerns every role.
    let matters = |one: &&&Finding| {
        role_of(estate, one).map_or_else(
            || {
                one.object == estate.cluster.name
                    || estate.intended.iter().any(|ssis| is_about(estate.resources[ssis.resource].group))
            },
            is_about,
        )
    };
    answer.sentences.extend(
        errors
            .iter()
            .find(matters)
            .map(|one| format!("This answer includes an error of the estate: {}.", told(one))),
    );
    if !errors.is_empty() && !answer.to_do.iter().any(|step| step.contains("callboard validate")) {
        answer.to_do.push(format!(
            "The estate has {}: callboard validate {}",
            plural(errors.len(), "error"),
            argument(path)
        ));
    }
}

/// Harm that no simulation shows, and that only one of two estates has.
#[derive(Default)]
pub(crate) struct Unseen {
    /// What the second one no longer has, and what it brings.
    found: [Option<String>; 2],
    /// The resources that can't be compared: without its disks, an instance would seem to survive their loss.
    pub(crate) left_out: Vec<String>,
}

impl Unseen {
    pub(crate) fn between(a: (&Estate, &[Finding]), b: (&Estate, &[Finding])) -> Unseen {
        let mut all = Unseen::default();
        for (found, (these, those)) in all.found.iter_mut().zip([(a, b), (b, a)]) {
            let is_in_both = |one: &Finding| {
                those.1.iter().any(|other| (other.code, &other.object) == (one.code, &one.object))
            };
            for finding in unseen(these.1).filter(|one| !is_in_both(one)) {
                found.get_or_insert_with(|| told(finding));
                if let Some(role) = role_of(those.0, finding).filter(|_| finding.code == DISKS_STAY_BEHIND) {
                    all.left_out.extend(
                        those.0.groups[role].resources.iter().map(|one| those.0.resources[*one].name.clone()),
                    );
                }
            }
        }
        all
    }

    pub(crate) fn add_to(&self, answer: &mut AnswerV1, DiffV1 { a, b, .. }: &DiffV1) {
        let [mended, brought] = &self.found;
        let brought = brought.iter().map(|what| format!("{b} is worse at a failover: {what}."));
        let mended = mended
            .iter()
            .map(|what| format!("{b} is better at a failover. It corrects this in {a}: {what}."));
        let first: Vec<String> = brought.chain(mended).collect();
        if !first.is_empty() {
            answer.sentences[0].insert_str(0, "Apart from that: ");
            answer.sentences.splice(..0, first);
        }
        if !self.left_out.is_empty() {
            answer.sentences.push(format!(
                "Not compared, because one estate lacks the dependency on the disks: {}.",
                list(self.left_out.iter().map(|one| name(one)), "and")
            ));
        }
    }
}
