# `hop verify`: tables of recorded answers, and what is wrong with them.

## A case can bring its own accounts, and spell known ones in any letter case
cat > cases.json <<'END'
{"cases": [{
  "id": "own-accounts",
  "accounts": {
    "svc-web": {"spns": ["HTTP/web"], "allowed_to_delegate_to": ["MSSQLSvc/db:1433"]},
    "SVC-SQL": {"spns": ["MSSQLSvc/db:1433"]},
    "ALICE": {"flags": ["NOT_DELEGATED"]}
  },
  "hop": {"user": "alice", "front_account": "svc-web", "front_spn": "HTTP/web", "back_account": "svc-sql", "back_spn": "MSSQLSvc/db:1433", "rbcd_bit": false},
  "windows": {"outcome": "ok", "sql_sees": "alice"}
}]}
END
callboard hop verify cases.json
#> FAIL  1 of 1 simulated results differ from the record
#>
#> own-accounts as windows (cases.json:1)
#>   expected: SQL Server sees alice
#>   found:    s4u2proxy refused, KDC_ERR_BADOPTION
#>   decided by s4u2proxy: the user's ticket is not forwardable (delegation:D-21, delegation:D-23)
#>   outcome: expected `ok`, found `fail`
#>   failed step: expected `nothing`, found `s4u2proxy`
#>   sql_sees: expected `alice`, found `nothing`
#>
#> samba-4.17: 0 passed, 0 failed
#> samba-4.22: 0 passed, 0 failed
#> windows: 0 passed, 1 failed
#> 0 unknown
#> 0 passed, 1 failed
#> [exit 1]

## Two cases of one name, and a case without a hop, are errors
one='{"id": "a", "hop": {"user": "alice", "front_account": "svc-ssis", "front_spn": "RPCSS/is", "back_account": "svc-sql", "back_spn": "MSSQLSvc/db"}}'
printf '{"cases": [\n%s,\n%s\n]}' "$one" "$one" > cases.json
callboard hop verify cases.json
#> error: cases.json:3:1: two cases are named `a`
#> [exit 2]
echo '{"cases": [{"id": "a"}]}' > cases.json
callboard hop verify cases.json
#> error: cases.json:1:12: the key `hop` is missing
#> [exit 2]

## Answers of Windows are not taken as observations
cat > cases.json <<'END'
{"cases": [{
  "id": "no-spn",
  "hop": {"user": "alice", "front_account": "svc-ssis", "front_spn": "RPCSS/is", "back_account": "svc-sql", "back_spn": "MSSQLSvc/db"},
  "observed": {"windows": {"outcome": "ok"}},
  "windows": {"outcome": "fail", "failed_step": "client-tgs"}
}]}
END
callboard hop verify cases.json
#> note: cases.json:4:16: the unknown KDC `windows` is not compared
#> PASS  1 of 1 simulated results match the record
#>
#> samba-4.17: 0 passed, 0 failed
#> samba-4.22: 0 passed, 0 failed
#> windows: 1 passed, 0 failed
#> 0 unknown
#> 1 passed, 0 failed

## A difference in one ticket is laid to that step, and steps of different kinds are not compared
cat > cases.json <<'END'
{"cases": [{
  "id": "flags",
  "accounts": {"svc-ssis": {"spns": ["RPCSS/is"], "allowed_to_delegate_to": ["MSSQLSvc/db"]}, "svc-sql": {"spns": ["MSSQLSvc/db"]}},
  "hop": {"user": "alice", "front_account": "svc-ssis", "front_spn": "RPCSS/is", "back_account": "svc-sql", "back_spn": "MSSQLSvc/db"},
  "observed": {"samba-4.22": {"outcome": "ok", "mechanism": "s4u2proxy", "sql_sees": "alice", "steps": [
    {"step": "client-as", "result": "ok", "ticket": {"flags": ["forwardable", "initial", "pre-authent"]}},
    {"step": "client-tgs", "result": "ok", "ticket": {"flags": ["pre-authent"]}},
    {"step": "front-accept", "result": "ok"},
    {"step": "front-as", "result": "ok", "ticket": {"flags": ["forwardable", "initial", "pre-authent"]}},
    {"step": "s4u2proxy", "result": "ok", "ticket": {"flags": ["forwardable", "pre-authent"]}},
    {"step": "back-accept", "result": "ok"}
  ]}}
}]}
END
callboard hop verify cases.json
#> FAIL  1 of 1 simulated results differ from the record
#>
#> flags as samba-4.22 (cases.json:1)
#>   expected: SQL Server sees alice
#>   found:    SQL Server sees alice
#>   decided by client-tgs (delegation:D-04, delegation:D-07)
#>   client-tgs flags: expected `pre-authent`, found `forwardable pre-authent`
#>
#> samba-4.17: 0 passed, 0 failed
#> samba-4.22: 0 passed, 1 failed
#> windows: 0 passed, 0 failed
#> 0 unknown
#> 0 passed, 1 failed
#> [exit 1]
sed -i '/"client-tgs"/d' cases.json
callboard hop verify cases.json
#> FAIL  1 of 1 simulated results differ from the record
#>
#> flags as samba-4.22 (cases.json:1)
#>   expected: SQL Server sees alice
#>   found:    SQL Server sees alice
#>   decided by back-accept (delegation:D-32)
#>   steps: expected `client-as, front-accept, front-as, s4u2proxy, back-accept`, found `client-as, client-tgs, front-accept, front-as, s4u2proxy, back-accept`
#>
#> samba-4.17: 0 passed, 0 failed
#> samba-4.22: 0 passed, 1 failed
#> windows: 0 passed, 0 failed
#> 0 unknown
#> 0 passed, 1 failed
#> [exit 1]

## Windows tells an empty list of SPNs from one that lacks the target
cat > cases.json <<'END'
{"cases": [{
  "id": "other-target",
  "accounts": {"svc-ssis": {"spns": ["RPCSS/is"], "allowed_to_delegate_to": ["MSSQLSvc/other"]}, "svc-sql": {"spns": ["MSSQLSvc/db"]}},
  "hop": {"user": "alice", "front_account": "svc-ssis", "front_spn": "RPCSS/is", "back_account": "svc-sql", "back_spn": "MSSQLSvc/db", "rbcd_bit": false},
  "windows": {"outcome": "fail", "failed_step": "s4u2proxy", "ntstatus": "STATUS_NO_MATCH"}
}]}
END
callboard hop verify cases.json | head -1
#> PASS  1 of 1 simulated results match the record
sed -i 's|"MSSQLSvc/other"||; s/NO_MATCH/NOT_SUPPORTED/' cases.json
callboard hop verify cases.json | head -1
#> PASS  1 of 1 simulated results match the record
