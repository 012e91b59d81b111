//! Parses the actions on a `what-if` command line, which are separated by `--then`.

use callboard_validator::asked::RequestedAction;
use clap::{Arg, ArgAction, ArgMatches, Command, Error, FromArgMatches};

/// The faults and actions to simulate, as given on the command line:
/// `VERB [TARGET]... [KEY=VALUE]... [--at T] [--then VERB ...]...`
#[derive(Debug, Clone, Default)]
pub(crate) struct ActionArgs(pub Vec<RequestedAction>);

/// The faults and actions to simulate, for a command that takes each of them after `--then`:
/// `[--then VERB ...]...`
#[derive(Debug, Clone, Default)]
pub(crate) struct FollowUpActionArgs(pub Vec<RequestedAction>);

const VERB_ARG_ID: &str = "verb";
const THEN_OPTION_ID: &str = "then";
const AT_OPTION_ID: &str = "verb-at";

impl clap::Args for ActionArgs {
    fn augment_args(command: Command) -> Command {
        let verb =
            Arg::new(VERB_ARG_ID).required(true).num_args(1..).value_names(["VERB", "TARGET|KEY=VALUE"]);
        let at = Arg::new(AT_OPTION_ID).long("at").value_name("T").action(ArgAction::Append);
        command
            .arg(verb.help(
                "What happens, such as `patch N2`, `lose N1` or `move SQL to=N2`; --help lists the verbs",
            ))
            .arg(at.help(
                "When the preceding verb starts, such as 60s (default: as soon as the cluster is stable)",
            ))
            .arg(then_argument())
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl clap::Args for FollowUpActionArgs {
    fn augment_args(command: Command) -> Command {
        command.arg(then_argument())
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

fn then_argument() -> Arg {
    let then =
        Arg::new(THEN_OPTION_ID).long(THEN_OPTION_ID).num_args(1..).value_names(["VERB", "TARGET|KEY=VALUE"]);
    then.action(ArgAction::Append).help("What happens next; add `at=T` to set its time")
}

impl FromArgMatches for ActionArgs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        Ok(ActionArgs(group_into_actions(tokens_in_command_line_order(
            matches,
            &[VERB_ARG_ID, THEN_OPTION_ID, AT_OPTION_ID],
        ))))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl FromArgMatches for FollowUpActionArgs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        Ok(FollowUpActionArgs(group_into_actions(tokens_in_command_line_order(matches, &[THEN_OPTION_ID]))))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

/// One command-line word of an action.
enum ActionArgumentToken {
    /// The verb directly after `--then`, which starts a new action.
    NextVerb(String),
    /// A command-line word that continues the current action, such as its target or a `KEY=VALUE` argument.
    TargetOrArgument(String),
    /// The value of `--at`, which is the time at which an action starts.
    StartTime(String),
}

/// Collects the values of the given clap arguments in command-line order.
fn tokens_in_command_line_order(matches: &ArgMatches, argument_ids: &[&str]) -> Vec<ActionArgumentToken> {
    let mut words: Vec<(usize, ActionArgumentToken)> = Vec::new();
    for argument in argument_ids {
        let Some(indices) = matches.indices_of(argument) else { continue };
        let mut indices = indices;
        for group in matches.get_occurrences::<String>(argument).into_iter().flatten() {
            for (position, word) in group.enumerate() {
                let found = match *argument {
                    THEN_OPTION_ID if position == 0 => ActionArgumentToken::NextVerb(word.clone()),
                    AT_OPTION_ID => ActionArgumentToken::StartTime(word.clone()),
                    _ => ActionArgumentToken::TargetOrArgument(word.clone()),
                };
                words.push((indices.next().expect("every value has an index"), found));
            }
        }
    }
    words.sort_by_key(|(index, _)| *index);
    words.into_iter().map(|(_, word)| word).collect()
}

fn group_into_actions(words: Vec<ActionArgumentToken>) -> Vec<RequestedAction> {
    let mut actions: Vec<RequestedAction> = Vec::new();
    for word in words {
        if matches!(word, ActionArgumentToken::NextVerb(_)) || actions.is_empty() {
            actions.push(RequestedAction::default());
        }
        let last = actions.last_mut().expect("one was just pushed");
        match word {
            ActionArgumentToken::NextVerb(word) | ActionArgumentToken::TargetOrArgument(word) => {
                last.words.push(word);
            }
            ActionArgumentToken::StartTime(at) if last.at.is_none() => last.at = Some(at),
            ActionArgumentToken::StartTime(at) => last.words.push(format!("at={at}")),
        }
    }
    actions
}
