//! Renders `rules --about`, which says where the rules come from.

use std::io::{self, Write};

use callboard_validator::finding::Grade;
use callboard_validator::rules::RULES;

use crate::reference::source_page;

const GRADES: [(Grade, &str); 5] = [
    (Grade::Documented, "Microsoft states it"),
    (Grade::Observed, "somebody saw it on a real system or in a lab"),
    (Grade::Derived, "it follows from documented facts"),
    (Grade::Secondary, "it comes from books or community posts"),
    (Grade::Assumed, "Microsoft does not document it, so callboard assumes it"),
];

const SOURCE_PREFIXES: [(&str, &str); 5] = [
    ("seed", "the numbered statements of that Microsoft page"),
    ("tension", "conflicts in that page, and what callboard does about them (rules --coverage)"),
    ("ssis", "requirements of that page (S-), facts from other pages (D-) and from practice (F-)"),
    ("wsfc", "rules of Windows Server Failover Clustering (rules --fidelity)"),
    ("delegation", "rules of Kerberos delegation"),
];

/// Prints the source page's metadata, the source prefixes, and the number of rules per evidence grade.
pub fn render(out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "rules derived from   {}", source_page::TITLE)?;
    writeln!(out, "asset id             {}", source_page::ASSET)?;
    writeln!(out, "technology           {} ({})", source_page::TECHNOLOGY, source_page::TOPIC)?;
    writeln!(
        out,
        "product tag          {}, but its paths and keys are those of SQL Server 2008 (100)",
        source_page::PRODUCT
    )?;
    writeln!(
        out,
        "profiles             seed-strict expects the names on that page, sql2005 to sql2025 those of \
         each release"
    )?;
    writeln!(out, "\nsources")?;
    for (sheet, what) in SOURCE_PREFIXES {
        writeln!(out, "  {sheet:<12} {what}")?;
    }
    writeln!(out, "\ngrades")?;
    for (grade, meaning) in GRADES {
        let count = RULES.iter().filter(|rule| rule.grade == grade).count();
        writeln!(out, "  {:<12} {count:>3} rules: {meaning}", grade.name())?;
    }
    Ok(())
}
