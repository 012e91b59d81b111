//! Parses the script steps that edit registry values and files.

use super::*;
use crate::words::registry;

impl StepParser<'_, '_> {
    pub(super) fn parse_registry_edit(&mut self, target: Located<&String>) -> Option<Step> {
        let node = self.resolve_node(target)?;
        let key = self.step_document.value.key.located()?;
        if key.value.starts_with('\\') {
            let message = "the key begins with a backslash".to_owned();
            self.report_invalid_step(key.place, message).help("write it relative to HKEY_LOCAL_MACHINE");
            return None;
        }
        let relative = registry::key_relative_to_hklm(key.value);
        let value_name =
            registry::value_name(self.step_document.value.value_name.text().unwrap_or("")).to_owned();
        let data = self.step_document.value.data.located().map(|data| data.map(Clone::clone));
        Some(Step::RegistryEdit { node, key: relative, value_name, data })
    }

    pub(super) fn parse_file_edit(&mut self, target: Located<&String>) -> Option<Step> {
        let at = match (self.survey.path_kind(target.value), self.step_document.value.node.located()) {
            (PathKind::Disk(disk), None) => FileLocation::Disk(disk),
            (PathKind::Unc | PathKind::ClusterStorage, None) => FileLocation::Share,
            (PathKind::Local, Some(node)) => FileLocation::Local(self.resolve_node(node)?),
            (PathKind::Local, None) => {
                self.report_missing_key(
                    "node",
                    "add the node, because a local path is a different file on each node",
                );
                return None;
            }
            (PathKind::Disk(_) | PathKind::Unc | PathKind::ClusterStorage, Some(node)) => {
                let message = "a file on shared storage does not belong to a node".to_owned();
                self.report_invalid_step(node.place, message).help("remove `node`");
                return None;
            }
            (PathKind::Empty | PathKind::Relative, _) => {
                let message = format!("`{}` is not the full path of a file", target.value);
                self.report_invalid_step(target.place, message).help("start with the drive letter");
                return None;
            }
        };
        let content = match self.step_document.value.from.located() {
            None => None,
            Some(from) => {
                let name = resolve(&self.reader.sources.get(from.place.source).name, from.value);
                Some(self.reader.load_ssis_configuration(&name, Some(Located::new(&name, from.place)))?)
            }
        };
        Some(Step::FileEdit { at, path: target.value.clone(), content })
    }
}
