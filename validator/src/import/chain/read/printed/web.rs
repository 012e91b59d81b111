//! Reads the checks of web servers and browsers.

use callboard_sim::model::logon_check::CheckKind;

use super::{Readings, Run};
use crate::document::keys::Key;
use crate::import::chain::facts::protocols;
use crate::import::chain::measurement::Reading;

/// Returns the lines of `Select-String` as one text in lower case, without the blanks at which a console wraps.
fn markup(run: &Run<'_>) -> Option<String> {
    Some(run.result()?.concat().to_lowercase().replace(' ', "").replace('\'', "\""))
}

/// The first element has the server's defaults. The output does not name the sites, so those that use Windows
/// authentication must agree.
pub(super) fn iis(run: &Run<'_>) -> Readings {
    let text = markup(run)?;
    let elements: Vec<&str> = text.split("<windowsauthentication").skip(1).collect();
    let defaults = *elements.first()?;
    let switch = |element: &str, name: &str| {
        let value = |element: &str| {
            element
                .split('>')
                .next()?
                .split_once(&format!("{name}=\""))?
                .1
                .split('"')
                .next()?
                .parse::<bool>()
                .ok()
        };
        value(element).or_else(|| value(defaults))
    };
    let settings = |element: &str| {
        let has = |provider: &str| {
            let added = format!("<addvalue=\"{provider}\"");
            let is_removed =
                element.contains("<clear") || element.contains(&format!("<removevalue=\"{provider}\""));
            element.contains(&added) || defaults.contains(&added) && !is_removed
        };
        let accepted = protocols(has("negotiate"), has("negotiate:kerberos"), has("ntlm"));
        (
            accepted,
            switch(element, "usekernelmode") != Some(false),
            switch(element, "useapppoolcredentials") == Some(true),
        )
    };
    let mut sites: Vec<_> =
        elements.iter().copied().filter(|one| switch(one, "enabled") == Some(true)).map(settings).collect();
    sites.dedup();
    let mut readings = vec![Reading::of(CheckKind::WindowsAuthentication, !sites.is_empty())];
    match sites[..] {
        [] => {}
        [(accepted, kernel_mode, pool_credentials)] => {
            readings.extend(
                (accepted != "none").then(|| Reading::Setting(Key::AcceptedAuthentication, accepted.into())),
            );
            readings.push(Reading::Setting(Key::UseKernelMode, kernel_mode.into()));
            readings.push(Reading::Setting(Key::UseAppPoolCredentials, pool_credentials.into()));
        }
        _ => return None,
    }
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
    let text = markup(run)?.replace("<!--<identityimpersonate", "");
    if !text.contains("impersonate=\"true\"") {
        return Some(vec![Reading::of(CheckKind::Impersonation, false)]);
    }
    let is_unanimous = !text.contains("impersonate=\"false\"") && !text.contains("username=");
    is_unanimous.then(|| {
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
