//! Reduces a guess to terms and names. It knows no grammar, neither of English nor of PowerShell or T-SQL.

use std::collections::BTreeSet;
use std::net::IpAddr;

use callboard_sim::model::estate::Estate;
use callboard_sim::model::resource::ResourceKind;
use callboard_validator::keys::{Key, TableKind};
use callboard_validator::script::short_forms::keys_called;
use callboard_validator::words::names::same_name;

use super::changes::{CHANGES, SYNONYMS};
use crate::inputs::has_extension;

/// The most words of a guess that are read.
const MAX_WORDS: usize = 60;
/// The most words in the name of a key, as in REQUIRED SYNCHRONIZED SECONDARIES TO COMMIT.
const MAX_WORDS_IN_KEY: usize = 5;
const SCRIPT_EXTENSIONS: [&str; 5] = ["ps1", "psm1", "sql", "cmd", "bat"];
const CMDLET_VERBS: &str = "add checkpoint clear disable enable get grant install invoke join move new remove rename \
                            repair restart resume set start stop suspend switch test update";
const OTHER_COMMANDS: &str =
    "alter backup restore grant exec execute select dbcc sqlcmd powershell pwsh cluster.exe shutdown.exe";
/// The parameters of cmdlets that say which change is meant. Others, such as `-NoStorage`, would mislead.
const DECIDING_PARAMETERS: &str =
    "-drain -nowitness -nodemajority -cloudwitness -fixquorum -forcequorum -allowdataloss -port";
const TABLES_WITH_SETTINGS: [TableKind; 6] = [
    TableKind::Cluster,
    TableKind::Quorum,
    TableKind::Node,
    TableKind::Role,
    TableKind::Resource,
    TableKind::Replica,
];

/// One step that `what-if` has refused.
pub(super) struct Guess<'a> {
    pub(super) estate: &'a Estate,
    /// The words without punctuation. A name of several words is one item, spelled as in the estate.
    pub(super) words: Vec<String>,
    /// The key that the words name, and the position after it.
    pub(super) key: Option<(Key, usize)>,
    terms: BTreeSet<String>,
}

