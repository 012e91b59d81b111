//! What a node lacks to run a role. A flaw shows only at the next failover or restart.

use super::estate::Estate;
use super::ids::{GroupId, NodeId, NodeSet, ResourceId};
use super::resource::Resource;

/// One of the things that must hold for a node to take a role over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TakeoverCondition {
    MayRun,
    Starts,
    HasData,
    Works,
    ClientsConnect,
    StaysProtected,
}

impl TakeoverCondition {
    /// Every condition, in the order in which a failover meets them.
    pub const ALL: [Self; 6] =
        [Self::MayRun, Self::Starts, Self::HasData, Self::Works, Self::ClientsConnect, Self::StaysProtected];
}

/// The effect of a flaw on a run that takes the role to its node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FlawEffect {
    /// The start fails in the simulation. Only proof justifies that.
    StopsStart,
    /// The verdict is `unknown` at best.
    Doubt,
    /// The verdict stays, and the flaw is named.
    Warning,
    /// The role cannot run there, because of a state that the simulation has by itself.
    BarsNode,
}

/// The row of one [`FlawKind`].
#[derive(Debug, Clone, Copy)]
pub struct FlawInfo {
    /// The keyword in JSON.
    pub keyword: &'static str,
    pub(crate) condition: TakeoverCondition,
    pub effect: FlawEffect,
    /// The ids of the sources.
    pub(crate) sources: &'static [&'static str],
    /// A clause without names, for the trace.
    pub summary: &'static str,
    /// Makes the clause for what is wrong, from the subject and the node.
    pub problem: fn(&str, &str) -> String,
    /// Makes the imperative clause for the fix, from the same.
    pub fix: fn(&str, &str) -> String,
}

/// Defines [`FlawKind`] from rows of the form `Name keyword condition effect source, summary, problem, fix;`.
macro_rules! flaws {
    (|$subject:ident, $node:ident| $(
        $name:ident $keyword:literal $condition:ident $effect:ident $source:literal,
        $summary:literal, $problem:literal, $fix:literal;
    )*) => {
        /// A kind of [`Flaw`]. Those that stop a start are in the order in which the start meets them.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum FlawKind {
            $($name,)*
        }

        impl FlawKind {
            pub const ALL: &[FlawKind] = &[$(FlawKind::$name),*];

            #[allow(unused_variables, reason = "not every clause needs both names")]
            pub fn info(self) -> FlawInfo {
                match self {
                    $(FlawKind::$name => FlawInfo {
                        keyword: $keyword,
                        condition: TakeoverCondition::$condition,
                        effect: FlawEffect::$effect,
                        sources: &[$source],
                        summary: $summary,
                        problem: |$subject, $node| format!($problem),
                        fix: |$subject, $node| format!($fix),
                    },)*
                }
            }
        }
    };
}

