# How `shipped:NAME` and the project's own paths find the files that come with the program.

## A shipped file is found by its whole path, with or without its ending
# Tier: thorough
callboard explain shipped:estates/m3.toml | head -1
#> # 3 nodes, one application: the base for scenarios about membership and quorum.
callboard explain shipped:lessons/budget | grep '^title'
#> title = "The failover threshold"

## A slash at the end asks for the folder and not for the estate of the same name
callboard explain shipped:k2d | head -1
#> # SSIS is clustered in its own role, with its own disk and name.
callboard explain shipped:k2d/
#> error: no shipped file is named `shipped:k2d/`; it is a folder of MsDtsSrvr.ini.xml, n1.reg, n2.reg
#> [exit 2]

## An unknown name gets the nearest one, or the folders at the top
# Tier: thorough
callboard explain shipped:two-subnet
#> error: no shipped file is named `shipped:two-subnet`; did you mean `shipped:two-subnets`?
#> [exit 2]
callboard explain shipped:xyzzyplugh
#> error: no shipped file is named `shipped:xyzzyplugh`; `callboard example` lists the examples, and these folders ship with callboard: shipped:availability-groups, shipped:delegation, shipped:estates, shipped:exports, shipped:failures-and-recovery, shipped:lessons, shipped:logs, shipped:observed, shipped:ssis, shipped:tutorial, shipped:validation, shipped:windows-clustering
#> [exit 2]
# Lessons have a command of their own.
callboard explain shipped:checkpoint-ordr
#> error: no shipped file is named `shipped:checkpoint-ordr`; `callboard example` lists the examples, and these folders ship with callboard: shipped:availability-groups, shipped:delegation, shipped:estates, shipped:exports, shipped:failures-and-recovery, shipped:lessons, shipped:logs, shipped:observed, shipped:ssis, shipped:tutorial, shipped:validation, shipped:windows-clustering
#> [exit 2]

## The name `shipped:` alone is the whole library
callboard sweep shipped: | sed 's/; name one.*//'
#> error: cannot read `shipped:`: it is a folder
#> [exit 2]

## A copy of a shipped estate names the shipped files that it needs, and any other file is copied as it is
# Tier: thorough
callboard explain shipped:k2d | grep -e '^registry' -e '^from'
#> registry = "shipped:estates/k2d/n1.reg"
#> from = "shipped:estates/k2/shipped-default.ini.xml"
#> registry = "shipped:estates/k2d/n2.reg"
#> from = "shipped:estates/k2/shipped-default.ini.xml"
#> from = "shipped:estates/k2d/MsDtsSrvr.ini.xml"
callboard explain shipped:k2d/MsDtsSrvr.ini.xml | cmp - "$PROJECT/scenarios/estates/k2d/MsDtsSrvr.ini.xml" && echo same
#> same

## A path of the project that is not on the disk is read from the library, with a remark
callboard validate scenarios/estates/m3.toml --only CLU009 | sed -n '1p; /is not there/p'
#> NO ERRORS  in shipped:m3
#> Note     `scenarios/estates/m3.toml` is not there; reading `shipped:m3` instead
callboard validate scenarios/estates/k2d --only SSIS021 | sed -n '1p; /is not there/p'
#> NO ERRORS  in 3 files
#> Note     `scenarios/estates/k2d` is not there; reading 3 shipped files instead
callboard validate scenarios/conformance/estates/m3.toml --only CLU009 | sed -n '1p; /is not there/p'
#> NO ERRORS  in shipped:m3
#> Note     `scenarios/conformance/estates/m3.toml` is not there; reading `shipped:m3` instead

## A moved file is read from the disk where the project's folder is at hand
# Tier: thorough
mkdir -p scenarios/estates
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > scenarios/estates/m3.toml
callboard validate scenarios/conformance/estates/m3.toml --only CLU009 | sed -n '1p; /is not there/p'
#> FIX NEEDED  1 problem in scenarios/estates/m3.toml
#> Note     `scenarios/conformance/estates/m3.toml` is not there; reading `scenarios/estates/m3.toml` instead

## A folder whose name only contains `scenarios` is not the project's
# Tier: thorough
callboard validate my-scenarios/estates/m3.toml
#> error: cannot read `my-scenarios/estates/m3.toml`: there is no such file
#> [exit 2]
callboard validate scenariosestates/m3.toml
#> error: cannot read `scenariosestates/m3.toml`: there is no such file
#> [exit 2]

## A shipped folder leaves out the files that `validate` does not read
callboard validate shipped:lessons --only CLU009 | head -1
#> NO ERRORS  in 6 files

## A folder of the project stands for its files, also under an alias
callboard sweep scenarios | sed -E 's/[0-9]+ shipped/N shipped/; s/; name one.*//'
#> note: `scenarios` is not there; reading N shipped files instead
#> error: cannot read `scenarios`: it is a folder
#> [exit 2]
callboard sweep scenarios/conformance | head -1 | sed -E 's/[0-9]+ shipped/N shipped/'
#> note: `scenarios/conformance` is not there; reading N shipped files instead
