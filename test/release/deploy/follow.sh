#!/usr/bin/env bash
# follow.sh WAY FIRST NEXT, started by run.sh in namespaces of its own: machines follow the guides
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

# rent_machine N RESOLVER boots a fresh system, and copies the packages and a film to it.
rent_machine() {
	new_machine "$@"
	start_machine "$1" "$(address "$1")"
	open_cluster_ports "$1"
	cp "$first_deb" "$next_deb" "$shared/film.mp4" "$top/$1/root/root/"
}

# on N COMMANDS runs commands in root's shell on a machine, and prints what they print.
on() {
	use "$1"
	inside /bin/bash -euo pipefail -c "cd && $2" 2>"$top/stderr" || { echo "machine $1: $2" >&2; cat "$top/stderr" >&2; fail "the commands for machine $1"; }
}

set_records() {
	manage_domain "$1"
	kill -HUP "${resolver_pids[@]}"
}

fetches() { ip netns exec "viewer-$1" curl --silent --fail --max-time 10 --cacert "$roots" "$2"; } # VIEWER URL
is_ready() { on 1 "streamgate cluster members" | grep -qE "^$1 .* ready .* $2 "; }                 # NODE RELEASE

all_run() { # RELEASE
	local node
	for node in "${nodes[@]}"; do await 60 "$node with release $1" is_ready "$node" "$1"; done
}

# resolves_to VIEWER HOST MACHINE checks the address that the viewer's browser would try first.
resolves_to() {
	local first
	first=$(ip netns exec "viewer-$1" dig +short "$2" HTTPS | grep ipv4hint | sort -n | sed -n '1s/.*ipv4hint=\([0-9.]*\).*/\1/p')
	[ "$first" = "$(address "$3")" ]
}

# start_viewer VIEWER SITE EDGE lets a viewer open $video at a site, and waits until it plays from the edge.
start_viewer() {
	fetches "$1" "$2/watch/$video" >/dev/null || fail "viewer $1 cannot open $2/watch/$video"
	CA=$roots ip netns exec "viewer-$1" bash test/release/packages/viewer.sh "$2" "$video" "$top/viewer-$1" &
	await 60 "viewer $1 to play from $3" grep -qs "^[5-9] $3" "$top/viewer-$1/played"
}

make_internet
manage_domain
start_resolver europe "${resolvers[0]}"
start_resolver america "${resolvers[1]}"
start_authority
host viewer-1 203.0.113.7 "${resolvers[0]}"
host viewer-2 198.51.100.77 "${resolvers[1]}"

. test/release/deploy/steps.sh
. test/release/deploy/upgrade.sh
"upgrade_by_$way"
