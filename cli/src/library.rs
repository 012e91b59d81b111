//! The shipped library: estates, scenarios and lessons that are wherever the program is. `shipped:k2d` names one of
//! them, on a command line and in a file of the user's own.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use callboard_validator::files::{Files, OpenFile, Origin, SHIPPED, resolve};
use callboard_validator::source::Sources;
use callboard_validator::syntax::nearest::{listed, nearest};
use callboard_validator::syntax::tree::{self, Node, Tree};

use crate::disk::whole;

/// The folder of the library in the project. Its files also have the names that they have there.
const FOLDER: &str = "scenarios";

/// Lessons have a command of their own, and names that folders have too.
const LESSONS: &str = "lessons/";

/// Folders that files were in, and how the paths of these files begin today.
const FORMER_FOLDERS: [(&str, &str); 6] = [
    ("", "ssis/"),
    ("conformance", "windows-clustering/"),
    ("conformance/estates", "estates/m"),
    ("mechanics", "failures-and-recovery/"),
    ("preflight", "validation/"),
    ("trade-off", "ssis/same-or-separate-role/row-"),
];

/// The library's files, as `shipped:k2d` or by their names in the project: `scenarios/estates/k2d.toml`.
#[derive(Debug, Clone, Copy)]
pub struct Library;

impl Files for Library {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        bytes(name).map(<[u8]>::to_vec).ok_or_else(|| "no such file ships with callboard".to_owned())
    }
}

/// The files that a command was given, with the library beside them.
pub(crate) struct WithLibrary<'a>(pub(crate) Box<dyn Files + 'a>);

impl Files for WithLibrary<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        whole(self, name, Origin::Typed)
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        whole(self, name, Origin::Named)
    }

    fn open(&self, name: &str, origin: Origin) -> Result<OpenFile<'_>, String> {
        if name.starts_with(SHIPPED) {
            Library.open(name, origin)
        } else {
            or_former(name, self.0.open(name, origin))
        }
    }
}

/// A scenario of the user's own may name an estate of the project by its former path.
fn or_former<'a>(name: &str, opened: Result<OpenFile<'a>, String>) -> Result<OpenFile<'a>, String> {
    opened.or_else(|why| {
        let former = in_project(name).map(|(_, path)| former(path)).unwrap_or_default();
        match former.as_slice() {
            [path] => Library.read(&format!("{SHIPPED}{path}")).map(OpenFile::from),
            _ => Err(why),
        }
    })
}

/// The text of a file of the library.
pub fn text(name: &str) -> Option<&'static str> {
    std::str::from_utf8(bytes(name)?).ok()
}

fn bytes(name: &str) -> Option<&'static [u8]> {
    let path = match name.strip_prefix(SHIPPED) {
        // A file that was asked for without its folders names others as if it lay at the top.
        Some(path) => path.trim_start_matches("../"),
        None => name.strip_prefix(FOLDER)?.strip_prefix('/')?,
    };
    let short = || match find(path) {
        Ok(Named::File(path)) => callboard_scenarios::bytes(&path),
        _ => None,
    };
    callboard_scenarios::bytes(path).or_else(short)
}

/// What a name in the library means.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Named {
    /// A file, by its path.
    File(String),
    /// A folder, by the paths of its files.
    Folder(Vec<String>),
}

