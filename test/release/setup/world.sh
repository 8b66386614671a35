#!/usr/bin/env bash
# world.sh FUNCTION ARGUMENT... builds or changes what surrounds a site: its server, DNS, certificate authority and
# providers. run.sh calls run_scenario in new namespaces, and the scenario calls other functions through fixture.mjs.
# shellcheck disable=SC2154
set -euo pipefail
. test/release/packages/machine.sh
. test/release/deploy/page.sh
. test/release/deploy/internet.sh
. test/release/deploy/machines.sh

page=docs/one-server.md
deb=$(echo "$built"/dist/*.deb)
stands_for+=(-e "s/_VERSION_/_$(basename "$deb" | cut -d_ -f2)_/")
server_ip=192.0.2.1
resolvers=(203.0.113.53)
authority_ip=203.0.113.80
providers=providers.example.net providers_ip=198.51.100.10
roots=$top/roots.pem
devchain=bin/streamgate-devchain stand_ins=$built/providers
if [ -n "${shifted:-}" ]; then # the folder of programs whose clocks can be shifted
	devchain=$shifted/devchain stand_ins=$shifted/providers
	export SHIFTED_CLOCK=$top/clock
fi

# Each call is a process of its own, so the process IDs are kept in a file.
save_state() { declare -p nspawns leaders resolver_pids >"$top/state"; }
[ ! -e "$top/state" ] || . "$top/state"
use 1

records() { block '1. Point two names at the server' 1; }

# set_records RECORDS changes the zone, and empties the caches as if the old records had expired.
set_records() {
	manage_domain "$1"
	kill -HUP "${resolver_pids[@]}"
	await 20 "the resolver" dig +time=1 +tries=1 "@${resolvers[0]}" "$authority"
	for n in "${!leaders[@]}"; do (at "$n" inside resolvectl flush-caches); done
}

# open_ports [EXCEPT] opens the ports in the page's table, each for the protocols that it names.
open_ports() {
	local protocol matches=()
	for protocol in TCP UDP; do
		while read -r port; do
			[ "$port" = "${1:-}" ] || matches+=("${protocol,,} dport $port")
		done < <(sed -nE "s/^\| ([0-9]+) [^|]*$protocol.*/\1/p" "$page")
	done
	firewall 1 "${matches[@]}"
}

# set_link HOST up|down connects or disconnects a host.
set_link() { ip link set "$1" "$2"; }

# set_servers_clock DAYS puts the server so far from the real time, and set_worlds_clock the authority and the providers.
set_servers_clock() { write_clock "$1" "$top/1/root/etc/shifted-clock"; }
set_worlds_clock() { write_clock "$1" "$top/clock"; }
write_clock() { printf %d $(($1 * 86400)) >"$2.new" && mv "$2.new" "$2"; }

start_server() {
	start_machine 1 "$server_ip"
	open_ports
	save_state
}

# reboot_server [ADDRESS] can give the server another address, and changes its records then.
reboot_server() {
	inside systemctl poweroff || true # it may be killed before it exits
	await 120 "the server to stop" test ! -e "/proc/$nspawn"
	ip link delete machine-1
	ip netns delete machine-1
	server_ip=${1:-$server_ip}
	start_server
	set_records "$(records | sed "s/[0-9.]*\$/$server_ip/")"
}

# following PAGE FUNCTION ARGUMENT... calls a function for another guide.
following() { page=$1 "${@:2}"; }

# at N FUNCTION ARGUMENT... calls a function for another machine than the first.
at() {
	use "$1"
	"${@:2}"
}

# move_machine N ADDRESS gives a running machine another address, as DHCP does.
move_machine() {
	ip -n "machine-$1" address flush dev eth0
	ip -n "machine-$1" address add "$2/24" dev eth0
	ip -n "machine-$1" route add default via "${2%.*}.254"
}

# add_machine N ADDRESS starts another server that has the package.
add_machine() {
	new_machine "$1" "${resolvers[0]}"
	cp "$deb" "$work/root/root/"
	start_machine "$1" "$2"
	save_state
}

# open_all_ports N leaves a machine without a firewall.
open_all_ports() { ip netns exec "machine-$1" nft flush ruleset; }

# prepare_machines does step 1 of docs/deploy.md.
prepare_machines() {
	add_machine 2 "$(address 2)"

	for n in 1 2; do
		open_cluster_ports $n
		cp "$shared/city.mmdb" "$top/$n/root/srv/"
	done
}

# start_providers ADDRESS starts a chain on which this account has money, Stripe's stand-in and mail servers.
start_providers() {
	host providers $providers_ip "${resolvers[0]}"
	ip netns exec providers "$devchain" --block-time 1s --fund "$1" >"$top/chain.log" 2>&1 &
	SSL_CERT_FILE=$roots ip netns exec providers "$stand_ins" -cert "$top/providers.pem" -key "$top/providers.key" >"$top/providers.log" 2>&1 &
	await 60 "the providers" ip netns exec providers curl --fail --cacert "$roots" "https://chain.$providers"
}

# start_bucket NAME REGION ACCESS_KEY SECRET_KEY adds an S3 server with an empty bucket to the providers.
start_bucket() {
	mkdir -p "$top/buckets/$1"
	ROOT_ACCESS_KEY=$3 ROOT_SECRET_KEY=$4 ip netns exec providers "$S3_SERVER" --port 127.0.0.1:7070 --region "$2" posix "$top/buckets" >"$top/s3.log" 2>&1 &
	await 60 "the S3 server" ip netns exec providers curl http://127.0.0.1:7070
}

# certify_providers gives them a certificate from a CA of their own, because Firefox refuses a CA's on a server.
certify_providers() {
	self_sign providers-ca $providers
	cat "$top/providers-ca.pem" >>"$roots"
	certify providers $providers -config /dev/null -CA "$top/providers-ca.pem" -CAkey "$top/providers-ca.key" -subj "/CN=*.$providers"
}

# trust_in_browser puts the CAs into the database of a home folder, where Chromium looks for them.
trust_in_browser() {
	local database=$top/home/.pki/nssdb
	mkdir -p "$database"
	certutil -d "sql:$database" -N --empty-password
	csplit --quiet --elide-empty-files --prefix "$top/root-" "$roots" '/BEGIN/' '{*}'
	for root in "$top"/root-*; do certutil -d "sql:$database" -A -t C,, -n "${root##*/}" -i "$root"; done
}

# run_scenario FILE builds everything, and runs the file on a viewer's computer.
run_scenario() {
	mkdir "$top"
	[ -z "${shifted:-}" ] || set_worlds_clock -365
	make_internet
	manage_domain "$(records)"
	# Without shuffling, the viewer always tries the nearest edge first.
	start_resolver resolver "${resolvers[0]}" "rrset-roundrobin: no local-zone: $providers redirect local-data: \"$providers. A $providers_ip\""
	start_authority
	certify_providers

	new_machine 1 "${resolvers[0]}"
	cp "$deb" "$work/root/root/"
	[ -z "${shifted:-}" ] || { cp "$shifted/streamgate" "$work/root/root/"; set_servers_clock -365; }
	start_server

	host viewer 203.0.113.7 "${resolvers[0]}"
	trust_in_browser
	SSL_CERT_FILE=$roots NODE_EXTRA_CA_CERTS=$roots ip netns exec viewer node --test --test-reporter=spec --test-timeout=900000 "$1" ||
		"$0" fail "$1" # a new call knows the server after a reboot
}

"$@"
