//! Normalizes and classifies Windows paths.

use std::collections::HashMap;

use callboard_sim::model::spelling;

/// The kind of storage that a Windows path points to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PathKind {
    /// The path is empty or blank.
    Empty,
    /// A relative path, which depends on the working directory of the service.
    Relative,
    /// A path on a local drive of the node.
    Local,
    /// A path on the clustered disk with this resource index.
    Disk(usize),
    /// A path on a Cluster Shared Volume, which every node can reach.
    ClusterStorage,
    /// A UNC path such as `\\server\share`.
    Unc,
}

/// The normalized path at which Windows mounts Cluster Shared Volumes on every node.
pub(crate) const CLUSTER_STORAGE: &str = r"c:\clusterstorage";

/// Normalizes a path for comparison: expands variables, uses backslashes, resolves `..`, and lowercases it.
pub fn canonical(path: &str) -> String {
    spelling::canonical(path)
}

/// Normalizes a drive letter or mount point for comparison. `S` becomes `s:`.
pub fn normalize_volume_path(written: &str) -> String {
    let path = canonical(written);
    let is_letter = path.len() == 1 && path.as_bytes()[0].is_ascii_alphabetic();
    if is_letter { format!("{path}:") } else { path }
}

/// Expands a leading `%ProgramFiles%`, `%ProgramW6432%` or `%SystemDrive%` in a path, ignoring case.
pub fn expand(path: &str) -> String {
    spelling::expand(path)
}

/// Whether a path begins with a drive letter.
pub fn has_drive(path: &str) -> bool {
    spelling::has_drive(path)
}

/// Maps each normalized drive letter or mount point to the resource index of its clustered disk.
pub type Volumes = HashMap<String, usize>;

/// Returns the kind of storage that a Windows path points to. If several clustered volumes contain the path,
/// the longest match wins.
pub fn kind(path: &str, volumes: &Volumes) -> PathKind {
    let path = canonical(path);
    match disk_of(&path, volumes) {
        _ if path.is_empty() => PathKind::Empty,
        _ if path.starts_with(r"\\") => PathKind::Unc,
        _ if path == CLUSTER_STORAGE || path.starts_with(&format!(r"{CLUSTER_STORAGE}\")) => {
            PathKind::ClusterStorage
        }
        Some(disk) => PathKind::Disk(disk),
        None if has_drive(&path) && matches!(path.as_bytes().get(2), None | Some(b'\\')) => PathKind::Local,
        None => PathKind::Relative,
    }
}

/// Returns the clustered disk or Cluster Shared Volume whose mount point is the longest beginning of a path.
pub(crate) fn disk_of(path: &str, volumes: &Volumes) -> Option<usize> {
    let path = canonical(path);
    let ends = path.rmatch_indices('\\').map(|(end, _)| end);
    std::iter::once(path.len()).chain(ends).find_map(|end| volumes.get(&path[..end])).copied()
}

/// Whether a path is on a Cluster Shared Volume.
pub fn is_in_cluster_storage(path: &str) -> bool {
    kind(path, &Volumes::new()) == PathKind::ClusterStorage
}

/// Returns the server name of a UNC path, in lower case.
pub fn unc_host(path: &str) -> Option<String> {
    canonical(path).strip_prefix(r"\\").and_then(|rest| rest.split('\\').next().map(str::to_owned))
}

/// Returns `P:\Packages` for `\\SERVER\P$\Packages`, and `None` for any other kind of share.
pub fn path_behind_administrative_share(path: &str) -> Option<String> {
    let mut parts = path.trim_start_matches('\\').splitn(3, '\\');
    let drive = parts.nth(1)?.strip_suffix('$')?;
    Some(format!(r"{drive}:\{}", parts.next().unwrap_or_default())).filter(|local| has_drive(local))
}

/// Whether a path is the `usual` one of Setup, in whichever folder SQL Server was installed.
pub fn is_same_setup_path(path: &str, usual: &str) -> bool {
    canonical(usual).split_once("sql server").is_some_and(|(_, end)| canonical(path).ends_with(end))
}

/// Returns the last component of a Windows path.
pub fn file_name(path: &str) -> &str {
    path.trim_end_matches(['\\', '/']).rsplit(['\\', '/']).next().unwrap_or("")
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn one_path_has_one_canonical_spelling() {
        assert_eq!(canonical(r"S:\Packages\"), canonical("s:/packages"));
        assert_eq!(canonical(r"%ProgramFiles%\X"), canonical(r"C:\Program Files\x"));
        assert_eq!(canonical(r"\\FS1\ssis\"), r"\\fs1\ssis");
        assert_eq!(canonical(r"S:\\SSIS\\a.xml"), canonical(r"S:\SSIS\a.xml"));
        assert_eq!(canonical("ÄÖ%"), "äö%");
        assert_eq!(canonical(r"S:\SSIS\..\Packages\."), r"s:\packages");
        assert_eq!(canonical(r"S:\..\..\x"), r"s:\x");
        assert_eq!(canonical(r"\\?\S:\x"), r"s:\x");
        assert_eq!(canonical(r"..\Packages"), r"..\packages", "relative to where the service starts");
    }

    #[test]
    fn the_longest_matching_volume_wins() {
        let volumes = Volumes::from([("s:".to_owned(), 0), (r"s:\mount".to_owned(), 1)]);
        assert_eq!(kind(r"S:\Mount\x", &volumes), PathKind::Disk(1));
        assert_eq!(kind(r"S:\Mounted\x", &volumes), PathKind::Disk(0));
        assert_eq!(kind(r"C:\x", &volumes), PathKind::Local);
        assert_eq!(kind(r"..\Packages", &volumes), PathKind::Relative);
        assert_eq!(kind(r"\\S\x", &volumes), PathKind::Unc);
        assert_eq!(kind(r"C:\ClusterStorage\Volume1\x", &volumes), PathKind::ClusterStorage);
        assert_eq!(kind("  ", &volumes), PathKind::Empty);
        assert_eq!(kind("Packages", &volumes), PathKind::Relative);
        assert_eq!(kind("S:Packages", &volumes), PathKind::Relative, "relative to the folder S: stands at");
    }

    #[test]
    fn file_name_and_unc_host_are_extracted() {
        assert_eq!(file_name(r"S:\SSIS\MsDtsSrvr.ini.xml"), "MsDtsSrvr.ini.xml");
        assert_eq!(unc_host(r"\\FS1\ssis\x").as_deref(), Some("fs1"));
        assert_eq!(unc_host(r"S:\x"), None);
    }
}
