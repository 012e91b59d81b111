//! The built-in library of estates, scenarios and lessons. A name such as `shipped:ssis-own-role` refers to one, on the
//! command line or in a user's file.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use callboard_text::phrases::to_sentence;
use callboard_validator::files::{BUILT_IN_FILE_PREFIX, FileNameOrigin, Files, OpenFile, resolve};
use callboard_validator::source::today::Today;
use callboard_validator::syntax::nearest::{join_names, nearest};

use crate::disk::read_to_end;

/// The library's folder in the repository. Built-in files can also be named by their path below it.
const LIBRARY_FOLDER: &str = "scenarios";

/// The library's folder of lessons. A lesson is not found by its short name, because some have the same name
/// as a folder.
const LESSONS_FOLDER: &str = "lessons/";

/// The library's folder of example logs.
pub(crate) const LOGS_FOLDER: &str = "logs/";

/// The aliases of folders that `scenarios/README.md` lists, each with the path prefix of the files that it stands for.
const FOLDER_ALIASES: [(&str, &str); 3] =
    [("", "ssis/"), ("conformance", "windows-clustering/"), ("conformance/estates", "estates/m")];

/// The SSIS layouts, each with the name under which it is listed, its file and its summary.
const SSIS_LAYOUTS: [(&str, &str, &str); 5] = [
    ("ssis-before", "estates/ssis-before.toml", "A failover cluster instance, before SSIS is clustered."),
    ("ssis-same-role", "estates/ssis-same-role.toml", "SSIS is clustered in the role of SQL Server."),
    (
        "ssis-own-role",
        "estates/ssis-own-role.toml",
        "SSIS is clustered in its own role, with its own disk and name.",
    ),
    (
        "ssis-not-clustered",
        "estates/ssis-not-clustered.toml",
        "SSIS runs on each node, as Microsoft recommends.",
    ),
    (
        "ssis-with-rates",
        "estates/ssis-with-rates.toml",
        "SSIS in its own role, with failure rates for `sample`.",
    ),
];

/// The earlier file names of the SSIS layouts, in the same order. Stored scenarios and commands have them.
const EARLIER_NAMES: [&str; 5] = ["k2-before", "k2", "k2d", "stand-alone", "k2d-rates"];

/// The exports of the collector, in the same form.
pub(crate) const EXPORTS: [(&str, &str, &str); 3] = [
    (
        "tutorial/before.json",
        "tutorial/before.json",
        "An availability group that was left on manual failover.",
    ),
    ("tutorial/after.json", "tutorial/after.json", "The same cluster after the fix."),
    (
        "erp.json",
        "exports/erp.json",
        "A failover cluster instance with a spare disk, and SSIS as Setup leaves it.",
    ),
];

/// Returns the name under which a file is listed, if it is one of the SSIS layouts.
pub(crate) fn listed_name(path: &str) -> Option<&'static str> {
    let path = path.strip_prefix(BUILT_IN_FILE_PREFIX)?;
    SSIS_LAYOUTS.iter().find(|(name, file, _)| [*name, *file].contains(&path)).map(|(name, ..)| *name)
}

/// Returns the earlier name of each SSIS layout, with the name under which it is listed.
pub(crate) fn earlier_names() -> impl Iterator<Item = (&'static str, &'static str)> {
    EARLIER_NAMES.into_iter().zip(SSIS_LAYOUTS.map(|(name, ..)| name))
}

/// Returns the path of the SSIS layout that had this name or path.
fn renamed(name: &str) -> Option<&'static str> {
    let name = name.trim_start_matches("estates/").trim_end_matches(".toml");
    EARLIER_NAMES.iter().position(|earlier| *earlier == name).map(|at| SSIS_LAYOUTS[at].1)
}

/// Returns the present path of an SSIS layout in a copy of the folder `estates`.
fn renamed_on_disk(path: &str) -> Option<String> {
    let (before, file) = path.rsplit_once("estates/")?;
    Some(format!("{before}{}", renamed(file.strip_suffix(".toml")?)?))
}

