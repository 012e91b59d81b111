//! Renders a template as one self-contained HTML file.
//!
//! Text from users' files can't become markup or code: the template library escapes every value, hidden
//! characters are replaced before that, and the page's content security policy allows only its own style and
//! script, and no request.

use std::sync::LazyLock;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use callboard_sim::model::time::Millis;
use callboard_text::phrases::{display_duration, join_list};
use callboard_text::{count_with_noun, printable_lines};
use minijinja::syntax::SyntaxConfig;
use minijinja::value::Serde;
use minijinja::{Environment, UndefinedBehavior, Value, escape_formatter};
use serde::Serialize;
use serde_json::Value as Json;

use crate::cluster_exports::without_needless_suffix;
use crate::json::parts::LabelV1;
use crate::library::with_listed_names;

/// The tag in `base.html` by which callboard recognizes its own pages.
const GENERATOR_META_TAG: &[u8] = br#"<meta name="generator" content="callboard "#;
/// Maximum offset of the generator tag in an HTML page, in bytes.
const MAX_GENERATOR_TAG_OFFSET: usize = 512;

const BASE_STYLE: &str = include_str!("assets/base.css");

/// Templates that every page can extend, import or include.
const SHARED_TEMPLATES: &[(&str, &str)] = &[
    ("base.html", include_str!("templates/base.html")),
    ("parts.html", include_str!("templates/parts.html")),
    ("answer.html", include_str!("templates/answer.html")),
    ("cluster.html", include_str!("templates/cluster.html")),
    ("survival.html", include_str!("templates/survival.html")),
    ("diagnosis.html", include_str!("templates/diagnosis.html")),
    ("takeover.html", include_str!("templates/takeover.html")),
    ("findings.html", include_str!("templates/findings.html")),
    ("failures.html", include_str!("templates/failures.html")),
    ("connections.html", include_str!("templates/connections.html")),
    ("basis.html", include_str!("templates/basis.html")),
    ("fleet.html", include_str!("templates/fleet.html")),
    ("calls.html", include_str!("templates/calls.html")),
    ("plan.html", include_str!("templates/plan.html")),
];

/// The template, style sheets and scripts of one kind of HTML page.
pub(crate) struct PageTemplate {
    /// The source of the page's HTML template, which extends `base.html`.
    pub(crate) template: &'static str,
    /// The page's style sheets, which are appended to `base.css`.
    pub(crate) styles: &'static [&'static str],
    /// The page's JavaScript modules, which are joined in this order. Each imports only from earlier ones, on
    /// one line.
    pub(crate) scripts: &'static [&'static str],
}

impl PageTemplate {
    /// Renders the HTML page. The fields of `data` are the variables of the template.
    pub(crate) fn render(&self, data: &impl Serialize) -> String {
        let mut data = serde_json::to_value(data).expect("the data of a page is JSON");
        prepare_texts(&mut data);
        let style = join_with_lf(&[&[BASE_STYLE], self.styles].concat());
        let script = bundle_scripts(self.scripts);
        let policy = format!(
            "default-src 'none'; style-src '{}'; script-src '{}'; base-uri 'none'; form-action 'none'",
            csp_source_hash(&style),
            csp_source_hash(&script)
        );
        let mut environment = SHARED_ENVIRONMENT.clone();
        environment.add_global("version", env!("CARGO_PKG_VERSION"));
        for (name, trusted) in [("policy", policy), ("style", style), ("script", script)] {
            environment.add_global(name, Value::from_safe_string(trusted));
        }
        match environment.render_named_str("page.html", self.template, Serde(&data)) {
            Ok(page) => page + "\n",
            Err(error) => panic!("a built-in template is wrong: {error:#}"),
        }
    }
}

/// Returns true if callboard generated this HTML page.
pub(crate) fn is_generated_by_callboard(bytes: &[u8]) -> bool {
    bytes
        .windows(GENERATOR_META_TAG.len())
        .take(MAX_GENERATOR_TAG_OFFSET)
        .any(|window| window == GENERATOR_META_TAG)
}

