//! Writes the names in the commands of a fix. A guessed name is a variable, for which the first steps ask.

use callboard_diagnosis::chains::guesses::{AccountUse, Guess, GuessKind, service_assumed_to_use};
use callboard_sim::delegation::spn::SpnParts;
use callboard_sim::delegation::trust::logon_name;
use callboard_sim::model::call::short_host_name;
use callboard_text::phrases::quoted_name;
use callboard_text::powershell::string_literal_for_console as literal;

use super::cmdlets::{account_argument, account_cmdlet, account_noun, server_option};
use super::fixes::CallChainWithFix;
use super::wording::format_account;

/// The forms in which commands name one account.
pub(super) struct AccountArguments {
    /// The value of `-Identity`, followed by `-Server`.
    pub(super) identity: String,
    /// As `setspn` takes it.
    pub(super) qualified: String,
    /// The right "Allowed to authenticate", as `dsacls` takes it.
    pub(super) grant: String,
    pub(super) get: String,
    pub(super) set: String,
}

const AUTHENTICATION_RIGHT: &str = ":CA;Allowed to Authenticate";

impl CallChainWithFix<'_> {
    /// Returns the clause and the command that ask for a guessed name.
    pub(super) fn ask_for(self, guess: &Guess) -> (String, String) {
        let service = quoted_name(&guess.service);
        let account = format_account(self.call_route, &guess.name);
        let (clause, prompt) = match guess.kind {
            GuessKind::AssumedAccount => (
                format!(
                    "check that {service} runs as {account}; if not, set `account` in your file and run hop again"
                ),
                "Account, without its domain",
            ),
            GuessKind::NewAccount => (
                format!("create an account for {service}; these steps call it {account}"),
                "New account, without its domain",
            ),
            GuessKind::NewAlias => (
                format!("choose a new host name for {service}; these steps call it {}", guess.name),
                "New host name, without its domain",
            ),
        };
        (clause, format!("{} = Read-Host -Prompt '{prompt}'", self.variable(guess)))
    }

    fn variable(self, guess: &Guess) -> String {
        let stem = |one: &Guess| if one.kind == GuessKind::NewAlias { "$hostName" } else { "$account" };
        let earlier = self.guesses.iter().take_while(|one| one.name != guess.name);
        match earlier.filter(|one| stem(one) == stem(guess)).count() {
            0 => stem(guess).to_owned(),
            count => format!("{}{}", stem(guess), count + 1),
        }
    }

    pub(super) fn account_arguments(self, name: &str, usage: AccountUse<'_>) -> AccountArguments {
        let route = self.call_route;
        let server = server_option(route, name);
        let qualified = account_argument(route, name);
        let guess =
            self.guesses.iter().filter(|one| one.name.eq_ignore_ascii_case(name)).find(|one| {
                match one.kind {
                    GuessKind::AssumedAccount => {
                        service_assumed_to_use(route, self.role_placement, name, usage).is_some()
                    }
                    GuessKind::NewAccount => true,
                    GuessKind::NewAlias => false,
                }
            });
        let (noun, _) = account_noun(route, name);
        let Some(variable) = guess.map(|guess| self.variable(guess)) else {
            return AccountArguments {
                identity: format!("{}{server}", literal(logon_name(name))),
                grant: literal(&format!("{qualified}{AUTHENTICATION_RIGHT}")),
                qualified: literal(&qualified),
                get: account_cmdlet(route, "Get", name),
                set: account_cmdlet(route, "Set", name),
            };
        };
        let domain = qualified.strip_suffix(logon_name(name)).unwrap_or_default();
        let identity = format!("{variable}{server}");
        AccountArguments {
            qualified: concatenate(domain, &variable, ""),
            grant: concatenate(domain, &variable, AUTHENTICATION_RIGHT),
            get: format!("Get-AD{noun} -Identity {identity}"),
            set: format!("Set-AD{noun} -Identity {identity}"),
            identity,
        }
    }

    pub(super) fn spn_argument(self, spn: &str) -> String {
        let Some(parts) = SpnParts::parse(spn) else { return literal(spn) };
        let (class, rest) = spn.split_at(parts.class.len() + 1);
        self.with_alias(class, parts.short_host(), rest)
    }

    pub(super) fn host_argument(self, host: &str) -> String {
        self.with_alias("", short_host_name(host), host)
    }

    /// `rest` begins with the short host name.
    fn with_alias(self, before: &str, short: &str, rest: &str) -> String {
        let alias = self.guesses.iter().find(|one| one.kind == GuessKind::NewAlias && one.name == short);
        match alias.zip(rest.strip_prefix(short)) {
            Some((alias, after)) => concatenate(before, &self.variable(alias), after),
            None => literal(&format!("{before}{rest}")),
        }
    }
}

fn concatenate(before: &str, variable: &str, after: &str) -> String {
    let quoted = |text: &str| (!text.is_empty()).then(|| literal(text));
    let parts = [quoted(before), Some(variable.to_owned()), quoted(after)];
    format!("({})", Vec::from_iter(parts.into_iter().flatten()).join(" + "))
}
