//! Metadata of Microsoft's page on clustering SSIS, from which the SSIS rules are derived.

/// The page's title (`seed:001`).
pub const TITLE: &str = "Configure the Integration Services Service as a Cluster Resource";
/// The page's asset id (`seed:004`).
pub const ASSET: &str = "367835aa-9855-4791-a989-b3d08402ad4c";
/// The page's technology tag (`seed:003`).
pub const TECHNOLOGY: &str = "integration-services";
/// The page's topic type (`seed:003`).
pub const TOPIC: &str = "article";
/// The product that the page is tagged with, although its paths are those of an older release (`seed:002`).
pub const PRODUCT: &str = "SQL Server 2016";