/// Replaces the paths of the examples in a text by the names under which they are listed.
pub(crate) fn with_listed_names(text: String) -> String {
    if !text.contains(BUILT_IN_FILE_PREFIX) {
        return text;
    }
    let estates = examples().iter().map(|example| (example.name, example.path));
    let exports = EXPORTS.into_iter().map(|(name, path, _)| (name, path));
    estates.chain(exports).fold(text, |text, (name, path)| {
        text.replace(&format!("{BUILT_IN_FILE_PREFIX}{path}"), &format!("{BUILT_IN_FILE_PREFIX}{name}"))
    })
}

/// A file reader for the built-in files, named as `shipped:ssis-own-role` or as `scenarios/estates/ssis-own-role.toml`.
#[derive(Debug, Clone, Copy)]
pub struct BuiltInFileReader;

impl Files for BuiltInFileReader {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        built_in_file_bytes(name)
            .map(<[u8]>::to_vec)
            .ok_or_else(|| "no such file ships with callboard".to_owned())
    }
}

/// A file reader that serves `shipped:` names from the library, and all others from the wrapped reader.
pub(crate) struct BuiltInOverlayReader<'a>(pub(crate) Box<dyn Files + 'a>);

impl Files for BuiltInOverlayReader<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        read_to_end(self, name, FileNameOrigin::Named)
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        if name.starts_with(BUILT_IN_FILE_PREFIX) {
            BuiltInFileReader.open(name, origin)
        } else {
            let open_renamed = || self.0.open(&renamed_on_disk(name)?, origin).ok();
            fall_back_to_alias(name, self.0.open(name, origin).or_else(|why| open_renamed().ok_or(why)))
        }
    }

    fn today(&self) -> Option<Today> {
        self.0.today()
    }
}

/// Falls back to the library if a file could not be opened and its name is an alias of a built-in file.
fn fall_back_to_alias<'a>(name: &str, opened: Result<OpenFile<'a>, String>) -> Result<OpenFile<'a>, String> {
    opened.or_else(|why| {
        let paths = split_at_library_folder(name).map_or_default(|(_, path)| resolve_alias(path));
        match paths.as_slice() {
            [path] => BuiltInFileReader.read(&format!("{BUILT_IN_FILE_PREFIX}{path}")).map(OpenFile::from),
            _ => Err(why),
        }
    })
}

fn built_in_file_bytes(name: &str) -> Option<&'static [u8]> {
    let path = match name.strip_prefix(BUILT_IN_FILE_PREFIX) {
        // A file opened by its short name resolves relative paths from the library's root.
        Some(path) => path.trim_start_matches("../"),
        None => name.strip_prefix(LIBRARY_FOLDER)?.strip_prefix('/')?,
    };
    let short = || match find_built_in_entry(path) {
        Ok(BuiltInFileOrFolder::File(path)) => callboard_scenarios::bytes(&path),
        _ => None,
    };
    callboard_scenarios::bytes(path).or_else(short)
}

/// The built-in file or folder that a name such as `shipped:ssis-own-role` resolves to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum BuiltInFileOrFolder {
    /// The path of one built-in file, relative to the library's root.
    File(String),
    /// The paths of all built-in files in a folder, relative to the library's root.
    Folder(Vec<String>),
}

/// Resolves a library name, which may omit leading folders and `.toml`. The error suggests valid names.
pub(crate) fn find_built_in_entry(name: &str) -> Result<BuiltInFileOrFolder, String> {
    let files = built_in_file_paths();
    let wanted = name.trim_matches('/').to_lowercase();
    if wanted.is_empty() {
        return Ok(BuiltInFileOrFolder::Folder(files.to_vec()));
    }
    if let Some(path) = renamed(&wanted).filter(|_| !name.ends_with('/')) {
        return Ok(BuiltInFileOrFolder::File(path.to_owned()));
    }
    static FOLDERS: LazyLock<BTreeSet<String>> = LazyLock::new(|| containing_folders(built_in_file_paths()));
    let folders = &*FOLDERS;
    let entries = folders.iter().chain(files.iter().filter(|_| !name.ends_with('/')));
    let mut ranked: Vec<(NameMatchQuality, &String)> =
        entries.filter_map(|entry| Some((name_match_quality(entry, &wanted)?, entry))).collect();
    ranked.sort();
    ranked.retain({
        let best = ranked.first().map(|(best, _)| *best);
        move |(match_quality, _)| Some(*match_quality) == best
    });
    match ranked.as_slice() {
        [(_, entry)] if entry.ends_with('/') => {
            Ok(BuiltInFileOrFolder::Folder(files_with_prefix(entry, files)))
        }
        [(_, entry)] => Ok(BuiltInFileOrFolder::File((*entry).clone())),
        [] => match resolve_alias(&wanted) {
            paths if paths.is_empty() => Err(suggest_similar_name(&wanted, files, folders)),
            paths => Ok(entry_from_paths(paths)),
        },
        several => {
            let several: Vec<String> =
                several.iter().map(|(_, entry)| format!("{BUILT_IN_FILE_PREFIX}{entry}")).collect();
            Err(format!("it could be {}", join_names(several.iter().map(String::as_str))))
        }
    }
}

