//! Verbs on a command line, in their order: what stands between two `--then` belongs together.

use callboard_validator::asked::RequestedAction;
use clap::{Arg, ArgAction, ArgMatches, Command, Error, FromArgMatches};

/// `VERB [TARGET]... [KEY=VALUE]... [--at T] [--then VERB ...]...`
#[derive(Debug, Clone, Default)]
pub struct Verbs(pub Vec<RequestedAction>);

// Earlier name.
#[deprecated(note = "renamed to `FollowingVerbs`")]
pub use FollowingVerbs as Thens;

/// `[--then VERB ...]...`
#[derive(Debug, Clone, Default)]
pub struct FollowingVerbs(pub Vec<RequestedAction>);

const VERB: &str = "verb";
const THEN: &str = "then";
const AT: &str = "verb-at";

impl clap::Args for Verbs {
    fn augment_args(command: Command) -> Command {
        let verb = Arg::new(VERB).required(true).num_args(1..).value_names(["VERB", "TARGET|KEY=VALUE"]);
        let at = Arg::new(AT).long("at").value_name("T").action(ArgAction::Append);
        command
            .arg(verb.help(
                "What happens, such as `patch N2`, `lose N1` or `move SQL to=N2`; --help lists the verbs",
            ))
            .arg(at.help(
                "When the preceding verb starts, such as 60s (default: as soon as the cluster is stable)",
            ))
            .arg(then())
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl clap::Args for FollowingVerbs {
    fn augment_args(command: Command) -> Command {
        command.arg(then())
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

fn then() -> Arg {
    let then = Arg::new(THEN).long(THEN).num_args(1..).value_names(["VERB", "TARGET|KEY=VALUE"]);
    then.action(ArgAction::Append).help("What happens next; add `at=T` to set its time")
}

impl FromArgMatches for Verbs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        Ok(Verbs(in_order(arguments_of(matches, &[VERB, THEN, AT]))))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl FromArgMatches for FollowingVerbs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        Ok(FollowingVerbs(in_order(arguments_of(matches, &[THEN]))))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

/// A word and what it is.
enum Argument {
    /// The verb behind `--then`.
    Then(String),
    /// Another word of a verb.
    Word(String),
    /// A moment.
    At(String),
}

/// Every word, in the order of the command line.
fn arguments_of(matches: &ArgMatches, of: &[&str]) -> Vec<Argument> {
    let mut words: Vec<(usize, Argument)> = Vec::new();
    for argument in of {
        let Some(indices) = matches.indices_of(argument) else { continue };
        let mut indices = indices;
        for group in matches.get_occurrences::<String>(argument).into_iter().flatten() {
            for (position, word) in group.enumerate() {
                let found = match *argument {
                    THEN if position == 0 => Argument::Then(word.clone()),
                    AT => Argument::At(word.clone()),
                    _ => Argument::Word(word.clone()),
                };
                words.push((indices.next().expect("every value has an index"), found));
            }
        }
    }
    words.sort_by_key(|(index, _)| *index);
    words.into_iter().map(|(_, word)| word).collect()
}

fn in_order(words: Vec<Argument>) -> Vec<RequestedAction> {
    let mut asked: Vec<RequestedAction> = Vec::new();
    for word in words {
        if matches!(word, Argument::Then(_)) || asked.is_empty() {
            asked.push(RequestedAction::default());
        }
        let last = asked.last_mut().expect("one was just pushed");
        match word {
            Argument::Then(word) | Argument::Word(word) => last.words.push(word),
            Argument::At(at) if last.at.is_none() => last.at = Some(at),
            Argument::At(at) => last.words.push(format!("at={at}")),
        }
    }
    asked
}
