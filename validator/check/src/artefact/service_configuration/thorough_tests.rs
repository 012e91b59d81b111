//! The three sample files are from MicrosoftDocs/sql-docs (CC BY 4.0): the two examples of the 2014 page
//! "Configuring the Integration Services Service", and the example of the current page as its source stores
//! it.

use proptest::prelude::*;

use super::*;
use crate::artefact::ProblemClass;
use crate::source::Sources;

const DEFAULT_CONFIGURATION: &str = r#"<?xml version="1.0" encoding="utf-8"?>  
<DtsServiceConfiguration xmlns:xsd="http://www.w3.org/2001/XMLSchema" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">  
  <StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown>  
  <TopLevelFolders>  
    <Folder xsi:type="SqlServerFolder">  
      <Name>MSDB</Name>  
      <ServerName>.</ServerName>  
    </Folder>  
    <Folder xsi:type="FileSystemFolder">  
      <Name>File System</Name>  
      <StorePath>..\Packages</StorePath>  
    </Folder>  
  </TopLevelFolders>    
</DtsServiceConfiguration>  "#;

/// Returns Microsoft's example for a named instance, which differs from the default file in one element.
fn named_instance_example() -> String {
    DEFAULT_CONFIGURATION.replace("<ServerName>.<", "<ServerName>ServerName\\InstanceName<")
}

/// Returns the example with Markdown escapes, as in the source of Microsoft's current page.
fn markdown_escaped_example() -> String {
    named_instance_example()
        .replace("<?xml", "\\<?xml")
        .replace("<Dts", "\\<Dts")
        .replace("<Folder", "\\<Folder")
}

fn read_text(text: &str) -> (Option<ServiceConfiguration>, Vec<Problem>) {
    read(Sources::default().add("MsDtsSrvr.ini.xml", text), text)
}

fn wrap_in_root(content: &str) -> String {
    format!(
        "<DtsServiceConfiguration xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">{content}</DtsServiceConfiguration>"
    )
}

fn file_with_folder(kind: &str, content: &str) -> String {
    wrap_in_root(&format!(
        "<TopLevelFolders><Folder xsi:type=\"{kind}\">{content}</Folder></TopLevelFolders>"
    ))
}

/// Returns the class, the offending text and the message of every problem.
fn collect_problems(text: &str) -> Vec<(ProblemClass, &str, String)> {
    let (configuration, problems) = read_text(text);
    let refused = problems.iter().any(|problem| problem.class.is_refused());
    assert_eq!(configuration.is_none(), refused);
    let found = problems.into_iter();
    found.map(|problem| (problem.class, &text[problem.place.span()], problem.message)).collect()
}

fn only_problem(text: &str) -> (ProblemClass, &str, String) {
    let mut found = collect_problems(text);
    assert_eq!(found.len(), 1, "{found:?}");
    found.remove(0)
}

fn first_help_text(text: &str) -> String {
    read_text(text).1.remove(0).help.unwrap()
}

#[test]
fn the_default_file_is_read_with_its_places() {
    let (configuration, problems) = read_text(DEFAULT_CONFIGURATION);
    assert_eq!(problems, []);
    let configuration = configuration.unwrap();
    assert!(
        DEFAULT_CONFIGURATION[configuration.root.span()].starts_with("<DtsServiceConfiguration xmlns:xsd")
    );
    let shutdown = configuration.stop_executing_packages_on_shutdown.unwrap();
    assert_eq!((shutdown.value, &DEFAULT_CONFIGURATION[shutdown.place.span()]), (true, "true"));
    let [server, files] = configuration.folders.as_slice() else { panic!("two folders") };
    assert_eq!((server.kind, files.kind), (FolderKind::SqlServer, FolderKind::FileSystem));
    assert_eq!(&DEFAULT_CONFIGURATION[files.place.span()], "<Folder xsi:type=\"FileSystemFolder\">");
    let name = files.name.as_ref().unwrap();
    assert_eq!(
        (name.value.as_str(), &DEFAULT_CONFIGURATION[name.place.span()]),
        ("File System", "File System")
    );
    let path = files.location.as_ref().unwrap();
    assert_eq!(
        (path.value.as_str(), &DEFAULT_CONFIGURATION[path.place.span()]),
        ("..\\Packages", "..\\Packages")
    );
    assert_eq!(server.location.as_ref().unwrap().value, ".");
}