flaws! { |subject, node|
    NameCannotStart "name-cannot-start" Starts StopsStart "start:T-24", "its computer object was deleted",
        "the computer object {subject} was deleted, and before Windows Server 2012 the name needs it to come online",
        "restore the computer object {subject} in Active Directory";
    ServiceMissing "service-missing" Starts StopsStart "start:T-06", "its service is not installed",
        "the service {subject} is not installed on {node}",
        "run Add Node in SQL Server Setup on {node}";
    ServiceDisabled "service-disabled" Starts StopsStart "start:T-06", "its service is disabled",
        "the service {subject} is disabled on {node}",
        "set the startup type of the service {subject} on {node} to Manual";
    AccountDeleted "account-deleted" Starts StopsStart "start:T-07", "its service account does not exist",
        "the service account {subject} does not exist",
        "restore the account {subject} in Active Directory";
    AccountDisabled "account-disabled" Starts StopsStart "start:T-07", "its service account is disabled",
        "the service account {subject} is disabled",
        "enable the account {subject} in Active Directory";
    AccountLockedOut "account-locked-out" Starts StopsStart "start:T-07", "its service account is locked out",
        "the service account {subject} is locked out",
        "unlock the account {subject}, and find out what locked it";
    AccountExpired "account-expired" Starts StopsStart "start:T-07", "its service account has expired",
        "the service account {subject} has expired",
        "remove the expiration date of the account {subject}";
    PasswordExpired "password-expired" Starts StopsStart "start:T-07", "the password of its service account has expired",
        "the password of the service account {subject} has expired",
        "reset the password of {subject}, and enter it for the service on every node";
    SystemDiskStaysBehind "system-disk-stays-behind" Starts StopsStart "start:T-17",
        "a system database is on a disk of another role",
        "a system database is on the disk {subject}, which is in another role and does not follow it to {node}",
        "move the disk {subject} into the role, and make SQL Server depend on it";
    TempdbFolderMissing "tempdb-folder-missing" Starts StopsStart "start:T-15", "a tempdb folder is missing",
        "the tempdb folder {subject} is missing on {node}",
        "create the folder {subject} on {node}, with full control for the SQL Server service";
    CertificateMissing "certificate-missing" Starts StopsStart "start:T-12", "its TLS certificate is missing",
        "the TLS certificate of {subject} is missing on {node}",
        "import the certificate with its private key on {node}, and let the service read the key";
    PrivateKeyMissing "private-key-missing" Starts StopsStart "start:T-12", "its TLS certificate has no private key",
        "the TLS certificate of {subject} has no private key on {node}",
        "import the certificate with its private key on {node}, and let the service read the key";
    OlderVersion "older-version" Starts StopsStart "upgrade:SC-48", "the node has an older version of SQL Server",
        "{node} has an older major version of SQL Server ({subject}), which cannot open the databases",
        "upgrade the instance on {node} with SQL Server Setup";
    NewerVersion "newer-version" Starts Doubt "upgrade:SC-48", "the node has a newer version of SQL Server",
        "{node} has a newer major version of SQL Server ({subject}), so a failover to it may upgrade the databases for good",
        "finish the upgrade with SQL Server Setup, and keep {node} off the possible owners until then";
    CertificateNotFound "certificate-not-found" Starts Warning "start:T-14", "its TLS certificate was not found",
        "the TLS certificate of {subject} is not in the computer's store on {node}, so SQL Server may not restart there",
        "import the certificate on {node}, unless it is in the store of the service account";
    NodeNotRead "node-not-read" Starts Doubt "start:T-06", "the node was not read",
        "the service {subject}, its tempdb folders and its certificate were not collected on {node}",
        "run `collect.ps1` without -ThisNode, when {node} accepts PowerShell remoting";
    SystemDiskNotRequired "system-disk-not-required" Starts Doubt "start:T-17",
        "a system database is on a disk that is not a dependency",
        "a system database is on the disk {subject}, which is not a dependency and may come online too late",
        "make SQL Server depend on the disk {subject}";
    DataDiskStaysBehind "data-disk-stays-behind" HasData Doubt "start:T-18", "databases are on a disk of another role",
        "databases on the disk {subject} stay RECOVERY_PENDING on {node} unless the disk, which is in another role, gets there first",
        "move the disk {subject} into the role, and make SQL Server depend on it";
    DataOnLocalDrive "data-on-local-drive" HasData Doubt "start:T-18", "databases are on no clustered disk",
        "the database folder {subject} is on no clustered disk, so its files may be missing on {node}",
        "move the databases in {subject} to a disk of the role";
    DataDiskNotRequired "data-disk-not-required" HasData Warning "start:T-18",
        "databases are on a disk that is not a dependency",
        "databases on the disk {subject} can come up RECOVERY_PENDING, because SQL Server does not wait for that disk",
        "make SQL Server depend on the disk {subject}";
    NeedUnknown "need-unknown" Works Doubt "ag:AG-130", "an object differs that may be needed",
        "{subject} is missing or different on {node}, and the facts that show whether it is needed were not collected",
        "set `needed` for {subject} in the estate file; if the replica query lacked rights, run it as a sysadmin first";
    NotTrustworthy "not-trustworthy" Works Warning "start:T-33", "a database is not TRUSTWORTHY",
        "database {subject} is not TRUSTWORTHY on {node}, so code that relies on that setting fails there (error 10314)",
        "if {subject} needs TRUSTWORTHY, which widens its rights, set it while {node} is the primary";
    OtherOwner "other-owner" Works Warning "start:T-33", "a database has another owner",
        "database {subject} does not keep its owner on {node}, so EXECUTE AS OWNER and assemblies may fail there (error 15517)",
        "give {subject} the same owner everywhere: run ALTER AUTHORIZATION while {node} is the primary";
    MasterKeyClosed "master-key-closed" Works Warning "start:T-30", "a database master key may not open",
        "{node} has no password for the master key of database {subject}, so decryption may fail there (error 15581)",
        "run sp_control_dbmasterkey_password for {subject} on {node}, unless the replicas share a service master key";
    ClrDisabled "clr-disabled" Works Warning "start:T-34", "CLR is disabled",
        "CLR is disabled on {node}, so the assemblies of database {subject} fail there (error 6263)",
        "set `clr enabled` to 1 with sp_configure on {node}";
    OtherCollation "other-collation" Works Warning "ag:AG-01", "the server collation differs",
        "{node} has a different server collation than the primary ({subject}), so joins with temporary tables may fail there (error 468)",
        "reinstall the instance on {node} with the collation of the primary";
    AgentDisabled "agent-disabled" Works Warning "start:T-06", "SQL Server Agent is disabled",
        "SQL Server Agent is disabled on {node}, so no job runs there, not even a backup",
        "set the startup type of the service {subject} on {node} to Automatic, and start it";
    AgentNotStarted "agent-not-started" Works Warning "start:T-06", "SQL Server Agent does not start by itself",
        "SQL Server Agent does not start automatically on {node}, so jobs may not run there, not even a backup",
        "set the startup type of the service {subject} on {node} to Automatic, and start it";
    OtherAccount "other-account" ClientsConnect Warning "start:T-07", "the service account differs",
        "SQL Server runs under a different account on {node} ({subject}), so Kerberos logons may fail there",
        "set the same service account on every node, in SQL Server Configuration Manager";
    ComputerObjectDeleted "computer-object-deleted" ClientsConnect Warning "start:T-24", "its computer object was deleted",
        "the computer object {subject} was deleted: the name still comes online, but Kerberos logons to it may fail (event 1207)",
        "restore the computer object {subject} in Active Directory, and repair the name";
    ComputerObjectDisabled "computer-object-disabled" ClientsConnect Warning "start:T-24", "its computer object is disabled",
        "the computer object {subject} is disabled, so the name or Kerberos logons to it may fail",
        "enable the computer object {subject} in Active Directory";
    CertificateExpired "certificate-expired" ClientsConnect Warning "start:T-14", "its TLS certificate has expired",
        "the TLS certificate of {subject} has expired on {node}, so clients that validate it cannot connect",
        "renew the certificate of {subject} on every node";
    OlderBuild "older-build" StaysProtected Warning "start:T-22", "the node has an older build",
        "{node} has an older build of SQL Server ({subject}), so a failover to it runs without the latest update",
        "install the same update on {node}";
    NewerBuild "newer-build" StaysProtected Warning "start:T-22", "the node has a newer build",
        "{node} has a newer build of SQL Server ({subject}), so a failover to it may run upgrade scripts first",
        "install the update of {node} on the other nodes";
    NoBackupJob "no-backup-job" StaysProtected Warning "start:T-38", "no job takes log backups",
        "log backups may stop while {node} is the preferred backup replica: it has no enabled job like {subject}",
        "create and enable the job {subject} on {node}";
    AdapterFailed "adapter-failed" MayRun BarsNode "wsfc:W-IP-02", "its network adapter has failed",
        "the adapter of {node} in the network {subject} has failed, so the IP address cannot come online there",
        "repair the connection of {node} to the network {subject}";
    RestartPending "restart-pending" StaysProtected Warning "start:T-50", "the node waits for a restart",
        "{node} was waiting for a restart, which stops SQL Server Setup and may come unplanned",
        "drain and restart {node}";
    AgentStopped "agent-stopped" Works Warning "start:T-06", "SQL Server Agent is stopped",
        "SQL Server Agent is stopped on {node}, so no job runs there, not even a backup",
        "start the service {subject} on {node}, and look in SQLAGENT.OUT for why it stopped";
    NoLogBackup "no-log-backup" StaysProtected Warning "start:T-38", "nobody backs up the log",
        "no replica has backed up the log of {subject} in the last 24 hours",
        "run a log backup job that honors the backup preference on every replica";
    DatabaseSuspect "database-suspect" HasData Warning "start:T-51", "a database is suspect",
        "database {subject} is suspect or awaits recovery on {node}",
        "find the cause in the error log of {node}, then repair the storage or restore {subject}";
    LongTransaction "long-transaction" HasData Warning "start:T-51", "a long transaction is open",
        "a long transaction was open in {subject}: a failover rolls it back, and can leave the old primary REVERTING",
        "let the transaction in {subject} end before a planned failover; DBCC OPENTRAN shows it";
    EndpointStopped "endpoint-stopped" StaysProtected StopsStart "start:T-52", "its endpoint is not started",
        "the endpoint of {subject} is not started, so no replica can connect to it",
        "start the endpoint of {subject}";
    EndpointCertificateExpired "endpoint-certificate-expired" StaysProtected StopsStart "start:T-53", "an endpoint certificate has expired",
        "the endpoint certificate of {subject} has expired, so the replicas cannot reconnect",
        "create a new certificate on {subject}, import it on the other replicas, and then set it with ALTER ENDPOINT";
    EndpointCertificateExpiring "endpoint-certificate-expiring" StaysProtected Warning "start:T-53", "an endpoint certificate expires soon",
        "the endpoint certificate of {subject} expires within 30 days of the export, and then the replicas cannot reconnect",
        "create a new certificate on {subject}, import it on the other replicas, and then set it with ALTER ENDPOINT";
    ConnectMissing "connect-missing" StaysProtected StopsStart "start:T-52", "a replica may not connect to an endpoint",
        "the service account of {node} lacks CONNECT on the endpoint of {subject}, so they cannot reconnect",
        "on {subject}, give the service account of {node} a login, and GRANT CONNECT ON ENDPOINT to it";
    PartnerLacksConnect "partner-lacks-connect" StaysProtected StopsStart "start:T-52", "a replica may not connect to its endpoint",
        "the service account of {subject} lacks CONNECT on the endpoint of {node}, so they cannot reconnect",
        "on {node}, give the service account of {subject} a login, and GRANT CONNECT ON ENDPOINT to it";
    DnsFailed "dns-failed" ClientsConnect Warning "start:T-24", "its name is not registered in DNS",
        "the name failed to register in DNS with {subject}, so clients may not find it after a failover",
        "let the cluster's computer object update the DNS record, and run Update-ClusterNetworkNameResource";
    KerberosFailed "kerberos-failed" ClientsConnect Warning "start:T-24", "its name failed in Kerberos",
        "the name failed to update its computer object with {subject}, so Kerberos logons to it may fail",
        "give the cluster's computer object full control of that of the name, and repair the name";
    ListenerWithoutSpn "listener-without-spn" ClientsConnect Warning "ag:AG-80", "its listener has no SPN",
        "the listener {subject} has no SPN although its instances have one, so clients fall back to NTLM",
        "register an MSSQLSvc SPN with the full name and port of {subject} on the service account, with setspn -S";
    LogRoomShort "log-room-short" StaysProtected Warning "ag:AG-132", "the log has little room",
        "with {node} as the primary, {subject} soon runs out of log space while another replica is down",
        "give {subject} more log space on {node}; `callboard validate` names the limit";
    VolumeSmaller "volume-smaller" StaysProtected Warning "ag:AG-01", "a volume has much less free space",
        "the volume {subject} has much less free space on {node} than the primary has for the same files",
        "add space to {subject} on {node}";
    SpnWithOtherPort "spn-with-other-port" ClientsConnect Warning "ag:AG-80", "the SPN of its listener has another port",
        "no SPN has the port of the listener {subject}, so clients fall back to NTLM",
        "register an MSSQLSvc SPN with the full name and port of {subject} on the service account, with setspn -S";
    AgentCannotLogOn "agent-cannot-log-on" Works Warning "start:T-07", "the account of SQL Server Agent cannot log on",
        "the account {subject} of SQL Server Agent is disabled, locked out, expired or deleted, so Agent will not start again on {node}",
        "repair the account {subject} in Active Directory";
    LoginDenied "login-denied" Works Warning "ag:AG-130", "a needed login may not connect",
        "the login {subject} is denied CONNECT SQL on {node}, so it cannot log on there (error 18456)",
        "on {node}, GRANT CONNECT SQL to {subject}, and revoke any DENY of its server roles";
    LoginLacksRights "login-lacks-rights" Works Warning "ag:AG-130", "a needed login has fewer rights",
        "on {node}, the login {subject} lacks a server role or permission that it has on the primary",
        "compare sys.server_role_members and sys.server_permissions, and give {subject} what it needs on {node}";
    OtherDataFolder "other-data-folder" StaysProtected Warning "ag:AG-01", "its databases are in other folders",
        "{node} keeps no database in the primary's folder {subject}, and if it lacks that folder, a new file suspends the database there",
        "check that the folder {subject} exists on {node}, with full control for the SQL Server service";
    SelfSignedCertificate "self-signed-certificate" ClientsConnect Warning "start:T-14", "it has only a self-signed certificate",
        "unlike the primary, {subject} has no TLS certificate on {node}, so clients that validate it cannot connect there",
        "select a certificate for {subject} on {node}, in SQL Server Configuration Manager";
    BrowserNotStarted "browser-not-started" ClientsConnect Warning "start:T-06", "SQL Server Browser does not start",
        "SQL Server Browser does not start on {node}, so clients that give no port cannot find the named instance there (error 26)",
        "set the startup type of the service {subject} on {node} to Automatic, and start it";
    DefaultDcomAccess "default-dcom-access" ClientsConnect Warning "ssis:S-20", "SSIS has only the default DCOM permissions",
        "the DCOM permissions of {subject} were set on its owner node but not on {node}, so remote users may be refused there",
        "in dcomcnfg on {node}, grant the same launch, activation and access permissions for SSIS";
    VirtualServerNameStale "virtual-server-name-stale" Starts Warning "wsfc:W-DEP-09", "its VirtualServerName matches no network name",
        "the VirtualServerName {subject} matches no network name in the role, so SQL Server or its Agent may not start again",
        "set VirtualServerName to the DNS name of the instance, on the resources of SQL Server and its Agent";
    VirtualServerNameEmpty "virtual-server-name-empty" Starts Warning "wsfc:W-DEP-09", "its VirtualServerName is empty",
        "the VirtualServerName of the resource {subject} is empty, so the cluster cannot bring it online",
        "set VirtualServerName of {subject} to the DNS name of the instance, and check its InstanceName";
}

