//! The KDC implementations that can be simulated.

/// An implementation of a Kerberos key distribution center (KDC) that can be simulated.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord, Default)]
pub enum KdcMode {
    /// A Windows domain controller at functional level 2012 R2, as Microsoft's documents describe it.
    #[default]
    Windows,
    /// The Heimdal KDC of Samba 4.17, as it behaved in recorded tests.
    Samba417,
    /// The Heimdal KDC of Samba 4.22, as it behaved in recorded tests.
    Samba422,
}

impl KdcMode {
    /// Every KDC implementation, with the Samba releases first.
    pub const ALL: [KdcMode; 3] = [KdcMode::Samba417, KdcMode::Samba422, KdcMode::Windows];

    /// Returns the KDC implementation's name in files, outputs and options.
    pub fn name(self) -> &'static str {
        match self {
            KdcMode::Windows => "windows",
            KdcMode::Samba417 => "samba-4.17",
            KdcMode::Samba422 => "samba-4.22",
        }
    }

    /// Looks up a KDC implementation by its name.
    pub fn named(name: &str) -> Option<KdcMode> {
        KdcMode::ALL.into_iter().find(|mode| mode.name() == name)
    }

    /// Whether the KDC is a release of Samba.
    pub fn is_samba(self) -> bool {
        self != KdcMode::Windows
    }
}
