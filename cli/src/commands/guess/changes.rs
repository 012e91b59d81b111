//! The table of everyday changes: the words by which people ask for each, and how callboard answers it.

use callboard_validator::keys::Key;

use self::Way::{Edit, NotSimulated, Plan, Serve, Set, Simulate};

/// One change that administrators ask about.
pub(super) struct Change {
    /// Each pattern lists terms that a guess must have, in any order. `a|b` is either term, and `!a` forbids one.
    pub(super) patterns: &'static [&'static str],
    /// The change, as a noun phrase.
    pub(super) title: &'static str,
    pub(super) way: Way,
}

/// The way to an answer.
#[derive(Clone, Copy)]
pub(super) enum Way {
    /// The first of these steps of `what-if` that fits the cluster. `slots.rs` fills in the braces.
    Simulate(&'static [&'static str]),
    /// `set` with this key, or else with the one that the guess names.
    Set(Option<Key>),
    /// `plan` with a copy of the estate file that has this edit.
    Edit(&'static str),
    /// `plan --change` with this value.
    Plan(&'static str),
    /// There is no answer, only this advice.
    NotSimulated(&'static str),
    /// The mock cluster of `serve`.
    Serve,
}

const fn change(patterns: &'static [&'static str], title: &'static str, way: Way) -> Change {
    Change { patterns, title, way }
}

/// Each line is a term of the patterns, followed by other words for it.
pub(super) const SYNONYMS: &[&str] = &[
    "add adding join create new attach extra third",
    "remove removing delete drop evict evicting decommission retire detach uninstall unjoin destroy",
    "change changing reset set alter modify edit replace swap move moving migrate switch update configure reconfigure use \
     new convert make relocate increase raise lower reduce decrease enable disable",
    "reboot rebooting restart restarting bounce cycle recycle",
    "stop shutdown shut off halt offline poweroff",
    "start online boot poweron powerup",
    "lose lost loss fail failed failure crash crashes die dead down outage kill unplug pull cut disconnect isolate unavailable",
    "patch patching update hotfix cu cumulative pack sp kb firmware bios driver invoke-caurun",
    "upgrade upgrading update-clusterfunctionallevel",
    "failover switchover failback over move promote",
    "force forced allowdataloss fixquorum forcequorum",
    "suspend pause",
    "resume unpause",
    "drain maintenance evacuate",
    "hang vmotion snapshot quiesce stun freeze frozen veeam live livemigrate move-vm checkpoint-vm",
    "all both every everything whole entire",
    "node server host computer machine vm primary secondary passive active",
    "sql sqlserver mssql mssqlserver instance engine",
    "windows os operating",
    "ag availability availabilitygroup",
    "role group fci",
    "replica secondary availabilityreplica",
    "database db availabilitydatabase",
    "listener vnn dnn availabilitygrouplistener",
    "witness quorum fsw fixquorum forcequorum",
    "disk lun drive volume storage san iscsi",
    "network nic adapter cable router lan vlan wan link switches",
    "site datacenter datacentre center",
    "address ip readdress reip renumber",
    "account gmsa",
    "password pwd",
    "certificate cert tls ssl encryption",
    "controller dc ad directory",
    "vote voting weight",
    "async asynchronous asynchronouscommit",
    "sync synchronous synchronouscommit",
    "automatic auto",
    "readable reader read readonly connection",
    "dr disaster",
    "validate validation test-cluster",
];

/// The first row that matches and fits the cluster wins, so a narrow row stands above a wide one.
pub(super) const CHANGES: &[Change] = &[
    change(&["script"], "a script", Serve),
    change(
        &["password"],
        "a new password",
        NotSimulated(
            "Set it in SQL Server Configuration Manager while all nodes are up, and in services.msc on each passive node. \
             A new password for Agent can take a clustered instance offline. With the old one, a service fails at its next start.",
        ),
    ),
    change(
        &["tde", "transparent encryption"],
        "a change of transparent data encryption (TDE)",
        NotSimulated(
            "Create the certificate on each secondary replica before the primary uses it, and back it up with its private key.",
        ),
    ),
    change(
        &["certificate"],
        "a change of certificates or encryption",
        NotSimulated(
            "For TLS, install it on every node, let the service read its private key, and restart SQL Server. An endpoint's certificate needs no restart.",
        ),
    ),
    change(
        &["validate", "test cluster !failover !dr"],
        "cluster validation",
        NotSimulated(
            "Roles stay online, unless you include the storage tests, which take the tested disks offline.",
        ),
    ),
    change(&["dr test|drill|exercise|rehearse"], "a DR test", Plan("dr-test")),
    // Settings
    change(
        &["async !add !remove !patch !reboot !lose !force"],
        "asynchronous commit",
        Simulate(&[
            "set {ag} node={node} failover-mode=MANUAL then set {ag} node={node} availability-mode=ASYNCHRONOUS_COMMIT",
        ]),
    ),
    change(
        &["sync !add !remove !patch !reboot !lose !suspend !resume !required"],
        "synchronous commit",
        Simulate(&["set {ag} node={node} availability-mode=SYNCHRONOUS_COMMIT"]),
    ),
    change(
        &["manual change|mode !seeding !add", "automatic failover disable|off|remove"],
        "manual failover mode",
        Simulate(&["set {ag} node={node} failover-mode=MANUAL"]),
    ),
    change(
        &["automatic change|mode|turn !seeding !failback !add"],
        "automatic failover mode",
        Simulate(&["set {ag} node={node} failover-mode=AUTOMATIC"]),
    ),
    change(
        &["account !lose !witness"],
        "a new service account",
        Edit(
            "change `account` of the SQL Server service on each node and any `service-account`, and move its SPNs to a new [[directory.account]]",
        ),
    ),
    change(&["port endpoint"], "a new endpoint port", Edit("change `endpoint-url` of each [[replica]]")),
    change(
        &["port !firewall !add"],
        "a new port",
        Edit("set `port` in the listener's [[resource]], or `tcp-port` in that of an FCI"),
    ),
    change(
        &["letter change|rename", "volumes set|rename"],
        "a new drive letter",
        Edit("change `volumes` of the disk's [[resource]], and that letter in the folders of SQL Server"),
    ),
    change(&["key !add"], "this setting", Set(None)),
    change(&["vote add|give|restore|1"], "a node with a vote", Simulate(&["set {node} node-weight=1"])),
    change(&["vote"], "a node without a vote", Simulate(&["set {node} node-weight=0"])),
    change(
        &["ttl", "time live !migrate"],
        "a new DNS time to live, in seconds",
        Set(Some(Key::HostRecordTtl)),
    ),
    change(&["lease"], "a new lease timeout", Set(Some(Key::LeaseTimeout))),
    change(
        &["heartbeat change|timeout|threshold !switch"],
        "a new number of heartbeats that a node may miss",
        Set(Some(Key::SameSubnetThreshold)),
    ),
    change(&["owner preferred"], "new preferred owners", Set(Some(Key::PreferredOwners))),
    change(
        &["owner possible", "set-clusterownernode"],
        "new owners",
        Edit("change `possible-owners` of the [[resource]], or `preferred-owners` of the [[group]]"),
    ),
    change(
        &["dependency|dependencies"],
        "a change of dependencies",
        Edit("change `depends-on` of the [[resource]]"),
    ),
    change(
        &["routing"],
        "read-only routing",
        Edit("set `read-only-routing-url` and `read-only-routing-list` of each [[replica]]"),
    ),
    change(
        &["readable !add !reboot !patch !lose !remove", "close replica|node"],
        "a change of read access",
        Edit("set `allow-connections` of the [[replica]] to \"NO\", \"READ_ONLY\" or \"ALL\""),
    ),
    change(
        &["backup change|preference"],
        "a new backup preference",
        Edit("set `automated-backup-preference` in the AG's [[resource]]"),
    ),
    // Storage outages
    change(
        &["disk reboot|patch|upgrade|drain !resource", "disk switch replace"],
        "the loss of all paths to the storage",
        Simulate(&["disk-path-loss {disks} lasts={minutes}"]),
    ),
    change(
        &["disk lose !replace !swap !remove"],
        "the loss of all paths to the storage",
        Simulate(&["disk-path-loss {disks} {lasts}"]),
    ),
    // Structure
    change(
        &["rename"],
        "a new name",
        Edit(
            "replace the name everywhere, and for a role, resource or network give `plan` the option `--rename OLD=NEW`",
        ),
    ),
    change(
        &["upgrade|install sql !patch"],
        "an upgrade of SQL Server",
        Edit("change `sql-server` at the top"),
    ),
    change(
        &["upgrade|install|migrate windows !patch"],
        "an upgrade of Windows",
        Edit("change `windows-server` at the top"),
    ),
    change(
        &["upgrade !firmware !cu !network !switch !disk !memory !ram", "functional level"],
        "an upgrade",
        Edit("change `windows-server` or `sql-server` at the top"),
    ),
    change(
        &["witness remove|no|nowitness|majority|nodemajority !path !add !cloud"],
        "the removal of the witness",
        Edit("delete [quorum] and the witness's [[resource]]"),
    ),
    change(
        &["witness cloud|cloudwitness|azure !lose"],
        "a cloud witness",
        Edit(
            "make the witness a [[resource]] with a new name, `type = \"Cloud Witness\"` and no `share-path`, and name it in `quorum-resource`",
        ),
    ),
    change(
        &["witness force"],
        "forced quorum",
        Simulate(&["lose {others} then start {node} how=force-quorum"]),
    ),
    change(
        &["witness|share|file reboot|patch"],
        "a restart of the witness server",
        Simulate(&["witness-loss lasts={minutes}"]),
    ),
    change(&["witness lose|stop"], "the loss of the witness", Simulate(&["witness-loss {lasts}"])),
    change(&["witness path"], "a new witness share", Set(Some(Key::SharePath))),
    change(
        &["witness"],
        "a change of the witness",
        Edit(
            "change `share-path` of the witness; or add or delete its [[resource]] in \"Cluster Group\", and `quorum-resource`",
        ),
    ),
    change(
        &["subnet !add !lose", "subnet new", "address node change|re !listener !role !sql"],
        "a new subnet",
        Edit(
            "change `address` of the [[network]] and of each IP address in it, and `subnet` of each [[node]]",
        ),
    ),
    change(&["address conflict|duplicate"], "an address conflict", Simulate(&["ip-conflict {ip} {lasts}"])),
    change(&["address change|re|readdress !add", "address new"], "a new IP address", Set(Some(Key::Address))),
    change(
        &["listener|address|subnet add|remove|change"],
        "a change of a listener or address",
        Edit(
            "add, change or delete its [[resource]] tables, and `depends-on` of the resources that need them",
        ),
    ),
    change(
        &["suspend data|movement|database|replica|replication|hadr|ag|sync", "stop movement"],
        "suspended data movement",
        Edit("set `synchronization-state = \"NOT SYNCHRONIZING\"` in the secondary's [[replica]]"),
    ),
    change(
        &["resume data|movement|database|replica|replication|hadr"],
        "resumed data movement",
        Simulate(&["resume {ag} node={node}"]),
    ),
    change(&["tempdb"], "a new place for tempdb", Edit("change `tempdb-folders` in the FCI's [[resource]]")),
    change(
        &["database remove", "hadr off"],
        "the removal of a database",
        Edit("delete it from `databases` of the AG, and its line from `log-file`"),
    ),
    change(
        &["database add", "hadr ag"],
        "a new database",
        Edit("add its name to `databases` in the AG's [[resource]]"),
    ),
    change(
        &["disk extend|expand|grow|resize|shrink"],
        "a new size of a disk",
        NotSimulated("Extending a volume normally leaves it online."),
    ),
    change(
        &["disk replace|swap|migrate|change|move !add", "disk replace|swap|migrate|move"],
        "the replacement of a disk",
        Edit("give the disk's [[resource]] a new name, also in each `depends-on`"),
    ),
    change(
        &["disk add"],
        "a new disk",
        Edit(
            "add a [[resource]] of type \"Physical Disk\" with `group` and `volumes`, and add it to `depends-on` of SQL Server",
        ),
    ),
    change(
        &["disk remove"],
        "the removal of a disk",
        Edit("delete its [[resource]], and its name from each `depends-on`"),
    ),
    change(
        &["memory|ram|cpu|maxdop|index|firewall|antivirus|login|job|trace|sp_configure"],
        "a change inside a server",
        NotSimulated(
            "If it needs a restart, simulate that with `reboot NODE`, or with `patch` for all nodes in turn.",
        ),
    ),
    change(
        &["replica add", "add node ag"],
        "a new replica",
        Edit(
            "duplicate a secondary's [[replica]] with a new `replica-server-name` and URLs; for a new server, also duplicate a [[node]] under a new `name` and `node-id`, and add it to `nodes` of its [[network]]",
        ),
    ),
    change(
        &["replica remove !evict", "remove node ag !evict"],
        "the removal of a replica",
        Edit("delete its [[replica]], and its name from the routing lists and from each [[server-object]]"),
    ),
    change(
        &["evict", "node remove !from !on-node", "node remove|out cluster"],
        "the eviction of a node",
        Edit(
            "delete its [[node]] with its services, its [[replica]], and its name from every list; keep its directory account",
        ),
    ),
    change(
        &["node add|replace|rebuild !on-node !network"],
        "a new node",
        Edit(
            "duplicate a [[node]] with its services under a new `name` and `node-id`, and add it to `nodes` of each [[network]]",
        ),
    ),
    // Operations and faults
    change(
        &["hang !service !dll", "vm migrate|move"],
        "a VM that is stunned by a migration or snapshot (a long stun causes a failover)",
        Simulate(&["node-hang {node} lasts={seconds}"]),
    ),
    change(
        &["controller reboot|patch"],
        "a time without any domain controller",
        Simulate(&["ad-loss lasts={minutes}"]),
    ),
    change(&["controller"], "the loss of all domain controllers", Simulate(&["ad-loss {lasts}"])),
    change(&["dns reboot|patch|lose|stop"], "the loss of DNS", Simulate(&["dns-loss {lasts}"])),
    change(
        &["network|switch reboot|patch|upgrade|drain|replace"],
        "a network outage",
        Simulate(&["network-cut {links} lasts={minutes}"]),
    ),
    change(
        &["network lose|stop|disable", "switch lose", "unplug|disconnect|isolate", "partition|split"],
        "a network outage",
        Simulate(&["network-cut {links} {lasts}"]),
    ),
    change(
        &["patch|reboot node|all once|together|simultaneously|same"],
        "a restart of several nodes at once",
        Simulate(&["reboot {nodes}"]),
    ),
    change(&["patch"], "a rolling patch", Simulate(&["patch {named-nodes}"])),
    change(
        &["failover force"],
        "a forced failover",
        Simulate(&["failover {ag} to={node} allow-data-loss=true"]),
    ),
    change(
        &["move-clustergroup", "failover manager"],
        "a move by the cluster",
        Simulate(&["move {role} {to}"]),
    ),
    change(&["drain", "failover all"], "a drain", Simulate(&["drain {first-node} {second-node}"])),
    change(
        &["failover", "switch role|ag|node", "make primary"],
        "a planned failover",
        Simulate(&["failover {role} {to}"]),
    ),
    change(&["suspend node"], "a paused node", Simulate(&["pause {node}"])),
    change(&["resume node"], "a drain and its end", Simulate(&["drain {node} then resume {node}"])),
    change(
        &["cluster service reboot", "clussvc reboot"],
        "a restart of the Cluster service",
        Simulate(&["stop {node} then start {node}"]),
    ),
    change(
        &["cluster service stop", "clussvc stop", "stop-clusternode"],
        "a stop of the Cluster service",
        Simulate(&["stop {node}"]),
    ),
    change(&["agent reboot"], "a restart of SQL Server Agent", Simulate(&["restart {resource}"])),
    change(
        &["sql|service reboot !agent"],
        "a restart of SQL Server",
        Simulate(&[
            "restart {fci}",
            "service-kill {engine} node={node} then service-start {engine} node={node}",
        ]),
    ),
    change(
        &["sql|service stop !agent"],
        "a stop of SQL Server",
        Simulate(&["stop resource:{fci}", "service-kill {engine} node={node}"]),
    ),
    change(
        &["sql|service lose !agent"],
        "a crash of SQL Server",
        Simulate(&["service-kill {fci}", "service-kill {engine} node={node}"]),
    ),
    change(&["site lose|stop"], "the loss of a site", Simulate(&["lose {site}"])),
    change(&["site lose !down"], "a power failure of all nodes", Simulate(&["lose {nodes} {lasts}"])),
    change(&["database lose|corrupt"], "the loss of a database", Simulate(&["database-loss {database}"])),
    change(&["role|ag stop"], "an offline role", Simulate(&["stop {role}"])),
    change(&["role|ag start"], "the start of a role", Simulate(&["start {role}"])),
    change(&["resource|listener|disk|agent stop"], "an offline resource", Simulate(&["stop {resource}"])),
    change(
        &["resource|listener|disk|agent start"],
        "the start of a resource",
        Simulate(&["start {resource}"]),
    ),
    change(&["resource|listener|ag reboot"], "the restart of a resource", Simulate(&["restart {resource}"])),
    change(&["resource|listener lose"], "the failure of a resource", Simulate(&["fail {resource}"])),
    change(
        &["agent|service reboot|stop|lose", "reboot|stop on-node !windows"],
        "the work of a service outside the cluster",
        NotSimulated(
            "Stopping it ends its own work, such as running jobs. To simulate a restart of the whole server, use `reboot NODE`.",
        ),
    ),
    change(
        &["all|site stop", "cluster stop !node", "all|cluster|site down"],
        "a shutdown and start of all nodes",
        Simulate(&["{power-cycle}"]),
    ),
    change(
        &["all reboot", "cluster|rolling reboot !node"],
        "a restart of each node in turn",
        Simulate(&["patch"]),
    ),
    change(&["reboot node|windows|all"], "a restart", Simulate(&["reboot {nodes}"])),
    change(&["stop node", "power down node"], "a shutdown", Simulate(&["shutdown {nodes}"])),
    change(&["start node|cluster"], "the start of a node", Simulate(&["start {nodes}"])),
    change(&["lose node|all|power"], "a power failure", Simulate(&["lose {nodes} {lasts}"])),
    change(
        &["add|remove|change !foreign", "add|remove|change cluster|ag|replica"],
        "a change of the cluster",
        Edit("make the change; docs/keys.md lists the keys"),
    ),
    change(&["foreign"], "a command", Serve),
];
