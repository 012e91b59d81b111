# One typo gives one error, and hides no other finding.

## In an estate
take scenarios/estates/k2.toml scenarios/estates/k2
errors() { sed "$1" k2.toml > e.toml; callboard validate e.toml -v | grep -E '^error\[|help: did'; }
errors 's/\[\[group\]\]/[[role]]/'
#>
errors 's/depends-on = \["SQL IP"/depends_on = ["SQL IP"/'
#>
errors 's/Generic Service"$/Generic Servce"/'
#>
errors '0,/group = "SQLG"/s//group = "SQLH"/'
#>
errors 's/service-name/servicename/; /depends-on = \["SQL IP"/d'
#>

## In a scenario
errors() { printf "title = 'A'\nestate = 'shipped:k2'\n$1\n" > s.toml; callboard run s.toml | grep -E '^error\[|help: did'; }
errors "script = [{ do = 'lose', taget = 'N1' }]"
#>
errors "script = [{ do = 'loose', target = 'N1' }]"
#>
errors "expect.downtime = [{ role = 'SQLG', at-most = '1min' }]"
#>
errors "chnage.group = [{ name = 'New' }]\nexpect.final.New = 'Offline'"
#>
