//! The error messages and log entries that a refused double hop produces.

use super::played::{HopTrace, IdentityAtTarget};
use super::refusal::{ErrorCode, KrbError};
use super::step::{HopStep, StepKind};

/// An error message or log entry that a failed connection produces.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message {
    /// The program or log that shows the message.
    pub at: &'static str,
    /// The text as Windows or SQL Server prints it.
    pub text: String,
    /// The ids of the documented delegation rules that explain the error message.
    pub(crate) rules: &'static [&'static str],
}

const SSMS_DISPLAY_NAME: &str = "Management Studio";
const SSIS_NODE_LOG_NAME: &str = "System log of the SSIS node";
const DOMAIN_CONTROLLER_LOG_NAME: &str = "System log of the domain controller";

/// Lists the messages of a failed double hop: the error that the user sees, then the log entries.
pub fn messages(trace: &HopTrace) -> Vec<Message> {
    messages_of_release(trace, None)
}

/// Lists the error messages of a failed double hop, in the wording of the SQL Server release of the given
/// year.
pub fn messages_of_release(trace: &HopTrace, release: Option<u16>) -> Vec<Message> {
    let Some(step) = trace.failed_step() else { return Vec::new() };
    let Some(refusal) = step.refusal() else { return Vec::new() };
    let mut messages = Vec::new();
    messages.extend(user_visible_error(trace, step.kind, refusal.error, release));
    if step.kind == StepKind::S4u2Proxy && refusal.krb_error() == Some(KrbError::KDC_ERR_BADOPTION) {
        let status = refusal.ntstatus;
        let extended =
            status.map(|status| format!(", extended error 0x{:08x} ({})", status.code(), status.name()));
        let text = format!(
            "Security-Kerberos event 3 (only with Kerberos logging on): KDC_ERR_BADOPTION (0xd){}",
            extended.unwrap_or_default()
        );
        messages.push(Message { at: SSIS_NODE_LOG_NAME, text, rules: refusal.rules });
    }
    if refusal.krb_error() == Some(KrbError::KRB_AP_ERR_MODIFIED) {
        let text = "Security-Kerberos event 4: KRB_AP_ERR_MODIFIED".to_owned();
        messages.push(Message { at: SSIS_NODE_LOG_NAME, text, rules: &["delegation:D-32"] });
    }
    if refusal.rules.contains(&"delegation:D-33") {
        let text = "Kerberos-Key-Distribution-Center event 11".to_owned();
        messages.push(Message { at: DOMAIN_CONTROLLER_LOG_NAME, text, rules: &["delegation:D-33"] });
    }
    messages
}

/// Returns the error that a user without DCOM access sees (`delegation:D-54`).
pub fn access_denied() -> Message {
    let text = "Connecting to the Integration Services service on the computer failed with the following error: \"Access is denied.\"";
    Message { at: SSMS_DISPLAY_NAME, text: text.to_owned(), rules: &["delegation:D-54"] }
}

/// Returns the error that a user sees when the server does not respond.
pub fn server_unavailable() -> Message {
    let text = "The RPC server is unavailable. (0x800706BA)";
    Message { at: SSMS_DISPLAY_NAME, text: text.to_owned(), rules: &["ssis:M-5"] }
}

/// Returns the text of SQL Server error 18452, which changed in SQL Server 2017.
fn untrusted_domain_text(release: Option<u16>) -> String {
    let (kind, note) = match release {
        Some(release) if release < 2017 => ("Windows", ""),
        Some(_) => ("Integrated", ""),
        None => ("Integrated", " Before SQL Server 2017: \"Windows authentication\"."),
    };
    format!(
        "The login is from an untrusted domain and cannot be used with {kind} authentication. (18452){note}"
    )
}

fn user_visible_error(
    trace: &HopTrace,
    kind: StepKind,
    error: ErrorCode,
    release: Option<u16>,
) -> Option<Message> {
    let message = |text: &str, rules| Some(Message { at: SSMS_DISPLAY_NAME, text: text.to_owned(), rules });
    match (kind, error) {
        (StepKind::ClientDcom, _) => Some(access_denied()),
        (StepKind::FrontAccept | StepKind::BackAccept, _) => message(
            "Cannot generate SSPI context. / The target principal name is incorrect.",
            &["delegation:D-32"],
        ),
        (StepKind::BackLocal, ErrorCode::Sql(_)) => {
            message(&untrusted_domain_text(release), &["delegation:D-61"])
        }
        _ if trace.arrival == IdentityAtTarget::Anonymous => {
            let refusal = trace.step(StepKind::BackNtlm).and_then(HopStep::refusal);
            let text = match refusal.map(|refusal| refusal.error) {
                Some(ErrorCode::Sql(_)) => "Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'. (18456)",
                _ => "Access is denied.",
            };
            message(text, &["delegation:D-41"])
        }
        _ => None,
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn error_18452_has_the_text_of_its_release() {
        assert!(untrusted_domain_text(Some(2016)).ends_with("Windows authentication. (18452)"));
        assert!(untrusted_domain_text(Some(2017)).ends_with("Integrated authentication. (18452)"));
        assert!(untrusted_domain_text(None).contains("Before SQL Server 2017"));
    }
}
