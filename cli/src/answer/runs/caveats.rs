//! Words the reasons why a scenario may prove less than it seems to.

use callboard_diagnosis::blind_spots::BlindSpot;
use callboard_sim::verdict::expectations::AssessedWhatIf;
use callboard_text::phrases::rough_duration;
use callboard_validator::check::slips::Slip;

use crate::answer::simulation::harms::describe_harm;
use crate::scenarios::outcome::TestDoubt;

pub(crate) enum Caveat {
    /// A probable mistake in the test.
    Warning(TestDoubt),
    /// Something that the test leaves out, perhaps on purpose.
    NotChecked(String),
}

/// `place` is the file and line.
pub(crate) fn describe_slip(place: &str, slip: Slip) -> Caveat {
    match slip {
        Slip::BareTime { key, number } => Caveat::Warning(TestDoubt::new(format!(
            "{place}: `{key} = {number}` means {number} milliseconds; for seconds, write \"{number}s\""
        ))),
        Slip::WaitsForEndOfFault => Caveat::NotChecked(format!(
            "the step at {place} during the fault above it; without an `at`, it waits until that fault has ended"
        )),
    }
}

pub(crate) fn describe_blind_spot(path: &str, assessed: &AssessedWhatIf, spot: &BlindSpot) -> Caveat {
    let end = &assessed.shown().run.last;
    let estate = assessed.what_if.scenario.estate_version(end.estate);
    let clause = match *spot {
        BlindSpot::NoSteps => format!("{path} has no steps, so it tests no failure"),
        BlindSpot::Untouched { of, owner, has_limit } => {
            let subject = format!("{}, which runs on {}", of.name(estate), estate.cluster.nodes[owner].name);
            if !has_limit {
                return Caveat::NotChecked(format!(
                    "an outage of {subject}; no step of {path} interrupts it"
                ));
            }
            format!(
                "{path}: no step interrupts {subject}, so its limit is not tested; if you mean that, write `at-most = \"0s\"`"
            )
        }
        BlindSpot::LooseLimit { of, limit, downtime } => format!(
            "{path} allows {} for {}, which needs {}; check the unit",
            limit.human_readable(),
            of.name(estate),
            rough_duration(downtime)
        ),
        BlindSpot::OnlyAPart(part) => {
            let part = &estate.resources[part];
            format!(
                "{path} limits only {}; users wait for its role {}, which misses that limit",
                part.name, estate.groups[part.group].name
            )
        }
        BlindSpot::Overlooked(kind, role) => {
            let own = role.map(|role| assessed.assessment.effects.for_role(estate, role));
            let effects = own.iter().chain([&assessed.assessment.effects]);
            let clauses =
                effects.map(|effects| describe_harm(estate, end, effects, kind)).find(|all| !all.is_empty());
            let mut clauses = clauses.into_iter().flatten();
            let harm = clauses.next().unwrap_or_else(|| "`what-if` answers no".to_owned());
            return Caveat::Warning(TestDoubt {
                clause: format!("{path} passes, although {harm}"),
                causes: clauses.collect(),
            });
        }
        BlindSpot::EarlyRequest(client) => format!(
            "{path}: client {} asks before the last step, so its access afterwards is not tested",
            estate.clients[client].name
        ),
        BlindSpot::NoReplicas => {
            format!("{path}: `data-loss` cannot fail, because the cluster has no availability replicas")
        }
        BlindSpot::NothingToHeal => {
            format!("{path} heals a network that no step has cut; a lost node needs `start`")
        }
        BlindSpot::RestartedTwice { twice, never } => {
            let [twice, never] = [twice, never].map(|node| &estate.cluster.nodes[node].name);
            return Caveat::NotChecked(format!("a restart of {never}; {path} restarts {twice} twice"));
        }
        BlindSpot::ChangedEstate => {
            return Caveat::NotChecked(format!("the cluster as it is; {path} alters it with `[change]`"));
        }
    };
    Caveat::Warning(TestDoubt::new(clause))
}
