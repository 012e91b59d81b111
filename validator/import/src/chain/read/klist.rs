//! Reads the output of `klist`. Windows translates its labels, so only punctuation and numbers count.

const FORWARDABLE: u32 = 0x4000_0000;
const FORWARDED: u32 = 0x2000_0000;
const OK_AS_DELEGATE: u32 = 0x0004_0000;

/// The tickets of one logon session.
#[derive(Debug, Default)]
pub(in crate::chain) struct TicketCache {
    /// Whether the listing is that of MIT Kerberos, and not that of Windows.
    pub(in crate::chain) is_mit: bool,
    pub(in crate::chain) tickets: Vec<Ticket>,
}

#[derive(Debug, Default)]
pub(in crate::chain) struct Ticket {
    /// The user, as `name@realm`.
    pub(in crate::chain) client: String,
    pub(in crate::chain) spn: String,
    /// The domain that issued the ticket, in lower case; empty if the listing does not show it.
    pub(in crate::chain) realm: String,
    flags: Option<u32>,
}

impl Ticket {
    pub(in crate::chain) fn is_tgt(&self) -> bool {
        self.spn.to_lowercase().starts_with("krbtgt/")
    }

    /// Whether the account that has the SPN is trusted for unconstrained delegation.
    pub(in crate::chain) fn is_ok_as_delegate(&self) -> Option<bool> {
        self.flags.map(|flags| flags & OK_AS_DELEGATE != 0)
    }
}

impl TicketCache {
    /// Whether the user's own TGT is forwardable; `None` if the listing does not show it.
    pub(in crate::chain) fn is_forwardable(&self) -> Option<bool> {
        let flags = self.tickets.iter().filter(|ticket| ticket.is_tgt()).filter_map(|ticket| ticket.flags);
        flags.filter(|flags| flags & FORWARDED == 0).map(|flags| flags & FORWARDABLE != 0).max()
    }
}

const LOGON_ID_MARK: &str = " 0:0x";
const REALM_MARK: &str = " @ ";
const MIT_PRINCIPAL_MARK: &str = "Default principal:";

/// Whether a text can be a listing at all. Every input is asked, and this is far cheaper than parsing its lines.
pub(super) fn has_marks(text: &str) -> bool {
    [LOGON_ID_MARK, REALM_MARK, MIT_PRINCIPAL_MARK].iter().any(|mark| text.contains(mark))
}

/// Returns `None` for any other text.
pub(in crate::chain) fn parse<'a>(lines: impl Iterator<Item = &'a str>) -> Option<TicketCache> {
    let (mut cache, mut principal) = (TicketCache::default(), None);
    let (mut has_logon_id, mut is_empty) = (false, false);
    for line in lines.map(str::trim) {
        has_logon_id |= line.contains(LOGON_ID_MARK);
        is_empty |= has_logon_id && line.ends_with(": (0)");
        if let Some(name) = line.strip_prefix(MIT_PRINCIPAL_MARK) {
            (cache.is_mit, principal) = (true, Some(name.trim()));
        } else if let Some(client) = principal {
            read_mit_line(line, client, &mut cache.tickets);
        } else {
            read_windows_line(line, &mut cache.tickets);
        }
    }
    cache.tickets.retain(|ticket| !ticket.spn.is_empty());
    (is_empty || !cache.tickets.is_empty()).then_some(cache)
}

fn read_windows_line(line: &str, tickets: &mut Vec<Ticket>) {
    let principal = line.split_once(':').and_then(|(_, value)| value.rsplit_once(REALM_MARK));
    let number = line.strip_prefix('#').and_then(|rest| rest.split_once('>')).map(|(number, _)| number);
    match (principal, tickets.last_mut()) {
        (Some((name, realm)), _) if number.is_some_and(|number| number.parse::<u32>().is_ok()) => {
            let client = format!("{}@{}", name.trim(), realm.trim().to_lowercase());
            tickets.push(Ticket { client, ..Ticket::default() });
        }
        (Some((spn, realm)), Some(ticket)) if ticket.spn.is_empty() => {
            (ticket.spn, ticket.realm) = (spn.trim().to_owned(), realm.trim().to_lowercase());
        }
        // The flags of the ticket come before those of the cache.
        (None, Some(ticket)) if ticket.flags.is_none() => {
            let digits = line.split_once(" ->").and_then(|(before, _)| before.rsplit_once("0x"));
            let digits = digits.map(|(_, digits)| digits.trim()).filter(|digits| digits.len() > 4);
            ticket.flags = digits.and_then(|digits| u32::from_str_radix(digits, 16).ok());
        }
        _ => {}
    }
}

fn read_mit_line(line: &str, client: &str, tickets: &mut Vec<Ticket>) {
    if let (Some((_, rest)), Some(ticket)) = (line.split_once("Flags: "), tickets.last_mut()) {
        let letters = rest.split(',').next().unwrap_or(rest);
        let bits = [('F', FORWARDABLE), ('f', FORWARDED), ('O', OK_AS_DELEGATE)];
        ticket.flags =
            Some(bits.iter().filter(|(letter, _)| letters.contains(*letter)).map(|(_, bit)| bit).sum());
    } else if let Some((spn, realm)) =
        line.rsplit(' ').next().and_then(|principal| principal.rsplit_once('@'))
        && line.starts_with(|first: char| first.is_ascii_digit())
    {
        tickets.push(Ticket {
            client: client.to_lowercase(),
            spn: spn.to_owned(),
            realm: realm.to_lowercase(),
            flags: None,
        });
    }
}
