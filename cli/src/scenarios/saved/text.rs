//! Writes a saved what-if as TOML, with comments for whoever edits it.

use callboard_sim::model::time::Millis;
use callboard_sim::model::verb::{Request, RequestAction, StoreName};
use callboard_text::phrases::rough_duration;
use callboard_validator::rules;
use callboard_validator::syntax::to_toml_string as quote;
use callboard_validator::syntax::tree::{Node, Table};

use super::Draft;
use super::expectations::{DowntimeLimit, SavedExpectations};
use crate::scenarios::counter_example::reference_from;

/// The length above which a list gets a line for each name.
const MAX_INLINE_LIST: usize = 90;

pub(super) fn render(draft: &Draft<'_>, expected: &SavedExpectations) -> String {
    let mut lines = vec![
        "# Saved by `callboard what-if`. Test it with `callboard run`, or before a change with `plan --scenarios`.".to_owned(),
        format!("title = {}", quote(&draft.title)),
        format!("estate = {}", quote(&reference_from(draft.path, draft.estate))),
    ];
    lines.extend(draft.horizon.map(|time| format!("horizon = {}", quote(time))));
    if !expected.hit_roles.is_empty() {
        lines.push(
            "\n# Where the affected roles ran when saved. After a failover, the test is judged with them moved back.".to_owned(),
        );
        lines.push("[hit-roles]".to_owned());
        lines.extend(
            expected.hit_roles.iter().map(|(role, node)| format!("{} = {}", quote(role), quote(node))),
        );
    }
    for (number, step) in draft.steps.iter().enumerate() {
        let waits = number > 0 && step.iter().all(|(key, _)| key.value != "at");
        lines.push(format!("\n[[script]]{}", if waits { "  # once the cluster is stable" } else { "" }));
        lines.extend(step_lines(draft, step));
    }
    lines.extend(expectation_lines(expected));
    lines.join("\n") + "\n"
}

fn step_lines(draft: &Draft<'_>, step: &Table) -> impl Iterator<Item = String> {
    step.iter().map(|(key, value)| match value.text().filter(|_| key.value == "from") {
        Some(file) => format!("from = {}", quote(&reference_from(draft.path, file))),
        None => format!("{} = {}", key.value, render_value(&value.node)),
    })
}

fn render_value(value: &Node) -> String {
    match value {
        Node::String(text) => quote(text),
        Node::Integer(number) => number.to_string(),
        Node::Float(number) => format!("{number:?}"),
        Node::Boolean(flag) => flag.to_string(),
        Node::Array(items) => inline_list(items.iter().map(|item| render_value(&item.node))),
        Node::Table(entries) => {
            let pairs = entries
                .iter()
                .map(|(key, one)| format!("{} = {}", quote(&key.value), render_value(&one.node)));
            format!("{{ {} }}", Vec::from_iter(pairs).join(", "))
        }
    }
}

fn inline_list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", Vec::from_iter(items).join(", "))
}

fn expectation_lines(expected: &SavedExpectations) -> Vec<String> {
    let names = |key: &str, names: &[String], comment: &str| {
        let mut list = inline_list(names.iter().map(|one| quote(one)));
        if list.len() > MAX_INLINE_LIST {
            list =
                format!("[\n    {},\n]", Vec::from_iter(names.iter().map(|one| quote(one))).join(",\n    "));
        }
        (!names.is_empty()).then(|| format!("# {comment}\n{key} = {list}"))
    };
    let entries = |key: &str, entries: Vec<String>| {
        (!entries.is_empty()).then(|| format!("{key} = [\n    {}\n]", entries.join("\n    ")))
    };
    let mut lines = vec!["\n[expect]".to_owned(), r#"verdict = "yes"  # the answer of `what-if`"#.to_owned()];
    lines.extend(entries("downtime", expected.downtime.iter().map(downtime_entry).collect()));
    lines.extend(names("works", &expected.works, "These must work at the end, wherever they run."));
    lines.extend(expected.loses_no_data.then(|| r#"data-loss = "none""#.to_owned()));
    let mut clients = Vec::from_iter(expected.clients.iter().map(client_entry));
    if !expected.refused_clients.is_empty() {
        clients.push("# Not working today. Remove the # to require it of a change:".to_owned());
        clients.extend(expected.refused_clients.iter().map(|one| format!("# {}", client_entry(one))));
    }
    lines.extend(entries("client", clients));
    let tolerated = entries("tolerate", expected.tolerated.iter().map(|one| tolerated_entry(one)).collect());
    lines.extend(tolerated.map(|list| {
        format!("# The rules that the cluster breaks today; see `callboard explain CODE`. A repair passes too.\n{list}")
    }));
    lines
}

fn tolerated_entry(entry: &str) -> String {
    let rule = entry.split(':').next().and_then(rules::by_code);
    format!("{},{}", quote(entry), rule.map_or_default(|rule| format!("  # {}", rule.summary)))
}

fn downtime_entry(DowntimeLimit { object, simulated, at_most }: &DowntimeLimit) -> String {
    let minute = Millis::minutes(1).0;
    let limit = match at_most.0 {
        time if time > minute && time % minute == 0 => format!("{}min", time / minute),
        time => format!("{}s", time / Millis::seconds(1).0),
    };
    let comment = match simulated {
        Some(time) => format!("{} when saved", rough_duration(*time)),
        None => "it did not recover when saved; enter your own limit".to_owned(),
    };
    format!(r#"{{ object = {}, at-most = "{limit}" }},  # {comment}"#, quote(object))
}

fn client_entry((client, request): &(String, Request)) -> String {
    let store = match request.store {
        StoreName::Msdb => "msdb",
        StoreName::FileSystem => "file-system",
    };
    let action = match request.action {
        RequestAction::List => "list",
        RequestAction::Load => "load",
        RequestAction::Save => "save",
    };
    format!(
        r#"{{ client = {}, request = "{action}", store = "{store}", verdict = "allowed" }},"#,
        quote(client)
    )
}
