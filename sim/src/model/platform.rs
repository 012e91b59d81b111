//! The kind of network in which a cluster runs.

/// The place where the nodes run. In a cloud, the network does not follow an address that the cluster moves.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Platform {
    /// Servers or virtual machines in a network that learns a moved address by itself.
    #[default]
    OnPremises,
    /// Virtual machines in Microsoft Azure (`cloud:SC-60`).
    Azure,
    /// Instances of Amazon EC2 (`cloud:SC-63`).
    Aws,
}

impl Platform {
    /// Every platform, with its name in estate files.
    pub const NAMED: [(&'static str, Platform); 3] =
        [("on-premises", Platform::OnPremises), ("azure", Platform::Azure), ("aws", Platform::Aws)];

    /// Returns the name of the platform in a sentence.
    pub fn title(self) -> &'static str {
        match self {
            Platform::OnPremises => "the network",
            Platform::Azure => "Azure",
            Platform::Aws => "AWS",
        }
    }

    /// Lists the ways in which clients can follow a role from node to node, as the object of a sentence.
    pub fn ways_to_reach_a_role(self) -> &'static str {
        match self {
            Platform::OnPremises => "a network name",
            Platform::Azure => {
                "a load balancer with a probe port, a distributed network name, or a subnet for each node"
            }
            Platform::Aws => "a subnet for each node, with an address of the role in each",
        }
    }
}
