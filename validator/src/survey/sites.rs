//! Queries about the sites (data centers) of the nodes and the witness.

use super::Survey;
use crate::words::names::folded;

impl Survey {
    /// Returns the distinct site names of the nodes, sorted. A site's index in this list is its id.
    pub(crate) fn sites(&self) -> Vec<&str> {
        let stated = self.document.node.iter().filter_map(|node| node.value.site.text());
        let mut sites: Vec<&str> = stated.map(str::trim).filter(|site| !site.is_empty()).collect();
        sites.sort_by_key(|site| (folded(site), *site));
        sites.dedup_by_key(|site| folded(site));
        sites
    }

    /// The position of a site in [`Survey::sites`].
    pub(crate) fn site(&self, name: &str) -> Option<usize> {
        self.sites().iter().position(|site| folded(site) == folded(name))
    }

    /// The site of the share that holds the witness, where the estate states it.
    pub(crate) fn witness_site(&self) -> Option<&str> {
        let witness = self.resource(self.document.quorum.quorum_resource.text()?)?;
        let path = self.document.resource[witness].value.share_path.text()?;
        self.share_of(path)?.site.text()
    }
}
