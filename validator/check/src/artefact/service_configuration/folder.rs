//! Parses the `Folder` elements of an SSIS configuration file.

use std::ops::Range;

use super::FolderKind;
use super::nearest::find_similar_name;
use super::parser::{ConfigurationField, ConfigurationParser, ElementContext, unqualified_name};
use crate::artefact::ProblemClass;
use crate::artefact::problems::{EscapedExcerpt, ProblemCollector};
use crate::artefact::xml::{SCHEMA_INSTANCE_NAMESPACE, XmlAttribute, XmlElement};
use crate::source::Located;

const NAME_ELEMENT: &str = "Name";

/// A `Folder` element that is still being parsed.
pub(super) struct PartialFolder {
    pub(super) span: Range<usize>,
    /// The type of the SSIS package folder. `None` if it is invalid, in which case both `ServerName` and
    /// `StorePath` are accepted.
    pub(super) kind: Option<FolderKind>,
    has_name_element: bool,
    has_location_element: bool,
    /// The child elements that look like misspellings. They are reported at the end tag, when it is known
    /// which elements are missing.
    pub(super) misspelled_children: Vec<MisspelledElement>,
    pub(super) name: Option<Located<String>>,
    pub(super) location: Option<Located<String>>,
}

/// An unknown child element whose name is close to a known one.
pub(super) struct MisspelledElement {
    pub(super) span: Range<usize>,
    pub(super) name: String,
    pub(super) suggestion: &'static str,
}

impl PartialFolder {
    pub(super) fn new(at: Range<usize>, kind: Option<FolderKind>) -> Self {
        PartialFolder {
            span: at,
            kind,
            has_name_element: false,
            has_location_element: false,
            misspelled_children: Vec::new(),
            name: None,
            location: None,
        }
    }

    /// Returns the names of the XML elements that may state where this SSIS folder stores its packages.
    fn location_element_names(&self) -> Vec<&'static str> {
        let kinds = FolderKind::ALL.into_iter().filter(|kind| self.kind.is_none_or(|known| known == *kind));
        kinds.map(FolderKind::location_element).collect()
    }

    /// Finishes the folder, and reports misspelled and missing elements. Returns `None` if its type is
    /// invalid.
    pub(super) fn finish_and_validate(
        mut self,
        problems: &mut ProblemCollector,
    ) -> Option<(FolderKind, PartialFolder)> {
        for misspelt in std::mem::take(&mut self.misspelled_children) {
            self.report_misspelled_element(&misspelt, problems);
        }
        let mut missing = |element: &str, class| {
            let message = format_args!("a folder has no `<{element}>`");
            problems.push_problem(class, self.span.clone(), message, format_args!("add `<{element}>`"));
        };
        if !self.has_name_element {
            missing(NAME_ELEMENT, ProblemClass::Suspicious);
        }
        if let Some(kind) = self.kind.filter(|_| !self.has_location_element) {
            missing(kind.location_element(), ProblemClass::Incomplete);
        }
        Some((self.kind?, self))
    }

    /// Reports a misspelled element. It is more severe if the correctly spelled element is missing.
    fn report_misspelled_element(&mut self, misspelt: &MisspelledElement, problems: &mut ProblemCollector) {
        let MisspelledElement { span: at, name, suggestion: near } = misspelt;
        let is_location = self.kind.is_some_and(|kind| kind.location_element() == *near);
        let lacks = if is_location {
            !self.has_location_element
        } else {
            *near == NAME_ELEMENT && !self.has_name_element
        };
        let class = if is_location && lacks { ProblemClass::Incomplete } else { ProblemClass::Suspicious };
        let help = format_args!("did you mean `<{near}>`?");
        if lacks {
            let message = format_args!(
                "the service ignores the unknown element `<{}>`, so the folder has no `<{near}>`",
                EscapedExcerpt(name)
            );
            problems.push_problem(class, at.clone(), message, help);
        } else {
            let message =
                format_args!("the service ignores the unknown element `<{}>`", EscapedExcerpt(name));
            problems.push_problem(class, at.clone(), message, help);
        }
        // This message already covers the missing element, so do not report it again.
        self.has_name_element |= *near == NAME_ELEMENT;
        self.has_location_element |= is_location;
    }
}

