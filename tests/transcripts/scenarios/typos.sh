# One typo gives one error, and hides no other finding.

## In an estate
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
errors() { sed "$1" ssis-same-role.toml > e.toml; callboard validate e.toml --show sources | grep -E '^error\[|help: did'; }
errors 's/\[\[group\]\]/[[role]]/'
#> error[SYN002]: unknown key `role`
#>    = help: did you mean `group`?
errors 's/depends-on = \["SQL IP"/depends_on = ["SQL IP"/'
#> error[SYN002]: unknown key `depends_on`
#>     = help: did you mean `depends-on`?
errors 's/Generic Service"$/Generic Servce"/'
#> error[SYN006]: `Generic Servce` is not a resource type that callboard simulates
#>     = help: did you mean `Generic Service`?
errors '0,/group = "SQLG"/s//group = "SQLH"/'
#> error[SYN006]: no role is named `SQLH`
#>    = help: did you mean `SQLG`?
errors 's/service-name/servicename/; /depends-on = \["SQL IP"/d'
#> error[SYN002]: unknown key `servicename`
#>     = help: did you mean `service-name`?
#> error[CLU016]: Network Name `SQLV1` cannot come online, because it depends on no IP Address

## In a scenario
# Tier: thorough
errors() { printf "title = 'A'\nestate = 'shipped:k2'\n$1\n" > s.toml; callboard run s.toml | grep -E '^error\[|help: did'; }
errors "script = [{ do = 'lose', taget = 'N1' }]"
#> error[SYN002]: unknown key `taget`
#>   = help: did you mean `target`?
errors "script = [{ do = 'loose', target = 'N1' }]"
#> error[SYN006]: no verb is named `loose`
#>   = help: did you mean `lose`?
errors "expect.downtime = [{ role = 'SQLG', at-most = '1min' }]"
#> error[SYN002]: unknown key `role`
#>   = help: did you mean `object`?
errors "chnage.group = [{ name = 'New' }]\nexpect.final.New = 'Offline'"
#> error[SYN002]: unknown key `chnage`
#>   = help: did you mean `change`?
