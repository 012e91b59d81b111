//! The questions of `hop --error`, and `--answer`. `.ci/collector` asks a domain controller the first one.

use callboard_tests::chains::{chains, estate};
use callboard_tests::hop_answers::{
    ANONYMOUS, after_answers, cause_ids, chain_through, pasted_output, run_with_answers,
};
use callboard_tests::powershell;
use serde_json::{Value, json};

const SPN: &str = "MSSQLSvc/C2.contoso.example:1433";

#[test(thorough)]
fn empty_answers_skip_to_the_checks_and_each_step_fits_a_console() {
    for kind in ["sql-server", "iis"] {
        for (count, expected) in
            ["answer: directory", "answer: protocol", "answer: names", "; check for"].iter().enumerate()
        {
            let shown =
                run_with_answers(&chain_through(kind), ANONYMOUS, &vec![String::new(); count], "text").out;
            let rows: usize = shown.lines().map(|line| line.chars().count().div_ceil(120).max(1)).sum();
            assert!(shown.contains(expected) && rows <= 30, "{shown}");
            assert!(shown.contains("--error 'ANONYMOUS LOGON' --answer answer1.txt"), "{shown}");
        }
    }
}

#[test]
fn half_an_output_is_refused() {
    let half = "callboard-answer: directory\ndomain: contoso.example\nsearched: MSSQLSvc/C2\n";
    assert_eq!(run_with_answers(&chain_through("sql-server"), ANONYMOUS, &[half.to_owned()], "text").code, 2);
}

#[test(thorough)]
fn a_failed_query_of_the_directory_is_accepted_and_decides_nothing() {
    let file = chain_through("sql-server");
    let before = after_answers(&file, ANONYMOUS, &[]);
    for text in [
        "PS C:\\> (Get-ADUser -Identity 'svc1' -Properties memberOf).'memberOf'\nGet-ADUser : Cannot find an object\n",
        "PS C:\\> Get-ADUser svc1\nGet-ADUser : Unable to contact the server.\nAt line:1 char:1\n+ Get-ADUser svc1\n    + CategoryInfo          : ResourceUnavailable: (svc1:ADUser)\n",
        "Get-ADComputer: The term 'Get-ADComputer' is not recognized as a name of a cmdlet\n",
        "C:\\> setspn -L svc1\nCould not find account svc1\n",
        "C:\\> setspn -F -Q MSSQLSvc/C2.contoso.example:1433\nLdap Error(0x51 -- Server Down): ldap_connect\nNo such SPN found.\n",
    ] {
        let answers = [text.to_owned()];
        assert_eq!(after_answers(&file, ANONYMOUS, &answers)["error"], before["error"], "{text}");
        assert!(
            run_with_answers(&file, ANONYMOUS, &answers, "text").out.contains("proves nothing"),
            "{text}"
        );
    }
}

#[test(thorough)]
fn the_output_of_a_check_confirms_its_cause_or_rules_it_out() {
    let file = chain_through("sql-server");
    let before = after_answers(&file, ANONYMOUS, &[]);
    let check = format!("PS C:\\> {}\r\n", before["error"]["causes"][0]["command"].as_str().unwrap());
    let listed = format!("{check}{SPN}\r\n\r\nPS C:\\> ");
    assert!(
        !cause_ids(&after_answers(&file, ANONYMOUS, std::slice::from_ref(&listed)))
            .contains(&cause_ids(&before)[0])
    );
    // An account with unconstrained delegation has an empty list too.
    let empty = after_answers(&file, ANONYMOUS, &[check]);
    assert_eq!(empty["error"]["causes"][0]["stated"], false);
    assert!(cause_ids(&empty).contains(&"credential-guard"));
    assert_eq!(empty["next_question"]["id"], "directory");
    let missing =
        format!("C:\\>setspn -F -Q {SPN}\nChecking forest DC=contoso,DC=example\n\nNo such SPN found.\n");
    assert_eq!(cause_ids(&after_answers(&file, ANONYMOUS, &[listed, missing])), ["searched-spns"]);
}

#[test]
fn an_observed_ntlm_is_shown_and_no_fix_ignores_it() {
    let mut file = chain_through("sql-server");
    file["call"][0]["observed-authentication"] = json!("ntlm");
    let with_message = after_answers(&file, ANONYMOUS, &[]);
    assert_eq!(cause_ids(&with_message)[0], "service-principal-name");
    for chain in [with_message, chains(&file).remove(0)] {
        assert_eq!(chain["hops"][0]["protocol"], "ntlm");
        assert_eq!(chain["fixes"], json!([]));
    }
}