/// How closely a library entry matches a name. The variants are sorted best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NameMatchQuality {
    ExactFile,
    ExactFolder,
    EndOfFilePath,
    EndOfFolderPath,
}

/// Matches a library entry against a name. A folder entry ends with a slash.
fn name_match_quality(entry: &str, wanted: &str) -> Option<NameMatchQuality> {
    let entry = entry.to_lowercase();
    let is_end = |path: &str| path.strip_suffix(wanted).is_some_and(|before| before.ends_with('/'));
    if let Some(folder) = entry.strip_suffix('/') {
        return match folder == wanted {
            true => Some(NameMatchQuality::ExactFolder),
            false => is_end(folder).then_some(NameMatchQuality::EndOfFolderPath),
        };
    }
    let short = entry.strip_suffix(".toml").unwrap_or(&entry);
    if entry == wanted || short == wanted {
        return Some(NameMatchQuality::ExactFile);
    }
    let by_short_name = !entry.starts_with(LESSONS_FOLDER) && is_end(short);
    (is_end(&entry) || by_short_name).then_some(NameMatchQuality::EndOfFilePath)
}

/// Returns a built-in file with its relative references rewritten to `shipped:` names, so that the copy works
/// in any folder. The error suggests valid names.
pub(crate) fn relocatable_built_in_copy(name: &str) -> Result<Vec<u8>, String> {
    let path = match find_built_in_entry(name)? {
        BuiltInFileOrFolder::File(path) => path,
        BuiltInFileOrFolder::Folder(files) => {
            return Err(format!(
                "it is a folder of {}",
                join_names(files.iter().map(|path| short_file_name(path)))
            ));
        }
    };
    let bytes = callboard_scenarios::bytes(&path).expect("a name was found for it");
    let Some(text) = std::str::from_utf8(bytes).ok().filter(|_| path.ends_with(".toml")) else {
        return Ok(bytes.to_vec());
    };
    let rewrite_reference = |word: &str| {
        let file = resolve(&path, word);
        if callboard_scenarios::bytes(&file).is_some() {
            format!("{BUILT_IN_FILE_PREFIX}{file}")
        } else {
            word.to_owned()
        }
    };
    // After splitting at quotation marks, every second part is the content of a string.
    let line = |line: &str| {
        let parts = line.split('"').enumerate();
        let parts =
            parts.map(|(at, part)| if at % 2 == 1 { rewrite_reference(part) } else { part.to_owned() });
        parts.collect::<Vec<_>>().join("\"")
    };
    Ok(with_listed_heading(&path, text).split('\n').map(line).collect::<Vec<_>>().join("\n").into_bytes())
}

/// Replaces the comment and the name with which an SSIS layout starts by those of the list. The shipped file keeps its
/// own, because stored samples and states of `serve` are tied to its content.
fn with_listed_heading(path: &str, text: &str) -> String {
    let layout = SSIS_LAYOUTS.iter().find(|(_, file, _)| *file == path);
    let body = text.split_once("\nname = ").and_then(|(_, rest)| rest.split_once('\n'));
    match layout.zip(body) {
        Some(((name, _, summary), (_, body))) => format!("# {summary}\nname = \"{name}\"\n{body}"),
        None => text.to_owned(),
    }
}

