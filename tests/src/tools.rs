//! The programs and files that some tests need besides Rust.

use std::io::Write;

/// Something that a test needs, and that a machine may lack.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Tool {
    /// Node.js, its packages for `tests/browser`, and Chromium.
    Browser,
    /// Pacemaker's `crm_simulate`.
    Pacemaker,
    /// The test framework of PowerShell.
    Pester,
    /// PowerShell 7.
    PowerShell,
    /// Python 3.11 or later.
    Python,
    /// Other people's sample files, which may not be committed.
    Samples,
    /// Microsoft's T-SQL parser.
    TsqlParser,
    /// A system other than Windows.
    Unix,
}

impl Tool {
    /// Ends the running test, which the [harness](crate::harness) then reports as ignored.
    ///
    /// Call it outside `proptest!`, which would take it for a failed case.
    pub fn abandon_test(self) -> ! {
        std::panic::resume_unwind(Box::new(self))
    }

    /// Returns the name that the scripts of `.ci` use.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Tool::Browser => "browser",
            Tool::Pacemaker => "pacemaker",
            Tool::Pester => "pester",
            Tool::PowerShell => "powershell",
            Tool::Python => "python",
            Tool::Samples => "samples",
            Tool::TsqlParser => "tsql-parser",
            Tool::Unix => "unix",
        }
    }

    /// Says what is missing, and how to get it.
    pub(crate) fn advice(self) -> &'static str {
        match self {
            Tool::Browser => {
                "needs Node.js, `npm ci` in tests/browser, and Chromium on PATH or in CALLBOARD_CHROMIUM"
            }
            Tool::Pacemaker => "needs crm_simulate: apt-get install pacemaker-cli-utils",
            Tool::Pester => "needs Pester 5: pwsh -Command 'Install-Module Pester -Scope CurrentUser -Force'",
            Tool::PowerShell => "needs PowerShell 7 on PATH: https://aka.ms/install-powershell",
            Tool::Python => "needs Python 3.11 or later on PATH: https://www.python.org/downloads",
            Tool::Samples => "needs sample files: tests/README.md says where to get them",
            Tool::TsqlParser => "needs Microsoft's T-SQL parser: run .ci/tsql-parser",
            Tool::Unix => "needs Unix: on Windows, use WSL",
        }
    }

    /// Returns whether a test must fail without this tool.
    ///
    /// The scripts of `.ci` install all tools, and list in `CALLBOARD_UNAVAILABLE` those that their machine cannot get.
    /// Without that variable, no tool is required.
    pub(crate) fn is_required(self) -> bool {
        std::env::var("CALLBOARD_UNAVAILABLE")
            .is_ok_and(|names| !names.split_whitespace().any(|name| name == self.name()))
    }

    /// Adds a test that lacks this tool to the closing list of a script of `.ci`, if one is running.
    pub(crate) fn list_as_skipped(self, test: &str) {
        if let Some(path) = std::env::var_os("CALLBOARD_SKIPS") {
            let line = format!("skipped: {test}, which {}\n", self.advice());
            let list = std::fs::File::options().append(true).open(path);
            list.and_then(|mut list| list.write_all(line.as_bytes())).expect("the list of skips is writable");
        }
    }
}