#[test]
fn the_named_instance_example_is_read() {
    let (configuration, problems) = read_text(&named_instance_example());
    assert_eq!(problems, []);
    assert_eq!(
        configuration.unwrap().folders[0].location.as_ref().unwrap().value,
        "ServerName\\InstanceName"
    );
}

#[test]
fn the_escaped_example_is_recognised() {
    let text = markdown_escaped_example();
    let (configuration, problems) = read_text(&text);
    assert_eq!(configuration, None);
    let classes: Vec<_> = problems.iter().map(|problem| problem.class).collect();
    assert_eq!(
        classes,
        [
            ProblemClass::Malformed,
            ProblemClass::Malformed,
            ProblemClass::Suspicious,
            ProblemClass::Suspicious
        ]
    );
    for problem in &problems {
        assert_eq!(&text[problem.place.span()], "\\");
        assert!(problem.help.as_ref().unwrap().contains("Markdown escapes"));
    }
    assert_eq!(problems[0].place.span(), 0..1);
    assert_eq!(problems[0].message, "unexpected `\\` before the root element");
}

#[test]
fn what_the_serializer_rejects_is_invalid() {
    let with = |content: &str| wrap_in_root(content);
    for (text, place, message) in [
        (
            "<dtsServiceConfiguration/>".into(),
            "<dtsServiceConfiguration/>",
            "the root element is `<dtsServiceConfiguration>`",
        ),
        (
            "<DtsServiceConfiguration xmlns='u'/>".into(),
            "<DtsServiceConfiguration xmlns='u'/>",
            "the root element is `<DtsServiceConfiguration>` in a namespace",
        ),
        (file_with_folder("SqlFolder", ""), "xsi:type=\"SqlFolder\"", "`SqlFolder` is not a folder type"),
        (
            file_with_folder("sqlServerFolder", "<Name>a</Name>"),
            "xsi:type=\"sqlServerFolder\"",
            "`sqlServerFolder` is not a folder type",
        ),
        (
            file_with_folder(" SqlServerFolder", "<Name>a</Name>"),
            "xsi:type=\" SqlServerFolder\"",
            "` SqlServerFolder` is not a folder type",
        ),
        (
            with("<TopLevelFolders><Folder type='SqlServerFolder'/></TopLevelFolders>"),
            "<Folder type='SqlServerFolder'/>",
            "a folder has no `xsi:type`",
        ),
        (
            with("<StopExecutingPackagesOnShutdown>True</StopExecutingPackagesOnShutdown>"),
            "True",
            "`True` is not a boolean",
        ),
        (
            with("<StopExecutingPackagesOnShutdown/>"),
            "<StopExecutingPackagesOnShutdown/>",
            "`` is not a boolean",
        ),
        (
            file_with_folder("SqlServerFolder", "<Name>a<b>c</b></Name><ServerName>.</ServerName>"),
            "<b>",
            "unexpected `<b>` inside a value",
        ),
    ] {
        let found = collect_problems(&text);
        assert_eq!(found[0], (ProblemClass::Invalid, place, message.into()), "{text}");
    }
    assert_eq!(first_help_text(&file_with_folder("sqlserverfolder", "")), "did you mean `SqlServerFolder`?");
}

