//! Resolves and validates the dependency expressions of resources (`wsfc:W-DEP-01`, `W-DEP-02`).

use std::collections::{BTreeMap, BTreeSet};

use petgraph::algo::kosaraju_scc;
use petgraph::graph::DiGraph;

use super::Survey;
use super::unknown::EstateTableRef;
use crate::document::values::Dependencies;
use crate::source::{Located, Place};
use crate::words::dependencies::parse_expression;
use crate::words::lists;

/// The dependencies of a resource: an AND of parts, each an OR of resource names.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Expression {
    /// The AND-ed parts of the dependency expression. Each lists alternatives (OR), of which at least one
    /// resource must be online.
    pub parts: Vec<Vec<DependencyRef>>,
    /// The syntax error, if the dependency expression could not be parsed.
    pub error: Option<Located<String>>,
}

/// A reference to a resource in a dependency expression.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DependencyRef {
    /// The resource name as written.
    pub name: Located<String>,
    /// The index of the named resource. `None` if no resource has that name.
    pub resource: Option<usize>,
}

impl Expression {
    /// Iterates over the resources that a dependency expression names, in written order.
    pub fn providers(&self) -> impl Iterator<Item = &DependencyRef> {
        self.parts.iter().flatten()
    }

    /// Parses a `depends-on` value, and resolves its names with `find`.
    pub fn read(written: Located<&Dependencies>, find: impl Fn(&str) -> Option<usize>) -> Self {
        let provider = |name: Located<String>| DependencyRef { resource: find(&name.value), name };
        match written.value {
            Dependencies::All(names) => Expression {
                parts: names.iter().map(|name| vec![provider(name.clone())]).collect(),
                error: None,
            },
            Dependencies::Expression(text) => {
                match parse_name_list(text, &find).map_or_else(|| parse_expression(text), Ok) {
                    Ok(parts) => Expression {
                        parts: parts
                            .into_iter()
                            .map(|part| {
                                part.into_iter()
                                    .map(|name| provider(Located::new(name, written.place)))
                                    .collect()
                            })
                            .collect(),
                        error: None,
                    },
                    Err(why) => {
                        Expression { parts: Vec::new(), error: Some(Located::new(why, written.place)) }
                    }
                }
            }
        }
    }
}

/// Parses a list of names without square brackets. Returns `None` unless all of them are resources.
fn parse_name_list(text: &str, find: impl Fn(&str) -> Option<usize>) -> Option<Vec<Vec<String>>> {
    if text.contains('[') && !text.contains(',') {
        return None;
    }
    let names = lists::split_name_list(text, |name| find(name).is_some());
    names.into_iter().map(|name| find(name).map(|_| vec![name.to_owned()])).collect()
}

/// A dependency that Windows clustering would reject.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum DependencyProblem {
    /// The dependency expression has a syntax error.
    Malformed {
        /// The index of the dependent resource.
        resource: usize,
        /// The message and location of the syntax error.
        why: Located<String>,
    },
    /// The dependency expression names a resource that does not exist.
    Unknown {
        /// The index of the dependent resource.
        resource: usize,
        /// The name in the dependency expression that matches no resource.
        name: Located<String>,
    },
    /// The dependency expression names a resource in another role, which Windows does not allow.
    OtherGroup {
        /// The index of the dependent resource.
        resource: usize,
        /// The name of the resource in the other role, as the dependency expression spells it.
        name: Located<String>,
        /// The index of the resource in the other role.
        provider: usize,
    },
    /// Resources depend on each other in a cycle.
    Cycle {
        /// The indexes of the resources in the cycle, in ascending order.
        members: Vec<usize>,
        /// The source location where the first resource of the cycle depends on another one in it.
        place: Place,
    },
}

impl Survey {
    /// Returns all invalid dependencies of the estate.
    pub(crate) fn dependency_problems(&self) -> Vec<DependencyProblem> {
        self.dependency_problems.clone()
    }

