use callboard_sim::record_text;
use callboard_sim::run::RunVerdict;
use callboard_validator::check;

fn main() {
    let name = "shipped:s02-different-group-failover";
    let (report, rehearsal) = check::scenario(&callboard::files(), name);
    let Some(rehearsal) = rehearsal else { panic!("{name} cannot be simulated: {:?}", report.findings) };

    let run = rehearsal.simulate();
    for record in &run.trace {
        println!("{} {}", record.at, record_text::sentence(&rehearsal.scenario.estate, record));
    }
    for missed in run.judgements.iter().filter(|judgement| !judgement.held) {
        println!("{}: {}", missed.text, missed.detail);
    }
    assert_eq!(run.verdict(), RunVerdict::Pass);
}
