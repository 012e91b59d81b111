//! A template takes an unknown field as empty, so a misspelled one must be found here.

use std::collections::BTreeSet;
use std::fs;

use callboard_tests::workspace;

/// The attributes of the template language's own `loop`.
const BUILT_IN: [&str; 4] = ["index", "index0", "first", "last"];

fn is_word_letter(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

/// The texts of the files with this extension in a folder of `cli/src` and below it.
fn texts(folder: &str, extension: &str) -> Vec<String> {
    let mut pending = vec![workspace().join("cli/src").join(folder)];
    let mut found = Vec::new();
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            pending.extend(fs::read_dir(path).unwrap().map(|entry| entry.unwrap().path()));
        } else if path.extension().is_some_and(|one| one == extension) {
            found.push(fs::read_to_string(path).unwrap());
        }
    }
    found
}

/// The words behind a dot in the tags of a template, outside its strings.
fn fields_read(template: &str) -> BTreeSet<&str> {
    let tags = [("{{", "}}"), ("{%", "%}")].into_iter().flat_map(|(open, close)| {
        template.split(open).skip(1).filter_map(move |rest| rest.split(close).next())
    });
    let code = tags.flat_map(|tag| tag.split('"').step_by(2));
    let words = code
        .flat_map(|code| code.split('.').skip(1))
        .filter_map(|rest| rest.split(|letter| !is_word_letter(letter)).next());
    words.filter(|word| word.starts_with(|letter: char| letter.is_ascii_lowercase())).collect()
}

#[test(thorough)]
fn each_field_that_a_template_reads_is_declared() {
    assert_eq!(fields_read("a.b {{ c.d|e(\"f.g\") }} {% if h.i.j > 0.5 %}"), ["d", "i", "j"].into());
    let templates = texts("report/templates", "html");
    let declarations = [
        texts("report", "rs"),
        texts("json", "rs"),
        texts("../diagnosis/src/lessons", "rs"),
        texts("../plan/src/file", "rs"),
        templates.clone(),
    ]
    .concat()
    .concat();
    for field in templates.iter().flat_map(|template| fields_read(template)) {
        let forms = [format!(" {field}: "), format!("\"{field}\""), format!("macro {field}(")];
        let is_declared = BUILT_IN.contains(&field) || forms.iter().any(|form| declarations.contains(form));
        assert!(is_declared, "no data of a page has the field `{field}`");
    }
}