    pub(super) fn find_dependency_problems(&self) -> Vec<DependencyProblem> {
        let mut problems = Vec::new();
        for (resource, facts) in self.resources.iter().enumerate() {
            if let Some(why) = &facts.depends_on.error {
                problems.push(DependencyProblem::Malformed { resource, why: why.clone() });
            }
            for provider in facts.depends_on.providers() {
                let name = || provider.name.clone();
                match provider.resource {
                    None => problems.push(DependencyProblem::Unknown { resource, name: name() }),
                    Some(provider) if self.resources[provider].group != facts.group => {
                        problems.push(DependencyProblem::OtherGroup { resource, name: name(), provider });
                    }
                    Some(_) => {}
                }
            }
        }
        problems.extend(self.find_dependency_cycles());
        problems
    }

    fn find_dependency_cycles(&self) -> Vec<DependencyProblem> {
        let mut graph = DiGraph::<(), ()>::new();
        let nodes: Vec<_> = self.resources.iter().map(|_| graph.add_node(())).collect();
        for (resource, facts) in self.resources.iter().enumerate() {
            for provider in facts.depends_on.providers().filter_map(|provider| provider.resource) {
                graph.add_edge(nodes[resource], nodes[provider], ());
            }
        }
        let mut cycles: Vec<Vec<usize>> = kosaraju_scc(&graph)
            .into_iter()
            .filter(|component| component.len() > 1 || graph.contains_edge(component[0], component[0]))
            .map(|component| {
                let mut members: Vec<usize> = component.iter().map(|node| node.index()).collect();
                members.sort_unstable();
                members
            })
            .collect();
        cycles.sort();
        let place = |members: &[usize]| {
            let into_cycle = |provider: &&DependencyRef| {
                provider.resource.is_some_and(|to| members.binary_search(&to).is_ok())
            };
            let first = &self.resources[members[0]];
            first
                .depends_on
                .providers()
                .find(into_cycle)
                .map_or(first.name.place, |provider| provider.name.place)
        };
        cycles
            .into_iter()
            .map(|members| DependencyProblem::Cycle { place: place(&members), members })
            .collect()
    }

    /// Whether the dependencies of a resource were read, parse, and name only existing resources. CLU001
    /// reports invalid ones.
    pub(crate) fn dependencies_are_known(&self, resource: usize) -> bool {
        let expression = &self.resources[resource].depends_on;
        !self.is_unknown(EstateTableRef::Resource(resource), "depends-on")
            && expression.error.is_none()
            && expression.providers().all(|provider| provider.resource.is_some())
    }

    /// Whether `resource` can be online only if `provider` is, through direct or transitive dependencies. A
    /// dependency that has an `or` alternative does not count.
    pub(crate) fn requires(&self, resource: usize, provider: usize) -> bool {
        let mut known: BTreeMap<usize, bool> = BTreeMap::new();
        for next in self.transitive_dependencies(resource) {
            let is_met = |alternative: &DependencyRef| {
                alternative
                    .resource
                    .is_some_and(|index| index == provider || known.get(&index) == Some(&true))
            };
            let answer = self.resources[next].depends_on.parts.iter().any(|part| part.iter().all(is_met));
            known.insert(next, answer);
        }
        known[&resource]
    }

    /// Lists a resource and its transitive dependencies, dependencies first. Each appears once, even in a
    /// cycle.
    pub(crate) fn transitive_dependencies(&self, resource: usize) -> Vec<usize> {
        let providers = |index: usize| {
            self.resources[index].depends_on.providers().filter_map(|provider| provider.resource)
        };
        let mut seen = BTreeSet::from([resource]);
        let mut order = Vec::new();
        let mut stack = vec![(resource, providers(resource))];
        while let Some((index, rest)) = stack.last_mut() {
            match rest.next() {
                Some(next) if seen.insert(next) => stack.push((next, providers(next))),
                Some(_) => {}
                None => {
                    order.push(*index);
                    stack.pop();
                }
            }
        }
        order
    }
}