/// Finds a built-in file or folder by its exact path below `scenarios/`, or by an alias.
pub(crate) fn find_by_exact_path(path: &str) -> Option<BuiltInFileOrFolder> {
    let files = built_in_file_paths();
    if files.iter().any(|file| file == path) {
        return Some(BuiltInFileOrFolder::File(path.to_owned()));
    }
    let folder = if path.is_empty() { String::new() } else { format!("{path}/") };
    let found = match files_with_prefix(&folder, files) {
        none if none.is_empty() => {
            return Some(resolve_alias(path)).filter(|found| !found.is_empty()).map(entry_from_paths);
        }
        found => found,
    };
    Some(BuiltInFileOrFolder::Folder(found))
}

fn entry_from_paths(mut paths: Vec<String>) -> BuiltInFileOrFolder {
    if paths.len() == 1 {
        BuiltInFileOrFolder::File(paths.remove(0))
    } else {
        BuiltInFileOrFolder::Folder(paths)
    }
}

/// Returns the paths of the files that the alias of a file or folder stands for.
fn resolve_alias(path: &str) -> Vec<String> {
    if let Some(path) = renamed(path).filter(|_| path.starts_with("estates/")) {
        return vec![path.to_owned()];
    }
    let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
    let within = format!("{path}/");
    let mut found = Vec::new();
    for (alias, prefix) in FOLDER_ALIASES {
        if alias == path || alias.starts_with(&within) {
            found.extend(files_with_prefix(prefix, built_in_file_paths()));
        } else if alias == folder {
            found.extend(
                files_with_prefix(prefix, built_in_file_paths())
                    .into_iter()
                    .filter(|file| short_file_name(file) == short_file_name(name)),
            );
        }
    }
    found.sort();
    found.dedup();
    found
}

/// Splits a path after its last `scenarios` component; `None` if it has none.
pub(crate) fn split_at_library_folder(name: &str) -> Option<(&str, &str)> {
    let name = name.trim_end_matches('/');
    let starts = name.match_indices(LIBRARY_FOLDER).map(|(start, _)| (start, start + LIBRARY_FOLDER.len()));
    let is_whole = |(start, end): &(usize, usize)| {
        (*start == 0 || name[..*start].ends_with('/'))
            && (*end == name.len() || name[*end..].starts_with('/'))
    };
    let (_, end) = starts.filter(is_whole).last()?;
    Some((&name[..end], name[end..].trim_start_matches('/')))
}

/// Returns the paths of all built-in files. The list is cached, because every `shipped:` name is looked up in
/// it.
fn built_in_file_paths() -> &'static [String] {
    static BUILT_IN_PATHS: LazyLock<Vec<String>> =
        LazyLock::new(|| callboard_scenarios::files().into_iter().map(|file| file.path).collect());
    &BUILT_IN_PATHS
}

fn files_with_prefix(folder: &str, files: &[String]) -> Vec<String> {
    files.iter().filter(|file| file.starts_with(folder)).cloned().collect()
}

/// Returns every folder that contains one of the files, with a trailing slash.
fn containing_folders(files: &[String]) -> BTreeSet<String> {
    let mut innermost: Vec<&str> = files.iter().filter_map(|file| Some(&file[..=file.rfind('/')?])).collect();
    innermost.dedup();
    let with_outer = innermost
        .into_iter()
        .flat_map(|folder| folder.match_indices('/').map(|(end, _)| folder[..=end].to_owned()));
    with_outer.collect()
}

fn suggest_similar_name(wanted: &str, files: &[String], folders: &BTreeSet<String>) -> String {
    let names =
        files.iter().filter(|file| !file.starts_with(LESSONS_FOLDER)).map(|file| short_file_name(file));
    let known = names.chain(folders.iter().map(|folder| short_file_name(folder)));
    match nearest(short_file_name(wanted), known) {
        Some(near) => format!("did you mean `{BUILT_IN_FILE_PREFIX}{near}`?"),
        None => {
            let top = folders.iter().filter(|folder| folder.matches('/').count() == 1);
            let top: Vec<String> =
                top.map(|folder| format!("{BUILT_IN_FILE_PREFIX}{}", short_file_name(folder))).collect();
            format!(
                "`callboard example` lists the examples, and these folders ship with callboard: {}",
                join_names(top.iter().map(String::as_str))
            )
        }
    }
}

