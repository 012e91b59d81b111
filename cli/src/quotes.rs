//! Repairs the arguments that Windows PowerShell garbles.

use std::ffi::OsString;

/// Splits an argument that has swallowed the rest of the command line.
///
/// Tab completion ends a folder with a backslash, and Windows PowerShell passes `'.\my prod\' lose N1` as
/// `".\my prod\" lose N1`. There the backslash escapes the quote, so the program gets `.\my prod" lose N1`.
/// From there on, quotes work the other way round: words are joined, and a quoted name is split at its blanks.
pub(crate) fn split_after_folder(arguments: Vec<OsString>) -> Vec<OsString> {
    let mut repaired = Vec::new();
    let mut rest = arguments.into_iter();
    while let Some(argument) = rest.next() {
        let Some((folder, swallowed)) = argument.to_str().and_then(garbled_folder) else {
            repaired.push(argument);
            continue;
        };
        let mut words: Vec<String> =
            [folder].into_iter().chain(swallowed.split_whitespace()).map(String::from).collect();
        for next in rest.by_ref() {
            let next = next.to_string_lossy();
            // A second folder that ends in a backslash puts the quotes right again.
            let second_folder = next.strip_suffix('"');
            let mut parts = second_folder.unwrap_or(&next).split(' ');
            if let Some((name, continued)) = words.last_mut().zip(parts.next()) {
                name.extend([" ", continued]);
            }
            words.extend(parts.filter(|part| !part.is_empty()).map(String::from));
            if second_folder.is_some() {
                break;
            }
        }
        repaired.extend(words.into_iter().map(OsString::from));
    }
    repaired
}

/// Returns the folder that an argument begins with, and what it has swallowed.
fn garbled_folder(argument: &str) -> Option<(&str, &str)> {
    let (folder, rest) = argument.split_once('"')?;
    let is_path = [r".\", r"..\", r"\\"].iter().any(|start| folder.starts_with(start))
        || folder.get(1..3) == Some(r":\");
    let ends_word = rest.is_empty() || rest.starts_with(' ');
    (is_path && folder.contains(' ') && ends_word && !rest.contains('"')).then_some((folder, rest))
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn only_a_quoted_folder_gives_back_what_it_has_swallowed() {
        let split = |last: &str| split_after_folder(vec!["what-if".into(), last.into()])[1..].to_vec();
        assert_eq!(split(r#".\my prod" lose N1"#), [r".\my prod", "lose", "N1"]);
        assert_eq!(split(r#"C:\my prod""#), [r"C:\my prod"]);
        for other in [r#"Login failed for user "x" here"#, r#"C:\my prod\a.log: "no" said N1"#, r".\my prod"]
        {
            assert_eq!(split(other), [other]);
        }
    }

    #[test]
    fn a_quoted_name_after_the_folder_is_joined_again() {
        let split = |all: &[&str]| split_after_folder(all.iter().map(OsString::from).collect());
        assert_eq!(
            split(&[r#".\my prod" failover Sales"#, "EU to N2"]),
            [r".\my prod", "failover", "Sales EU", "to", "N2"]
        );
        assert_eq!(
            split(&[r#".\my prod" stop SQL"#, "Server", "Agent"]),
            [r".\my prod", "stop", "SQL Server Agent"]
        );
        assert_eq!(
            split(&[r#".\my prod" .\my"#, r#"copy""#, "-o", "a plan.json"]),
            [r".\my prod", r".\my copy", "-o", "a plan.json"]
        );
    }
}
