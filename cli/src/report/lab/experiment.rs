//! The files in `experiments/`: a chain, the settings that a learner can change, and the estate for each combination.

use std::collections::BTreeMap;

use minijinja::syntax::SyntaxConfig;
use minijinja::value::Serde;
use minijinja::{Environment, UndefinedBehavior};
use serde::{Deserialize, Serialize};

/// The experiments, in the order of the page.
pub(super) const SOURCES: [&str; 4] = [
    include_str!("experiments/web.toml"),
    include_str!("experiments/remoting.toml"),
    include_str!("experiments/linked-server.toml"),
    include_str!("experiments/ssis.toml"),
];

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Experiment {
    pub(super) id: String,
    pub(super) title: String,
    story: String,
    /// Tasks for the learner.
    questions: Vec<String>,
    /// The combinations whose error messages the start page offers. Each lists the settings that are not the default.
    #[serde(default, skip_serializing)]
    presets: Vec<BTreeMap<String, String>>,
    /// A template with one variable for each setting, whose value is the id of the chosen option.
    #[serde(skip_serializing)]
    estate: String,
    #[serde(rename(deserialize = "setting"))]
    settings: Vec<Setting>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct Setting {
    id: String,
    title: String,
    /// The first option is the default.
    #[serde(rename(deserialize = "option"))]
    options: Vec<SettingOption>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct SettingOption {
    id: String,
    label: String,
    /// An explanation that does not give the result away.
    note: Option<String>,
    /// The way in which it weakens security.
    warning: Option<String>,
}

/// The id of one option for each setting, in the order of the settings.
#[derive(Default)]
pub(super) struct Combination<'a>(Vec<&'a str>);

impl Combination<'_> {
    /// The name of the combination in the data and in the address of the page.
    pub(super) fn key(&self) -> String {
        self.0.join(".")
    }
}

impl Experiment {
    pub(super) fn parse(source: &str) -> Result<Experiment, String> {
        toml::from_str(source).map_err(|error| error.to_string())
    }

    /// Renders the estate of every combination.
    pub(super) fn estates(&self) -> Result<Vec<(Combination<'_>, String)>, String> {
        let render = || -> Result<_, minijinja::Error> {
            let mut environment = Environment::new();
            environment.set_syntax(SyntaxConfig::builder().trim_blocks(true).build()?);
            environment.set_undefined_behavior(UndefinedBehavior::Strict);
            let template = environment.template_from_str(&self.estate)?;
            let mut estates = Vec::new();
            for combination in self.combinations() {
                let ids = self.settings.iter().map(|setting| &setting.id);
                let estate = template.render(Serde(ids.zip(&combination.0).collect::<BTreeMap<_, _>>()))?;
                estates.push((combination, estate));
            }
            Ok(estates)
        };
        render().map_err(|error| format!("the estate of `{}`: {error}", self.id))
    }

    pub(super) fn is_preset(&self, combination: &Combination<'_>) -> bool {
        self.presets.iter().any(|preset| {
            let chosen =
                self.settings.iter().map(|setting| preset.get(&setting.id).unwrap_or(&setting.options[0].id));
            chosen.eq(combination.0.iter().copied())
        })
    }

    fn combinations(&self) -> Vec<Combination<'_>> {
        let mut all = vec![Combination::default()];
        for setting in &self.settings {
            let extended = all.iter().flat_map(|start| {
                setting
                    .options
                    .iter()
                    .map(|option| Combination([&start.0[..], &[option.id.as_str()]].concat()))
            });
            all = extended.collect();
        }
        all
    }
}
