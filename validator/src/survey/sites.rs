//! Queries about the sites (data centers) of the nodes and the witness.

use super::Survey;
use crate::words::names::folded;

impl Survey {
    /// Returns the distinct site names of the nodes, sorted. A site's index in this list is its id.
    pub(crate) fn site_names(&self) -> Vec<&str> {
        let stated = self.document.node.iter().filter_map(|node| node.value.site.text());
        let mut sites: Vec<&str> = stated.map(str::trim).filter(|site| !site.is_empty()).collect();
        sites.sort_by_key(|site| (folded(site), *site));
        sites.dedup_by_key(|site| folded(site));
        sites
    }

    /// Returns the index of a site (data center) in [`Survey::site_names`].
    pub(crate) fn find_site(&self, name: &str) -> Option<usize> {
        self.site_names().iter().position(|site| folded(site) == folded(name))
    }

    /// Returns the site of the file share that holds the witness, if the estate states it.
    pub(crate) fn witness_site(&self) -> Option<&str> {
        let witness = self.resource(self.document.quorum.quorum_resource.text()?)?;
        let path = self.document.resource[witness].value.share_path.text()?;
        self.share_containing(path)?.site.text()
    }
}
