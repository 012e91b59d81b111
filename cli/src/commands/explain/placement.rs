//! `explain placement`: shows which node would take over a role, and why.

use callboard_sim::world::MoveCause;
use callboard_validator::words::names::{refers_to_resource, refers_to_role};
use clap::ValueEnum;

use super::moment::{self, SimulatedMoment, unknown_object_error};
use crate::answer;
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::placement::PlacementV1;
use crate::render;

/// Show which node would take over a role, and why the others would not
///
/// NAME is a role, or one of its resources. `--then` simulates faults and actions first, as `what-if` does.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(&["rules"])))]
#[command(after_help = "Examples:
  callboard explain placement shipped:contoso Finance")]
pub(crate) struct Args {
    #[command(flatten)]
    moment: moment::Args,
    /// Why the role would have to move
    #[arg(long, value_enum, default_value_t)]
    cause: MoveCauseOption,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// The reason why a role must change its owner node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum MoveCauseOption {
    /// The role's owner node is lost.
    #[default]
    NodeDown,
    /// A resource reached its restart threshold.
    ResourceFailure,
    /// An administrator moves the role to the best node.
    Operator,
    /// The role's owner node is drained.
    Drain,
}

impl From<MoveCauseOption> for MoveCause {
    fn from(cause: MoveCauseOption) -> Self {
        match cause {
            MoveCauseOption::NodeDown => MoveCause::NodeDown,
            MoveCauseOption::ResourceFailure => MoveCause::ResourceFailure,
            MoveCauseOption::Operator => MoveCause::Operator,
            MoveCauseOption::Drain => MoveCause::Drain,
        }
    }
}

/// Runs `explain placement`: simulates the `--then` actions, and prints which node would take over the role.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let moment = SimulatedMoment::simulate(&args.moment, io)?;
    let (estate, name) = (moment.estate(), &args.moment.name);
    let by_resource = || estate.resources.iter().find(|resource| refers_to_resource(name, &resource.name));
    let group = estate.groups.find(|group| refers_to_role(name, &group.name));
    let Some(group) = group.or_else(|| by_resource().map(|resource| resource.group)) else {
        let groups = estate.groups.iter().map(|group| group.name.as_str());
        let known = groups.chain(estate.resources.iter().map(|resource| resource.name.as_str()));
        return Err(unknown_object_error("role or resource", name, known));
    };
    let takeover = moment.simulate_role_takeover(group, args.cause.into());
    let mut result = PlacementV1::of(estate, &moment.outcome.run, group, args.cause.into(), moment.at_ms());
    if takeover.stops_cluster() {
        result.skip_nodes_for_quorum_loss();
    }
    let answer =
        answer::explain::placement_answer(&moment.estate_path, estate, group, &mut result, &takeover);
    args.view.write_answer(
        args.format,
        &answer,
        || &result,
        (&["rules"], &|_, out| render::placement::render(&result, out)),
        io,
    )?;
    Ok(Exit::Ok)
}
