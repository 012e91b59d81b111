//! Repairs the arguments that Windows PowerShell garbles.

use std::ffi::OsString;

/// Splits a last argument that has swallowed the rest of the command line.
///
/// Tab completion ends a folder with a backslash, and Windows PowerShell passes `'.\my prod\' lose N1` as
/// `".\my prod\" lose N1`. There the backslash escapes the quote, so the program gets `.\my prod" lose N1`.
pub(crate) fn split_after_folder(mut arguments: Vec<OsString>) -> Vec<OsString> {
    let Some((folder, rest)) = arguments.last().and_then(|last| last.to_str()?.split_once('"')) else {
        return arguments;
    };
    let is_path = [r".\", r"..\", r"\\"].iter().any(|start| folder.starts_with(start))
        || folder.get(1..3) == Some(r":\");
    let ends_word = rest.is_empty() || rest.starts_with(' ');
    if is_path && folder.contains(' ') && ends_word && !rest.contains('"') {
        let words: Vec<OsString> =
            [folder].into_iter().chain(rest.split_whitespace()).map(OsString::from).collect();
        arguments.pop();
        arguments.extend(words);
    }
    arguments
}

#[cfg(test)]
mod tests {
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
}