impl FlawKind {
    /// Returns whether the instance starts, but its replica then stays disconnected.
    pub fn stops_reconnect(self) -> bool {
        matches!(
            self,
            Self::EndpointStopped
                | Self::EndpointCertificateExpired
                | Self::ConnectMissing
                | Self::PartnerLacksConnect
        )
    }

    /// Returns the key of the estate and the value that remove it, if that is all that it takes.
    pub fn sound_value(self) -> Option<(Holder, &'static str, &'static str)> {
        Some(match self {
            Self::NameCannotStart | Self::AccountDeleted => (Holder::Account, "exists", "true"),
            Self::AccountDisabled => (Holder::Account, "user-account-control", "[]"),
            Self::AccountLockedOut => (Holder::Account, "locked-out", "false"),
            Self::AccountExpired => (Holder::Account, "expired", "false"),
            Self::PasswordExpired => (Holder::Account, "password-expired", "false"),
            Self::CertificateMissing | Self::PrivateKeyMissing => (Holder::Service, "certificate", "present"),
            _ => return None,
        })
    }

    pub fn stops_start(self) -> bool {
        self.info().effect == FlawEffect::StopsStart
    }
}

/// The thing whose key shows a flaw.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Holder {
    /// All nodes share it.
    Account,
    Service,
}

