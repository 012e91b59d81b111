//! Recognizes a logon error by its most specific part, because many come wrapped in the words of another.
//!
//! The phrases are parts of the messages of Windows, SQL Server and MIT Kerberos, (c) their authors.

use callboard_sim::call_chain::{ReportedError, Symptom};
use callboard_sim::model::service_type::ServiceType::{self, *};

const ANY: &[ServiceType] = &[];
const SQL: &[ServiceType] = &[SqlServer, SsisCatalog];
const WEB: &[ServiceType] = &[Iis, AspNetCore, ReportServer, ReverseProxy];

/// The reasons of a failed login that are about the login. Others, such as an upgrade, are about the server.
const LOGIN_REASONS: [&str; 5] =
    ["could not find a login", "server access validation", "password", "disabled", "sql authentication"];

/// The first row with a phrase that the message has decides. `+` joins phrases that must all be there.
#[rustfmt::skip]
const PHRASES: &[(Symptom, &[ServiceType], &[&str])] = &[
    (Symptom::Certificate, SQL, &["ssl provider+principal name", "ssl provider+certificate", "ssl-+zielprinzipalname"]),
    (Symptom::Certificate, ANY, &["cn name does not match", "0x800b010f", "remotecertificatenamemismatch"]),
    (Symptom::EncryptionType, ANY, &["encryption type+not supported", "no support for encryption type", "kdc_err_etype_nosupp",
        "kdc_err_etype_notsupp", "0x80090342", "did not have a suitable key"]),
    (Symptom::NoTgt, ANY, &["no kerberos credentials available", "no credentials cache", "ticket expired", "krb_ap_err_tkt_expired",
        "failed to find any kerberos tgt", "client+not found in kerberos database+initial credentials"]),
    (Symptom::UnknownSpn, ANY, &["server+not found in kerberos database"]),
    (Symptom::ClockSkew, ANY, &["clock skew", "krb_ap_err_skew", "0x80090324", "time and/or date difference"]),
    (Symptom::NoController, ANY, &["0x80090311", "0x80090304", "no authority could be contacted", "cannot contact any kdc",
        "no logon servers", "cannot contact a domain controller"]),
    (Symptom::WrongKey, &[WinRm], &["winrm+0x80090322", "remote server+0x80090322"]),
    (Symptom::WrongKey, SQL, &["krb_ap_err_modified+mssqlsvc/"]),
    (Symptom::WrongKey, &[FileShare], &["krb_ap_err_modified+cifs/", "target account name is incorrect"]),
    (Symptom::WrongKey, &[Iis, AspNetCore, ReportServer, WinRm], &["krb_ap_err_modified+http/"]),
    (Symptom::WrongKey, ANY, &["krb_ap_err_modified", "message stream modified"]),
    (Symptom::SspiContext, SQL, &["sspi context", "sspi-kontext", "contexte sspi", "contexto sspi", "contesto sspi",
        "cannot authenticate using kerberos"]),
    (Symptom::WrongKey, SQL, &["login failed for user '(null)'"]),
    (Symptom::WrongKey, ANY, &["target principal name is incorrect", "0x80090322"]),
    (Symptom::Anonymous, SQL, &["login failed+anonymous logon", "18456+anonym", "anonymous-anmeldung"]),
    (Symptom::Anonymous, ANY, &["anonymous logon"]),
    (Symptom::NoController, SQL, &["login failed for user ''."]),
    (Symptom::UntrustedDomain, SQL, &["untrusted domain", "18452", "17806", "sspi handshake failed", "trusted sql server connection",
        "0x8009030c", "nicht vertrauenswürdigen domäne"]),
    (Symptom::Anonymous, &[WinRm], &["0x8009030e", "logon session does not exist"]),
    (Symptom::Anonymous, &[Ldap], &["an operations error occurred", "active directory web services"]),
    (Symptom::Anonymous, &[AnalysisServices], &["forcibly closed"]),
    (Symptom::ProxyWithoutTicket, ANY, &["incorrect kerberos constrained delegation"]),
    (Symptom::Anonymous, ANY, &["kdc_err_badoption"]),
    (Symptom::CredSspPolicy, &[WinRm], &["0x803381a4", "policy does not allow the delegation"]),
    (Symptom::AuthenticationFirewall, ANY, &["authentication firewall", "0xc0000413"]),
    (Symptom::PackageNeedsWindowsLogin, &[SsisCatalog], &["27123", "cannot be started by an account that uses sql server"]),
    (Symptom::ShareNotFound, &[FileShare], &["network name cannot be found"]),
    (Symptom::LoginFailed, SQL, &["login failed for user+$'"]),
    (Symptom::Forbidden, SQL, &["cannot open database", "failed to open the explicitly specified database", "is not able to access the database"]),
    (Symptom::LoginFailed, SQL, &["login failed for", "18456", "fehler bei der anmeldung für den benutzer"]),
    (Symptom::Forbidden, WEB, &["401.3"]),
    (Symptom::Unauthorized, WEB, &["401"]),
    (Symptom::AccessDenied, &[WinRm], &["connecting to remote server+access is denied"]),
    (Symptom::AccessDenied, &[FileShare], &["cannot bulk load+code 5", "4861+code 5", "access to the path+denied", "system error 5"]),
    (Symptom::AccessDenied, &[FileShare, WinRm, Ldap, AnalysisServices, Other], &["access is denied", "access denied", "0x80070005",
        "zugriff verweigert"]),
    (Symptom::UsesNtlm, SQL, &["auth_scheme+ntlm", "tcp ntlm"]),
    (Symptom::UsesNtlm, ANY, &["authentication package: ntlm", "uses ntlm", "kdc_err_s_principal_unknown"]),
];

