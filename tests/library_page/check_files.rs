use callboard_validator::check;
use callboard_validator::finding::{Finding, Severity};

fn main() {
    let report = check::check(&callboard::files(), "shipped:ssis-own-role");
    for Finding { code, severity, message, help, place, .. } in &report.findings {
        if let Some(place) = place {
            let file = &report.sources.get(place.source).name;
            print!("{file}:{}: ", report.sources.position(*place).line);
        }
        println!("{} {code}: {message}", severity.name());
        if let Some(help) = help {
            println!("    {help}");
        }
    }
    assert_eq!(report.count(Severity::Error), 0);
}
