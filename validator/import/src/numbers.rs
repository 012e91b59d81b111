//! Reads the numbers of exports, in the spellings of consoles and spreadsheets. All of them are whole.

use callboard_check::document::keys::NOT_SET_SENTINEL;

const DECIMAL_MARKS: [char; 2] = ['.', ','];
const GROUP_SEPARATORS: [char; 8] = ['.', ',', '\'', '\u{2019}', ' ', '\u{a0}', '\u{2009}', '\u{202f}'];

/// Parses a setting of Windows or SQL Server: a flag, or an unsigned number of 32 bits, of which -1 is the largest.
pub(super) fn parse_number(text: &str) -> Option<i64> {
    match text.trim().to_lowercase().as_str() {
        "true" | "wahr" | "vrai" | "verdadero" | "verdadeiro" | "vero" | "waar" | "yes" => Some(1),
        "false" | "falsch" | "faux" | "falso" | "onwaar" | "no" => Some(0),
        text => match text.strip_prefix("0x") {
            Some(digits) => u32::from_str_radix(digits, 16).ok().map(i64::from),
            None => match parse_whole(text)? {
                -1 => Some(NOT_SET_SENTINEL.into()),
                number => u32::try_from(number).ok().map(i64::from),
            },
        },
    }
}

/// Parses a whole number with digit grouping or zero decimals: `900,000`, `900.000`, `9,00,000`, `6.0`, `1.433,00`.
///
/// A fraction is left out, and so is `5.26E+05`, in which a spreadsheet has rounded digits away.
pub(super) fn parse_whole(text: &str) -> Option<i64> {
    let text = text.trim();
    if let Ok(number) = text.parse() {
        return Some(number);
    }

    let (sign, digits) = text.strip_prefix(['-', '\u{2212}']).map_or((1, text), |digits| (-1, digits));
    let number = parse_grouped(digits).or_else(|| parse_scientific(digits)).or_else(|| {
        let mark = digits.chars().rfind(|mark| DECIMAL_MARKS.contains(mark))?;
        parse_grouped(strip_zero_decimals(digits, mark)?)
    })?;
    Some(sign * number)
}

/// Parses `1.433E+03`, if it shows every digit of the number.
fn parse_scientific(text: &str) -> Option<i64> {
    let (mantissa, exponent) = text.split_once(['e', 'E'])?;
    let (first, decimals) = mantissa.split_once(DECIMAL_MARKS).unwrap_or((mantissa, ""));
    let (whole, fraction) = decimals.split_at_checked(exponent.parse().ok()?)?;
    format!("{first}{whole}").parse().ok().filter(|_| fraction.bytes().all(|digit| digit == b'0'))
}

/// Returns the decimal mark of a number such as `0.000` or `30000.000`, whose last digits can be no group. In its
/// file, `10.000` is ten.
pub(super) fn find_decimal_mark(text: &str) -> Option<char> {
    let mark = text.strip_suffix("000")?.chars().next_back().filter(|mark| DECIMAL_MARKS.contains(mark))?;
    (parse_grouped(text).is_none() && parse_whole(text).is_some()).then_some(mark)
}

/// Removes the decimals after this mark, if all are zero.
pub(super) fn strip_zero_decimals(text: &str, mark: char) -> Option<&str> {
    let (whole, decimals) = text.split_once(mark)?;
    (!decimals.is_empty() && decimals.bytes().all(|digit| digit == b'0')).then_some(whole)
}

/// Parses digits that are in no groups, or in groups of three with one separator. India has pairs before the last group.
fn parse_grouped(text: &str) -> Option<i64> {
    let separator = text.chars().find(|mark| GROUP_SEPARATORS.contains(mark)).unwrap_or(' ');
    let groups: Vec<&str> = text.split(separator).collect();
    let is_regular = match groups[..] {
        [first, ref middle @ .., last] => {
            let has_width = |width| middle.iter().all(|group| group.len() == width);
            (1..=3).contains(&first.len())
                && !first.starts_with('0')
                && last.len() == 3
                && (has_width(3) || separator == ',' && has_width(2))
        }
        _ => true,
    };

    let digits = groups.concat();
    digits.parse().ok().filter(|_| is_regular && digits.bytes().all(|digit| digit.is_ascii_digit()))
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn each_local_spelling_gives_the_same_number() {
        for text in [
            "525600",
            "525,600",
            "525.600",
            "525 600",
            "525\u{a0}600",
            "525'600",
            "5,25,600",
            "525600,0",
            "525600.000",
            "525,600.00",
            "525.600,000",
            "5,256000E+05",
        ] {
            assert_eq!(parse_whole(text), Some(525_600), "{text}");
        }
        assert_eq!(parse_whole("\u{2212}1.440"), Some(-1440));
    }

    #[test]
    fn a_fraction_or_a_rounded_number_is_not_read() {
        for text in ["1.5", "0.500", "1234.567", "1,234.567", "1.000.5", "5.26E+05", "####", "-", "", "--1"] {
            assert_eq!(parse_whole(text), None, "{text}");
        }
    }
}
