//! Builds an SSIS configuration from XML events.

use std::fmt::Arguments;
use std::ops::Range;

use super::folder::{MisspelledElement, PartialFolder};
use super::nearest::find_similar_name;
use super::{Folder, FolderKind, ServiceConfiguration};
use crate::artefact::problems::{EscapedExcerpt, MAX_PROBLEMS, ProblemCollector};
use crate::artefact::xml::{ESCAPED_BRACKETS_HELP, Namespace, WHITESPACE, XmlElement, XmlError, XmlEvent};
use crate::artefact::{Problem, ProblemClass};
use crate::source::{Located, SourceId};

const ROOT_ELEMENT: &str = "DtsServiceConfiguration";
const SHUTDOWN_ELEMENT: &str = "StopExecutingPackagesOnShutdown";
const FOLDERS_ELEMENT: &str = "TopLevelFolders";
const FOLDER_ELEMENT: &str = "Folder";

/// The state of the parser for an SSIS configuration file.
pub(super) struct ConfigurationParser {
    pub(super) problems: ProblemCollector,
    /// The stack of XML elements whose end tags have not been read yet, outermost first.
    open_elements: Vec<ElementContext>,
    configuration: Option<ServiceConfiguration>,
    has_shutdown_element: bool,
    has_folders_element: bool,
    pub(super) current_folder: Option<PartialFolder>,
    current_value: PartialElementText,
    /// Whether stray text was already reported since the last tag. Entity references split one text into
    /// several events.
    stray_text_reported: bool,
}

/// The meaning of an XML element of the SSIS configuration file whose end tag has not been read yet.
#[derive(Clone, Copy)]
pub(super) enum ElementContext {
    Configuration,
    Folders,
    Folder,
    Value(ConfigurationField),
    /// An element that is ignored, with all its content.
    Skipped,
}

/// The setting that an element's text is read into.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ConfigurationField {
    StopPackagesOnShutdown,
    FolderName,
    FolderLocation,
}

/// The text collected so far inside an XML element that holds a setting's value.
#[derive(Default)]
struct PartialElementText {
    start_tag_span: Range<usize>,
    text: String,
}

impl ConfigurationParser {
    pub(super) fn new(source: SourceId) -> Self {
        ConfigurationParser {
            problems: ProblemCollector::new(source),
            open_elements: Vec::new(),
            configuration: None,
            has_shutdown_element: false,
            has_folders_element: false,
            current_folder: None,
            current_value: PartialElementText::default(),
            stray_text_reported: false,
        }
    }

    pub(super) fn handle_event(&mut self, event: XmlEvent<'_>) {
        match event {
            XmlEvent::Start(element) => {
                self.stray_text_reported = false;
                let context = self.start_element(&element);
                if let ElementContext::Value(_) = context {
                    self.current_value =
                        PartialElementText { start_tag_span: element.span, text: String::new() };
                }
                self.open_elements.push(context);
            }
            XmlEvent::Text(content, at) => self.handle_text(&content, at),
            XmlEvent::End(at) => {
                self.stray_text_reported = false;
                self.end_element(&at);
            }
        }
    }

    pub(super) fn report_xml_error(&mut self, error: XmlError) {
        let XmlError { span: at, message, help, is_escaped_bracket, .. } = error;
        self.problems.push_problem(
            ProblemClass::Malformed,
            at,
            format_args!("{message}"),
            format_args!("{help}"),
        );
        if is_escaped_bracket {
            self.problems.blame_escaped_bracket();
        }
    }

    pub(super) fn finish(self) -> (Option<ServiceConfiguration>, Vec<Problem>) {
        let configuration = self.configuration.filter(|_| !self.problems.has_fatal_problem());
        (configuration, self.problems.into_problems())
    }

    fn start_element(&mut self, element: &XmlElement<'_>) -> ElementContext {
        match self.open_elements.last() {
            None => self.start_root(element),
            Some(ElementContext::Configuration) => self.start_top_level_element(element),
            Some(ElementContext::Folders) if unqualified_name(element) == Some(FOLDER_ELEMENT) => {
                let kind = self.parse_folder_kind(element);
                self.current_folder = Some(PartialFolder::new(element.span.clone(), kind));
                ElementContext::Folder
            }
            Some(ElementContext::Folders) => self.report_unknown_element(element, &[FOLDER_ELEMENT]),
            Some(ElementContext::Folder) => self.start_folder_child(element),
            Some(ElementContext::Value(_)) => {
                let message = format_args!("unexpected `<{}>` inside a value", EscapedExcerpt(element.name));
                self.report_invalid_content(
                    &element.span,
                    message,
                    format_args!("write the value as plain text"),
                );
                ElementContext::Skipped
            }
            Some(ElementContext::Skipped) => ElementContext::Skipped,
        }
    }

