//! Reports invalid keywords and unknown names.

use super::Reader;
use crate::source::Located;
use crate::syntax::field::Field;
use crate::syntax::nearest::listed;

/// Parses a keyword with `named`. An invalid one is reported with the list of `known` values.
pub(crate) fn choice<T>(
    reader: &mut Reader<'_>,
    field: &Field<String>,
    named: impl Fn(&str) -> Option<T>,
    known: &[&str],
) -> Option<T> {
    let written = field.located()?;
    let value = named(written.value);
    if value.is_none() {
        let message = format!("`{}` is not a valid value for this key", written.value);
        let finding = reader.report("SYN003", written.value, written.place, message);
        finding.help(format!("one of: {}", known.join(", ")));
    }
    value
}

/// Reports an unknown name, and suggests the most similar known one.
pub(crate) fn unknown_name<'a>(
    reader: &mut Reader<'_>,
    kind: &str,
    name: Located<&String>,
    known: impl Iterator<Item = &'a str> + Clone,
) {
    let near = reader.findings.nearest("SYN006", name, known.clone());
    report_unknown(reader, kind, name, near, &mut { known });
}

/// The non-generic body of [`unknown_name`], so that it is compiled only once.
fn report_unknown(
    reader: &mut Reader<'_>,
    kind: &str,
    name: Located<&String>,
    near: Option<&str>,
    known: &mut dyn Iterator<Item = &str>,
) {
    let message = format!("no {kind} is named `{}`", name.value);
    let help = match near {
        Some(near) => format!("did you mean `{near}`?"),
        None => format!("known: {}", listed(known)),
    };
    reader.report("SYN006", name.value, name.place, message).help(help);
}
