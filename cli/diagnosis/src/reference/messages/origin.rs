//! Guesses where an unknown message comes from, which decides the log that has more about it.

use super::words::{WordSet, split_words};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    Setup,
    Ssis,
    SqlServer,
    Cluster,
    Logon,
    Unknown,
}

/// The first row with a word of the message decides.
const SIGNS: [(Origin, &[&str]); 5] = [
    (Origin::Setup, &["setup", "slp", "chainer", "exit message", "rule + failed"]),
    (Origin::Ssis, &["ssis", "dtexec", "dtsx"]),
    (
        Origin::Cluster,
        &["cluster", "clustered", "failoverclustering", "wsfc", "quorum", "witness", "res", "rcm"],
    ),
    (Origin::SqlServer, &["sql", "msg", "severity", "database", "availability", "replica", "sqlexception"]),
    (Origin::Logon, &["kerberos", "sspi", "logon", "ntlm", "authentication"]),
];

impl Origin {
    pub fn of(message: &str) -> Origin {
        let words = split_words(message);
        let words = WordSet::new(&words);
        SIGNS.iter().find(|(_, signs)| words.has_any(signs)).map_or(Origin::Unknown, |(origin, _)| *origin)
    }
}
