//! Import invents nothing, whatever stands between the listings and wherever a file is cut off.

use std::collections::BTreeSet;
use std::fs;

use callboard_tests::{drawn, workspace};
use callboard_validator::files::FileNameOrigin;
use callboard_validator::import::{ESTATE_FILE_NAME, Options, import};
use callboard_validator::source::text::decode;

/// Listings of one cluster in several formats, each with its command.
const LISTINGS: [&str; 10] = [
    "PS C:\\> Get-Cluster\n\nName\n----\nELM\n",
    "PS C:\\> Get-ClusterNode\n\nName State Type\n---- ----- ----\nELM1 Up    Node\nELM2 Up    Node\n",
    "PS C:\\> Get-ClusterGroup\n\nName               OwnerNode State\n----               --------- -----\n\
     Cluster Group      ELM1      Online\nSQL Server (SALES) ELM2      Online\n",
    "PS C:\\> Get-ClusterResource\n\nName           State  OwnerGroup         ResourceType\n\
     ----           -----  ----------         ------------\nCluster Name   Online Cluster Group      Network Name\n\
     Cluster Disk 1 Online SQL Server (SALES) Physical Disk\n",
    "PS C:\\> Get-ClusterQuorum\n\nCluster QuorumResource\n------- --------------\nELM     Cluster Disk 1\n",
    "PS C:\\> Get-ClusterGroup\nName OwnerNode State\n---- --------- -----\nFile Server 1 ELM1 Online\nBüro ELM2 Offline\n",
    "PS C:\\> Get-ClusterResource | Format-List Name, OwnerNode, OwnerGroup\n\nName       : Data\nOwnerNode  : ELM1\n\
     OwnerGroup : File Server 1\n\nName       : Logs\nOwnerNode  : ELM1\nOwnerGroup : File Server 1\n",
    "C:\\>cluster res\nListing status for all available resources:\n\n\
     Resource             Group                Node            Status\n\
     -------------------- -------------------- --------------- ------\n\
     File Share Witness   Cluster Group        ELM1            Online\n\
     SQL Network Name (SALES) SQL Server (SALES)   ELM2            Online\n",
    "PS C:\\> Get-ClusterNetwork | ConvertTo-Csv\n\"Name\",\"State\",\"Metric\",\"Role\"\n\"Public LAN\",\"Up\",\"70240\",\"Cluster\"\n",
    "PS C:\\> Get-ClusterNode | Select-Object Name\n\nName\n----\nELM1\nELM2\n",
];

/// Remarks, prompts and the output of other cmdlets.
const NOISE: [&str; 34] = [
    "Both nodes look fine to me.",
    "Thanks",
    "Any ideas?",
    "The second node is Down",
    "Everything looks Online",
    "Sales went Offline",
    "Node 3 was Up",
    "It failed.  Then we tried again",
    "Hi all,",
    "Best regards",
    "Anybody knows why",
    "Well, it fails, again, and again",
    "Der zweite Knoten ist Offline",
    "Here is the output of Get-ClusterNode on the other one:",
    "Cluster: unhealthy",
    "Name: the one from the ticket",
    "Update: it works now",
    "```",
    "-----------",
    "PS C:\\>",
    "PS C:\\> Import-Module FailoverClusters",
    "PS C:\\> hostname\nELM9",
    "PS C:\\> Get-NetAdapter -CimSession (Get-ClusterNode).Name\n\nName     InterfaceDescription ifIndex Status\n\
     ----     -------------------- ------- ------\nEthernet Some Adapter         4       Up",
    "\nName     Status\n----     ------\nEthernet Up",
    "PS C:\\> Get-ClusterNode | ForEach-Object { Get-VM -ComputerName $_ }\n\nName State\n---- -----\nVM1  Running",
    "PS C:\\> Get-ClusterNode | Get-ADComputer | Select-Object Name\n\nName\n----\nPC7",
    "PS C:\\> Get-ClusterGroup | Group-Object OwnerNode\n\nCount Name Group\n----- ---- -----\n    2 ELM1 {Sales, Files}",
    "\nStatus  Name    DisplayName\n------  ----    -----------\nRunning ClusSvc Cluster Service",
    "\nMode   LastWriteTime    Length Name\n----   -------------    ------ ----\n-a---- 1/2/2020 3:04 PM   1024 cluster.log",
    "\nName        : FPS-SMB-In-TCP\nDisplayName : File and Printer Sharing\nGroup       : @FirewallAPI.dll,-28502\n",
    "\nNumber FriendlyName OperationalStatus\n------ ------------ -----------------\n1      MSFT Virtual Online",
    "PS C:\\> Get-ClusterAvailableDisk\n\nCluster : ELM\nName    : Cluster Disk 7\nNumber  : 7\n",
    "PS C:\\> Get-AzResource\n\nName              : vm1\nResourceGroupName : rg\nResourceType      : Microsoft.Compute/virtualMachines\n",
    "foreach ($node in Get-ClusterNode)\n{\n    Test-Connection $node\n}",
];

