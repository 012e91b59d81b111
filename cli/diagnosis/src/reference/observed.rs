//! Behavior observed on real clusters. Each observation is a built-in scenario.

/// Returns the id and title of the behavior observed on a real cluster that is cited by a source id such as
/// `observed:O-004`.
pub(super) fn find_cluster_observation(source: &str) -> Option<(&'static str, &'static str)> {
    let start = format!("observed/o-{}-", source.to_lowercase().strip_prefix("observed:o-")?);
    let file = callboard_scenarios::files().into_iter().find(|file| file.path.starts_with(&start))?;
    let text = std::str::from_utf8(file.bytes).ok()?;
    let value = |key| Some(text.lines().find_map(|line| line.strip_prefix(key))?.trim_matches('"'));
    value("id = ").zip(value("title = "))
}
