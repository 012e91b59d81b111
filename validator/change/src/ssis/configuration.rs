//! Writes and edits MsDtsSrvr.ini.xml. An edit keeps all other text, with its comments.

use callboard_check::artefact::service_configuration::{self, Folder, FolderKind};
use callboard_check::source::Place;
use quick_xml::escape::partial_escape;

const END_OF_FOLDERS: &str = "</TopLevelFolders";

/// Returns a file with one folder of each kind.
pub fn with_stores(server: &str, folder: &str) -> String {
    format!(
        r#"<?xml version="1.0" encoding="utf-8"?>
<DtsServiceConfiguration xmlns:xsd="http://www.w3.org/2001/XMLSchema" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
  <StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown>
  <TopLevelFolders>
    <Folder xsi:type="SqlServerFolder">
      <Name>MSDB</Name>
      <ServerName>{server}</ServerName>
    </Folder>
    <Folder xsi:type="FileSystemFolder">
      <Name>File System</Name>
      <StorePath>{folder}</StorePath>
    </Folder>
  </TopLevelFolders>
</DtsServiceConfiguration>
"#
    )
}

/// Returns the file that Setup installs.
pub fn of_setup() -> String {
    with_stores(".", r"..\Packages")
}

/// Whether a file has the stores of Setup.
pub(crate) fn is_unedited(text: &str) -> bool {
    folders(text).iter().map(location_of).eq(folders(&of_setup()).iter().map(location_of))
}

/// Returns the name that Setup gives a folder.
pub(super) fn usual_name(kind: FolderKind) -> &'static str {
    match kind {
        FolderKind::SqlServer => "MSDB",
        FolderKind::FileSystem => "File System",
    }
}

pub(super) fn name_of(folder: &Folder) -> &str {
    folder.name.as_ref().map_or("", |name| &name.value)
}

pub(super) fn location_of(folder: &Folder) -> &str {
    folder.location.as_ref().map_or("", |location| &location.value)
}

/// Lists the folders that have a location; none if the service would reject the file.
pub(super) fn folders(text: &str) -> Vec<Folder> {
    let read = service_configuration::read(Place::from_parts(0, 0, 0).source, text).0;
    read.into_iter().flat_map(|file| file.folders).filter(|folder| folder.location.is_some()).collect()
}

/// A `ServerName` or `StorePath` that a new version of a file has.
pub struct FolderEdit {
    pub element: &'static str,
    /// The former location; `None` for a new folder.
    pub old: Option<String>,
    pub new: String,
}

/// Lists the folders that are new or lead elsewhere; none if the service would reject the old file.
pub fn folder_edits(old: &str, new: &str) -> Vec<FolderEdit> {
    let before = folders(old);
    let edits = folders(new).into_iter().filter(|_| !before.is_empty()).filter_map(|folder| {
        let mut namesakes =
            before.iter().filter(|one| one.kind == folder.kind && name_of(one) == name_of(&folder));
        let is_changed = namesakes.clone().all(|one| location_of(one) != location_of(&folder));
        is_changed.then(|| FolderEdit {
            element: folder.kind.location_element(),
            old: namesakes.next().map(|one| location_of(one).to_owned()),
            new: location_of(&folder).to_owned(),
        })
    });
    edits.collect()
}

/// Changes the location of a folder. The places of the folders after it are out of date afterwards.
pub(super) fn set_location(text: &mut String, folder: &Folder, location: &str) {
    let Some(old) = &folder.location else { return };
    let (span, element, value) = (old.place.span(), folder.kind.location_element(), partial_escape(location));
    // The place of an empty element includes its tags.
    let has_tags = text[span.clone()].starts_with(&format!("<{element}"));
    text.replace_range(
        span,
        &if has_tags { format!("<{element}>{value}</{element}>") } else { value.into_owned() },
    );
}

/// Exchanges the names of two folders. All places are out of date afterwards.
pub(super) fn swap_names(text: &mut String, one: &Folder, other: &Folder) {
    let Some((one, other)) = one.name.as_ref().zip(other.name.as_ref()) else { return };
    let mut spans = [one.place.span(), other.place.span()];
    spans.sort_by_key(|span| span.start);

    let [first, second] = spans.clone().map(|span| text[span].to_owned());
    text.replace_range(spans[1].clone(), &first);
    text.replace_range(spans[0].clone(), &second);
}

/// Removes a folder. The places of the folders after it are out of date afterwards.
pub(super) fn remove_folder(text: &mut String, folder: &Folder) {
    const END: &str = "</Folder>";
    let Some(inside) = folder.location.as_ref().map(|location| location.place.span()) else { return };
    if let Some((start, rest)) = text[..inside.start].rfind("<Folder").zip(text[inside.end..].find(END)) {
        text.replace_range(text[..start].trim_end().len()..inside.end + rest + END.len(), "");
    }
}

/// Adds a folder at the end, with a number if its name is taken.
pub(super) fn add_folder(text: &mut String, kind: FolderKind, wanted: &str, location: &str) {
    let Some(end) = text.rfind(END_OF_FOLDERS) else { return };
    let name = service_configuration::unused_folder_name(wanted, &folders(text));
    let element = kind.location_element();
    let lines = [
        format!("  <Folder xsi:type=\"{}\">", kind.type_name()),
        format!("      <Name>{}</Name>", partial_escape(name.as_str())),
        format!("      <{element}>{}</{element}>", partial_escape(location)),
        "    </Folder>".to_owned(),
        "  ".to_owned(),
    ];
    text.insert_str(end, &lines.join(if text.contains("\r\n") { "\r\n" } else { "\n" }));
}
