//! The double-hop lab: a page on which a learner predicts who refuses, watches the ticket, and changes one setting.
//!
//! Each file in `experiments/` has settings and the template of an estate. Every combination of settings is simulated
//! here, and the page only looks results up.

mod experiment;
mod outcome;

use std::collections::BTreeMap;

use serde::Serialize;

use self::experiment::Experiment;
use self::outcome::Outcome;
use super::html::Page;
use crate::analysis::lessons::narration::Exchange;

/// The lesson that has a lab.
pub(crate) const LESSON: &str = "double-hop";

const PAGE: Page = Page {
    template: include_str!("../templates/lab.html"),
    styles: &[include_str!("../assets/lab.css")],
    scripts: &[include_str!("../assets/lab.js")],
};

/// The variables of the template.
#[derive(Serialize)]
struct Lab<'a> {
    terms: &'a [(String, String)],
    messages: Vec<Message>,
    data: Data,
}

/// An error message that leads to the settings which produce it.
#[derive(Serialize)]
struct Message {
    text: String,
    /// The title of its experiment.
    source: String,
    /// The fragment of the address that opens it.
    link: String,
}

/// The data of the script. States share most of their parts, so each part is stored once and referred to by index.
#[derive(Default, Serialize)]
struct Data {
    experiments: Vec<Simulated>,
    outcomes: Pool<Outcome>,
    exchanges: Pool<Exchange>,
    lines: Pool<String>,
}

#[derive(Serialize)]
struct Simulated {
    #[serde(flatten)]
    experiment: Experiment,
    /// The names of the client and its two services.
    parties: Vec<String>,
    /// The command that gives the same result for a saved estate.
    command: &'static str,
    /// The state for each combination of settings, by its [`experiment::Combination::key`].
    states: BTreeMap<String, State>,
}

#[derive(Serialize)]
struct State {
    outcome: usize,
    exchanges: Vec<usize>,
    /// The lines of its estate.
    estate: Vec<usize>,
}

/// A list without duplicates.
#[derive(Serialize)]
#[serde(transparent)]
struct Pool<T>(Vec<T>);

impl<T> Default for Pool<T> {
    fn default() -> Self {
        Pool(Vec::new())
    }
}

impl<T: PartialEq> Pool<T> {
    /// Returns the index of an item, adding it if it is new. A pool has a few hundred items at most.
    fn intern(&mut self, item: T) -> usize {
        self.0.iter().position(|known| *known == item).unwrap_or_else(|| {
            self.0.push(item);
            self.0.len() - 1
        })
    }
}

/// Simulates every state of the lab and renders its page, with the terms of the lesson as a glossary.
pub(crate) fn page(terms: &[(String, String)]) -> Result<String, String> {
    let mut lab = Lab { terms, messages: Vec::new(), data: Data::default() };
    for source in experiment::SOURCES {
        lab.add(Experiment::parse(source)?)?;
    }
    Ok(PAGE.render(&lab))
}

impl Lab<'_> {
    fn add(&mut self, experiment: Experiment) -> Result<(), String> {
        let Data { outcomes, exchanges, lines, .. } = &mut self.data;
        let (mut states, mut parties, mut command) = (BTreeMap::new(), Vec::new(), "");
        for (combination, estate) in experiment.estates()? {
            let link = format!("{}/{}", experiment.id, combination.key());
            let run = outcome::simulate(&estate).ok_or_else(|| format!("`{link}` cannot be simulated"))?;
            if let Some(text) = run.outcome.message.clone().filter(|_| experiment.is_preset(&combination)) {
                self.messages.push(Message { text, source: experiment.title.clone(), link });
            }
            let state = State {
                outcome: outcomes.intern(run.outcome),
                exchanges: run.exchanges.into_iter().map(|exchange| exchanges.intern(exchange)).collect(),
                estate: estate.lines().map(|line| lines.intern(line.to_owned())).collect(),
            };
            states.insert(combination.key(), state);
            (parties, command) = (run.parties, run.command);
        }
        self.data.experiments.push(Simulated { experiment, parties, command, states });
        Ok(())
    }
}
