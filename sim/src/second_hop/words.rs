//! Describes the result of a simulated credential path in keywords and sentences.

use super::cited::Cited;
use super::follow::{CredentialPath, CredentialPathKind};
use crate::delegation::played::{HopTrace, IdentityAtTarget};
use crate::delegation::refusal::{KrbError, Refusal};

/// The keyword for a connection that the KDC allows.
pub const ALLOWED: &str = "allowed";
/// The keyword for a connection that the KDC refuses, or whose ticket a service cannot decrypt.
pub const REFUSED: &str = "refused";
/// The keyword for a request that never involves the KDC.
pub const NOT_ASKED: &str = "not-asked";

const KDC_NOT_NEEDED: &str = "not needed, because both services run on one node";

/// Returns the keyword for the KDC's answer: `allowed`, `not-asked`, the name of a Kerberos error, or
/// `refused` for any other error.
pub(crate) fn kdc_word(path: Option<&CredentialPath>) -> &'static str {
    let is_asked =
        |path: &&CredentialPath| path.kind != CredentialPathKind::OneMachine || !path.reaches_package_store();
    let Some(path) = path.filter(is_asked) else { return NOT_ASKED };
    match path.played.failed_step() {
        None => ALLOWED,
        Some(step) => step.refusal().and_then(Refusal::krb_error).map_or(REFUSED, KrbError::name),
    }
}

/// Describes in one sentence how the KDC would answer.
pub fn describe_kdc_result(path: &CredentialPath) -> Cited {
    match path.kind {
        CredentialPathKind::OneMachine if path.reaches_package_store() => {
            Cited::new(KDC_NOT_NEEDED, &["delegation:D-01"])
        }
        _ => describe_hop_result(&path.played),
    }
}

/// Describes the KDC's answer briefly, for the timeline of a run: a refusal has neither the name of the
/// protocol step nor the ids of its sources.
pub(crate) fn summarize_kdc_result(path: &CredentialPath) -> String {
    match path.played.failed_step().and_then(|step| step.refusal()) {
        Some(refusal) => format!("Kerberos would refuse it too ({refusal})"),
        None if path.kind == CredentialPathKind::OneMachine => format!("KDC: {KDC_NOT_NEEDED}"),
        None => format!("KDC: {}", describe_hop_result(&path.played).plain()),
    }
}

/// Describes in one sentence how a simulated hop ended.
fn describe_hop_result(trace: &HopTrace) -> Cited {
    if let Some(step) = trace.failed_step() {
        let why = step.refusal().map_or_default(ToString::to_string);
        return Cited::new(format!("refused at {}: {why}", step.kind.name()), &step.rules);
    }
    let mechanism_name = trace.mechanism.map_or("the user's own credentials", |mechanism| mechanism.name());
    let text = match &trace.arrival {
        IdentityAtTarget::As(account) => format!("allowed by {mechanism_name}: the server sees `{account}`"),
        IdentityAtTarget::TicketToItself | IdentityAtTarget::Anonymous | IdentityAtTarget::Never => {
            format!("allowed by {mechanism_name}")
        }
    };
    Cited::new(text, &[])
}

/// Explains to users why a connection to a package store works although the SSIS service can't delegate: both
/// are on one computer. Returns `None` for any other connection.
pub fn explain_local_connection(path: &CredentialPath) -> Option<Cited> {
    if path.kind != CredentialPathKind::OneMachine || !path.reaches_package_store() {
        return None;
    }
    let caveat = Cited::new(
        "derived: works only while both services run on this node",
        &["delegation:D-01", "delegation:D-02"],
    );
    Some(match &path.over_the_name {
        Some(over) => caveat
            .then("; Kerberos to the network name would need delegation, ")
            .then(describe_hop_result(over))
            .then(Cited::new("", &["delegation:D-03"])),
        None => caveat,
    })
}
