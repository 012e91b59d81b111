//! The contents of packages and other data files. An estate has only the names of its packages.

use callboard_sim::model::registry::is_at_or_below;
use callboard_validator::change::{LiveCluster, Refusal, Setting, Volume};
use callboard_validator::survey::paths::canonical;
use serde_json::{Value as Json, json};

/// Lists the data files of a volume. A package of the estate has the same content wherever its name is the same.
pub(super) fn entries(cluster: &LiveCluster, volume: &Volume) -> Vec<Json> {
    let described = cluster.description();
    let written = &described.unsimulated_state(volume.kind(), volume.name()).data_files;
    let mut all = Vec::from_iter(
        written.values().flatten().map(|[path, bytes]| json!({ "Path": path, "Bytes": bytes })),
    );
    for setting in described.file_and_folder_settings(volume) {
        let Setting::Folder(_, folder) = setting else { continue };
        for package in described.package_files(volume, &folder) {
            let path = format!(r"{folder}\{package}.dtsx");
            if !written.contains_key(&canonical(&path)) {
                all.push(
                    json!({ "Path": path, "Text": format!("<Executable ObjectName=\"{package}\" />\r\n") }),
                );
            }
        }
    }
    all
}

/// Writes a file from Base64, or deletes it.
pub(super) fn set(
    cluster: &mut LiveCluster,
    volume: &Volume,
    path: String,
    bytes: Option<String>,
) -> Result<(), Refusal> {
    cluster.require_powered_on(cluster.mounted_on(volume)?)?;
    let files = &mut cluster.unsimulated_state_mut(volume.kind(), volume.name())?.data_files;
    files.insert(canonical(&path), bytes.map(|bytes| [path, bytes]));
    Ok(())
}

pub(super) fn delete_below(cluster: &mut LiveCluster, volume: &Volume, folder: &str) -> Result<(), Refusal> {
    let folder = canonical(folder);
    let all = entries(cluster, volume);
    let paths = all
        .iter()
        .filter_map(|file| file["Path"].as_str())
        .filter(|path| is_at_or_below(&canonical(path), &folder));
    paths.map(str::to_owned).try_for_each(|path| set(cluster, volume, path, None))
}
