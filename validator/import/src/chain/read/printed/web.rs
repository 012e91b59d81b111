//! Reads the checks of web servers and browsers.

use callboard_check::document::keys::Key;
use callboard_check::words::names::same_name;
use callboard_sim::model::logon_check::CheckKind;

use super::{Readings, Run, undecided};
use crate::chain::facts::prefers_ntlm;
use crate::chain::facts::protocols;
use crate::chain::measurement::Reading;

const NO_SITE: &str =
    "it shows the default of the server; enter the name of the site when the check asks for it";

/// Returns the lines of `Select-String` as one text in lower case, without the blanks at which a console wraps.
fn markup(run: &Run<'_>) -> Option<String> {
    Some(run.result()?.concat().to_lowercase().replace(' ', "").replace('\'', "\""))
}

/// Accepts the searches of configuration files that earlier releases printed.
pub(super) fn file_search(_: &Run<'_>) -> Readings {
    undecided(
        "a search of files does not show which value applies to the site; use the check with Get-WebConfiguration",
    )
}

/// Whether `Get-WebConfiguration` has read a site, and not the server.
fn shows_site(run: &Run<'_>) -> Option<bool> {
    let path = run.values("PSPath")?.pop()?.to_uppercase();
    let has_location = run.values("Location")?.iter().any(|site| !site.is_empty());
    Some(has_location || path.split_once("APPHOST/").is_some_and(|(_, site)| !site.is_empty()))
}

fn switch(run: &Run<'_>, name: &str) -> Option<bool> {
    run.values(name)?.concat().to_lowercase().parse().ok()
}

pub(super) fn iis(run: &Run<'_>) -> Readings {
    if !shows_site(run)? {
        return undecided(NO_SITE);
    }
    if !switch(run, "enabled")? {
        return Some(vec![Reading::of(CheckKind::WindowsAuthentication, false)]);
    }
    let mut readings = vec![
        Reading::of(CheckKind::WindowsAuthentication, true),
        Reading::Setting(Key::UseKernelMode, switch(run, "useKernelMode")?.into()),
        Reading::Setting(Key::UseAppPoolCredentials, switch(run, "useAppPoolCredentials")?.into()),
    ];
    let providers = run.values("providers")?.concat();
    let has = |wanted: &str| providers.split(['{', '}', ',', ' ']).any(|one| same_name(one, wanted));
    readings.extend(
        prefers_ntlm(providers.split(['{', '}', ',', ' ']))
            .then(|| Reading::of(CheckKind::ProviderOrder, false)),
    );
    let accepted = protocols(has("Negotiate"), has("Negotiate:Kerberos"), has("NTLM"));
    readings
        .extend((accepted != "none").then(|| Reading::Setting(Key::AcceptedAuthentication, accepted.into())));
    Some(readings)
}

pub(super) fn report_server(run: &Run<'_>) -> Readings {
    let text = markup(run)?.replace("<!--<", "");
    let has = |name: &str| text.contains(&format!("<rswindows{name}"));
    has("").then(|| {
        vec![Reading::Setting(
            Key::AcceptedAuthentication,
            protocols(has("negotiate"), has("kerberos"), has("ntlm")).into(),
        )]
    })
}

pub(super) fn impersonation(run: &Run<'_>) -> Readings {
    if !shows_site(run)? {
        return undecided(NO_SITE);
    }
    if !switch(run, "impersonate")? {
        return Some(vec![Reading::of(CheckKind::Impersonation, false)]);
    }
    let acts_as_caller = run.values("userName")?.concat().is_empty();
    acts_as_caller.then(|| {
        vec![Reading::of(CheckKind::Impersonation, true), Reading::Setting(Key::CallAs, "caller".into())]
    })
}

pub(super) fn delegation_allowlist(run: &Run<'_>) -> Readings {
    let lists = run.values("AuthNegotiateDelegateAllowlist")?.join(",");
    Some(vec![Reading::DelegationAllowlist(lists.split(',').map(|host| host.trim().to_owned()).collect())])
}

/// A trusted site can have a logon setting of its own.
pub(super) fn zone(run: &Run<'_>) -> Readings {
    let is_automatic = match run.result()? {
        ["Intranet" | "MyComputer"] => true,
        ["Internet" | "Untrusted"] => false,
        _ => return None,
    };
    Some(vec![Reading::Setting(Key::AutomaticLogon, is_automatic.into())])
}
