//! Reports invalid keywords and unknown names.

use super::Reader;
use crate::source::Located;
use crate::syntax::field::Field;
use crate::syntax::nearest::{join_names, nearest};

/// Parses the keyword in a field with `parse`. An invalid keyword is reported with the list of `known`
/// values.
pub(crate) fn parse_keyword_field<T>(
    reader: &mut Reader<'_>,
    field: &Field<String>,
    parse: impl Fn(&str) -> Option<T>,
    known: &[&str],
) -> Option<T> {
    let written = field.located()?;
    let value = parse(written.value);
    if value.is_none() {
        if let Some(meant) = nearest(written.value, known.iter().copied()) {
            reader.misread.add_misspelled_value(written.place, written.value, meant);
        }
        let message = format!("`{}` is not a valid value for this key", written.value);
        let finding = reader.report("SYN003", written.value, written.place, message);
        finding.help(format!("one of: {}", known.join(", ")));
    }
    value
}

/// Reports an unknown name, and suggests the most similar known one.
pub(crate) fn report_unknown_name<'a>(
    reader: &mut Reader<'_>,
    kind: &str,
    name: Located<&String>,
    known: impl Iterator<Item = &'a str> + Clone,
) {
    let near = reader.findings.suggest_name("SYN006", name, known.clone());
    report_unknown_name_dyn(reader, kind, name, near, &mut { known });
}

/// The non-generic body of [`report_unknown_name`], so that it is compiled only once.
fn report_unknown_name_dyn(
    reader: &mut Reader<'_>,
    kind: &str,
    name: Located<&String>,
    near: Option<&str>,
    known: &mut dyn Iterator<Item = &str>,
) {
    let message = format!("no {kind} is named `{}`", name.value);
    let help = match near {
        Some(near) => {
            reader.misread.add_misspelled_value(name.place, name.value, near);
            format!("did you mean `{near}`?")
        }
        None => match join_names(known) {
            names if names.is_empty() => {
                format!("the estate has no {kind}; add it, or remove this reference")
            }
            names => format!("known: {names}"),
        },
    };
    reader.report("SYN006", name.value, name.place, message).help(help);
}
