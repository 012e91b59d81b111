//! Answers words that `what-if` does not know with the command to type. A guess is never simulated.
//!
//! `words` reduces the guess to terms, `changes` has the table that they are looked up in, `slots` puts the user's
//! names into the command, and `message` words the result.

mod changes;
mod message;
mod slots;
mod words;

use std::ffi::OsString;

use callboard_sim::model::verb::VERBS;
use callboard_validator::asked::{EVERYDAY_WORDS, RequestedAction};
use callboard_validator::files::Files;
use callboard_validator::keys::TableKind;
use callboard_validator::syntax::nearest::nearest;
use callboard_validator::what_if::{self, InvalidArgument};
use callboard_validator::words::keywords::same_word;

use self::changes::{CHANGES, Way};
use self::message::Advice;
use self::slots::{Steps, has_placeholder};
use self::words::{Guess, is_foreign, is_vocabulary};
use crate::error::Error;

/// A longer command line is not a first guess, and each of its steps would have to be checked.
const MAX_STEPS: usize = 20;

/// Joins a cmdlet after `what-if` with its parameters, which would be taken for unknown options.
pub(crate) fn join_foreign_command(arguments: &[OsString]) -> Option<Vec<OsString>> {
    const FIRST_VERB: usize = 3;
    arguments.get(1).filter(|command| *command == "what-if")?;
    let start = (FIRST_VERB..arguments.len()).find(|at| {
        let is_verb = *at == FIRST_VERB || ["then", "--then"].iter().any(|then| arguments[at - 1] == *then);
        is_verb && is_foreign(&arguments[*at].to_string_lossy())
    })?;

    let (own, foreign) = arguments.split_at(start);
    Some([own, &[foreign.join(" ".as_ref())]].concat())
}

/// Returns the way to an answer for refused actions, or their own errors if those say more.
pub(super) fn explain(
    files: &dyn Files,
    name: &str,
    typed: &str,
    asked: &[RequestedAction],
    said: Vec<InvalidArgument>,
) -> Error {
    let mut steps = Vec::new();
    for action in asked {
        let mut time = action.at.as_ref().map(|at| format!("at={at}"));
        let parts = action.words.split(|word| word == "then");
        steps.extend(parts.map(|words| Vec::from_iter(words.iter().cloned().chain(time.take()))));
    }

    match (Request { files, name, typed, steps }).advise(&said) {
        Some(lines) => Error::Guessed { lines },
        None => Error::Misspoken { said },
    }
}

/// A refused command line.
struct Request<'a> {
    files: &'a dyn Files,
    name: &'a str,
    /// The path of the estate, as the user wrote it.
    typed: &'a str,
    steps: Vec<Vec<String>>,
}

impl Request<'_> {
    /// Corrects each refused step. The first one that `what-if` cannot simulate at all decides the message.
    fn advise(&self, said: &[InvalidArgument]) -> Option<Vec<String>> {
        if self.steps.len() > MAX_STEPS {
            return None;
        }
        let idle = what_if::read(self.files, self.name, &[], None).ok()?;

        let mut corrected = Steps::default();
        let mut titles = Vec::new();
        for step in &self.steps {
            corrected.words.extend((!corrected.words.is_empty()).then(|| "then".to_owned()));
            if self.accepts(step) {
                corrected.words.extend_from_slice(step);
                continue;
            }

            let (time, words): (Vec<String>, Vec<String>) =
                step.iter().cloned().partition(|word| word.starts_with("at="));
            let guess = Guess::read(&words.join(" "), &idle.scenario.estate);
            let (title, advice) = self.look_up(&words, &guess, said)?;
            let Advice::Simulate(mut steps) = advice else {
                return Some(message::lines(title, &advice, self.name, self.typed));
            };

            let end_of_first =
                steps.words.iter().position(|word| word == "then").unwrap_or(steps.words.len());
            steps.words.splice(end_of_first..end_of_first, time);
            corrected.words.extend(steps.words);
            corrected.choices.extend(steps.choices);
            titles.push(title);
        }

        let is_useful = !titles.is_empty() && self.may_accept(&corrected);
        is_useful.then(|| {
            message::lines(&titles.join(" and "), &Advice::Simulate(corrected), self.name, self.typed)
        })
    }

    fn look_up(
        &self,
        words: &[String],
        guess: &Guess<'_>,
        said: &[InvalidArgument],
    ) -> Option<(&'static str, Advice)> {
        let (verb, arguments) = words.split_first()?;
        if same_word(verb, "set")
            && let Some(steps) = split_assignments(arguments).filter(|steps| self.may_accept(steps))
        {
            return Some(("several settings", Advice::Simulate(steps)));
        }
        if is_slip(verb, arguments, guess, said) {
            return None;
        }

        let mut matching =
            CHANGES.iter().filter(|change| change.patterns.iter().any(|one| guess.matches(one)));
        let found = matching.find_map(|change| Some((change.title, self.follow(change.way, guess)?)));
        found.or_else(|| Some(("", Advice::Unknown(said.first()?.clone()))))
    }

    /// Returns the advice of a row, if it fits the cluster.
    fn follow(&self, way: Way, guess: &Guess<'_>) -> Option<Advice> {
        Some(match way {
            Way::Simulate(templates) => {
                let mut filled = templates.iter().filter_map(|template| slots::fill(template, guess));
                Advice::Simulate(filled.find(|steps| self.may_accept(steps))?)
            }
            Way::Set(usual) => {
                let key = usual.or(guess.key.map(|(key, _)| key))?;
                match slots::set(key, guess) {
                    Some(mut steps) if !self.may_accept(&steps) => {
                        *steps.words.iter_mut().find(|word| word.starts_with(&format!("{key}=")))? =
                            format!("{key}=<value>");
                        Advice::Simulate(steps)
                    }
                    Some(steps) => Advice::Simulate(steps),
                    None if key.row().table == TableKind::Replica => {
                        Advice::Edit(format!("set `{key}` in the [[replica]]"))
                    }
                    None => return None,
                }
            }
            Way::Edit(edit) => Advice::Edit(edit.to_owned()),
            Way::Plan(change) => Advice::Plan(change),
            Way::NotSimulated(advice) => Advice::NotSimulated(advice),
            Way::Serve => Advice::Serve,
        })
    }

    fn accepts(&self, words: &[String]) -> bool {
        what_if::read(self.files, self.name, &[RequestedAction { words: words.to_vec(), at: None }], None)
            .is_ok()
    }

    fn may_accept(&self, steps: &Steps) -> bool {
        steps.words.iter().any(|word| has_placeholder(word)) || self.accepts(&steps.words)
    }
}

