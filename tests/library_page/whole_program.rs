use callboard::exit::Exit;
use callboard::io::Io;

fn callboard(arguments: &[&str]) -> (Exit, String) {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let arguments = ["callboard"].iter().chain(arguments).map(Into::into);
    let exit = callboard::run(arguments, &mut Io::captured(&mut out, &mut err));
    (exit, String::from_utf8(out).expect("results are text"))
}

#[test]
fn our_cluster_survives_the_loss_of_a_node() {
    let (exit, out) = callboard(&["run", "shipped:s02-different-group-failover", "--format", "json"]);
    assert_eq!(exit, Exit::Ok, "{out}");
}
