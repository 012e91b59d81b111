//! The `--client` and `--target` options of `hop`, which filter the SSIS package stores and the chains of
//! service calls to check.

use callboard_sim::call_chain::CallRoute;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::table::Selection;
use callboard_sim::second_hop::target::StoreTarget;
use callboard_validator::words::lists;
use callboard_validator::words::names::{folded, same_name};

use crate::error::Error;

/// The values of `--client` and `--target`, checked against the names in an estate.
pub(super) struct HopFilter {
    /// The names of the selected clients; empty to select all.
    client_names: Vec<String>,
    /// Substrings of the names of the selected package stores and services; empty to select all.
    target_substrings: Vec<String>,
    /// The selected clients and SSIS package stores; `None` if the options select no package store.
    package_stores: Option<Selection>,
}

impl HopFilter {
    pub(super) fn new(
        estate: &Estate,
        has_stores: bool,
        clients: &[String],
        targets: &[String],
    ) -> Result<HopFilter, Error> {
        let stores = if has_stores { StoreTarget::all(estate) } else { Vec::new() };
        let store_names: Vec<String> = stores.iter().map(|store| store.name(estate)).collect();
        let graph = &estate.call_graph;

        let store_clients = estate.clients.iter().filter(|_| has_stores).map(|client| client.name.as_str());
        let known: Vec<&str> =
            store_clients.chain(graph.clients.iter().map(|client| client.name.as_str())).collect();
        let clients = parse_known_names(clients, &known, same_name, "client or node")?;
        let services = graph.services.iter().map(|service| service.name.as_str());
        let known: Vec<&str> = store_names.iter().map(String::as_str).chain(services).collect();
        let targets = parse_known_names(
            targets,
            &known,
            name_contains,
            if graph.services.is_empty() { "store" } else { "service or store" },
        )?;

        let mut selection = Selection::default();
        let client = |name: &String| estate.clients.find(|client| same_name(&client.name, name));
        selection.clients.extend(clients.iter().filter_map(client));
        for wanted in &targets {
            for (store, _) in stores.iter().zip(&store_names).filter(|(_, name)| name_contains(name, wanted))
            {
                if !selection.targets.contains(store) {
                    selection.targets.push(*store);
                }
            }
        }
        let selects_stores = !stores.is_empty()
            && selection.clients.is_empty() == clients.is_empty()
            && selection.targets.is_empty() == targets.is_empty();
        Ok(HopFilter {
            client_names: clients,
            target_substrings: targets,
            package_stores: selects_stores.then_some(selection),
        })
    }

    pub(super) fn store_selection(&self, as_stated: bool) -> Option<Selection> {
        self.package_stores.clone().map(|selection| Selection { as_stated, ..selection })
    }

    pub(super) fn includes_call_chain(&self, route: &CallRoute) -> bool {
        let is_on_route = |wanted: &String| {
            route.client_and_service_names().skip(1).any(|service| name_contains(service, wanted))
        };
        (self.client_names.is_empty()
            || self.client_names.iter().any(|name| same_name(name, &route.client.name)))
            && (self.target_substrings.is_empty() || self.target_substrings.iter().any(is_on_route))
    }
}

/// Splits an option's comma-separated values into names, and refuses a name that matches none of the `known`
/// ones.
fn parse_known_names(
    written: &[String],
    known: &[&str],
    matches: fn(&str, &str) -> bool,
    kind: &'static str,
) -> Result<Vec<String>, Error> {
    let is_known = |wanted: &str| known.iter().any(|name| matches(name, wanted));
    let words = written.iter().flat_map(|list| lists::split_name_list(list, is_known));
    words
        .map(
            |word| {
                if is_known(word) { Ok(word.to_owned()) } else { Err(Error::unknown_name(kind, word, known)) }
            },
        )
        .collect()
}

fn name_contains(name: &str, part: &str) -> bool {
    let (name, part) = (folded(name), folded(part));
    name.contains(&part) || name.contains(part.replace('/', "\\").trim_end_matches('\\'))
}
