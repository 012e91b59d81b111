use callboard_sim::chain;
use callboard_sim::choices::Nominal;
use callboard_validator::asked::RequestedAction;
use callboard_validator::what_if::{self, WhatIfError};

fn main() {
    let words = ["node-power-off", "N2"].map(str::to_owned).to_vec();
    let actions = [RequestedAction { words, ..RequestedAction::default() }];
    let chain = match what_if::read(&callboard::files(), "shipped:ssis-own-role", &actions, None) {
        Ok(chain) => chain,
        Err(WhatIfError::Words(wrong)) => panic!("{}", wrong[0].message),
        Err(error) => panic!("{error:?}"),
    };

    let outcome = chain::simulate(&chain, &mut Nominal).expect("one action cannot come too late");
    let estate = &chain.scenario.estate;
    for outage in &outcome.run.outages {
        let resource = &estate.resources[outage.resource].name;
        match outage.to {
            Some(back) => println!("{resource} is offline for {}", back.since(outage.from)),
            None => println!("{resource} stays offline"),
        }
    }
    for (id, group) in estate.groups.pairs() {
        let owner = &estate.cluster.nodes[outcome.run.last.groups[id].owner].name;
        println!("{} is {:?} on {owner}", group.name, outcome.run.last.group_state(estate, id));
    }
}
