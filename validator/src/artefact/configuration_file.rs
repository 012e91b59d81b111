//! A service configuration file with what is wrong with it.

use std::sync::Arc;

use super::service_configuration::{self, Folder, FolderKind, ServiceConfiguration};
use super::{Problem, ProblemClass, declared_encoding};
use crate::source::{Place, Source, SourceId};

/// A service configuration file, read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfigurationFile {
    /// The name it was read under.
    pub name: String,
    /// Its source.
    pub source: SourceId,
    /// What it says; `None` when the service would reject it.
    pub configuration: Option<Arc<ServiceConfiguration>>,
    /// What is wrong with it.
    pub problems: Arc<[Problem]>,
}

impl ConfigurationFile {
    /// Reads a file's text.
    pub fn read(name: &str, source: SourceId, text: &str) -> Self {
        let (configuration, problems) = service_configuration::read(source, text);
        let configuration = configuration.map(Arc::new);
        ConfigurationFile { name: name.to_owned(), source, configuration, problems: problems.into() }
    }

    /// Reads a file the way it is stored.
    pub(crate) fn of(id: SourceId, source: &Source) -> Self {
        let mut file = ConfigurationFile::read(&source.name, id, &source.text);
        if let Some(problem) = declared_encoding::problem(id, source) {
            file.problems = std::iter::once(problem).chain(file.problems.iter().cloned()).collect();
            file.configuration = None;
        }
        file
    }

    /// A file that is something else altogether, said at the place that names it.
    pub(crate) fn foreign(name: &str, source: SourceId, place: Place) -> Self {
        let message = format!("`{name}` is not a configuration file of the SSIS service");
        let help = Some(
            "use a copy of `MsDtsSrvr.ini.xml`, whose root element is `<DtsServiceConfiguration>`".to_owned(),
        );
        let problems = [Problem { class: ProblemClass::Malformed, place, message, help }].into();
        ConfigurationFile { name: name.to_owned(), source, configuration: None, problems }
    }

    /// Why the service would reject it.
    pub fn rejected_because(&self) -> Option<&str> {
        let fatal = self.problems.iter().find(|problem| problem.class.is_refused());
        fatal.map(|problem| problem.message.as_str())
    }

    /// Its folders of a kind.
    pub fn folders(&self, kind: FolderKind) -> impl Iterator<Item = &Folder> {
        self.configuration
            .iter()
            .flat_map(|configuration| &configuration.folders)
            .filter(move |folder| folder.kind == kind)
    }

    /// The place of the whole file.
    pub fn place(&self) -> Place {
        self.configuration.as_ref().map_or(Place::new(self.source, 0..0), |configuration| configuration.root)
    }
}
