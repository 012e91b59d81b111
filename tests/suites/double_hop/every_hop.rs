//! Every textbook double hop gets its textbook answer. The rows and their law are in `tests/tables/every-hop`.

use callboard_tests::tables::assert_holds;

#[test(thorough)]
fn a_site_with_the_defaults_of_iis_and_a_domain_account_gets_its_textbook_answer() {
    assert_holds("every-hop/check.py", &["--only", "IIS defaults, user, default"]);
}

#[test(thorough)]
fn the_questions_and_the_old_message_lead_to_the_missing_delegation_of_a_pool() {
    assert_holds("every-hop/check.py", &["--wide", "--only", "pool credentials, user, default: nothing"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_textbook_chain_gets_its_textbook_answer() {
    assert_holds("every-hop/check.py", &["--wide"]);
}
