//! Reads what the first lines of an error log say about its writer.

use super::pattern::clean_name;
use super::quotes::{leading_quoted_text, quoted_names};
use super::read::LogRecord;
use super::timestamp::{Timestamp, parse_utc_offset};

/// The number of records after the start of a log among which it names its server.
const MAX_HEAD_RECORDS: usize = 300;
/// The longest opening of a sentence that says only what the server is called.
const MAX_OPENING_CHARS: usize = 28;

/// "Server name" in the other languages of SQL Server. Where none fits, `servers` has other ways.
#[rustfmt::skip]
const SERVER_NAME_TERMS: [&str; 14] = [
    "servername", "name des servers", "nom du serveur", "nom de serveur", "nombre del servidor", "nombre de servidor", "nome del server",
    "nome server", "nome do servidor", "имя сервера", "サーバー名", "服务器名", "伺服器名", "서버 이름",
];

/// The facts that an error log states about its writer. A file has several heads if logs were joined.
#[derive(Debug, Default)]
pub(super) struct Head {
    /// The instance that each record names, as in the output of `Get-DbaErrorLog`.
    pub(super) instance: Option<String>,
    name: Option<String>,
    /// The name of the local replica, which stands in for the name that a cycled log lacks.
    pub(super) replica: Option<String>,
    /// The computer in the server's SPN.
    pub(super) spn_host: Option<String>,
    /// The node that runs a failover cluster instance.
    pub(super) node: Option<String>,
    pub(super) utc_offset: Option<StatedOffset>,
    record_count: usize,
}

/// The offset from UTC that SQL Server had at the start of a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StatedOffset {
    /// The local time of the statement.
    pub(super) time_ms: Option<i64>,
    /// Local time minus UTC.
    pub(super) minutes: i64,
}

impl Head {
    pub(super) fn of(instance: Option<String>) -> Head {
        Head { instance, ..Head::default() }
    }

    pub(super) fn scan(&mut self, record: &LogRecord) {
        if record.instance != self.instance {
            return;
        }
        let text = record.text.as_str();
        self.name = self
            .name
            .take()
            .or_else(|| leading_quoted_text(text.split_once("Server name is")?.1).and_then(clean_name));
        if self.node.is_none() && text.contains("NETBIOS") {
            self.node = quoted_names(text).next().and_then(clean_name);
        }
        if self.utc_offset.is_none() && text.contains("UTC") {
            let time_ms = record.time.filter(|time| !time.has_two_readings()).map(Timestamp::to_millis);
            self.utc_offset = parse_utc_adjustment(text).map(|minutes| StatedOffset { time_ms, minutes });
        }
        self.record_count += 1;
        if self.name.is_none() && self.record_count <= MAX_HEAD_RECORDS {
            self.name = parse_translated_name(text);
            self.spn_host = self.spn_host.take().or_else(|| parse_spn_host(text));
        }
    }

    pub(super) fn stated_name(&self) -> Option<&String> {
        self.instance.as_ref().or(self.name.as_ref()).or(self.replica.as_ref())
    }
}

/// Parses `UTC adjustment: -7:00`, whatever the second word is.
fn parse_utc_adjustment(text: &str) -> Option<i64> {
    let (label, offset) = text.split_once([':', '：'])?;
    if !label.contains("UTC") || label.contains(|c: char| c.is_ascii_digit()) {
        return None;
    }
    let offset = offset.trim_start().split(|c: char| !c.is_ascii_digit() && !"+-:".contains(c)).next()?;
    if offset.contains(':') { parse_utc_offset(offset).map(i64::from) } else { None }
}

fn parse_translated_name(text: &str) -> Option<String> {
    let opening = String::from_iter(text.chars().take(MAX_OPENING_CHARS)).to_lowercase();
    // `@@SERVERNAME` is in English messages too.
    if opening.contains('@') || !SERVER_NAME_TERMS.iter().any(|term| opening.contains(term)) {
        return None;
    }
    quoted_names(text).next().and_then(clean_name)
}

fn parse_spn_host(text: &str) -> Option<String> {
    let (_, address) = text.split_once("MSSQLSvc/")?;
    clean_name(&address.split(['.', ':', ' ', ']']).next()?.to_uppercase())
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn the_offset_is_read_in_any_language() {
        for (text, minutes) in [
            ("UTC adjustment: -7:00", Some(-420)),
            ("UTC-Anpassung: -3:30", Some(-210)),
            ("Ajustement UTC : 5:30", Some(330)),
            ("since 3/10/2026 (UTC) 1:15:49", None),
        ] {
            assert_eq!(parse_utc_adjustment(text), minutes, "{text}");
        }
    }
}