/// What is meant by a name, which may leave out the folders before it and `.toml` behind it. The error says what would
/// have done.
pub(crate) fn find(name: &str) -> Result<Named, String> {
    let files = paths();
    let wanted = name.trim_matches('/').to_lowercase();
    if wanted.is_empty() {
        return Ok(Named::Folder(files.to_vec()));
    }
    let folders = folders(files);
    let entries = folders.iter().chain(files.iter().filter(|_| !name.ends_with('/')));
    let mut ranked: Vec<(Likeness, &String)> =
        entries.filter_map(|entry| Some((likeness(entry, &wanted)?, entry))).collect();
    ranked.sort();
    ranked.retain({
        let best = ranked.first().map(|(best, _)| *best);
        move |(likeness, _)| Some(*likeness) == best
    });
    match ranked.as_slice() {
        [(_, entry)] if entry.ends_with('/') => Ok(Named::Folder(below(entry, files))),
        [(_, entry)] => Ok(Named::File((*entry).clone())),
        [] => match former(&wanted) {
            former if former.is_empty() => Err(instead_of(&wanted, files, &folders)),
            former => Ok(one_or_many(former)),
        },
        several => {
            let several: Vec<String> = several.iter().map(|(_, entry)| format!("{SHIPPED}{entry}")).collect();
            Err(format!("it could be {}", listed(several.iter().map(String::as_str))))
        }
    }
}

/// How well an entry fits what was asked for; the best comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    File,
    Folder,
    EndOfFile,
    EndOfFolder,
}

/// Folders end with a slash.
fn likeness(entry: &str, wanted: &str) -> Option<Likeness> {
    let entry = entry.to_lowercase();
    let is_end = |path: &str| path.strip_suffix(wanted).is_some_and(|before| before.ends_with('/'));
    if let Some(folder) = entry.strip_suffix('/') {
        return match folder == wanted {
            true => Some(Likeness::Folder),
            false => is_end(folder).then_some(Likeness::EndOfFolder),
        };
    }
    let short = entry.strip_suffix(".toml").unwrap_or(&entry);
    if entry == wanted || short == wanted {
        return Some(Likeness::File);
    }
    let by_short_name = !entry.starts_with(LESSONS) && is_end(short);
    (is_end(&entry) || by_short_name).then_some(Likeness::EndOfFile)
}

/// A file as it can be stored anywhere: what an estate or scenario names beside itself is named in the library instead.
/// The error says which name would have done.
pub(crate) fn copy(name: &str) -> Result<Vec<u8>, String> {
    let path = match find(name)? {
        Named::File(path) => path,
        Named::Folder(files) => {
            return Err(format!("it is a folder of {}", listed(files.iter().map(|path| short(path)))));
        }
    };
    let bytes = callboard_scenarios::bytes(&path).expect("a name was found for it");
    let Some(text) = std::str::from_utf8(bytes).ok().filter(|_| path.ends_with(".toml")) else {
        return Ok(bytes.to_vec());
    };
    let referred = |word: &str| {
        let file = resolve(&path, word);
        if callboard_scenarios::bytes(&file).is_some() { format!("{SHIPPED}{file}") } else { word.to_owned() }
    };
    // Of the parts between quotation marks, every second one is a string.
    let line = |line: &str| {
        let parts = line.split('"').enumerate();
        let parts = parts.map(|(at, part)| if at % 2 == 1 { referred(part) } else { part.to_owned() });
        parts.collect::<Vec<_>>().join("\"")
    };
    Ok(text.split('\n').map(line).collect::<Vec<_>>().join("\n").into_bytes())
}

/// What a path in the project's folder means today, exactly as it is written.
pub(crate) fn at(path: &str) -> Option<Named> {
    let files = paths();
    if files.iter().any(|file| file == path) {
        return Some(Named::File(path.to_owned()));
    }
    let folder = if path.is_empty() { String::new() } else { format!("{path}/") };
    let found = match below(&folder, files) {
        none if none.is_empty() => {
            return Some(former(path)).filter(|found| !found.is_empty()).map(one_or_many);
        }
        found => found,
    };
    Some(Named::Folder(found))
}

fn one_or_many(mut paths: Vec<String>) -> Named {
    if paths.len() == 1 { Named::File(paths.remove(0)) } else { Named::Folder(paths) }
}