/// Something that one resource lacks on one node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Flaw {
    pub kind: FlawKind,
    pub node: NodeId,
    /// The name of the account, folder, disk, database or other thing at fault.
    pub subject: String,
    /// The Windows service whose facts show the flaw, if any.
    pub service: Option<String>,
}

/// The nodes for which the estate has the facts that would show a flaw of a SQL Server instance.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct CheckedNodes {
    /// Service, account, system databases and certificate.
    pub start: NodeSet,
    /// The disks of the user databases.
    pub data: NodeSet,
    pub build: NodeSet,
    /// The tempdb folders alone.
    pub folders: NodeSet,
    /// The certificate alone.
    pub certificate: NodeSet,
}

impl Resource {
    /// Returns the first flaw that keeps the resource from coming online on a node. An availability group
    /// has none, because its instance runs already.
    pub fn start_blocker(&self, node: NodeId) -> Option<&Flaw> {
        let blocker = self.flaws.iter().find(|flaw| flaw.node == node && flaw.kind.stops_start());
        blocker.filter(|_| !self.is_availability_group())
    }
}

impl Estate {
    /// Iterates over the flaws of those resources of a role that are meant to run.
    #[doc(hidden)]
    pub fn flaws_of(&self, role: GroupId) -> impl Iterator<Item = (ResourceId, &Flaw)> {
        let members = self.groups[role].resources.iter().map(|id| (*id, &self.resources[*id]));
        members
            .filter(|(_, resource)| resource.persistent_state || resource.starts_online)
            .flat_map(|(id, resource)| resource.flaws.iter().map(move |flaw| (id, flaw)))
    }
}
