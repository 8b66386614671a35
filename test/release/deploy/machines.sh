# Sourced after internet.sh: numbered servers on that internet.
# shellcheck shell=bash disable=SC2154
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

# new_machine N RESOLVER installs a fresh system. Like Ubuntu, it has systemd-resolved on port 53.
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
}

# start_machine N ADDRESS boots a machine, and connects it.
start_machine() {
	use "$1"
	in_group "${top##*/}-$1"
	boot
	in_group ""
	nspawns[$1]=$nspawn leaders[$1]=$leader
	ip netns attach "machine-$1" "$leader"
	connect "machine-$1" "$2"
}

# open_cluster_ports N opens only the ports that the page's table of machines names.
open_cluster_ports() {
	firewall "$1" "meta l4proto {tcp, udp} th dport {$(ports_for_all "$1")}" \
		"meta l4proto {tcp, udp} ip saddr {$(address '[0-9]' | paste -sd,)} th dport {$(ports_for_nodes)}"
}

# firewall N MATCH... drops all connections to a machine but those that match, in the language of nft.
firewall() {
	ip netns exec "machine-$1" nft -f - <<-NFT
		flush ruleset
		table inet firewall {
			chain input {
				type filter hook input priority 0; policy drop;
				iif lo accept
				ct state established,related accept
				meta l4proto icmp accept
				$(printf '%s accept\n' "${@:2}")
			}
		}
	NFT
}
