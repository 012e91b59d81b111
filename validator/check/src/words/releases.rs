//! Parses Windows Server and SQL Server releases from product names and version numbers.

use callboard_sim::model::version::{SSIS_RELEASE_NAMES, SqlVersion, WindowsVersion};

/// Version and build of each release of Windows Server, as `ver` shows them.
const WINDOWS_BUILDS: [(WindowsVersion, &str, &[&str]); 8] = [
    (WindowsVersion::Ws2008, "6.0", &["6001", "6002", "6003"]),
    (WindowsVersion::Ws2008R2, "6.1", &["7600", "7601"]),
    (WindowsVersion::Ws2012, "6.2", &["9200"]),
    (WindowsVersion::Ws2012R2, "6.3", &["9600"]),
    (WindowsVersion::Ws2016, "10.0.14393", &["14393"]),
    (WindowsVersion::Ws2019, "10.0.17763", &["17763"]),
    (WindowsVersion::Ws2022, "10.0.20348", &["20348"]),
    (WindowsVersion::Ws2025, "10.0.26100", &["26100"]),
];

/// Parses a Windows Server release from `2012R2`, `Microsoft Windows Server 2012 R2 Standard` or
/// `10.0.17763`.
pub fn parse_windows_release(written: &str) -> Option<WindowsVersion> {
    let release = first_version_number(written, "sql")?;
    let by_build = WINDOWS_BUILDS.iter().find(|(_, version, builds)| {
        format!("{release}.").starts_with(&format!("{version}.")) || builds.contains(&release.as_str())
    });
    WindowsVersion::named(&release).or(by_build.map(|(windows, ..)| *windows))
}

/// Parses a SQL Server release from `SQL Server 2016 SP2`, `13.0.5026.0` or the result of `SELECT @@VERSION`.
pub fn parse_sql_release(written: &str) -> Option<SqlVersion> {
    let release = first_version_number(written, "win")?;
    let (major, minor) = release.split_once('.').unwrap_or((&release, ""));
    if major == "10" && minor.starts_with('5') {
        return Some(SqlVersion::Sql2008R2);
    }
    let by_number = SSIS_RELEASE_NAMES
        .iter()
        .find(|row| row.number == major || row.number.strip_suffix('0') == Some(major));
    SqlVersion::named(&release).or(by_number.map(|row| row.version))
}

/// Extracts the first version number from a product name, with a suffix such as `R2`. Returns `None` if the
/// text names `other_product` before that number.
fn first_version_number(written: &str, other_product: &str) -> Option<String> {
    let text = written.to_lowercase();
    let (product, rest) = text.split_at(text.find(|c: char| c.is_ascii_digit())?);
    let (number, rest) =
        rest.split_at(rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len()));
    // What follows in parentheses or on further lines may be about the operating system.
    let words = rest.split(['(', '\n']).next().unwrap_or(rest).split(|c: char| !c.is_alphanumeric());
    let revision = words.filter_map(|word| word.strip_prefix('r')?.parse::<u8>().ok()).next();
    let revision = revision.map_or(String::new(), |revision| format!(" R{revision}"));
    (!product.contains(other_product)).then(|| format!("{number}{revision}"))
}
