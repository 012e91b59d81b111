//! Resource dependency expressions: an AND of terms, each one resource or an OR list (`wsfc:W-DEP-01`).

use super::ids::ResourceId;

/// The resources that must be online before a resource can start. An empty expression is always true.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DependencyExpression {
    /// The terms of the dependency expression, all of which must be satisfied.
    pub parts: Vec<DependencyPart>,
}

/// One AND term of a dependency expression: at least one of its resources must be online.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DependencyPart {
    /// The resources of which at least one must be online. Never empty; a single one is a plain dependency.
    pub any_of: Vec<ResourceId>,
}

impl DependencyExpression {
    /// Evaluates the dependency expression, given which resources are online (`wsfc:W-DEP-03`).
    pub fn satisfied(&self, online: impl Fn(ResourceId) -> bool) -> bool {
        self.parts.iter().all(|part| part.any_of.iter().any(|provider| online(*provider)))
    }

    /// Returns every resource that the dependency expression names, in order.
    pub fn providers(&self) -> impl Iterator<Item = ResourceId> {
        self.parts.iter().flat_map(|part| part.any_of.iter().copied())
    }

    /// Returns the OR terms of the dependency expression: those with more than one resource.
    pub fn alternatives(&self) -> impl Iterator<Item = &DependencyPart> {
        self.parts.iter().filter(|part| part.any_of.len() > 1)
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::model::ids::Id;

    #[test]
    fn an_and_needs_all_and_an_or_needs_one_for_every_combination() {
        let id = ResourceId::from_index;
        let expression = DependencyExpression {
            parts: vec![
                DependencyPart { any_of: vec![id(0), id(1)] },
                DependencyPart { any_of: vec![id(2)] },
            ],
        };
        for bits in 0..8u32 {
            let online = |resource: ResourceId| bits >> resource.index() & 1 == 1;
            let expected = (online(id(0)) || online(id(1))) && online(id(2));
            assert_eq!(expression.satisfied(online), expected, "{bits:03b}");
        }
        assert!(DependencyExpression::default().satisfied(|_| false));
    }
}