/// Reads what a message says about a logon. For any other text, the symptom is [`Symptom::Unknown`].
pub(crate) fn recognize(message: &str) -> ReportedError {
    // Consoles wrap a message, editors curl its quotes, and JSON doubles its backslashes.
    let words: Vec<&str> = message.split_whitespace().collect();
    let written = words.join(" ").replace(['‘', '’', '"', '“', '”', '„'], "'").replace(r"\\", r"\");
    let text = written.to_ascii_lowercase();
    let has = |phrases: &&str| phrases.split('+').all(|phrase| has_phrase(&text, phrase));
    let (symptom, targets) = match PHRASES.iter().find(|(.., phrases)| phrases.iter().any(has)) {
        Some((Symptom::LoginFailed, ..)) if text.contains("reason:") && !LOGIN_REASONS.iter().any(has) => {
            (Symptom::Unknown, SQL)
        }
        Some((symptom, targets, _)) => (*symptom, *targets),
        None if text == "ntlm" => (Symptom::UsesNtlm, ANY),
        None => (Symptom::Unknown, ANY),
    };
    let after = |start: &str, end: char| written[text.find(start)? + start.len()..].split(end).next();
    let account = match symptom {
        Symptom::WrongKey => after("from the server ", ' '),
        _ => ["user '", "benutzer '", "utilisateur '", "usuario '"]
            .iter()
            .find_map(|start| after(start, '\''))
            .or_else(|| after("for user ", ' ')),
    };
    let account = account.map(|name| name.trim_end_matches('.').to_owned()).filter(|name| !name.is_empty());
    ReportedError { symptom, targets, account, is_over_tcp: has_phrase(&text, "tcp") }
}

/// Whether a text has a phrase. A number counts only by itself, not in a name, a time or a longer number.
fn has_phrase(text: &str, phrase: &str) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    text.match_indices(phrase).any(|(at, _)| {
        let continues_word =
            phrase.starts_with(is_digit) && text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '.');
        let is_continued =
            phrase.ends_with(is_digit) && text[at + phrase.len()..].starts_with(char::is_alphanumeric);
        !continues_word && !is_continued
    })
}
