//! The bytes of the files on the simulated drives. An estate has only the names of its packages, and the text
//! of its configuration files.

use base64::prelude::{BASE64_STANDARD, Engine};
use callboard_sim::model::registry::is_at_or_below;
use callboard_validator::change::{LiveCluster, Refusal, Setting, TextFile, Value, Volume};
use callboard_validator::source::text::{Encoding, decode};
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

/// Returns the bytes with which a configuration file was saved, unless they are its text in plain UTF-8.
pub(super) fn original_entry(cluster: &LiveCluster, setting: &Setting) -> Option<Json> {
    let Setting::File(volume, path) = setting else { return None };
    let bytes = cluster.description().original_bytes(volume, path)?;
    let is_plain = matches!(cluster.read(setting), Value::File(file) if file.text.as_bytes() == bytes);
    (!is_plain).then(|| json!({ "Path": path, "Bytes": BASE64_STANDARD.encode(bytes) }))
}

/// Writes a file from Base64, and gives its text to the simulation, in which SSIS may read it.
pub(super) fn set_configuration(
    cluster: &mut LiveCluster,
    volume: &Volume,
    path: String,
    base64: String,
) -> Result<(), Refusal> {
    let bytes =
        BASE64_STANDARD.decode(&base64).map_err(|_| Refusal("the content is not Base64".to_owned()))?;
    let file = match decode(bytes) {
        Ok(file) => TextFile {
            text: file.text,
            is_utf16: matches!(file.encoding, Encoding::Utf16Le | Encoding::Utf16Be),
        },
        // SSIS rejects bytes that are no text, as it rejects an empty file.
        Err(_) => TextFile { text: String::new(), is_utf16: false },
    };

    cluster.write(&Setting::File(volume.clone(), path.clone()), &Value::File(file))?;
    set(cluster, volume, path, Some(base64))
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
