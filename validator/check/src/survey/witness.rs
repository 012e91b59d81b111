//! The computer that serves the share of a file share witness.

use super::paths::unc_host;
use super::server_names::split_server_name;

/// A part of the cluster that hosts a file share, so that the share fails with it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ShareServer {
    Node(usize),
    /// The file share is reached through the Network Name or IP Address resource with this index.
    ClientAccessPoint(usize),
    /// The file share is reached through the cluster's own name, for which the estate lists no Network Name
    /// resource.
    ClusterName,
    /// The node that accesses the share, whichever it is, as with `\\localhost\witness`.
    Localhost,
}

/// Returns the server of a UNC path: its address, or its name without the DNS suffix.
pub(crate) fn unc_server_name(path: &str) -> Option<String> {
    let path = path.trim();
    let long_form = path.get(..8).filter(|start| start.eq_ignore_ascii_case(r"\\?\UNC\"));
    let host = unc_host(&long_form.map_or(path.to_owned(), |start| format!(r"\\{}", &path[start.len()..])))?;
    // A UNC path cannot hold colons, so Windows spells an IPv6 address as a name.
    Some(match host.strip_suffix(".ipv6-literal.net") {
        Some(address) => address.replace('-', ":"),
        None => split_server_name(&host).0,
    })
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn every_spelling_of_a_path_gives_the_same_server() {
        for path in [r"\\N1\w", r" \\n1.contoso.com\w$\", "//N1/w", r"\\?\UNC\N1\w", r"\\n1.contoso.com.\w"] {
            assert_eq!(unc_server_name(path).as_deref(), Some("n1"), "{path}");
        }
        assert_eq!(unc_server_name(r"\\192.0.2.7\w").as_deref(), Some("192.0.2.7"));
        assert_eq!(unc_server_name(r"\\2001-db8--7.ipv6-literal.net\w").as_deref(), Some("2001:db8::7"));
        assert_eq!(unc_server_name(r"C:\witness"), None);
    }
}