impl ConfigurationParser {
    pub(super) fn parse_folder_kind(&mut self, element: &XmlElement<'_>) -> Option<FolderKind> {
        let is_type = |attribute: &&XmlAttribute<'_>| {
            attribute.namespace == SCHEMA_INSTANCE_NAMESPACE && attribute.local_name == "type"
        };
        let Some(written) = element.attributes.iter().find(is_type) else {
            let message = format_args!("a folder has no `xsi:type`");
            let help =
                format_args!("write `xsi:type=\"SqlServerFolder\"` or `xsi:type=\"FileSystemFolder\"`");
            self.report_invalid_content(&element.span, message, help);
            return None;
        };
        let kind = FolderKind::ALL.into_iter().find(|kind| kind.type_name() == written.value);
        if kind.is_none() {
            let known = FolderKind::ALL.map(FolderKind::type_name);
            let message = format_args!("`{}` is not a folder type", EscapedExcerpt(&written.value));
            match find_similar_name(&written.value, &known) {
                Some(near) => {
                    self.report_invalid_content(
                        &written.span,
                        message,
                        format_args!("did you mean `{near}`?"),
                    );
                }
                None => {
                    let help = format_args!("write `{}` or `{}`", known[0], known[1]);
                    self.report_invalid_content(&written.span, message, help);
                }
            }
        }
        kind
    }

    pub(super) fn start_folder_child(&mut self, element: &XmlElement<'_>) -> ElementContext {
        let Some(folder) = &mut self.current_folder else { return ElementContext::Skipped };
        let locations = folder.location_element_names();
        let seen = match unqualified_name(element) {
            Some(NAME_ELEMENT) => std::mem::replace(&mut folder.has_name_element, true),
            Some(name) if locations.contains(&name) => {
                std::mem::replace(&mut folder.has_location_element, true)
            }
            name => {
                let other = FolderKind::ALL.into_iter().find(|kind| name == Some(kind.location_element()));
                if let (Some(_), Some(kind)) = (other, folder.kind) {
                    return self.report_wrong_location_element(element, kind);
                }
                return self
                    .report_unknown_element(element, &[&[NAME_ELEMENT], locations.as_slice()].concat());
            }
        };
        if seen {
            return self.report_repeated_element(element);
        }
        ElementContext::Value(if element.local_name == NAME_ELEMENT {
            ConfigurationField::FolderName
        } else {
            ConfigurationField::FolderLocation
        })
    }

    /// Reports a `ServerName` element in a file system folder, or a `StorePath` element in a SQL Server
    /// folder.
    fn report_wrong_location_element(
        &mut self,
        element: &XmlElement<'_>,
        kind: FolderKind,
    ) -> ElementContext {
        let (name, folder_type, expected) = (element.local_name, kind.type_name(), kind.location_element());
        let message = format_args!("the service ignores `<{name}>` in a `{folder_type}`");
        self.report_likely_mistake(
            &element.span,
            message,
            format_args!("write `<{expected}>`, or change the `xsi:type`"),
        );
        ElementContext::Skipped
    }

    pub(super) fn set_folder_name(&mut self, name: String, span: Range<usize>) {
        if let Some(bad) = name.chars().find(|character| is_invalid_in_file_name(*character)) {
            let bad = bad.to_string();
            let message = format_args!("the folder name contains `{}`", EscapedExcerpt(&bad));
            let help = format_args!("use a valid file name, without `\" < > | : * ? \\ /`");
            self.report_likely_mistake(&span, message, help);
        }
        let name = Located::new(name, self.problems.place_of_span(span));
        if let Some(folder) = &mut self.current_folder {
            folder.name = Some(name);
        }
    }
}

/// Whether .NET's `Path.GetInvalidFileNameChars` has this character on Windows. The SSIS documentation refers
/// to that list.
fn is_invalid_in_file_name(character: char) -> bool {
    character < ' ' || "\"<>|:*?\\/".contains(character)
}