/// The files that a path meant when they lay in other folders.
fn former(path: &str) -> Vec<String> {
    let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
    let within = format!("{path}/");
    let mut found = Vec::new();
    for (old, today) in FORMER_FOLDERS {
        if old == path || old.starts_with(&within) {
            found.extend(below(today, paths()));
        } else if old == folder {
            found.extend(below(today, paths()).into_iter().filter(|file| short(file) == short(name)));
        }
    }
    found.sort();
    found.dedup();
    found
}

/// A name cut into the project's folder of scenarios, with all before it, and the path in it.
pub(crate) fn in_project(name: &str) -> Option<(&str, &str)> {
    let name = name.trim_end_matches('/');
    let starts = name.match_indices(FOLDER).map(|(start, _)| (start, start + FOLDER.len()));
    let is_whole = |(start, end): &(usize, usize)| {
        (*start == 0 || name[..*start].ends_with('/'))
            && (*end == name.len() || name[*end..].starts_with('/'))
    };
    let (_, end) = starts.filter(is_whole).last()?;
    Some((&name[..end], name[end..].trim_start_matches('/')))
}

/// Listed once: every `shipped:` name in every file is looked up in it.
fn paths() -> &'static [String] {
    static PATHS: LazyLock<Vec<String>> =
        LazyLock::new(|| callboard_scenarios::files().into_iter().map(|file| file.path).collect());
    &PATHS
}

fn below(folder: &str, files: &[String]) -> Vec<String> {
    files.iter().filter(|file| file.starts_with(folder)).cloned().collect()
}

/// Every folder, with a slash at its end.
fn folders(files: &[String]) -> BTreeSet<String> {
    let mut innermost: Vec<&str> = files.iter().filter_map(|file| Some(&file[..=file.rfind('/')?])).collect();
    innermost.dedup();
    let with_outer = innermost
        .into_iter()
        .flat_map(|folder| folder.match_indices('/').map(|(end, _)| folder[..=end].to_owned()));
    with_outer.collect()
}

fn instead_of(wanted: &str, files: &[String], folders: &BTreeSet<String>) -> String {
    let names = files.iter().filter(|file| !file.starts_with(LESSONS)).map(|file| short(file));
    let known = names.chain(folders.iter().map(|folder| short(folder)));
    match nearest(short(wanted), known) {
        Some(near) => format!("did you mean `{SHIPPED}{near}`?"),
        None => {
            let top = folders.iter().filter(|folder| folder.matches('/').count() == 1);
            let top: Vec<String> = top.map(|folder| format!("{SHIPPED}{}", short(folder))).collect();
            format!("these folders ship with callboard: {}", listed(top.iter().map(String::as_str)))
        }
    }
}

/// What a user asks for to get a file of the library, which is given by its name in the project.
pub(crate) fn asked_for(name: &str) -> String {
    let path = name.strip_prefix(FOLDER).map_or(name, |path| path.trim_start_matches('/'));
    let by_short_name = find(short(path)) == Ok(Named::File(path.to_owned()));
    format!("{SHIPPED}{}", if by_short_name { short(path) } else { path })
}

/// The last part of a path, as it may be asked for.
fn short(path: &str) -> &str {
    let path = path.trim_end_matches('/');
    let name = path.rsplit('/').next().unwrap_or(path);
    name.strip_suffix(".toml").unwrap_or(name)
}

/// The scenarios and lessons that say which statements they carry, each with those statements.
pub fn sources() -> Vec<(String, Vec<String>)> {
    callboard_scenarios::files().iter().filter_map(carried).collect()
}

fn carried(file: &callboard_scenarios::File) -> Option<(String, Vec<String>)> {
    let text = std::str::from_utf8(file.bytes).ok().filter(|text| text.contains("\nsources = ["))?;
    let (tree, _) = tree::parse(Sources::default().add("", text), text);
    let Some(Tree { node: Node::Array(sources), .. }) = tree.get("sources") else { return None };
    let sources = sources.iter().filter_map(Tree::text).map(str::to_owned).collect();
    Some((format!("{FOLDER}/{}", file.path), sources))
}