#[test]
fn an_undeclared_or_unusual_prefix() {
    let text = "<DtsServiceConfiguration><TopLevelFolders><Folder xsi:type='SqlServerFolder'/></TopLevelFolders></DtsServiceConfiguration>";
    assert_eq!(
        only_problem(text),
        (ProblemClass::Malformed, "xsi:type", "the prefix `xsi` is not declared".into())
    );
    assert!(first_help_text(text).contains("http://www.w3.org/2001/XMLSchema-instance"));
    let text = DEFAULT_CONFIGURATION.replace("xsi:", "i:").replace(":xsi", ":i");
    assert_eq!(read_text(&text).0.unwrap().folders.len(), 2);
}

#[test]
fn booleans_are_trimmed_and_may_be_digits() {
    for (written, value) in [("true", true), ("1", true), (" false\n", false), ("0", false), ("&#x31;", true)]
    {
        let text = wrap_in_root(&format!(
            "<StopExecutingPackagesOnShutdown>{written}</StopExecutingPackagesOnShutdown>"
        ));
        let shutdown = read_text(&text).0.unwrap().stop_executing_packages_on_shutdown.unwrap();
        assert_eq!((shutdown.value, &text[shutdown.place.span()]), (value, written));
    }
}

#[test]
fn a_folder_without_its_location_is_incomplete_wherever_it_went() {
    let sql = |content: &str| file_with_folder("SqlServerFolder", content);
    for (text, place, message) in [
        (sql("<Name>a</Name>"), "<Folder xsi:type=\"SqlServerFolder\">", "a folder has no `<ServerName>`"),
        (
            sql("<Name>a</Name><servername>b</servername>"),
            "<servername>",
            "the service ignores the unknown element `<servername>`, so the folder has no `<ServerName>`",
        ),
        (
            file_with_folder("FileSystemFolder", "<Storepath>b</Storepath><Name>a</Name>"),
            "<Storepath>",
            "the service ignores the unknown element `<Storepath>`, so the folder has no `<StorePath>`",
        ),
    ] {
        assert_eq!(only_problem(&text), (ProblemClass::Incomplete, place, message.into()), "{text}");
        assert!(read_text(&text).0.is_some(), "the service takes the file: {text}");
    }
}

#[test]
fn what_is_skipped_silently_is_suspicious() {
    let sql = |content: &str| file_with_folder("SqlServerFolder", content);
    let good = "<Name>a</Name><ServerName>b</ServerName>";
    for (text, place, message) in [
        (
            sql(&format!("{good}<Servername>b</Servername>")),
            "<Servername>",
            "the service ignores the unknown element `<Servername>`",
        ),
        (
            sql(&format!("{good}<StorePath>c</StorePath>")),
            "<StorePath>",
            "the service ignores `<StorePath>` in a `SqlServerFolder`",
        ),
        (sql(&format!("{good}<Name><x>y</x></Name>")), "<Name>", "the service ignores a second `<Name>`"),
        (
            sql(&format!("{good}<other a='b'>x<Name/></other>")),
            "<other a='b'>",
            "the service ignores the unknown element `<other>`",
        ),
        (sql(&format!("{good} x &amp; y")), "x", "the service ignores the text `x`"),
        (
            sql(&format!("<x:Name xmlns:x='u'/>{good}")),
            "<x:Name xmlns:x='u'/>",
            "the service ignores the unknown element `<x:Name>`",
        ),
        (
            sql("<ServerName>a</ServerName>"),
            "<Folder xsi:type=\"SqlServerFolder\">",
            "a folder has no `<Name>`",
        ),
        (sql("<Name>a:&lt;</Name><ServerName/>"), "a:&lt;", "the folder name contains `:`"),
        (
            wrap_in_root("<TopLevelFolders/><TopLevelFolders/>"),
            "<TopLevelFolders/>",
            "a second `<TopLevelFolders>`",
        ),
        (
            wrap_in_root("<TopLevelFolder/>"),
            "<TopLevelFolder/>",
            "the service ignores the unknown element `<TopLevelFolder>`",
        ),
        (
            wrap_in_root("<TopLevelFolders><folder/></TopLevelFolders>"),
            "<folder/>",
            "the service ignores the unknown element `<folder>`",
        ),
    ] {
        assert_eq!(only_problem(&text), (ProblemClass::Suspicious, place, message.into()), "{text}");
    }
    assert_eq!(first_help_text(&sql("<Name>a</Name><Servername/>")), "did you mean `<ServerName>`?");
    assert_eq!(first_help_text(&sql(&format!("{good}<what/>"))), "allowed here: `<Name>`, `<ServerName>`");
    assert_eq!(
        first_help_text(&sql(&format!("{good}<x:Name xmlns:x='u'/>"))),
        "write `<Name>` without a namespace"
    );
    assert_eq!(
        collect_problems(&file_with_folder("FileSystemFolder", "<Name>a</Name><ServerName>b</ServerName>"))
            .len(),
        2
    );
}