impl<'a> Guess<'a> {
    pub(super) fn read(text: &str, estate: &'a Estate) -> Guess<'a> {
        let mut guess = Guess { estate, words: Vec::new(), key: None, terms: BTreeSet::new() };
        let objects = list_objects(estate);
        let typed = split(text);

        let mut rest = &typed[..];
        while let [word, ..] = rest {
            let named = objects.iter().filter(|object| object.begins(rest));
            if let Some(object) = named.max_by_key(|object| object.words.len()) {
                // "Restart IIS on N1" is not about the node itself.
                if object.term == "node" && guess.words.last().is_some_and(|last| same_name(last, "on")) {
                    guess.terms.insert("on-node".to_owned());
                }
                guess.words.push(object.name.to_owned());
                guess.terms.insert(object.term.to_owned());
                // Beside a role called SQL or a site called DR, "sql" and "DR" keep their usual meaning too.
                if object.words.len() == 1
                    && is_vocabulary(word)
                    && (*word != object.name || object.term == "site")
                {
                    guess.terms.extend(terms_of(word));
                }
                rest = &rest[object.words.len()..];
            } else {
                // In "from async to sync", the first mode is not the one that is asked for.
                let is_old_value = guess.words.last().is_some_and(|last| same_name(last, "from"))
                    && rest.get(1).is_some_and(|next| same_name(next, "to"));
                guess.words.push((*word).to_owned());
                guess.terms.extend(terms_of(word).into_iter().filter(|_| !is_old_value));
                rest = &rest[1..];
            }
        }

        guess.key = find_key(&guess.words);
        guess.terms.extend(guess.key.map(|_| "key".to_owned()));
        guess.terms.extend(is_foreign(text).then(|| "foreign".to_owned()));
        // Two words that mean "start" together, unlike in "power failure on N1".
        if guess.matches("power|powering on|up !stop !reboot !lose") {
            guess.terms.extend(["start", "node"].map(str::to_owned));
        }
        guess
    }

    pub(super) fn matches(&self, pattern: &str) -> bool {
        pattern.split(' ').all(|part| match part.strip_prefix('!') {
            Some(term) => !self.terms.contains(term),
            None => part.split('|').any(|term| self.terms.contains(term)),
        })
    }

    /// Returns whether an argument means something here, so that it is not just a mistyped name.
    pub(super) fn understands(&self, argument: &str) -> bool {
        argument.split([' ', '-']).all(is_vocabulary)
            || numbered_term(argument).is_some()
            || parse_duration(argument).is_some()
            || witness_server(self.estate).is_some_and(|server| same_name(server, argument))
    }

    /// Finds a time such as `60s` or `5 minutes`.
    pub(super) fn duration(&self) -> Option<String> {
        let in_one_word = self.words.iter().find_map(|word| parse_duration(word));
        in_one_word.or_else(|| self.words.windows(2).find_map(|pair| parse_duration(&pair.concat())))
    }

    /// Returns those of some names that the guess has, in its order.
    pub(super) fn named(&self, names: &[&'a str]) -> Vec<&'a str> {
        let mut seen = BTreeSet::new();
        let found =
            self.words.iter().filter_map(|word| names.iter().copied().find(|name| same_name(name, word)));
        found.filter(|name| seen.insert(*name)).collect()
    }
}

/// Returns whether a text begins like a cmdlet, a T-SQL statement or the call of a script.
pub(super) fn is_foreign(text: &str) -> bool {
    let Some(first) = split(text).first().map(|word| word.to_lowercase()) else { return false };
    let is_cmdlet = first.split_once('-').is_some_and(|(verb, noun)| {
        is_listed(verb, CMDLET_VERBS) && !noun.contains('-') && !is_vocabulary_of_cluster(noun)
    });
    is_cmdlet || is_listed(&first, OTHER_COMMANDS) || has_extension(&first, &SCRIPT_EXTENSIONS)
}

/// Tells `add-node` and `checkpoint-add`, which are written like verbs of `what-if`, from cmdlets.
fn is_vocabulary_of_cluster(noun: &str) -> bool {
    is_vocabulary(noun) && !is_listed(noun, "cluster computer service vm")
}

/// Returns whether the table of changes knows a word.
pub(super) fn is_vocabulary(word: &str) -> bool {
    let word = word.to_lowercase();
    let mut lists = CHANGES.iter().flat_map(|change| change.patterns).chain(SYNONYMS);
    lists.any(|list| stems(&word).any(|stem| is_listed(stem, list)))
}

/// Returns a word, and what it may be the plural or the past tense of.
fn stems(word: &str) -> impl Iterator<Item = &str> {
    let past = word.strip_suffix('d').filter(|stem| stem.ends_with('e'));
    [Some(word), word.strip_suffix('s'), word.strip_suffix("ed"), past].into_iter().flatten()
}

fn parse_duration(text: &str) -> Option<String> {
    const UNITS: [&str; 5] =
        ["ms", "s sec secs second seconds", "min m mins minute minutes", "h hour hours", "d day days"];
    let (number, unit) = text.split_at(text.find(char::is_alphabetic)?);
    number.parse::<f64>().ok()?;

    let spellings = UNITS.iter().find(|spellings| is_listed(&unit.to_lowercase(), spellings))?;
    Some(format!("{number}{}", spellings.split(' ').next()?))
}

/// Returns the term in a word such as `CU25` or `DC01`.
fn numbered_term(word: &str) -> Option<&'static str> {
    let stem = word.trim_end_matches(|c: char| c.is_ascii_digit());
    ["kb", "cu", "sp", "dc"].into_iter().find(|term| same_name(term, stem))
}

fn witness_server(estate: &Estate) -> Option<&str> {
    estate.cluster.witness_share.as_ref()?.path.trim_start_matches('\\').split(['\\', '.']).next()
}

fn is_listed(word: &str, list: &str) -> bool {
    list.split([' ', '|']).any(|one| one == word)
}

fn split(text: &str) -> Vec<&str> {
    let words = text.split(|c: char| c.is_whitespace() || "=,;|?'\"()[]{}".contains(c));
    words.map(|word| word.trim_matches('.')).filter(|word| !word.is_empty()).take(MAX_WORDS).collect()
}

/// Returns the terms of a word that names no object. `Remove-ClusterNode` has "remove", "cluster" and "node".
fn terms_of(word: &str) -> Vec<String> {
    if has_extension(word, &SCRIPT_EXTENSIONS) {
        return vec!["script".to_owned()];
    } else if word.starts_with('\\') {
        return vec!["path".to_owned()];
    } else if word.parse::<IpAddr>().is_ok() {
        return vec!["address".to_owned()];
    } else if word.starts_with('-') && !is_listed(&word.to_lowercase(), DECIDING_PARAMETERS) {
        return Vec::new();
    }

    let mut spaced = String::new();
    for letter in word.chars() {
        if letter.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(letter);
    }
    // A cmdlet in lower case does not show where its noun begins.
    let spaced = spaced.to_lowercase().replace("-cluster", " cluster ").replace("-sql", " sql ");

    let whole = word.trim_start_matches('-').to_lowercase();
    let parts = spaced.split([' ', '-', '_', '$']).chain([whole.as_str()]).chain(numbered_term(word));
    let mut terms = Vec::new();
    for part in parts.flat_map(stems) {
        let lines = SYNONYMS.iter().filter(|line| is_listed(part, line));
        terms.extend(lines.filter_map(|line| line.split(' ').next()).chain([part]).map(str::to_owned));
    }
    terms
}

/// Finds the longest name of a key. Most names of one word, such as `group`, are too common to count.
fn find_key(words: &[String]) -> Option<(Key, usize)> {
    let is_distinctive = |key: &Key| {
        TABLES_WITH_SETTINGS.contains(&key.row().table)
            && key.row().why_not_settable.is_none()
            && (key.name().contains('-') || key.name() == "priority")
            && !is_listed(key.name(), "availability-group sql-server windows-server")
    };
    (1..=MAX_WORDS_IN_KEY).rev().find_map(|count| {
        let mut runs = words.windows(count).enumerate();
        runs.find_map(|(at, run)| Some((keys_called(&run.concat()).find(is_distinctive)?, at + count)))
    })
}

/// Something in the estate that a guess can name.
struct Object<'a> {
    name: &'a str,
    /// The words by which people call it.
    words: Vec<&'a str>,
    /// The term for its kind.
    term: &'static str,
}

impl Object<'_> {
    fn begins(&self, typed: &[&str]) -> bool {
        (1..=typed.len()).contains(&self.words.len())
            && self.words.iter().zip(typed).all(|(a, b)| same_name(a, b))
    }
}

