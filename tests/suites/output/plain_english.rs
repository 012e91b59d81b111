//! Words that the house style never uses stand in nothing that users read.

use callboard::disk::files_below;
use callboard_tests::fresh::read;
use callboard_tests::{callboard, workspace};

/// Each with the word to use instead.
const BANNED: &[(&str, &str)] = &[
    ("seat|seats|third computer", "client computer"),
    ("vendor|vendors", "Microsoft"),
    ("life|lives|lived|course|courses", "run"),
    ("play|plays|played|playing", "simulate"),
    ("mend|mends|mended", "repair"),
    ("textbook", "typical"),
    ("knob|knobs", "assumption"),
    ("strike|strikes|struck", "happen"),
    ("budget|budgets", "threshold"),
    ("survivor|survivors", "the other nodes"),
    ("tie-breaker", "witness"),
    ("poll|polls", "health check"),
    ("saved copy|replicated copy", "registry checkpoint"),
    ("second hop|second hops", "double hop"),
    ("connect box", "network name"),
    ("licence|behaviour|modelled|artefact|artefacts|per cent", "US spelling"),
];

/// Names that programs read stand in backticks or braces, or are joined to others as in `is-alive-poll-interval` and `play()`.
fn complaints(place: &str, line: &str) -> Vec<String> {
    let prose =
        line.split('`').step_by(2).collect::<String>().replace("\\n", " ").replace(" (", " ").to_lowercase();
    let words: Vec<&str> = prose.split(|c: char| !c.is_alphanumeric() && !"-_/{}(".contains(c)).collect();
    let prose = format!(" {} ", words.join(" "));
    let banned = BANNED.iter().flat_map(|(words, better)| words.split('|').map(move |word| (word, better)));
    banned
        .filter(|(word, _)| words.len() > 1 && prose.contains(word) && prose.contains(&format!(" {word} ")))
        .map(|(word, better)| format!("{place}: `{word}` (use {better}): {line}"))
        .collect()
}

/// The strings of a source file, without its comments and unit tests.
fn strings(source: &str) -> String {
    let unit_tests = ["tests", "thorough_tests"].map(|name| format!("#[cfg(test)]\nmod {name} {{"));
    let end = unit_tests.iter().find_map(|start| source.find(start)).unwrap_or(source.len());
    let code = source[..end].split_inclusive('\n');
    let code: String = code.filter(|line| !line.trim_start().starts_with("//")).collect();
    code.replace("\\\\", "")
        .replace("'\"'", "")
        .replace("\\\"", "")
        .split('"')
        .skip(1)
        .step_by(2)
        .collect::<Vec<_>>()
        .join("\n")
}

/// The help of a command and of those below it.
fn help(command: &[&str]) -> String {
    let text = callboard(&[command, &["--help"]].concat()).out;
    let is_list = |part: &&str| {
        part.lines().next().is_some_and(|first| first.ends_with(':') && first.contains("ommands"))
    };
    let listed = text.split("\n\n").filter(is_list).flat_map(|part| part.lines().skip(1));
    let names =
        listed.filter_map(|line| line[2..].split(' ').next()).filter(|name| !["", "help"].contains(name));
    let below: String = names.map(|name| help(&[command, &[name]].concat())).collect();
    text + &below
}

#[test(thorough)]
fn no_text_has_a_banned_word() {
    assert_eq!(complaints("", "The vendor's `seat` has a poll-interval").len(), 1);
    let mut texts = vec![("--help".to_owned(), help(&[]))];
    texts.extend(["README.md", "CHANGELOG.md"].map(|name| (name.to_owned(), read(name))));
    for folder in callboard_tests::SOURCE_FOLDERS.into_iter().chain(["scenarios", "docs"]) {
        for path in files_below(&workspace().join(folder), &["rs", "md", "toml", "json"]) {
            let name = callboard::disk::portable_file_name(path.strip_prefix(workspace()).unwrap());
            let text = read(&name);
            texts.push((
                name,
                if path.extension().is_some_and(|ending| ending == "rs" || ending == "json") {
                    strings(&text)
                } else {
                    text
                },
            ));
        }
    }
    let found: Vec<String> = texts
        .iter()
        .flat_map(|(place, text)| text.lines().flat_map(|line| complaints(place, line)))
        .collect();
    assert!(found.is_empty() && texts.len() > 1_000, "\n{}", found.join("\n"));
}
