#!/usr/bin/env bash
# follow.sh WAY FIRST NEXT, started by run.sh in namespaces of its own: three machines follow docs/deploy.md
# with the package FIRST, and upgrade to the package NEXT by "hand" or by "rollout".
set -euo pipefail
way=$1 first_deb=$2 next_deb=$3
top=$shared/${shared##*/}-$way # also names the control groups
work=$top
mkdir "$top"
. test/release/packages/machine.sh
. test/release/deploy/page.sh
. test/release/deploy/internet.sh
. test/release/deploy/machines.sh

# version_of DEB prints the version in a package's file name.
version_of() { basename "$1" | cut -d_ -f2; }
first_version=$(version_of "$first_deb")
next_version=$(version_of "$next_deb")
stands_for+=(-e "s/_VERSION_/_${first_version}_/; s/_OLD_/_${first_version}_/; s/_NEW_/_${next_version}_/")

resolvers=(203.0.113.53 198.51.100.53) # for viewers and machines in Europe and America
authority_ip=203.0.113.80
roots=$top/roots.pem

# rent_machine N RESOLVER boots a fresh system, with a firewall that only opens the ports that the page names.
rent_machine() {
	new_machine "$1" "$2"
	start_machine "$1" "$(address "$1")"
	firewall "$1" "meta l4proto {tcp, udp} th dport {$(ports_for_all "$1")}" \
		"meta l4proto {tcp, udp} ip saddr {$(address 1), $(address 2), $(address 3)} th dport {$(ports_for_nodes)}"
}

# on N COMMANDS runs commands in root's shell on a machine, and prints what they print.
on() {
	use "$1"
	inside /bin/bash -euo pipefail -c "cd && $2" 2>"$top/stderr" || { echo "machine $1: $2" >&2; cat "$top/stderr" >&2; fail "the commands for machine $1"; }
}

make_internet
manage_domain
start_resolver europe "${resolvers[0]}"
start_resolver america "${resolvers[1]}"
start_authority
host viewer-1 203.0.113.7 "${resolvers[0]}"
host viewer-2 198.51.100.77 "${resolvers[1]}"
rent_machine 1 "${resolvers[0]}"
rent_machine 2 "${resolvers[0]}"
rent_machine 3 "${resolvers[1]}"
ok "three fresh machines"

. test/release/deploy/steps.sh
. test/release/deploy/upgrade.sh
"upgrade_by_$way"