/// Returns whether a step has the right form and a wrong spelling, name or value, which its own error explains best.
fn is_slip(verb: &str, arguments: &[String], guess: &Guess<'_>, said: &[InvalidArgument]) -> bool {
    let verbs = EVERYDAY_WORDS.iter().copied().chain(VERBS.iter().map(|info| info.name));
    if !verbs.clone().any(|known| same_word(known, verb)) {
        let is_misspelled = nearest(verb, verbs).is_some_and(|near| near.get(..1) == verb.get(..1));
        return is_misspelled && !guess.understands(verb) && !verb.contains(' ');
    }

    let is_refused = |word: &str| said.iter().any(|error| error.word.as_deref() == Some(word));
    let (assignments, targets): (Vec<&String>, Vec<&String>) =
        arguments.iter().partition(|word| word.contains('='));
    if same_word(verb, "set") {
        let is_of_replica = guess.key.is_some_and(|(key, _)| key.row().table == TableKind::Replica);
        let has = |key: &str| assignments.iter().any(|word| word.starts_with(key));
        if has("property=") || has("value=") {
            return !is_of_replica || has("node=");
        }

        let ([target], [assignment]) = (&targets[..], &assignments[..]) else {
            return arguments.len() < 2 && guess.key.is_none();
        };
        let (name, value) = assignment.split_once('=').unwrap_or_default();
        let is_wrong_target = match guess.key {
            Some((key, _)) => slots::set(key, guess)
                .is_none_or(|steps| !same_word(&steps.words[1], target) && !has_placeholder(&steps.words[1])),
            None => is_vocabulary(name) && !is_refused(target) && !is_refused(value),
        };
        return !(is_wrong_target || is_vocabulary(target) && is_refused(target));
    }

    let is_plain = |word: &&String| is_refused(word) && guess.understands(word);
    let is_sentence =
        targets.iter().any(|word| ["and", "for", "on", "from", "with", "the"].contains(&word.as_str()));
    let moves_no_role = same_word(verb, "move") && guess.matches("witness|subnet|address");
    let lacks_role = same_word(verb, "failover") && targets.first().is_none_or(|word| same_word(word, "to"));
    !(targets.iter().any(is_plain) || is_sentence || moves_no_role || lacks_role)
}

/// Turns `set TARGET a=1 b=2` into one step for each setting.
fn split_assignments(arguments: &[String]) -> Option<Steps> {
    let (settings, target): (Vec<String>, Vec<String>) =
        arguments.iter().cloned().partition(|word| word.contains('=') && !word.starts_with("node="));
    let steps = Vec::from_iter(
        settings.into_iter().map(|one| [vec!["set".to_owned()], target.clone(), vec![one]].concat()),
    );
    (steps.len() > 1).then(|| Steps { words: steps.join(&"then".to_owned()), choices: Vec::new() })
}
