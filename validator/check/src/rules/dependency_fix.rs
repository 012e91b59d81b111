//! The automatic fix for a missing dependency.

use crate::finding::Finding;
use crate::finding::suggestion::{Edit, EstateEdit};
use crate::survey::Survey;

impl Finding {
    /// Suggests that `resource` depends on `provider`. A dependency in the other direction would close a cycle, so it
    /// is removed first, and the help says so.
    pub(super) fn suggest_dependency(
        &mut self,
        survey: &Survey,
        resource: usize,
        provider: usize,
    ) -> &mut Self {
        let name = |index: usize| &survey.resources[index].name.value;
        let mut removals = Vec::new();
        for dependent in survey.transitive_dependencies(provider) {
            let providers = survey.resources[dependent].depends_on.providers();
            for reversed in providers.filter(|one| one.resource == Some(resource)) {
                let from = reversed.name.value.clone();
                self.suggest(Edit::Estate(EstateEdit::Detach { resource: dependent, from }));
                self.add_related(reversed.name.place, "the dependency in the other direction");
                removals.push(format!("`{}`", name(dependent)));
            }
        }

        if let Some(help) = self.help.as_mut().filter(|_| !removals.is_empty()) {
            let dependents = removals.join(" and ");
            *help = format!("remove `{}` from the dependencies of {dependents}, then {help}", name(resource));
        }
        self.suggest(Edit::depend(resource, name(provider)))
    }
}