    fn handle_text(&mut self, content: &str, at: Range<usize>) {
        match self.open_elements.last() {
            Some(ElementContext::Value(_)) => self.current_value.text.push_str(content),
            Some(ElementContext::Configuration | ElementContext::Folders | ElementContext::Folder) => {
                self.report_stray_text(content, at);
            }
            Some(ElementContext::Skipped) | None => {}
        }
    }

    fn end_element(&mut self, at: &Range<usize>) {
        match self.open_elements.pop() {
            Some(ElementContext::Value(field)) => self.end_value_element(field, at),
            Some(ElementContext::Folder) => {
                if let (Some(folder), Some(configuration)) =
                    (self.current_folder.take(), &mut self.configuration)
                    && let Some((kind, folder)) = folder.finish_and_validate(&mut self.problems)
                {
                    let PartialFolder { span: at, name, location, .. } = folder;
                    let place = self.problems.place_of_span(at);
                    configuration.folders.push(Folder { place, kind, name, location });
                }
            }
            Some(ElementContext::Configuration | ElementContext::Folders | ElementContext::Skipped)
            | None => {}
        }
    }

    fn start_root(&mut self, element: &XmlElement<'_>) -> ElementContext {
        if unqualified_name(element) == Some(ROOT_ELEMENT) {
            self.configuration = Some(ServiceConfiguration {
                root: self.problems.place_of_span(element.span.clone()),
                stop_executing_packages_on_shutdown: None,
                folders: Vec::new(),
            });
            return ElementContext::Configuration;
        }
        let message = format_args!("the root element is `<{}>`", EscapedExcerpt(element.name));
        if element.namespace == Namespace::NONE {
            self.report_invalid_content(
                &element.span,
                message,
                format_args!("it must be `<{ROOT_ELEMENT}>`, in exactly this case"),
            );
        } else {
            let message = format_args!("{message} in a namespace");
            self.report_invalid_content(
                &element.span,
                message,
                format_args!("it must be `<{ROOT_ELEMENT}>` without prefix and `xmlns=`"),
            );
        }
        ElementContext::Skipped
    }

    fn start_top_level_element(&mut self, element: &XmlElement<'_>) -> ElementContext {
        match unqualified_name(element) {
            Some(SHUTDOWN_ELEMENT) if self.has_shutdown_element => self.report_repeated_element(element),
            Some(SHUTDOWN_ELEMENT) => {
                self.has_shutdown_element = true;
                ElementContext::Value(ConfigurationField::StopPackagesOnShutdown)
            }
            Some(FOLDERS_ELEMENT) => {
                if self.has_folders_element {
                    let message = format_args!("a second `<{FOLDERS_ELEMENT}>`");
                    let help = format_args!(
                        "put all folders in one; Microsoft does not document which of the two the service uses"
                    );
                    self.report_likely_mistake(&element.span, message, help);
                }
                self.has_folders_element = true;
                ElementContext::Folders
            }
            _ => self.report_unknown_element(element, &[SHUTDOWN_ELEMENT, FOLDERS_ELEMENT]),
        }
    }

    fn end_value_element(&mut self, field: ConfigurationField, end: &Range<usize>) {
        let PartialElementText { start_tag_span: tag, text } = std::mem::take(&mut self.current_value);
        // An empty element has no content to point at, so its tags are the location.
        let span = if tag.end < end.start { tag.end..end.start } else { tag.start..end.end };
        // The .NET serializer drops text that is only whitespace.
        let text = if text.trim_matches(WHITESPACE).is_empty() { String::new() } else { text };
        match field {
            ConfigurationField::StopPackagesOnShutdown => self.set_shutdown_flag(&text, span),
            ConfigurationField::FolderName => self.set_folder_name(text, span),
            ConfigurationField::FolderLocation => {
                self.check_single_line_location(&text, &span);
                let location = Located::new(text, self.problems.place_of_span(span));
                if let Some(folder) = &mut self.current_folder {
                    folder.location = Some(location);
                }
            }
        }
    }