/// The shared templates are compiled once, however many pages a command writes.
static SHARED_ENVIRONMENT: LazyLock<Environment<'static>> = LazyLock::new(template_environment);

fn template_environment() -> Environment<'static> {
    let mut environment = Environment::new();
    let syntax = SyntaxConfig::builder().trim_blocks(true).lstrip_blocks(true).build();
    environment.set_syntax(syntax.expect("the delimiters are the default ones"));
    // The JSON of a page leaves out empty lists and absent values, so a template must take them as empty. The
    // test `templates::` finds the misspelled field that a strict mode would.
    environment.set_undefined_behavior(UndefinedBehavior::Chainable);
    environment.add_filter("duration", |ms: Option<u64>| ms.map(Millis).map_or_default(display_duration));
    environment
        .add_filter("plural", |count: Option<usize>, noun: &str| count_with_noun(count.unwrap_or(0), noun));
    environment.add_filter("listed", |items: Option<Vec<String>>, glue: &str| {
        join_list(items.unwrap_or_default(), glue)
    });
    environment.add_filter("label_title", |label: String| {
        serde_json::from_value(label.clone().into()).map_or(label, LabelV1::title)
    });
    environment.add_filter("json", to_script_safe_json);
    // A page shows an example by its listed name, as a terminal does. The data for its script keeps the path.
    environment.set_formatter(|out, state, value| match value.as_str().filter(|_| !value.is_safe()) {
        Some(text) => escape_formatter(out, state, &Value::from(with_listed_names(text.to_owned()))),
        None => escape_formatter(out, state, value),
    });
    for (name, source) in SHARED_TEMPLATES {
        environment.add_template(name, source).expect("the built-in templates are well-formed");
    }
    environment
}

/// Serializes a value for a `<script type="application/json">`, so that no string can end the element.
fn to_script_safe_json(value: &Value) -> Value {
    let json = serde_json::to_string(value).expect("the data of a page is JSON");
    Value::from_safe_string(json.replace('<', r"\u003c").replace('>', r"\u003e").replace('&', r"\u0026"))
}

/// Replaces control, zero-width and direction characters in every string by their codes, and calls an export by the
/// name that the user typed.
fn prepare_texts(value: &mut Json) {
    match value {
        Json::String(text) => *text = printable_lines(&without_needless_suffix(text)),
        Json::Array(items) => items.iter_mut().for_each(prepare_texts),
        Json::Object(fields) => fields.values_mut().for_each(prepare_texts),
        Json::Null | Json::Bool(_) | Json::Number(_) => {}
    }
}

/// Joins source files with LF line ends, because a browser converts CRLF before it checks a hash.
fn join_with_lf(sources: &[&str]) -> String {
    sources.join("\n").replace("\r\n", "\n")
}

/// Joins JavaScript modules into one. They then share one scope, so their import and export lines are
/// dropped.
fn bundle_scripts(modules: &[&str]) -> String {
    let joined = join_with_lf(modules);
    let is_linkage = |line: &str| line.starts_with("import {") || line.starts_with("export {");
    joined.split_inclusive('\n').filter(|line| !is_linkage(line)).collect()
}

fn csp_source_hash(source: &str) -> String {
    format!("sha256-{}", STANDARD.encode(hmac_sha256::Hash::hash(source.as_bytes())))
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_field_that_is_left_out_is_empty() {
        let template = "{% for one in answer.list %}x{% endfor %}{{ answer.text }}{{ answer.object.field }}\
            {{ answer.list[1:]|length }}, {{ answer.list|map(attribute='kind')|list|listed('and') }}\
            {{ answer.ms|duration }}{{ answer.count|plural('role') }}";
        let data = serde_json::json!({ "answer": {} });
        let page = PageTemplate { template, styles: &[], scripts: &[] }.render(&data);
        assert_eq!(page, "0, 0 roles\n");
    }
}