/// The kind and name of the cluster and of each node, network, role and resource; `None` if the file is refused.
fn names(bytes: &[u8]) -> Option<BTreeSet<(&'static str, String)>> {
    let files = |_: &str| Ok(bytes.to_vec());
    let imported =
        import(&files, &[("pasted.txt".to_owned(), FileNameOrigin::Typed)], &Options::default(), &|_| {
            Ok(None)
        })
        .ok()?;
    let text = imported.files.0.get(ESTATE_FILE_NAME).map_or("", |estate| str::from_utf8(estate).unwrap());
    let estate: toml::Table = text.parse().unwrap();
    let mut names: BTreeSet<_> = imported.cluster.into_iter().map(|name| ("cluster", name)).collect();
    for kind in ["node", "network", "group", "resource"] {
        let tables = estate.get(kind).and_then(toml::Value::as_array).into_iter().flatten();
        names.extend(tables.map(|table| (kind, table["name"].as_str().unwrap().to_owned())));
    }
    Some(names)
}

#[test(thorough)]
fn text_between_the_listings_changes_no_name() {
    let clean = names(LISTINGS.join("\n").as_bytes()).unwrap();
    let count = |kind| clean.iter().filter(|(of, _)| *of == kind).count();
    assert_eq!(["cluster", "node", "network", "group", "resource"].map(count), [1, 2, 1, 4, 6]);
    // Each piece of noise directly below each listing, then random mixtures.
    let each = NOISE.iter().map(|noise| LISTINGS.map(|listing| format!("{listing}{noise}\n")).concat());
    let mixed = (0..150).map(|seed| {
        let mut choices = drawn::bytes(seed, 100).into_iter().map(usize::from);
        let mut text = String::new();
        for at in 0..LISTINGS.len() {
            text += LISTINGS[(at + seed as usize) % LISTINGS.len()];
            for _ in 0..choices.next().unwrap() % 4 {
                text += ["", "\n"][choices.next().unwrap() % 2];
                text.extend([NOISE[choices.next().unwrap() % NOISE.len()], "\n"]);
            }
        }
        text
    });
    for text in each.chain(mixed) {
        assert_eq!(names(text.as_bytes()).as_ref(), Some(&clean), "{text}");
    }
}

/// A name that the whole file lacks must be the last thing in the part.
#[track_caller]
fn assert_cuts_invent_nothing(text: &str, step: usize) {
    let whole = names(text.as_bytes()).unwrap();
    for end in (0..text.len()).step_by(step) {
        let part = &text.as_bytes()[..end];
        for (kind, name) in names(part).unwrap_or_default().difference(&whole) {
            let is_shortened = whole.iter().any(|(of, full)| of == kind && full.starts_with(name));
            let part = String::from_utf8_lossy(part);
            assert!(is_shortened && part.trim_end().ends_with(name), "{kind} `{name}` from:\n{part}");
        }
    }
}

#[test(thorough)]
fn a_file_cut_at_any_byte_has_no_new_name() {
    for listing in LISTINGS {
        assert_cuts_invent_nothing(listing, 1);
        // Without its command, only the columns tell what a listing is. The first object of a list may lack them.
        if !listing.contains(" : ") {
            assert_cuts_invent_nothing(listing.split_once('\n').unwrap().1, 1);
        }
    }
    for (sample, step) in [
        ("cluster-exe.txt", 23),
        ("powershell-tables.txt", 211),
        ("Get-ClusterResource.csv", 101),
        ("cluster.reg", 307),
    ] {
        let bytes = fs::read(workspace().join("tests/fixtures/exports").join(sample)).unwrap();
        assert_cuts_invent_nothing(&decode(bytes).unwrap().text, step);
    }
}

#[test]
fn a_complete_last_row_needs_no_line_end() {
    for listing in LISTINGS {
        let text = [LISTINGS[1], listing].concat();
        assert_eq!(names(text.trim_end().as_bytes()), names(text.as_bytes()), "{text}");
    }
}
