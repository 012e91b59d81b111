//! A parsed SSIS configuration file together with its problems.

use std::sync::Arc;

use super::service_configuration::{self, Folder, FolderKind, ServiceConfiguration};
use super::{Problem, ProblemClass, declared_encoding};
use crate::source::{Located, Place, Source, SourceId};

/// The result of parsing an SSIS configuration file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfigurationFile {
    /// The path under which the configuration file was read.
    pub name: String,
    /// The id of the configuration file among the loaded sources, for locations in findings.
    pub source: SourceId,
    /// The parsed settings. `None` if the SSIS service would reject the file.
    pub configuration: Option<Arc<ServiceConfiguration>>,
    /// The errors and warnings that parsing found.
    pub problems: Arc<[Problem]>,
}

impl ConfigurationFile {
    /// Parses the text of an SSIS configuration file.
    pub fn read(name: &str, source: SourceId, text: &str) -> Self {
        let (configuration, problems) = service_configuration::read(source, text);
        let configuration = configuration.map(Arc::new);
        ConfigurationFile { name: name.to_owned(), source, configuration, problems: problems.into() }
    }

    /// Parses an SSIS configuration file, and also checks that its encoding matches its XML declaration.
    pub(crate) fn from_source(id: SourceId, source: &Source) -> Self {
        let mut file = ConfigurationFile::read(&source.name, id, &source.text);
        if let Some(problem) = declared_encoding::find_encoding_error(id, source) {
            file.problems = std::iter::once(problem).chain(file.problems.iter().cloned()).collect();
            file.configuration = None;
        } else if let Some(problem) = declared_encoding::check_misread_characters(id, source) {
            file.problems = std::iter::once(problem).chain(file.problems.iter().cloned()).collect();
        }
        file
    }

    /// Creates the result for a file that is not an SSIS configuration at all. The error points to the place
    /// in the estate that names the file.
    pub(crate) fn not_a_configuration(name: &str, source: SourceId, asked: Located<&str>) -> Self {
        let message = format!("`{}` is not a configuration file of the SSIS service", asked.value);
        let help = Some(format!(
            "replace `{name}` by a copy of `MsDtsSrvr.ini.xml`, whose root element is `<DtsServiceConfiguration>`"
        ));
        let problems = [Problem::new(ProblemClass::Malformed, asked.place, message, help)].into();
        ConfigurationFile { name: name.to_owned(), source, configuration: None, problems }
    }

    /// Returns the message of the first problem that makes the SSIS service reject the file.
    pub(crate) fn rejected_because(&self) -> Option<&str> {
        let fatal = self.problems.iter().find(|problem| problem.class.is_refused());
        fatal.map(|problem| problem.message.as_str())
    }

    /// Iterates over the configured package folders of one kind.
    pub(crate) fn folders(&self, kind: FolderKind) -> impl Iterator<Item = &Folder> {
        self.configuration
            .iter()
            .flat_map(|configuration| &configuration.folders)
            .filter(move |folder| folder.kind == kind)
    }

    /// Returns the source location for findings about the file as a whole.
    pub fn place(&self) -> Place {
        self.configuration.as_ref().map_or(Place::new(self.source, 0..0), |configuration| configuration.root)
    }
}
