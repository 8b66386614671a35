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

# version_of DEB prints the version in a package's file name.
version_of() { basename "$1" | cut -d_ -f2; }
first_version=$(version_of "$first_deb")
next_version=$(version_of "$next_deb")
stands_for+=(-e "s/_VERSION_/_${first_version}_/; s/_OLD_/_${first_version}_/; s/_NEW_/_${next_version}_/")

resolvers=(203.0.113.53 198.51.100.53) # for viewers and machines in Europe and America
authority_ip=203.0.113.80
roots=$top/roots.pem
groups=(/sys/fs/cgroup/systemd /sys/fs/cgroup/unified /sys/fs/cgroup)
nspawns=() leaders=()

# use N lets the functions of machine.sh work on a machine.
use() { work=$top/$1 nspawn=${nspawns[$1]:-} leader=${leaders[$1]:-}; }

# in_group NAME moves this shell to a control group, "" for the first one. Each systemd needs its own.
in_group() {
	for g in "${groups[@]}"; do
		[ ! -e "$g/cgroup.procs" ] || { mkdir -p "$g/$1" && echo 0 >"$g/$1/cgroup.procs"; }
	done
}

# new_machine N RESOLVER boots a fresh system, with a firewall that only opens the ports that the page
# names. Like Ubuntu, it has systemd-resolved on port 53, unless N is 2.
new_machine() {
	use "$1"
	mkdir -p "$work"
	ln -f "$shared/film.mp4" "$work/film.mp4"
	BASE=$cache/debian make_root
	local etc=$work/root/etc
	cat "$roots" >>"$etc/ssl/certs/ca-certificates.crt"
	echo "machine-$1" >"$etc/hostname"
	mkdir -p "$etc/systemd/resolved.conf.d"
	printf '[Resolve]\nDNS=%s\n' "$2" >"$etc/systemd/resolved.conf.d/provider.conf"
	if [ "$1" = 2 ]; then
		ln -sf /dev/null "$etc/systemd/system/systemd-resolved.service"
		rm -f "$etc/resolv.conf"
		echo "nameserver $2" >"$etc/resolv.conf"
	fi
	in_group "${top##*/}-$1"
	boot
	in_group ""
	nspawns[$1]=$nspawn leaders[$1]=$leader
	ip netns attach "machine-$1" "$leader"
	connect "machine-$1" "$(address "$1")"
	ip netns exec "machine-$1" nft -f - <<-NFT
		table inet firewall {
			chain input {
				type filter hook input priority 0; policy drop;
				iif lo accept
				ct state established,related accept
				meta l4proto icmp accept
				meta l4proto {tcp, udp} th dport {$(ports_for_all "$1")} accept
				meta l4proto {tcp, udp} ip saddr {$(address 1), $(address 2), $(address 3)} th dport {$(ports_for_nodes)} accept
			}
		}
	NFT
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
new_machine 1 "${resolvers[0]}"
new_machine 2 "${resolvers[0]}"
new_machine 3 "${resolvers[1]}"
ok "three fresh machines"

. test/release/deploy/steps.sh
. test/release/deploy/upgrade.sh
"upgrade_by_$way"
