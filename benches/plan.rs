//! A plan of 20 changes to 16 nodes and 100 roles, beside `validate` of the same estate.

use std::time::Instant;

use callboard_tests::big_estate::{self, ESTATE, Size};
use callboard_tests::callboard_on;

const SIZE: Size = Size { nodes: 16, groups: 100 };

fn main() {
    let mut files = big_estate::files(SIZE);
    let name = "type = \"Network Name\"\n";
    // A property that is only stored, and one for which the whole role has to stop and start.
    for (file, key) in [("stored.toml", "restart-delay = 900"), ("restarted.toml", "host-record-ttl = 300")] {
        files.0.insert(
            file.to_owned(),
            big_estate::estate(SIZE).replacen(name, &format!("{name}{key}\n"), 20).into_bytes(),
        );
    }
    let seconds = |arguments: &[&str]| {
        let start = Instant::now();
        assert!(callboard_on(files.clone(), arguments).code < 2);
        start.elapsed().as_secs_f64()
    };
    let validate = (0..5).map(|_| seconds(&["validate", ESTATE])).fold(f64::MAX, f64::min);
    for desired in ["stored.toml", "restarted.toml"] {
        let plan = seconds(&["plan", ESTATE, desired]);
        println!("{desired}: {plan:.2} s, {:.0} times validate", plan / validate);
    }
}