#[test]
fn a_message_keeps_each_cause_that_can_produce_it() {
    let of = |kinds: &[&str]| {
        estate(&json!({ "chain": Vec::from_iter(kinds.iter().map(|kind| json!({ "kind": kind }))) }))
    };
    for (kinds, message, cause) in [
        (&["iis", "file-share"][..], "HTTP Error 401 - Unauthorized", "ms-ds-allowed-to-delegate-to"),
        (&["winrm"], "the specified credentials were rejected by the server", "searched-spns"),
        (
            &["sql-server"],
            "Login failed for user ''. The user is not associated with a trusted SQL Server connection.",
            "caller-password",
        ),
        (
            &["sql-server", "sql-server"],
            "Access to the remote server is denied because no login-mapping exists.",
            "login-mapping",
        ),
        (&["iis", "sql-server"], ANONYMOUS, "forwards-ticket"),
    ] {
        assert!(cause_ids(&after_answers(&of(kinds), message, &[])).contains(&cause), "{message}");
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_blocks_for_the_client_and_the_server_print_what_is_read() {
    // An alias has precedence over the function that a block defines, so no connection is opened.
    const MOCKS: &str = r"
        $env:COMPUTERNAME = 'WS1'; $env:USERDOMAIN = 'CONTOSO'; $env:USERNAME = 'anna'
        function Read-Host { 'localhost' }
        function Get-CimInstance { @{ SecurityServicesRunning = 1, 2 } }
        function Get-Row { [pscustomobject]@{ port = 1433; scheme = 'NTLM'; name = 'localhost'
            data_source = 'localhost'; who = [DBNull]::Value; uses_self_credential = $false; remote_name = [DBNull]::Value } }
        Set-Alias Query Get-Row";
    let file = chain_through("sql-server");
    for (skipped, pointer, expected) in
        [(1, "/hops/0/protocol", "ntlm"), (2, "/error/causes/0/id", "login-mapping")]
    {
        let mut shell = powershell::command();
        let asked = after_answers(&file, ANONYMOUS, &vec![String::new(); skipped]);
        let block = asked["next_question"]["command"].as_str().unwrap();
        let printed = shell.args(["-Command", &format!("{MOCKS}\n{block}")]).output().unwrap();
        // People copy the block along with its output.
        let console = format!("PS C:\\> {block}\n{}", String::from_utf8_lossy(&printed.stdout));
        assert_eq!(
            after_answers(&file, ANONYMOUS, &[console]).pointer(pointer).unwrap(),
            expected,
            "{printed:?}"
        );
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_block_for_iis_finds_a_site_without_kerberos() {
    const MOCKS: &str = r"
        function Read-Host { 'localhost' }
        function Import-Module {}
        function Get-CimInstance {}
        function Get-WebConfiguration { @{ enabled = $true; useKernelMode = $true; useAppPoolCredentials = $false
            providers = @{ Collection = @(@{ value = 'NTLM' }) } } }
        function Get-Row { @{ port = 1433 } }
        Set-Alias Query Get-Row";
    let mut shell = powershell::command();
    let asked = after_answers(&chain_through("iis"), ANONYMOUS, &[String::new(), String::new()]);
    let block = asked["next_question"]["command"].as_str().unwrap();
    let printed = shell.args(["-Command", &format!("{MOCKS}\n{block}")]).output().unwrap();
    let chain = after_answers(
        &chain_through("iis"),
        ANONYMOUS,
        &[String::from_utf8_lossy(&printed.stdout).into_owned()],
    );
    assert!(chain["hops"][0]["ntlm_reason"].as_str().unwrap().contains("accepts only NTLM"), "{printed:?}");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_block_for_a_server_measures_its_connection_to_the_domain() {
    const MOCKS: &str = r"
        $env:COMPUTERNAME = 'C1'
        function Get-CimInstance { @{ PartOfDomain = $true; Domain = 'contoso.example' } }
        function Test-NetConnection($Name, $Port) { @{ TcpTestSucceeded = $Port -ne 88 } }
        function nltest { 'Flags: 0', 'Trusted DC Connection Status Status = 1311 0x51f ERROR_NO_LOGON_SERVERS' }
        function w32tm { 'Collecting 1 samples.', '09:00:00, -412.0312000s' }";
    let mut shell = powershell::command();
    let file = estate(&json!({ "chain": [{ "kind": "sql-server" }] }));
    let asked = after_answers(&file, "18452", &[String::new(), String::new()]);
    let block = asked["next_question"]["command"].as_str().unwrap();
    let printed = shell.args(["-Command", &format!("{MOCKS}\n{block}")]).output().unwrap();
    let chain = after_answers(
        &file,
        "18452",
        &[format!("PS C:\\> {block}\n{}", String::from_utf8_lossy(&printed.stdout))],
    );
    assert_eq!(
        cause_ids(&chain)[..3],
        ["server-without-controller", "clock", "server-kerberos-port"],
        "{printed:?}"
    );
}

#[test]
fn an_account_that_is_guessed_from_an_unused_spn_hides_no_cause() {
    let file = estate(
        &json!({ "chain": [{ "kind": "reverse-proxy", "authentication": "ntlm" }, { "kind": "aspnet-core" }] }),
    );
    let directory = "domain: contoso.example\nsearched: HTTP/C1\naccount: anna\nuseraccountcontrol:512\n\
        account: svc1\nuseraccountcontrol:524800\nserviceprincipalname:HTTP/C1.contoso.example\n\
        account: C2$\nuseraccountcontrol:4096\nserviceprincipalname:HOST/C2.contoso.example\n\
        account: C1$\nuseraccountcontrol:16781312\nserviceprincipalname:HOST/C1.contoso.example";
    let message = "Incorrect Kerberos constrained delegation configuration.";
    let chain = after_answers(&file, message, &[pasted_output("directory", directory)]);
    let causes = chain["error"]["causes"].as_array().unwrap();
    let is_empty_list =
        |cause: &Value| cause["id"] == "ms-ds-allowed-to-delegate-to" && cause["name"] == "C1$";
    assert!(causes.iter().any(is_empty_list), "{:?}", cause_ids(&chain));
}
