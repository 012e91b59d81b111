//! Between the options of T-SQL and the keys of an estate.

use callboard_validator::change::{GROUP_KINDS, Key, NO_ROUTING, RoutingList, SqlOption};
use callboard_validator::tsql::{OptionName, OptionValue, ServerError, Setting, errors};
use serde_json::{Value as Json, json};

use super::state::Options;
use super::{Answer, Session, refuse};

/// A list of options, divided by where they are kept.
#[derive(Default)]
pub(super) struct Sorted {
    pub(super) keys: Vec<(Key, Json)>,
    pub(super) others: Options,
}

fn key_of(name: OptionName) -> Option<Key> {
    let options =
        SqlOption::of_group().chain(SqlOption::of_replica()).map(|option| (option.key, option.name));
    options.chain(GROUP_KINDS).find(|(_, known)| *known == name).map(|(key, _)| key)
}

/// Returns a value as an estate states it. A default is left out, but a plan tells MANUAL seeding from none.
fn stated(key: Key, value: &OptionValue) -> Json {
    let value = match value {
        OptionValue::Word(NO_ROUTING) if key == Key::RoutingUrl => Json::Null,
        OptionValue::Word(word @ ("ON" | "OFF")) => json!(u8::from(*word == "ON")),
        OptionValue::Word(word) => json!(word),
        OptionValue::Number(number) => json!(number),
        OptionValue::Text(text) => json!(text),
        OptionValue::Routes(routes) => RoutingList(routes.clone()).to_json(),
    };
    let is_default = SqlOption::of(key).is_some_and(|option| option.is_same(&value, &Json::Null));
    if is_default && key != Key::SeedingMode { Json::Null } else { value }
}

impl Session<'_> {
    /// Refuses options that this instance lacks or that are not simulated, and sorts the others.
    pub(super) fn sort_options(&self, settings: &[Setting]) -> Answer<Sorted> {
        let (release, mut sorted) = (self.instance.release(self.cluster), Sorted::default());
        for Setting { name, value } in settings {
            let (keyword, since) = (name.keyword(), name.since());
            if let OptionValue::Routes(routes) = value {
                RoutingList(routes.clone()).check_syntax(Some(release))?;
            }
            match (name, value, key_of(*name)) {
                _ if release < since => {
                    return refuse(
                        errors::INCORRECT_SYNTAX,
                        format!("SQL Server {release} has no {keyword}, which came with {since}"),
                    );
                }
                (OptionName::Distributed | OptionName::ListenerUrl, ..) => {
                    return Err(ServerError::not_simulated("distributed availability groups"));
                }
                (OptionName::ClusterType, OptionValue::Word("NONE"), _)
                | (_, OptionValue::Word("EXTERNAL" | "CONFIGURATION_ONLY"), _) => {
                    return Err(ServerError::not_simulated("availability groups without a Windows cluster"));
                }
                (_, _, Some(key)) => sorted.keys.push((key, stated(key, value))),
                (_, _, None) => drop(sorted.others.insert(*name, value.clone())),
            }
        }
        Ok(sorted)
    }
}