    /// Reports a line break or tab in a folder's server name or store path. .NET keeps those that an editor
    /// adds for layout, which makes the path invalid.
    fn check_single_line_location(&mut self, location: &str, span: &Range<usize>) {
        if let Some(kind) = self.current_folder.as_ref().and_then(|folder| folder.kind)
            && location.contains(char::is_control)
        {
            let class = match kind {
                FolderKind::FileSystem => ProblemClass::Incomplete,
                FolderKind::SqlServer => ProblemClass::Suspicious,
            };
            let element = kind.location_element();
            let message = format_args!(
                "`<{element}>` has a line break or a tab, which the service reads as part of the value"
            );
            self.problems.push_problem(
                class,
                span.clone(),
                message,
                format_args!("write the value and both tags on one line"),
            );
        }
    }

    fn set_shutdown_flag(&mut self, text: &str, span: Range<usize>) {
        let value = match text.trim_matches(WHITESPACE) {
            "true" | "1" => true,
            "false" | "0" => false,
            other => {
                let message = format_args!("`{}` is not a boolean", EscapedExcerpt(other));
                let help = format_args!("write `true` or `false`, in lower case");
                return self.report_invalid_content(&span, message, help);
            }
        };
        let located = Located::new(value, self.problems.place_of_span(span));
        if let Some(configuration) = &mut self.configuration {
            configuration.stop_executing_packages_on_shutdown = Some(located);
        }
    }

    fn report_stray_text(&mut self, content: &str, at: Range<usize>) {
        let trimmed = content.trim_matches(WHITESPACE);
        if trimmed.is_empty() || self.stray_text_reported {
            return;
        }
        self.stray_text_reported = true;
        let message = format_args!("the service ignores the text `{}`", EscapedExcerpt(trimmed));
        // An entity reference has different lengths in `content` and in the file, so the whole span is used
        // then.
        let lead = content.len() - content.trim_start_matches(WHITESPACE).len();
        let exact = content.len() == at.len();
        let span = if exact { at.start + lead..at.start + lead + trimmed.len() } else { at };
        if trimmed.ends_with('\\') {
            self.report_likely_mistake(&span, message, format_args!("{ESCAPED_BRACKETS_HELP}"));
            self.problems.blame_escaped_bracket();
        } else {
            self.report_likely_mistake(
                &span,
                message,
                format_args!("only elements belong here: delete the text"),
            );
        }
    }

    /// Reports an element that the .NET serializer does not expect here and so ignores.
    pub(super) fn report_unknown_element(
        &mut self,
        element: &XmlElement<'_>,
        known: &[&'static str],
    ) -> ElementContext {
        let message =
            format_args!("the service ignores the unknown element `<{}>`", EscapedExcerpt(element.name));
        match find_similar_name(element.local_name, known) {
            Some(near) if near == element.local_name => {
                self.report_likely_mistake(
                    &element.span,
                    message,
                    format_args!("write `<{near}>` without a namespace"),
                );
            }
            Some(near) => {
                let within = self
                    .current_folder
                    .as_mut()
                    .filter(|folder| folder.misspelled_children.len() < MAX_PROBLEMS);
                match within {
                    Some(folder) => {
                        let (at, name) = (element.span.clone(), element.name.to_owned());
                        folder.misspelled_children.push(MisspelledElement {
                            span: at,
                            name,
                            suggestion: near,
                        });
                    }
                    None => {
                        self.report_likely_mistake(
                            &element.span,
                            message,
                            format_args!("did you mean `<{near}>`?"),
                        );
                    }
                }
            }
            None => {
                let help = format_args!("allowed here: `<{}>`", known.join(">`, `<"));
                self.report_likely_mistake(&element.span, message, help);
            }
        }
        ElementContext::Skipped
    }

    /// Reports a repeated element, which the .NET serializer ignores.
    pub(super) fn report_repeated_element(&mut self, element: &XmlElement<'_>) -> ElementContext {
        let message = format_args!("the service ignores a second `<{}>`", EscapedExcerpt(element.name));
        self.report_likely_mistake(&element.span, message, format_args!("delete one of them"));
        ElementContext::Skipped
    }

    pub(super) fn report_invalid_content(
        &mut self,
        span: &Range<usize>,
        message: Arguments<'_>,
        help: Arguments<'_>,
    ) {
        self.problems.push_problem(ProblemClass::Invalid, span.clone(), message, help);
    }

    pub(super) fn report_likely_mistake(
        &mut self,
        span: &Range<usize>,
        message: Arguments<'_>,
        help: Arguments<'_>,
    ) {
        self.problems.push_problem(ProblemClass::Suspicious, span.clone(), message, help);
    }
}

/// Returns the name of an element, unless it is in a namespace.
pub(super) fn unqualified_name<'a>(element: &XmlElement<'a>) -> Option<&'a str> {
    (element.namespace == Namespace::NONE).then_some(element.local_name)
}
