//! Metadata of Microsoft's page on clustering SSIS, from which the SSIS rules are derived.

/// The title of Microsoft's page on clustering SSIS (`seed:001`).
pub const TITLE: &str = "Configure the Integration Services Service as a Cluster Resource";

/// The asset id of Microsoft's page on clustering SSIS (`seed:004`).
pub const PAGE_ASSET_ID: &str = "367835aa-9855-4791-a989-b3d08402ad4c";

/// The technology tag of Microsoft's page on clustering SSIS (`seed:003`).
pub const PAGE_TECHNOLOGY_TAG: &str = "integration-services";

/// The topic type of Microsoft's page on clustering SSIS (`seed:003`).
pub const PAGE_TOPIC_TYPE: &str = "article";
/// The product tag of Microsoft's page on clustering SSIS, although the page gives the paths of an older
/// release (`seed:002`).
pub const PAGE_PRODUCT_TAG: &str = "SQL Server 2016";
