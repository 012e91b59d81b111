//! The input of `explain placement` and `explain state`: an estate, the steps to simulate first, and a time.

use std::path::PathBuf;

use callboard_diagnosis::findings::roles_with_unsimulated_problems;
use callboard_sim::chain::{StopCondition, WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::{Assessment, RoleTakeover};
use callboard_sim::world::{MoveCause, World};
use callboard_validator::finding::Report;
use callboard_validator::syntax::nearest::{join_names, nearest};
use callboard_validator::what_if::ValidatedWhatIf;

use crate::commands::options::verbs::FollowUpActionArgs;
use crate::commands::what_if;
use crate::error::Error;
use crate::inputs;
use crate::io::Io;

/// The arguments that `explain placement` and `explain state` share.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Args {
    /// Estate file, `-` for standard input
    estate: PathBuf,
    /// The name of the node, role or resource
    pub(super) name: String,
    #[command(flatten)]
    then: FollowUpActionArgs,
    /// The time to explain, such as 46s (default: when the cluster is stable after the last step)
    #[arg(long, value_name = "T")]
    at: Option<String>,
    /// Seed for random times and choices (default: typical values)
    #[arg(long)]
    seed: Option<u64>,
}

/// A simulation that was run up to the time that `explain state` or `explain placement` is asked about.
pub(super) struct SimulatedMoment {
    pub(super) estate_path: String,
    action_chain: WhatIfSequence,
    pub(super) outcome: WhatIfSequenceOutcome,
    seed: Option<u64>,
    validation_report: Report,
}

impl SimulatedMoment {
    pub(super) fn simulate(args: &Args, io: &mut Io<'_>) -> Result<SimulatedMoment, Error> {
        io.cache_standard_input();
        let asked = &args.then.0;
        let estate = inputs::resolve_estate(&args.estate, io)?;
        let ValidatedWhatIf { chain, asked, report, .. } = what_if::read_what_if_request(
            &estate,
            asked,
            what_if::end_time_option("--at", args.at.as_deref()),
            io,
        )?;
        let played = what_if::simulate_actions(&chain, &asked, args.seed)?;
        Ok(SimulatedMoment {
            estate_path: estate,
            action_chain: chain,
            outcome: played,
            seed: args.seed,
            validation_report: report,
        })
    }

    /// Assesses the impact of the simulated faults and actions.
    pub(super) fn assess_impact(&mut self) -> Assessment {
        what_if::assess_outcome(
            &mut self.action_chain,
            &self.outcome,
            self.seed,
            &self.validation_report,
            &[],
            true,
        )
    }

    /// Simulates the failover or move of a role away from its owner node, starting at this moment.
    pub(super) fn simulate_role_takeover(&self, role: GroupId, cause: MoveCause) -> RoleTakeover {
        let suspects = roles_with_unsimulated_problems(self.estate(), &self.validation_report.findings);
        match self.seed {
            None => {
                RoleTakeover::simulate(&self.action_chain, &self.outcome, (role, cause), &Nominal, &suspects)
            }
            Some(seed) => RoleTakeover::simulate(
                &self.action_chain,
                &self.outcome,
                (role, cause),
                &Seeded::new(seed),
                &suspects,
            ),
        }
    }

    /// Returns the estate, with the changes that the simulated actions made.
    pub(super) fn estate(&self) -> &Estate {
        self.action_chain.scenario.estate_version(self.world().estate)
    }

    pub(super) fn world(&self) -> &World {
        &self.outcome.run.last
    }

    /// Returns the time given with `--at`, or else the time of the last simulated event.
    pub(super) fn at_ms(&self) -> u64 {
        match self.action_chain.ends {
            StopCondition::AtHorizon => self.action_chain.scenario.horizon.0,
            StopCondition::AtRest => self.world().now.0,
        }
    }
}

/// Builds the error for a name that the estate does not have.
pub(super) fn unknown_object_error<'a>(
    kind: &'static str,
    name: &str,
    known: impl Iterator<Item = &'a str> + Clone,
) -> Error {
    let help = match nearest(name, known.clone()) {
        Some(near) => format!("did you mean `{near}`?"),
        None => format!("known: {}", join_names(known)),
    };
    Error::UnknownName { kind, name: name.to_owned(), help }
}
