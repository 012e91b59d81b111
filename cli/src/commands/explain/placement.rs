//! `explain placement`.

use callboard_sim::world::MoveCause;
use callboard_validator::words::names::{means_resource, means_role};
use clap::ValueEnum;

use super::moment::{self, Moment, unknown};
use crate::answer;
use crate::commands::options::view::{AnswerFormat, View, sections};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::placement::PlacementV1;
use crate::render;

/// Show which node would take over a role, and why the others would not
///
/// NAME is a role, or one of its resources. `--then` simulates faults and actions first, as `what-if` does.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", sections(&["rules"])))]
pub struct Args {
    #[command(flatten)]
    of: moment::Args,
    /// Why it would have to move
    #[arg(long, value_enum, default_value_t)]
    cause: Cause,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: View,
}

/// The reason why a role must change its owner node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum Cause {
    /// Its owner is lost.
    #[default]
    NodeDown,
    /// A resource reached its restart threshold.
    ResourceFailure,
    /// An administrator moves it to the best node.
    Operator,
    /// Its owner is drained.
    Drain,
}

impl From<Cause> for MoveCause {
    fn from(cause: Cause) -> Self {
        match cause {
            Cause::NodeDown => MoveCause::NodeDown,
            Cause::ResourceFailure => MoveCause::ResourceFailure,
            Cause::Operator => MoveCause::Operator,
            Cause::Drain => MoveCause::Drain,
        }
    }
}

/// Simulates the steps, and prints which node would take over the role.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let moment = Moment::of(&args.of, io)?;
    let (estate, name) = (moment.estate(), &args.of.name);
    let by_resource = || estate.resources.iter().find(|resource| means_resource(name, &resource.name));
    let group = estate.groups.find(|group| means_role(name, &group.name));
    let Some(group) = group.or_else(|| by_resource().map(|resource| resource.group)) else {
        let groups = estate.groups.iter().map(|group| group.name.as_str());
        let known = groups.chain(estate.resources.iter().map(|resource| resource.name.as_str()));
        return Err(unknown("role or resource", name, known));
    };
    let takeover = moment.takeover(group, args.cause.into());
    let mut result = PlacementV1::of(estate, &moment.played.run, group, args.cause.into(), moment.at_ms());
    if takeover.stops_cluster() {
        result.skip_all_without_quorum();
    }
    let answer = answer::explain::of_placement(&moment.path, estate, group, &mut result, &takeover);
    args.view.write(
        args.format,
        &answer,
        || &result,
        (&["rules"], &|_, out| render::placement::render(&result, out)),
        io,
    )?;
    Ok(Exit::Ok)
}