/// Converts a repository path to the shortest `shipped:` name that resolves to the same file.
pub(crate) fn shortest_built_in_name(name: &str) -> String {
    let path = name.strip_prefix(LIBRARY_FOLDER).map_or(name, |path| path.trim_start_matches('/'));
    let by_short_name =
        find_built_in_entry(short_file_name(path)) == Ok(BuiltInFileOrFolder::File(path.to_owned()));
    format!("{BUILT_IN_FILE_PREFIX}{}", if by_short_name { short_file_name(path) } else { path })
}

/// Returns the last component of a path, without `.toml`.
fn short_file_name(path: &str) -> &str {
    let path = path.trim_end_matches('/');
    let name = path.rsplit('/').next().unwrap_or(path);
    name.strip_suffix(".toml").unwrap_or(name)
}

/// What a shipped estate is an example of.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Topic {
    Cluster,
    Ssis,
    DoubleHop,
}

impl Topic {
    pub(crate) const ALL: [Topic; 3] = [Topic::Cluster, Topic::Ssis, Topic::DoubleHop];

    pub(crate) fn heading(self) -> &'static str {
        match self {
            Topic::Cluster => "Clusters",
            Topic::Ssis => "SSIS layouts",
            Topic::DoubleHop => "Double hops",
        }
    }

    fn folder(self) -> &'static str {
        match self {
            Topic::Cluster | Topic::Ssis => "estates",
            Topic::DoubleHop => "estates/double-hop",
        }
    }
}

/// A shipped estate.
#[derive(Debug)]
pub(crate) struct Example {
    pub(crate) name: &'static str,
    path: &'static str,
    pub(crate) topic: Topic,
    /// The first sentence of the comment with which its file starts.
    pub(crate) summary: String,
}

/// The clusters that people recognize, in the order in which they are listed. The others serve scenarios.
const FEATURED_CLUSTERS: [&str; 7] = [
    "contoso",
    "replica-pair",
    "two-data-centers",
    "other-side",
    "second-node",
    "clustered-replica",
    "two-subnets",
];

impl Example {
    pub(crate) fn is_featured(&self) -> bool {
        self.topic != Topic::Cluster || FEATURED_CLUSTERS.contains(&self.name)
    }
}

/// Lists the shipped estates.
pub(crate) fn examples() -> &'static [Example] {
    static EXAMPLES: LazyLock<Vec<Example>> = LazyLock::new(read_examples);
    &EXAMPLES
}

fn read_examples() -> Vec<Example> {
    let example = |path: &'static String| {
        let (folder, file) = path.rsplit_once('/')?;
        let topic = Topic::ALL.into_iter().find(|topic| topic.folder() == folder)?;
        let name = file.strip_suffix(".toml")?;
        let text = std::str::from_utf8(callboard_scenarios::bytes(path)?).ok()?;
        let comment = text.lines().map_while(|line| line.strip_prefix("# ")).collect::<Vec<_>>().join(" ");
        let sentence = comment.split(". ").next()?.trim_end_matches('.');
        let named = sentence.split_once(": ").filter(|(start, _)| start.eq_ignore_ascii_case(name));
        Some(Example { name, path, topic, summary: to_sentence(named.map_or(sentence, |(_, rest)| rest)) })
    };
    let mut all: Vec<Example> = built_in_file_paths().iter().filter_map(example).collect();
    all.retain(|example| SSIS_LAYOUTS.iter().all(|(_, path, _)| *path != example.path));
    let rank = |name| FEATURED_CLUSTERS.iter().position(|one| *one == name).unwrap_or(usize::MAX);
    all.sort_by_key(|example| (rank(example.name), example.name));
    all.extend(SSIS_LAYOUTS.map(|(name, path, summary)| Example {
        name,
        path,
        topic: Topic::Ssis,
        summary: summary.to_owned(),
    }));
    all
}

pub(crate) fn is_ssis_layout(name: &str) -> bool {
    matches!(find_built_in_entry(name), Ok(BuiltInFileOrFolder::File(file)) if SSIS_LAYOUTS.iter().any(|(_, path, _)| *path == file))
}

/// Returns the example that a misspelt name most likely means.
pub(crate) fn similar_example(name: &str) -> Option<&'static str> {
    nearest(name, examples().iter().map(|example| example.name))
}