/// Lists the objects. Of several with one name, the last is meant.
fn list_objects<'a>(estate: &'a Estate) -> Vec<Object<'a>> {
    let object = |name: &'a str, term| Object { name, words: split(name), term };
    let databases = estate.availability_groups.iter().flat_map(|group| group.databases.iter().flatten());
    let mut all = Vec::from_iter(databases.map(|name| object(name, "database")));
    all.extend(estate.cluster.networks.iter().map(|network| object(&network.name, "network")));
    all.extend(witness_server(estate).map(|server| object(server, "witness")));
    all.extend(estate.cluster.nodes.iter().filter_map(|node| Some(object(node.site.as_deref()?, "site"))));
    all.extend(estate.groups.iter().map(|role| object(&role.name, "role")));

    for (id, resource) in estate.resources.pairs() {
        let term = match &resource.kind {
            _ if estate.cluster.witness.is_some_and(|witness| witness.resource == id) => "witness",
            ResourceKind::NetworkName { dns_name } => {
                all.push(Object { words: split(dns_name), ..object(&resource.name, "listener") });
                "listener"
            }
            ResourceKind::AvailabilityGroup => {
                all.push(object(&estate.groups[resource.group].name, "ag"));
                "ag"
            }
            ResourceKind::PhysicalDisk => "disk",
            ResourceKind::IpAddress { .. } => "address",
            ResourceKind::SqlServer { .. } => "sql",
            ResourceKind::GenericService { .. } | ResourceKind::SqlServerAgent | ResourceKind::Other => {
                "resource"
            }
        };
        all.push(object(&resource.name, term));
    }

    all.push(object(&estate.cluster.name, "cluster"));
    all.extend(estate.cluster.nodes.iter().map(|node| object(&node.name, "node")));
    all
}
