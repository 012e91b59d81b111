//! Drawn changes of an availability group, whose statements go to `serve` one by one, there and back.

use callboard_tests::changes::TestFolder;
use callboard_tests::drawn;
use callboard_tests::groups::{ASYNCHRONOUS, AUTOMATIC, MANUAL};
use callboard_tests::json::items;
use callboard_tests::served::serve_requests;
use serde_json::{Value, json};

const NODES: usize = 6;
const DATABASE_ALREADY_JOINED: i32 = 41145;

/// A release and edition, with the most replicas, synchronous ones and automatic ones (`ag:AG-02`, `AG-120`).
struct Product {
    release: &'static str,
    is_basic: bool,
    limits: [usize; 3],
}

const PRODUCTS: [Product; 4] = [
    Product { release: "2012", is_basic: false, limits: [5, 3, 2] },
    Product { release: "2016", is_basic: false, limits: [9, 3, 3] },
    Product { release: "2019", is_basic: false, limits: [9, 5, 5] },
    Product { release: "2019", is_basic: true, limits: [2, 2, 2] },
];

/// A group that keeps the limits. Returns the estate and its primary.
fn estate(product: &Product, seed: u64) -> (String, String) {
    let mut genes = drawn::bytes(seed, 60).into_iter().map(usize::from);
    let mut below = |count: usize| genes.next().unwrap() % count;
    let [most, mut synchronous, mut automatic] = product.limits;
    let first = below(NODES);
    let mut replicas = Vec::new();
    for at in 0..2 + below(most.min(5) - 1) {
        let modes = match below(4) {
            0 | 1 if automatic > 0 && synchronous > 0 => AUTOMATIC,
            2 if synchronous > 0 => MANUAL,
            _ => ASYNCHRONOUS,
        };
        automatic -= usize::from(modes == AUTOMATIC);
        synchronous -= usize::from(modes != ASYNCHRONOUS);
        let options = ["", ", backup-priority = 70", ", session-timeout = 20", ", allow-connections = 'ALL'"];
        let option = options[below(if product.is_basic { 3 } else { 4 })];
        let name = format!("N{}", 1 + (first + at) % NODES);
        replicas.push(format!(
            "{{ availability-group = 'G', replica-server-name = '{name}', endpoint-url = 'TCP://{name}:5022', {modes}{option} }}"
        ));
    }
    let databases = ["['A']", "['B']", "['A', 'B']"][below(if product.is_basic { 2 } else { 3 })];
    let nodes: Vec<String> = (1..=NODES).map(|node| format!("{{ name = 'N{node}' }}")).collect();
    let primary = format!("N{}", 1 + first);
    let text = format!(
        "windows-server = '2016'\nsql-server = '{}'\nnode = [{}]\ngroup = [{{ name = 'G', owner-node = '{primary}' }}]\n\
         resource = [{{ name = 'G', type = 'SQL Server Availability Group', group = 'G', databases = {databases}, basic = {} }}]\n\
         replica = [{}]",
        product.release,
        nodes.join(", "),
        product.is_basic,
        replicas.join(", ")
    );
    (text, primary)
}

fn sql(server: &Value, text: &str) -> Value {
    json!({ "do": "sql", "name": server, "text": text, "on": "N1", "catch_up": "", "delay": "" })
}

/// The rows of `import --query`, without what the plan has named, and without times.
fn described(answer: &Value, plan: &Value) -> Vec<String> {
    let is_named = |column: &str| {
        column == "seeding_mode_desc" && plan["not_included"].to_string().contains("SEEDING_MODE")
    };
    let mut rows = Vec::new();
    for table in items(&answer["result"]["tables"]) {
        for row in items(&table["rows"]) {
            let cells = items(&table["columns"]).iter().map(|name| name.as_str().unwrap()).zip(items(row));
            // The row that ends a part states when it was read.
            let is_dated = items(row).iter().any(|cell| cell == "WAS_READ");
            let kept =
                cells.filter(|(column, _)| !is_dated || *column != "fact_detail").filter(|(column, cell)| {
                    !is_named(column)
                        && !["last_commit", "read_at"].contains(column)
                        && cell.get("time").is_none()
                });
            rows.push(kept.map(|(column, cell)| format!("{column}={cell} ")).collect::<String>());
        }
    }
    // The plan asks for each database that it adds to be on the primary already. The undo leaves it there.
    let asked_for = |name: &str| plan["preparations"].to_string().split(' ').any(|word| word == name);
    for name in ["A", "B"].into_iter().filter(|name| asked_for(name)) {
        rows.retain(|row| !(row.contains("HAS_DATABASE") && row.contains(&format!("fact_name=\"{name}\""))));
    }
    rows.sort();
    rows
}

/// Returns whether the change had a plan.
fn assert_way_keeps_the_limits(seed: u64) -> bool {
    let product = &PRODUCTS[seed as usize % PRODUCTS.len()];
    let (current, primary) = estate(product, 2 * seed);
    let change = TestFolder::between(&current, &estate(product, 2 * seed + 1).0);
    let plan = change.plan("--override drawn").1;
    if plan["gate"]["open"] == false {
        return false;
    }
    let changes: Vec<&Value> =
        items(&plan["steps"]).iter().flat_map(|step| items(&step["changes"])).collect();
    let there = changes.iter().flat_map(|one| items(&one["by_hand"]["statements"]));
    let back = changes.iter().rev().flat_map(|one| items(&one["undo_by_hand"]["statements"]));
    let query = sql(&json!(primary), &change.run("import --query").out);
    let mut requests = vec![query.clone()];
    for action in there.chain(back) {
        requests.push(sql(&action["server"], action["statement"].as_str().unwrap()));
        requests.push(json!({ "do": "sleep", "elapsed": 600_000, "catch_up": "", "delay": "" }));
        requests.push(sql(
            &action["server"],
            "SELECT COUNT(*), SUM(availability_mode), SUM(1 - failover_mode) FROM sys.availability_replicas",
        ));
    }
    requests.push(query);
    let said = serve_requests(&change.path("current.toml"), &requests);
    for (request, answer) in requests.iter().zip(&said) {
        // Automatic seeding may have joined a copy already. The script sees that, and sends nothing.
        let error = &answer["result"]["error"];
        assert!(
            answer["error"].is_null() && (error.is_null() || error["number"] == DATABASE_ALREADY_JOINED),
            "{seed}: {request}: {}",
            answer["result"]
        );
    }
    for answer in said[1..said.len() - 1].iter().skip(2).step_by(3) {
        let counts = items(&answer["result"]["tables"][0]["rows"][0])
            .iter()
            .map(|count| count.as_u64().unwrap_or(0) as usize);
        assert!(
            counts.zip(product.limits).all(|(count, limit)| count <= limit),
            "{seed}: {}",
            answer["result"]
        );
    }
    assert_eq!(described(&said[0], &plan), described(&said[said.len() - 1], &plan), "{seed}");
    true
}

fn assert_ways(seeds: std::ops::Range<u64>) {
    let count = seeds.clone().count();
    let planned = seeds.filter(|seed| assert_way_keeps_the_limits(*seed)).count();
    assert!(planned * 2 > count, "only {planned} of {count} changes have a plan");
}

#[test]
fn no_step_of_one_change_breaks_a_limit() {
    assert_ways(0..1);
}

#[test(thorough)]
fn no_step_there_or_back_breaks_a_limit_and_the_undo_restores_what_the_query_reads() {
    assert_ways(0..8);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_step_of_many_changes_breaks_a_limit() {
    assert_ways(8..200);
}
