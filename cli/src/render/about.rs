//! Renders `callboard rules --about`, which says where the validation rules come from.

use std::io::{self, Write};

use callboard_diagnosis::reference::{citations, source_page};
use callboard_validator::finding::Grade;
use callboard_validator::rules::RULES;

const EVIDENCE_GRADES: [Grade; 5] =
    [Grade::Documented, Grade::Observed, Grade::Derived, Grade::Secondary, Grade::Assumed];

const SOURCE_ID_PREFIXES: [(&str, &str); 8] = [
    ("seed", "the numbered statements of that Microsoft page"),
    ("tension", "conflicts in that page, and what callboard does about them (rules --coverage)"),
    ("ssis", "requirements of that page (S-), facts from other pages (D-) and from practice (F-)"),
    ("wsfc", "rules of Windows Server Failover Clustering (rules --fidelity)"),
    ("ag", "rules of SQL Server availability groups (rules --fidelity)"),
    ("start", "what SQL Server needs to start and work on another node"),
    ("delegation", "rules of Kerberos delegation"),
    ("chains", "rules of the programs in a double hop, and of encryption types"),
];

/// Prints where the validation rules come from: the metadata of Microsoft's page on clustering SSIS, the
/// prefixes of citation ids, and the number of rules for each strength of evidence.
pub(crate) fn render(out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "rules derived from   {}", source_page::TITLE)?;
    writeln!(out, "asset id             {}", source_page::PAGE_ASSET_ID)?;
    writeln!(
        out,
        "technology           {} ({})",
        source_page::PAGE_TECHNOLOGY_TAG,
        source_page::PAGE_TOPIC_TYPE
    )?;
    writeln!(
        out,
        "product tag          {}, but its paths and keys are those of SQL Server 2008 (100)",
        source_page::PAGE_PRODUCT_TAG
    )?;
    writeln!(
        out,
        "profiles             seed-strict expects the names on that page, sql2005 to sql2025 those of \
         each release"
    )?;
    writeln!(out, "\nsources")?;
    for (prefix, what) in SOURCE_ID_PREFIXES {
        writeln!(out, "  {prefix:<12} {what}")?;
    }
    writeln!(out, "\ngrades")?;
    for grade in EVIDENCE_GRADES {
        let meaning = citations::describe_evidence_grade(grade);
        let count = RULES.iter().filter(|rule| rule.grade == grade).count();
        writeln!(out, "  {:<12} {count:>3} rules: {meaning}", grade.name())?;
    }
    Ok(())
}