#[test]
fn values_are_kept_as_they_are() {
    let read_name = |written: &str| {
        let text =
            file_with_folder("SqlServerFolder", &format!("<ServerName>.</ServerName><Name>{written}</Name>"));
        let name = read_text(&text).0.unwrap().folders[0].name.clone().unwrap();
        (name.value, text[name.place.span()].to_owned())
    };
    let same = |text: &str| (text.to_owned(), text.to_owned());
    assert_eq!(read_name(" a\r\n b "), same(" a\r\n b "));
    assert_eq!(read_name("a&amp;b<![CDATA[ & ]]>&#x63;<!-- d -->e").0, "a&b & ce");
    assert_eq!(read_name(" \r\n "), (String::new(), " \r\n ".into()));
    assert_eq!(read_name(""), (String::new(), "<Name></Name>".into()));
}

#[test]
fn malformed_files_are_none_and_report_what_was_seen() {
    let text = DEFAULT_CONFIGURATION.replace("</TopLevelFolders>", "");
    assert_eq!(
        only_problem(&text),
        (ProblemClass::Malformed, "<TopLevelFolders>", "`<TopLevelFolders>` is not closed".into())
    );
    assert_eq!(only_problem("").0, ProblemClass::Malformed);
    assert_eq!(only_problem(&"[".repeat(100_000)).0, ProblemClass::Malformed);
    assert_eq!(only_problem(&(wrap_in_root("") + "<!---->x")).2, "unexpected `x` after the root element");
    let text = "<!DOCTYPE x SYSTEM \"file:///etc/passwd\">".to_owned() + &wrap_in_root("");
    assert_eq!(only_problem(&text).2, "a document type is not supported");
    let text = wrap_in_root(&"<a>".repeat(10_000));
    let last = collect_problems(&text).pop().unwrap();
    assert_eq!(last, (ProblemClass::Malformed, "<a>", "elements are nested deeper than 64 levels".into()));
}

#[test]
fn many_problems_stay_bounded() {
    let text = wrap_in_root(&"x<y/>".repeat(100_000));
    assert_eq!(read_text(&text).1.len(), 201);
}

proptest! {
    #[test]
    fn never_panics(text: String) {
        collect_problems(&text);
    }

    #[test]
    fn never_panics_on_a_damaged_file(start in 0..700_usize, length in 0..40_usize, insert in "[<>/&;'\"a-c\\\\ ]{0,4}") {
        let text = named_instance_example();
        let start = start.min(text.len());
        let end = (start + length).min(text.len());
        collect_problems(&format!("{}{insert}{}", &text[..start], &text[end..]));
    }

    #[test]
    fn any_text_survives_escaping(value in "[ -~é]{0,20}") {
        let escaped = value.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        let text = file_with_folder("FileSystemFolder", &format!("<Name>a</Name><StorePath>{escaped}</StorePath>"));
        let read = read_text(&text).0.unwrap().folders[0].location.clone().unwrap().value;
        prop_assert_eq!(read, if value.trim().is_empty() { String::new() } else { value });
    }
}
