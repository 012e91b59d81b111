//! The statements of Microsoft's page on clustering SSIS, numbered and paraphrased.

use super::{Statement, StatementKind};

/// All statements of Microsoft's page on clustering SSIS, in page order.
/// `tests/suites/manual/coverage.rs` checks their numbers and kinds.
pub(super) const SSIS_PAGE_STATEMENTS: &[Statement] = &[
    Statement { id: "seed:001", kinds: &[StatementKind::Meta], says: "The page's title" },
    Statement {
        id: "seed:002",
        kinds: &[StatementKind::Rule],
        says: "The page is tagged SQL Server 2016, but its paths and keys have `100` (SQL Server 2008)",
    },
    Statement {
        id: "seed:003",
        kinds: &[StatementKind::Meta],
        says: "Technology tag is integration-services; topic is an article",
    },
    Statement {
        id: "seed:004",
        kinds: &[StatementKind::Meta],
        says: "Asset id `367835aa-9855-4791-a989-b3d08402ad4c`",
    },
    Statement {
        id: "seed:005",
        kinds: &[StatementKind::Demo],
        says: "The instructions are for customers who decided the advantages outweigh the disadvantages",
    },
    Statement {
        id: "seed:006",
        kinds: &[StatementKind::Rule],
        says: "Microsoft does not recommend clustering the service",
    },
    Statement { id: "seed:007", kinds: &[StatementKind::Plan], says: "The procedure has four tasks" },
    Statement {
        id: "seed:008",
        kinds: &[StatementKind::Plan],
        says: "SSIS has to be installed on a cluster",
    },
    Statement {
        id: "seed:009",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "SSIS must be installed on each node",
    },
    Statement {
        id: "seed:010",
        kinds: &[StatementKind::Plan],
        says: "With SSIS on each node, configure it as a cluster resource",
    },
    Statement {
        id: "seed:011",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "SSIS can be in the same role (resource group) as the Database Engine",
    },
    Statement {
        id: "seed:012",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "SSIS can be in a separate role",
    },
    Statement {
        id: "seed:013",
        kinds: &[StatementKind::Demo],
        says: "A table describes advantages and disadvantages of the choice",
    },
    Statement {
        id: "seed:014",
        kinds: &[StatementKind::Sim],
        says: "With SSIS in the role of SQL Server, clients can manage msdb packages through Management Studio, because engine and SSIS run on the same virtual server",
    },
    Statement {
        id: "seed:015",
        kinds: &[StatementKind::Demo],
        says: "One role for SSIS and SQL Server avoids the delegation trouble of the double hop",
    },
    Statement {
        id: "seed:016",
        kinds: &[StatementKind::Sim],
        says: "With SSIS in its own role, clients cannot manage msdb packages through Management Studio",
    },
    Statement {
        id: "seed:017",
        kinds: &[StatementKind::Sim],
        says: "With SSIS in its own role, the client can connect to the virtual server that runs SSIS",
    },
    Statement {
        id: "seed:018",
        kinds: &[StatementKind::Sim],
        says: "In its own role, SSIS cannot pass the user's credentials on to the virtual server that runs SQL Server",
    },
    Statement {
        id: "seed:019",
        kinds: &[StatementKind::Demo],
        says: "A server that cannot pass the user's credentials on is called the double-hop scenario",
    },
    Statement {
        id: "seed:020",
        kinds: &[StatementKind::Sim],
        says: "In the role of SQL Server, SSIS competes with the other SQL Server services for CPU and other resources",
    },
    Statement {
        id: "seed:021",
        kinds: &[StatementKind::Sim],
        says: "In its own role, SSIS does not compete, because the groups are configured on different nodes",
    },
    Statement {
        id: "seed:022",
        kinds: &[StatementKind::Sim],
        says: "With SSIS in the role of SQL Server, loading and saving msdb packages is faster and makes less network traffic",
    },
    Statement {
        id: "seed:023",
        kinds: &[StatementKind::Sim],
        says: "With SSIS in its own role, loading and saving may be slower and make more traffic",
    },
    Statement {
        id: "seed:024",
        kinds: &[StatementKind::Sim],
        says: "With SSIS in the role of SQL Server, both services are online or offline at the same time",
    },
    Statement {
        id: "seed:025",
        kinds: &[StatementKind::Sim],
        says: "In its own role, SSIS may be online while the engine is offline",
    },
    Statement {
        id: "seed:026",
        kinds: &[StatementKind::Sim],
        says: "While SSIS is online and the engine is not, the packages stored in msdb are unavailable",
    },
    Statement {
        id: "seed:027",
        kinds: &[StatementKind::Sim],
        says: "In the role of SQL Server, SSIS cannot be moved quickly to another node when needed",
    },
    Statement {
        id: "seed:028",
        kinds: &[StatementKind::Sim],
        says: "In its own role, SSIS can be moved more quickly",
    },
    Statement {
        id: "seed:029",
        kinds: &[StatementKind::Rule, StatementKind::Plan],
        says: "Create the resource in the chosen role",
    },
    Statement {
        id: "seed:030",
        kinds: &[StatementKind::Rule],
        says: "After the resource exists, the configuration file's location must change",
    },
    Statement {
        id: "seed:031",
        kinds: &[StatementKind::Rule],
        says: "The content of the configuration file must change too",
    },
    Statement {
        id: "seed:032",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "The configuration changes apply to each node",
    },
    Statement {
        id: "seed:033",
        kinds: &[StatementKind::Sim],
        says: "Purpose: configuration file and package store are available to all nodes on failover",
    },
    Statement {
        id: "seed:034",
        kinds: &[StatementKind::Plan, StatementKind::Rule],
        says: "After the change, bring the service online",
    },
    Statement {
        id: "seed:035",
        kinds: &[StatementKind::Plan, StatementKind::Sim],
        says: "Bring the service online as a cluster resource",
    },
    Statement {
        id: "seed:036",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "After configuring (on a cluster or any server) DCOM permissions may be needed before a client can connect",
    },
    Statement {
        id: "seed:037",
        kinds: &[StatementKind::Meta],
        says: "A companion topic explains connecting to a remote SSIS server",
    },
    Statement {
        id: "seed:038",
        kinds: &[StatementKind::Sim],
        says: "The SSIS service cannot delegate credentials",
    },
    Statement {
        id: "seed:039",
        kinds: &[StatementKind::Sim],
        says: "Management Studio cannot manage msdb packages when both conditions hold",
    },
    Statement {
        id: "seed:040",
        kinds: &[StatementKind::Sim],
        says: "Condition one: SSIS and SQL Server run on separate servers or virtual servers",
    },
    Statement {
        id: "seed:041",
        kinds: &[StatementKind::Sim],
        says: "Condition two: Management Studio runs on neither of the two servers",
    },
    Statement {
        id: "seed:042",
        kinds: &[StatementKind::Sim],
        says: "When both conditions hold, the client can still connect to the SSIS virtual server",
    },
    Statement {
        id: "seed:043",
        kinds: &[StatementKind::Sim],
        says: "When both conditions hold, SSIS cannot delegate to the SQL virtual server",
    },
    Statement {
        id: "seed:044",
        kinds: &[StatementKind::Demo],
        says: "Both conditions together are the double-hop scenario",
    },
    Statement {
        id: "seed:045",
        kinds: &[StatementKind::Rule, StatementKind::Plan],
        says: "A1 Install and configure a cluster with one or more nodes",
    },
    Statement {
        id: "seed:046",
        kinds: &[StatementKind::Plan, StatementKind::Rule],
        says: "A2 (optional) install clustered services such as the Database Engine",
    },
    Statement {
        id: "seed:047",
        kinds: &[StatementKind::Rule, StatementKind::Plan],
        says: "A3 Install SSIS on each node",
    },
    Statement { id: "seed:048", kinds: &[StatementKind::Plan], says: "B1 Open Cluster Administrator" },
    Statement { id: "seed:049", kinds: &[StatementKind::Plan], says: "B2 Select the Groups folder" },
    Statement {
        id: "seed:050",
        kinds: &[StatementKind::Plan, StatementKind::Rule],
        says: "B3 Select the group that will receive SSIS",
    },
    Statement {
        id: "seed:051",
        kinds: &[StatementKind::Rule],
        says: "B3a Same group: pick the group SQL Server belongs to",
    },
    Statement {
        id: "seed:052",
        kinds: &[StatementKind::Rule],
        says: "B3b Different group: pick any other group",
    },
    Statement { id: "seed:053", kinds: &[StatementKind::Plan], says: "B4 File ▸ New ▸ Resource" },
    Statement { id: "seed:054", kinds: &[StatementKind::Rule], says: "B5 Type a name" },
    Statement {
        id: "seed:055",
        kinds: &[StatementKind::Rule],
        says: "B5 Choose \"Generic Service\" as the service type",
    },
    Statement { id: "seed:056", kinds: &[StatementKind::Rule], says: "B5 Do not change Group" },
    Statement {
        id: "seed:057",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "B6 Possible Owners: add or remove nodes",
    },
    Statement {
        id: "seed:058",
        kinds: &[StatementKind::Rule],
        says: "B7 Dependencies: choose from Available resources",
    },
    Statement {
        id: "seed:059",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "B7 On failover SQL Server should be back online before SSIS",
    },
    Statement {
        id: "seed:060",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "B7 On failover the disk with the packages should be online before SSIS",
    },
    Statement {
        id: "seed:061",
        kinds: &[StatementKind::Meta],
        says: "B7 See Add Dependencies to a SQL Server Resource",
    },
    Statement {
        id: "seed:062",
        kinds: &[StatementKind::Rule],
        says: "B8 Generic Service Parameters: `MsDtsServer`",
    },
    Statement {
        id: "seed:063",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "B9 Registry Replication ▸ Add the key that locates the configuration file",
    },
    Statement {
        id: "seed:064",
        kinds: &[StatementKind::Rule],
        says: "B9 The configuration file must be on a shared disk in the role of SSIS",
    },
    Statement { id: "seed:065", kinds: &[StatementKind::Rule], says: "B10 Registry Key dialog: exact text" },
    Statement {
        id: "seed:066",
        kinds: &[StatementKind::Sim],
        says: "B10 Result: the service has now been added as a resource",
    },
    Statement {
        id: "seed:067",
        kinds: &[StatementKind::Plan, StatementKind::Rule],
        says: "C1 Find the configuration file at its default path and copy it to the group's shared disk",
    },
    Statement {
        id: "seed:068",
        kinds: &[StatementKind::Rule, StatementKind::Plan],
        says: "C2 Create a folder named `Packages` on the shared disk",
    },
    Statement {
        id: "seed:069",
        kinds: &[StatementKind::Rule, StatementKind::Sim],
        says: "C2 Grant List Folders and Write to the appropriate users and groups",
    },
    Statement {
        id: "seed:070",
        kinds: &[StatementKind::Rule],
        says: "C3 Open the file in a text or XML editor; set `ServerName` to the virtual SQL Server in the same group",
    },
    Statement {
        id: "seed:071",
        kinds: &[StatementKind::Rule],
        says: "C4 Set `StorePath` to the fully qualified path of the `Packages` folder",
    },
    Statement {
        id: "seed:072",
        kinds: &[StatementKind::Rule],
        says: "C5 Set the registry value to the fully qualified path and file name of the shared file",
    },
    Statement {
        id: "seed:073",
        kinds: &[StatementKind::Plan, StatementKind::Sim],
        says: "D1 In Cluster Administrator select the service, right-click, Bring Online",
    },
    Statement {
        id: "seed:074",
        kinds: &[StatementKind::Sim],
        says: "D1 Result: the service is online as a cluster resource",
    },
    Statement { id: "seed:075", kinds: &[StatementKind::Rule], says: "`Generic Service`" },
    Statement { id: "seed:076", kinds: &[StatementKind::Rule], says: "`MsDtsServer`" },
    Statement { id: "seed:077", kinds: &[StatementKind::Rule], says: "`100`" },
    Statement {
        id: "seed:078",
        kinds: &[StatementKind::Rule],
        says: r"`%ProgramFiles%\Microsoft SQL Server\100\DTS\Binn\MsDtsSrvr.ini.xml`",
    },
    Statement { id: "seed:079", kinds: &[StatementKind::Rule], says: "`MsDtsSrvr.ini.xml`" },
    Statement { id: "seed:080", kinds: &[StatementKind::Rule], says: "`Packages`" },
    Statement {
        id: "seed:081",
        kinds: &[StatementKind::Rule],
        says: r"`SOFTWARE\Microsoft\Microsoft SQL Server\100\SSIS\ServiceConfigFile`",
    },
    Statement {
        id: "seed:082",
        kinds: &[StatementKind::Rule],
        says: r"`HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\100\SSIS\ServiceConfigFile`",
    },
    Statement { id: "seed:083", kinds: &[StatementKind::Rule], says: "`ServerName`, `StorePath`" },
    Statement { id: "seed:084", kinds: &[StatementKind::Sim], says: "`msdb`" },
    Statement { id: "seed:085", kinds: &[StatementKind::Rule], says: "`List Folders`, `Write`" },
    Statement {
        id: "seed:086",
        kinds: &[StatementKind::Plan],
        says: "`Cluster Administrator`, `Groups`, `File`, `New`, `Resource`, `New Resource`, `Service Type`, `Group`, `Next`, `Possible Owners`, `Dependencies`, `Available resources`, `Add`, `Generic Service Parameters`, `Registry Replication`, `Registry Key`, `OK`, `Finish`, `Bring Online`",
    },
];
