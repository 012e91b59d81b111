//! Reads the checks of single security settings.

use callboard_check::document::keys::Key;
use callboard_sim::delegation::encryption::EncTypes;

use super::domain::audit_state;
use super::{Readings, Run};
use crate::chain::measurement::Reading;

pub(super) fn security_log(run: &Run<'_>) -> Readings {
    Some(vec![audit_state(run.number()?)])
}

pub(super) fn ntlm(run: &Run<'_>) -> Readings {
    let policy = if run.number()? == 0 { "allowed" } else { "blocked" };
    Some(vec![Reading::Setting(Key::Ntlm, policy.into())])
}

pub(super) fn default_ciphers(run: &Run<'_>) -> Readings {
    Some(vec![Reading::Setting(Key::DefaultEncTypes, i64::from(run.number()?).into())])
}

pub(super) fn controller_ciphers(run: &Run<'_>) -> Readings {
    let bits = Some(run.number()?).filter(|bits| *bits != 0).unwrap_or(EncTypes::AES_AND_RC4.bits());
    Some(vec![Reading::Setting(Key::KdcEncTypes, i64::from(bits).into())])
}

pub(super) fn ciphers(run: &Run<'_>) -> Readings {
    let bits = run.values("SupportedEncryptionTypes")?.first().map_or(Some(0), |bits| bits.parse().ok())?;
    Some(vec![Reading::Ciphers(bits)])
}

pub(super) fn credential_guard(run: &Run<'_>) -> Readings {
    Some(vec![Reading::Setting(Key::CredentialGuard, run.is_true()?.into())])
}

/// Only Windows has Credential Guard.
pub(super) fn other_system(run: &Run<'_>) -> Readings {
    run.mentions(&["linux", "darwin"]).then(|| vec![Reading::Setting(Key::CredentialGuard, false.into())])
}
