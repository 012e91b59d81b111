//! The list of commands: a short one in `callboard --help`, and the whole in `callboard help`.

use std::fmt::Write;

use clap::Command;

/// The headings of the list, each with its commands. A command that is not named here is listed under
/// [`OTHER_COMMANDS_HEADING`].
const COMMAND_GROUPS: [(&str, &[&str]); 3] = [
    (
        "Everyday commands",
        &["example", "new", "import", "report", "what-if", "validate", "hop", "explain", "lesson"],
    ),
    ("Commands for changes", &["compare", "diff", "run", "plan", "apply", "gate"]),
    ("Commands for testing", &["sweep", "sample", "serve"]),
];
const OTHER_COMMANDS_HEADING: &str = "More commands";

/// How much the list says.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    /// The first two groups, and only the names of the other commands.
    Newcomer,
    /// Every command, and the options that all of them take.
    Full,
}

/// Replaces clap's single list of commands, which has no headings, with a grouped one.
///
/// The commands are hidden from clap's own list, so man pages and completions must not be made from the
/// result.
pub(crate) fn with_grouped_help(program: Command, detail: Detail) -> Command {
    let (heading_style, name_style) =
        (*program.get_styles().get_header(), *program.get_styles().get_literal());
    let groups = if detail == Detail::Full { &COMMAND_GROUPS[..] } else { &COMMAND_GROUPS[..2] };
    let all = command_names(&program);
    let is_grouped = |name: &&str| groups.iter().any(|(_, names)| names.contains(name));
    let (grouped, others): (Vec<&str>, Vec<&str>) = all.iter().copied().partition(is_grouped);
    let described = if detail == Detail::Full { &all } else { &grouped };
    let width = described.iter().map(|name| name.len()).max().unwrap_or_default();

    let mut template = "{about-with-newline}\n{usage-heading} {usage}\n".to_owned();
    let more = (detail == Detail::Full).then_some((OTHER_COMMANDS_HEADING, others.as_slice()));
    for (heading, names) in groups.iter().copied().chain(more) {
        let _ = writeln!(template, "\n{heading_style}{heading}:{heading_style:#}");
        for command in names.iter().filter_map(|name| program.find_subcommand(name)) {
            let about = command.get_about().map_or_default(ToString::to_string);
            let _ = writeln!(template, "  {name_style}{:width$}{name_style:#}  {about}", command.get_name());
        }
    }
    template += &match detail {
        Detail::Full => "\n{all-args}".to_owned(),
        Detail::Newcomer => format!(
            "\n{heading_style}{OTHER_COMMANDS_HEADING}{heading_style:#}, which `callboard help` describes:\n  {}",
            others.join(", ")
        ),
    };
    program
        .help_template(template + "{after-help}")
        .override_usage("callboard [OPTIONS] <COMMAND>")
        .mut_subcommands(|command| command.hide(true))
}

/// Lists the commands that people use.
pub(crate) fn command_names(program: &Command) -> Vec<&str> {
    program.get_subcommands().filter(|command| !command.is_hide_set()).map(Command::get_name).collect()
}
