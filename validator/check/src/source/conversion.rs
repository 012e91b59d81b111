//! The commands that convert a file to UTF-8 in its place.

/// The shell for which a command is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shell {
    /// `sh` and its relatives.
    Posix,
    /// Windows PowerShell and PowerShell 7.
    PowerShell,
}

impl Shell {
    /// The shell of this system. The users of the web page are on Windows.
    pub(super) const OF_SYSTEM: Shell = if cfg!(unix) { Shell::Posix } else { Shell::PowerShell };
}

/// The conversion of a file that does not state its encoding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Conversion {
    /// From a code page. The bytes do not tell which, so the advice names the one that its command assumes.
    FromCodePage,
    /// From UTF-16, low byte first.
    FromUtf16Le,
    /// From UTF-16, high byte first.
    FromUtf16Be,
}

impl Conversion {
    /// Says how to convert the file with this name.
    pub fn advice(self, name: &str, shell: Shell) -> String {
        // No command can change standard input or a file in an archive.
        let archived = name.to_ascii_lowercase().rfind(".zip/").map(|at| &name[at + ".zip/".len()..]);
        let (first, file) = match (name, archived) {
            ("-", _) => ("save it as input.txt, and ", "input.txt"),
            (_, Some(file)) => ("unpack it, and ", file),
            _ => ("", name),
        };

        let assumption = match self {
            Conversion::FromCodePage => {
                "; replace 1252 for another code page, such as 850 of sqlcmd without -u"
            }
            Conversion::FromUtf16Le | Conversion::FromUtf16Be => "",
        };
        format!("{first}convert it with `{}`{assumption}", self.command(file, shell))
    }

    fn command(self, file: &str, shell: Shell) -> String {
        let (name, code_page) = match self {
            Conversion::FromCodePage => ("CP1252", 1252),
            Conversion::FromUtf16Le => ("UTF-16LE", 1200),
            Conversion::FromUtf16Be => ("UTF-16BE", 1201),
        };
        match shell {
            Shell::Posix => {
                let folder = if file.starts_with('-') { "./" } else { "" };
                let file = format!("'{folder}{}'", file.replace('\'', r"'\''"));
                format!("iconv -f {name} -t UTF-8 {file} > {file}.utf8 && mv {file}.utf8 {file}")
            }
            Shell::PowerShell => {
                // Typographic apostrophes end a string too.
                let apostrophes = ['\'', '\u{2018}', '\u{2019}', '\u{201a}', '\u{201b}'];
                let doubled = |c| std::iter::repeat_n(c, 1 + usize::from(apostrophes.contains(&c)));
                let file: String = file.chars().flat_map(doubled).collect();
                format!(
                    "[IO.File]::WriteAllText(($f = Convert-Path -LiteralPath '{file}'), \
                     [IO.File]::ReadAllText($f, [Text.Encoding]::GetEncoding({code_page})))"
                )
            }
        }
    }
}
