# Sourced by follow.sh and ../setup/world.sh: the internet of a test, in its own network namespace. All addresses are
# reserved for documentation (RFC 5737).
# shellcheck shell=bash disable=SC2154

make_internet() {
	ip link set lo up
	ip link add internet type bridge
	ip link set internet up
	for network in 192.0.2 198.51.100 203.0.113; do ip address add $network.254/24 dev internet; done
	echo 1 >/proc/sys/net/ipv4/ip_forward
}

# connect NAME ADDRESS connects a network namespace.
connect() {
	ip link add "$1" type veth peer name eth0 netns "$1"
	ip link set "$1" master internet up
	ip -n "$1" address add "$2/24" dev eth0
	ip -n "$1" link set eth0 up
	ip -n "$1" link set lo up
	ip -n "$1" route add default via "${2%.*}.254"
}

# host NAME ADDRESS RESOLVER makes a computer that runs programs of this machine.
host() {
	ip netns add "$1"
	connect "$1" "$2"
	mkdir -p "/etc/netns/$1"
	echo "nameserver $3" >"/etc/netns/$1/resolv.conf"
}

# manage_domain [RECORDS] writes and signs the zone example.org, as its owner does.
manage_domain() {
	local zone=$top/example.org
	[ -e "$top"/Kexample.org.*.key ] || dnssec-keygen -q -K "$top" -a ECDSAP256SHA256 -f KSK example.org >/dev/null
	cat >"$zone" <<-ZONE
		\$TTL 300
		example.org.     SOA  ns.example.org. hostmaster.example.org. $(date +%s) 3600 600 86400 60
		example.org.     NS   ns.example.org.
		ns.example.org.  A    ${resolvers[0]}
		${1:-}
	ZONE
	dnssec-signzone -S -z -K "$top" -d "$top" -o example.org -f "$zone.signed" "$zone" >"$top/signzone" 2>&1 || { cat "$top/signzone" "$zone"; fail "the records on the page are not accepted"; }
}

# start_resolver NAME ADDRESS [SETTINGS] starts unbound, which validates. It has the zone example.org in place of
# its server.
start_resolver() {
	host "$1" "$2" "$2"
	cat >"$top/$1.conf" <<-CONF
		server:
		  interface: 0.0.0.0
		  access-control: 0.0.0.0/0 allow
		  directory: "$top"
		  chroot: ""
		  username: ""
		  pidfile: ""
		  use-syslog: no
		  logfile: ""
		  do-ip6: no
		  trust-anchor-file: "$(echo "$top"/Kexample.org.*.key)"
		  local-data: "$authority. A $authority_ip"
		  ${3:-}
		remote-control:
		  control-enable: no
		auth-zone:
		  name: example.org
		  zonefile: "$top/example.org.signed"
		  for-downstream: no
		  for-upstream: yes
	CONF
	ip netns exec "$1" unbound -d -p -c "$top/$1.conf" >"$top/$1.log" 2>&1 &
	resolver_pids+=($!)
	await 20 "$1" ip netns exec "$1" dig +time=1 +tries=1 "@$2" "$authority"
}

# certify FILE NAME FLAG... makes a certificate for a name and those below it. The flags of `openssl req` say who signs
# it. It is also valid on a clock that is a year behind.
certify() {
	faketime -f -370d openssl req "${@:3}" -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 410 \
		-addext "subjectAltName=DNS:$2,DNS:*.$2" -keyout "$top/$1.key" -out "$top/$1.pem" 2>"$top/openssl.log" ||
		fail "making the certificate $1: $(cat "$top/openssl.log")"
}

self_sign() { certify "$1" "$2" -x509 -subj "/CN=$2"; }

# start_authority starts Pebble. Afterwards, $roots has the CAs that browsers and machines trust.
start_authority() {
	host authority "$authority_ip" "${resolvers[0]}"
	self_sign authority "$authority"
	cat >"$top/pebble.json" <<-JSON
		{"pebble": {"listenAddress": "0.0.0.0:443", "managementListenAddress": "0.0.0.0:15000",
		  "certificate": "$top/authority.pem", "privateKey": "$top/authority.key", "keyAlgorithm": "ecdsa",
		  "httpPort": 80, "tlsPort": 443,
		  "profiles": {"default": {"description": "90 days", "validityPeriod": 7776000}}}}
	JSON
	PEBBLE_VA_NOSLEEP=1 ip netns exec authority "$PEBBLE" -config "$top/pebble.json" -dnsserver "${resolvers[0]}:53" >"$top/pebble.log" 2>&1 &
	local from=(ip netns exec authority curl --silent --fail --cacert "$top/authority.pem" "https://$authority:15000/roots/0")
	await 20 "the certificate authority" "${from[@]}"
	{ cat "$top/authority.pem" && "${from[@]}"; } >"$roots"
}
