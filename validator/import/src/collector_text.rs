//! Puts the statements of `query.sql` into `collect.ps1`. The result is a public constant, so the compiler does it.

const TEMPLATE: &[u8] = include_bytes!("collect.ps1");
const PLACEHOLDER: &[u8] = b"#QUERY#\n";
const QUERY: &[u8] = super::REPLICA_QUERY.as_bytes();

/// The query without its instructions for running it by hand.
const STATEMENTS: &[u8] = QUERY.split_at(position(QUERY, b"-- Where an older")).1;
const LENGTH: usize = TEMPLATE.len() - PLACEHOLDER.len() + STATEMENTS.len();
const BYTES: &[u8] = &join();

pub(super) const TEXT: &str = match str::from_utf8(BYTES) {
    Ok(text) => text,
    Err(_) => panic!("collect.ps1 must be UTF-8"),
};

/// The build fails if the text lacks the mark.
const fn position(text: &[u8], mark: &[u8]) -> usize {
    let mut start = 0;
    let mut matched = 0;
    while matched < mark.len() {
        if text[start + matched] == mark[matched] {
            matched += 1;
        } else {
            start += 1;
            matched = 0;
        }
    }
    start
}

const fn join() -> [u8; LENGTH] {
    let (before, from_placeholder) = TEMPLATE.split_at(position(TEMPLATE, PLACEHOLDER));
    let mut whole = [0; LENGTH];
    let (head, rest) = whole.split_at_mut(before.len());
    let (middle, tail) = rest.split_at_mut(STATEMENTS.len());
    head.copy_from_slice(before);
    middle.copy_from_slice(STATEMENTS);
    tail.copy_from_slice(from_placeholder.split_at(PLACEHOLDER.len()).1);
    whole
}
