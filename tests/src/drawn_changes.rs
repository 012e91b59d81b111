//! Changes between two healthy clusters, made from a seed.

use crate::changes::TestFolder;
use crate::drawn;

/// A healthy cluster. Two of them share some nodes, roles and resources.
pub fn healthy_estate(genes: &[u8]) -> String {
    let mut genes = genes.iter().map(|gene| usize::from(*gene));
    let mut below = |count: usize| genes.next().unwrap() % count;
    let nodes = 3 + below(2);
    let mut text = "windows-server = '2019'\ncluster.name = 'C'\n".to_owned();
    if let Some(share) = ["a", "b"].get(below(3)) {
        text += &format!(
            "quorum.quorum-resource = 'W'\n[[resource]]\nname = 'W'\ntype = 'File Share Witness'\ngroup = 'Cluster Group'\nshare-path = '\\\\FS\\{share}'\nrestart-threshold = {}\n",
            1 + below(2)
        );
    }
    text.extend((1..=nodes).map(|node| format!("[[node]]\nname = 'N{node}'\n")));
    text += "[[group]]\nname = 'Cluster Group'\n";
    let owners: Vec<usize> = (0..=below(3)).map(|_| 1 + below(nodes)).collect();
    for (role, owner) in owners.iter().enumerate() {
        text += &format!(
            "[[group]]\nname = 'G{role}'\nowner-node = 'N{owner}'\n{}\n",
            ["", "priority = 3000", &format!("preferred-owners = ['N{owner}']")][below(3)]
        );
    }
    let mut online = vec![Vec::new(); owners.len()];
    for number in 0..6 {
        let (role, is_missing, is_offline) = (below(owners.len()), below(5) == 0, below(6) == 0);
        if is_missing {
            continue;
        }
        let kind =
            if below(8) == 0 { "'IP Address'\naddress" } else { "'Generic Application'\ncommand-line" };
        let providers: Vec<String> = online[role].iter().filter(|_| below(2) == 0).cloned().collect();
        text += &format!(
            "[[resource]]\nname = 'R{number}'\ngroup = 'G{role}'\ntype = {kind} = '192.0.{}.{number}'\ndepends-on = '{}'\n",
            below(5) / 4,
            providers.join([" and ", " or "][below(2)])
        );
        text += [
            "",
            "",
            "restart-action = 1\n",
            &format!("possible-owners = ['N{}', 'N{}']\n", owners[role], owners[role] % nodes + 1),
        ][below(4)];
        if is_offline {
            text += "state = 'Offline'\n";
        } else {
            online[role].push(format!("[R{number}]"));
        }
    }
    text
}

/// Returns a folder with two drawn clusters, as the current and the desired estate.
pub fn drawn_change(seed: u64) -> TestFolder {
    TestFolder::between(
        &healthy_estate(&drawn::bytes(2 * seed, 99)),
        &healthy_estate(&drawn::bytes(2 * seed + 1, 99)),
    )
}
