//! Names of nodes, roles, resources, packages and instances.

/// The instance of SQL Server that has no name of its own.
pub const DEFAULT_INSTANCE: &str = "MSSQLSERVER";

/// A name as it is compared, for tables of names. A no-break space, as web pages and chats have it, is a blank.
pub fn folded(name: &str) -> String {
    match name.is_ascii() {
        true => name.trim().to_ascii_lowercase(),
        false => name.trim().to_lowercase().replace(is_unusual_blank, " "),
    }
}

/// Windows compares names of nodes, groups and resources without regard to case.
pub fn same_name(a: &str, b: &str) -> bool {
    match a.is_ascii() && b.is_ascii() {
        true => a.trim().eq_ignore_ascii_case(b.trim()),
        false => folded(a) == folded(b),
    }
}

/// Whether a character looks like a blank and is another one.
pub fn is_unusual_blank(character: char) -> bool {
    character.is_whitespace() && !character.is_ascii()
}

/// Whether a character takes no room, or reorders the text around it.
pub fn is_invisible(character: char) -> bool {
    matches!(character,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{e0000}'..='\u{e007f}')
}

/// What follows `start`, whatever its letter case.
pub fn after<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    let (first, rest) = text.split_at_checked(start.len())?;
    first.eq_ignore_ascii_case(start).then_some(rest)
}

/// A package, also by the name of its file.
pub fn package(written: &str) -> &str {
    match written.trim().rsplit_once('.') {
        Some((name, ending)) if ending.eq_ignore_ascii_case("dtsx") => name,
        _ => written.trim(),
    }
}

/// An instance of SQL Server, also with its server in front or by the name of its service.
pub fn instance(written: &str) -> &str {
    let name = written.rsplit('\\').next().unwrap_or(written).trim();
    let name = after(name, "MSSQL$").unwrap_or(name);
    // Setup refuses `Default` as the name of an instance.
    let is_default = ["", "default", "(default)"].iter().any(|word| same_name(word, name));
    if is_default { DEFAULT_INSTANCE } else { name }
}

/// A computer, also as `\\N1` or `n1.contoso.com`. An address stays whole.
pub fn computer(written: &str) -> &str {
    let name = written.trim().trim_start_matches('\\');
    let is_dns_name = name.parse::<std::net::IpAddr>().is_err()
        && name.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c));
    name.split('.').next().filter(|host| is_dns_name && !host.is_empty()).unwrap_or(name)
}

/// A path without the quotes that "Copy as path" puts around it.
pub fn path(written: &str) -> &str {
    written.trim().strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(written)
}

/// The name behind `role:`, which tells a role from the resource of the same name.
pub fn of_role(written: &str) -> Option<&str> {
    after(written.trim_start(), "role:").or_else(|| after(written.trim_start(), "group:"))
}

/// The name behind `resource:`.
pub fn of_resource(written: &str) -> Option<&str> {
    after(written.trim_start(), "resource:")
}

/// Whether what is written means the role of this name.
pub fn means_role(written: &str, role: &str) -> bool {
    same_name(written, role) || of_role(written).is_some_and(|name| same_name(name, role))
}

/// Whether what is written means the resource of this name.
pub fn means_resource(written: &str, resource: &str) -> bool {
    same_name(written, resource) || of_resource(written).is_some_and(|name| same_name(name, resource))
}
