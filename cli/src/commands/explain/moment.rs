//! The input of `explain placement` and `explain state`: an estate, the steps to simulate first, and a time.

use std::path::PathBuf;

use callboard_sim::chain::{Chain, ChainOutcome, Ends};
use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::verdict::{Assessment, Takeover};
use callboard_sim::world::{MoveCause, World};
use callboard_validator::finding::Report;
use callboard_validator::syntax::nearest::{listed, nearest};
use callboard_validator::what_if::Question;

use crate::analysis::findings::suspect_roles;
use crate::commands::options::verbs::FollowingVerbs;
use crate::commands::what_if;
use crate::error::Error;
use crate::inputs;
use crate::io::Io;

/// The arguments that both subcommands share.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub struct Args {
    /// Estate file, `-` for standard input
    estate: PathBuf,
    /// The name of the node, role or resource
    pub(super) name: String,
    #[command(flatten)]
    then: FollowingVerbs,
    /// The time to explain, such as 46s (default: when the cluster is stable after the last step)
    #[arg(long, value_name = "T")]
    at: Option<String>,
    /// Seed for random times and choices (default: typical values)
    #[arg(long)]
    seed: Option<u64>,
}

/// The simulation, run up to the time that is to be explained.
pub(super) struct Moment {
    pub(super) path: String,
    chain: Chain,
    pub(super) played: ChainOutcome,
    seed: Option<u64>,
    report: Report,
}

impl Moment {
    pub(super) fn of(args: &Args, io: &mut Io<'_>) -> Result<Moment, Error> {
        io.keep_input();
        let asked = &args.then.0;
        let estate = inputs::estate(&args.estate, io)?;
        let Question { chain, asked, report, .. } =
            what_if::question(&estate, asked, what_if::until("--at", args.at.as_deref()), io)?;
        let played = what_if::simulate(&chain, &asked, args.seed)?;
        Ok(Moment { path: estate, chain, played, seed: args.seed, report })
    }

    /// Assesses the steps that were simulated.
    pub(super) fn assess(&mut self) -> Assessment {
        what_if::assess(&mut self.chain, &self.played, self.seed, &self.report, true)
    }

    /// Simulates that a role has to leave its owner node now.
    pub(super) fn takeover(&self, role: GroupId, cause: MoveCause) -> Takeover {
        let suspects = suspect_roles(self.estate(), &self.report.findings);
        match self.seed {
            None => Takeover::of(&self.chain, &self.played, (role, cause), &Nominal, &suspects),
            Some(seed) => {
                Takeover::of(&self.chain, &self.played, (role, cause), &Seeded::new(seed), &suspects)
            }
        }
    }

    /// The estate, with the changes that the steps made.
    pub(super) fn estate(&self) -> &Estate {
        self.chain.scenario.in_force(self.world().estate)
    }

    pub(super) fn world(&self) -> &World {
        &self.played.run.last
    }

    /// The time given with `--at`, or else that of the last event.
    pub(super) fn at_ms(&self) -> u64 {
        match self.chain.ends {
            Ends::AtHorizon => self.chain.scenario.horizon.0,
            Ends::AtRest => self.world().now.0,
        }
    }
}

/// Builds the error for a name that the estate does not have.
pub(super) fn unknown<'a>(
    kind: &'static str,
    name: &str,
    known: impl Iterator<Item = &'a str> + Clone,
) -> Error {
    let help = match nearest(name, known.clone()) {
        Some(near) => format!("did you mean `{near}`?"),
        None => format!("known: {}", listed(known)),
    };
    Error::UnknownName { kind, name: name.to_owned(), help }
}
