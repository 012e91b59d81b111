//! Normalizes and compares the names of nodes, roles, resources, packages and instances.

use callboard_sim::model::spelling;

/// The name of the default (unnamed) SQL Server instance.
pub const DEFAULT_INSTANCE: &str = "MSSQLSERVER";

/// Normalizes a name for comparison: trims it, lowercases it, and turns no-break spaces into spaces.
pub fn folded(name: &str) -> String {
    spelling::folded(name)
}

/// Returns the names that SQL Server gives the master and msdb of a contained group.
pub fn contained_database_names(group: &str) -> [String; 2] {
    ["master", "msdb"].map(|name| format!("{group}_{name}"))
}

/// Whether two names are equal, ignoring case (as Windows does) and surrounding whitespace.
pub fn same_name(a: &str, b: &str) -> bool {
    spelling::same_name(a, b)
}

/// Whether a character is non-ASCII whitespace, such as a no-break space.
pub fn is_unusual_blank(character: char) -> bool {
    spelling::is_unusual_blank(character)
}

/// Whether a character has zero width or changes the text direction.
pub fn is_invisible(character: char) -> bool {
    matches!(character,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{e0000}'..='\u{e007f}')
}

/// Strips the prefix `start`, ignoring ASCII case. Returns `None` if the text does not begin with it.
pub fn strip_prefix_ignore_case<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    spelling::strip_prefix_ignore_case(text, start)
}

/// Returns the name of an SSIS package without the extension `.dtsx`.
pub(crate) fn strip_dtsx_extension(written: &str) -> &str {
    match written.trim().rsplit_once('.') {
        Some((name, ending)) if ending.eq_ignore_ascii_case("dtsx") => name,
        _ => written.trim(),
    }
}

/// Extracts the SQL Server instance name from `INSTANCE`, `SERVER\INSTANCE` or `MSSQL$INSTANCE`.
pub fn parse_instance_name(written: &str) -> &str {
    let name = written.rsplit('\\').next().unwrap_or(written).trim();
    let name = strip_prefix_ignore_case(name, "MSSQL$").unwrap_or(name);
    // Setup refuses `Default` as the name of an instance.
    let is_default = ["", "default", "(default)"].iter().any(|word| same_name(word, name));
    if is_default { DEFAULT_INSTANCE } else { name }
}

/// Extracts the short computer name from `\\N1` or `n1.contoso.com`. An IP address is returned unchanged.
pub fn short_computer_name(written: &str) -> &str {
    let name = written.trim().trim_start_matches('\\');
    let is_dns_name = name.parse::<std::net::IpAddr>().is_err()
        && name.chars().all(|c| c.is_alphanumeric() || "-_.".contains(c));
    name.split('.').next().filter(|host| is_dns_name && !host.is_empty()).unwrap_or(name)
}

/// Whether two short names mean one computer. NetBIOS keeps only the first 15 characters of a longer name.
pub fn same_computer(a: &str, b: &str) -> bool {
    const NETBIOS_LENGTH: usize = 15;
    let is_cut_from =
        |short: &str, long: &str| long.get(..NETBIOS_LENGTH).is_some_and(|start| same_name(start, short));
    same_name(a, b) || is_cut_from(a, b) || is_cut_from(b, a)
}

/// Returns the short name of the host, and the port, of an endpoint such as `TCP://n1.contoso.com:5022`.
pub fn split_endpoint_url(url: &str) -> Option<(&str, u16)> {
    let (host, port) = url.split_once("://")?.1.rsplit_once(':')?;
    Some((short_computer_name(host), port.trim().parse().ok()?))
}

/// Removes the quotes that "Copy as path" puts around a path.
pub fn strip_path_quotes(written: &str) -> &str {
    written.trim().strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(written)
}

/// Strips the prefix `role:` or `group:`, which distinguishes a role from a resource of the same name.
pub(crate) fn strip_role_prefix(written: &str) -> Option<&str> {
    strip_prefix_ignore_case(written.trim_start(), "role:")
        .or_else(|| strip_prefix_ignore_case(written.trim_start(), "group:"))
}

/// Strips the prefix `resource:`, which distinguishes a resource from a role of the same name.
pub(crate) fn strip_resource_prefix(written: &str) -> Option<&str> {
    strip_prefix_ignore_case(written.trim_start(), "resource:")
}

/// Whether `written` refers to the role named `role`, with or without the prefix `role:`.
pub fn refers_to_role(written: &str, role: &str) -> bool {
    same_name(written, role) || strip_role_prefix(written).is_some_and(|name| same_name(name, role))
}

/// Whether `written` refers to the resource named `resource`, with or without the prefix `resource:`.
pub fn refers_to_resource(written: &str, resource: &str) -> bool {
    same_name(written, resource)
        || strip_resource_prefix(written).is_some_and(|name| same_name(name, resource))
}
