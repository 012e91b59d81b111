//! The default accounts of every recorded test case, as `tests/kdc-lab/README.md` lists them.

use callboard_sim::delegation::account::{Account, AccountKind, UserAccountControl};
use callboard_sim::delegation::directory::Directory;
use callboard_sim::delegation::encryption::EncTypes;

const ACCOUNT_NAMES: [&str; 12] = [
    "alice",
    "bob",
    "carol",
    "dave",
    "svc-ssis",
    "svc-sql",
    "svc-other",
    "NODE1$",
    "NODE2$",
    "SQLNODE1$",
    "SSISVIRT$",
    "SQLVIRT$",
];
const SENSITIVE_USERS: [&str; 2] = ["bob", "dave"];
const PROTECTED_USERS: [&str; 2] = ["carol", "dave"];

/// Returns the accounts that every test case starts with.
pub(super) fn default_directory() -> Directory {
    Directory { accounts: ACCOUNT_NAMES.into_iter().map(default_account).collect() }
}

fn default_account(name: &str) -> Account {
    let mut account = blank_account(name);
    account.enc_types = Some(EncTypes::AES);
    account.protected = PROTECTED_USERS.contains(&name);
    if SENSITIVE_USERS.contains(&name) {
        account.flags = account.flags.with(UserAccountControl::NOT_DELEGATED);
    }
    account
}

/// Creates an account without flags, SPNs or delegation rights. A name that ends in `$` makes it a computer.
pub(super) fn blank_account(name: &str) -> Account {
    let kind = if name.ends_with('$') { AccountKind::Computer } else { AccountKind::User };
    Account::new(name, kind)
}
