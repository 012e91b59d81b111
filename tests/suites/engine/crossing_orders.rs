//! An order that comes while another one is being carried out does not redirect it.

use callboard_tests::{Overlay, callboard_on};

/// Where the group G of three nodes is in the end, when it is moved to N3 and something else happens meanwhile.
fn after(meanwhile: &str, at: u32) -> String {
    let name = "scenarios/crossing.toml";
    let text = format!(
        "title = \"crossing\"\nestate = \"estates/m3w.toml\"\nhorizon = \"5min\"\n\
         [[script]]\nat = \"0s\"\ndo = \"move\"\ntarget = \"G\"\nto = \"N3\"\n\
         [[script]]\nat = \"{at}ms\"\n{meanwhile}\n[expect]\nfinal = {{ G = \"Online@N3\" }}\n"
    );
    let said = callboard_on(Overlay([(name.to_owned(), text.into_bytes())].into()), &["run", name]);
    match said.code {
        0 => "where it was sent".to_owned(),
        _ => said.out + &said.err,
    }
}

/// The move takes a second offline and a second online.
#[test(thorough)]
fn a_group_that_is_moving_arrives_where_it_was_sent() {
    for meanwhile in [
        "do = \"drain\"\ntarget = \"N1\"",
        "do = \"drain\"\ntarget = \"N2\"",
        "do = \"pause\"\ntarget = \"N1\"",
        "do = \"move\"\ntarget = \"Cluster Group\"",
    ] {
        for at in [1, 500, 999, 1_000, 1_500] {
            assert_eq!(after(meanwhile, at), "where it was sent", "{meanwhile} at {at} ms");
        }
    }
}
