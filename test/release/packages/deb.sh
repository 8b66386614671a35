# Sourced by run.sh: the .deb, with the upgrade of an edge while people watch.
# shellcheck shell=bash disable=SC2154
make_root
cp "$cache/dist/streamgate_${old}_$arch.deb" "$cache/dist/streamgate_${new}_$arch.deb" "$work/root/test/"
boot
install_deb() { inside apt-get install -qq -y --allow-downgrades --no-install-recommends "/test/streamgate_$1_$arch.deb" >"$work/apt" 2>&1 || { cat "$work/apt"; fail "installing $1"; }; }
stat_is() { [ "$(inside stat -c '%a %U %G' "$1")" = "$2" ] || fail "$1 is $(inside stat -c '%a %U %G' "$1"), want $2"; }

install_deb $old
inside streamgate version | grep -q $old || fail "version is $(inside streamgate version)"
stat_is /etc/streamgate "750 root streamgate"
stat_is /var/lib/streamgate "750 streamgate streamgate"
inside systemctl start streamgate || fail "without a configuration, the service must be skipped, not fail"
! inside systemctl is-active --quiet streamgate || fail "the service runs without a configuration"
complaints=$(inside systemd-analyze verify streamgate.service 2>&1 | grep -i streamgate) && fail "systemd-analyze verify: $complaints"
inside systemd-analyze security --no-pager --threshold=25 streamgate.service >"$work/security" || { cat "$work/security"; fail "the service is less isolated than 2.5 of 10"; }
inside /bin/bash -c '. /usr/share/bash-completion/completions/streamgate; complete -p streamgate' >/dev/null || fail "no completion"
ok "installed; nothing started without a configuration"

# other_node NAME: runs the node in /var/lib/NAME with the restrictions of the service.
other_node() {
	inside sed -e "s#/etc/streamgate/#/var/lib/$1/#; s#^StateDirectory=.*#StateDirectory=$1#" /usr/lib/systemd/system/streamgate.service >"$work/unit"
	cp "$work/unit" "$work/root/etc/systemd/system/$1.service"
	inside systemctl daemon-reload
	inside systemctl start "$1" || fail "starting $1"
}
ca=/var/lib/origin/secrets/ca.pem
inside streamgate cluster init --data /var/lib/origin --ports 21000 --advertise 127.0.0.1 --region eu-west >/dev/null || fail "cluster init"
other_node origin
api=(STREAMGATE_SERVER=https://127.0.0.1:21000 STREAMGATE_CA=$ca STREAMGATE_TOKEN_FILE=/var/lib/origin/secrets/admin.token)
ready() { inside curl --silent --fail --cacert $ca "$1/readyz"; }
await 180 "the origin" ready https://127.0.0.1:21000
echo '{"public": true}' >"$work/root/test/gate.json"
video=$(inside "${api[@]}" streamgate video upload /test/film.mp4 --title Film --gate /test/gate.json --wait 2>"$work/upload" | awk 'NR == 1 { print $1 }')
[ -n "$video" ] || { cat "$work/upload"; fail "no video"; }
inside "${api[@]}" streamgate video publish "$video" >/dev/null
isolation=$(inside journalctl -u origin --output=cat --no-pager | grep -o '"isolation":"[^"]*"' | head -n 1)
[ -n "$isolation" ] || fail "the origin does not name its sandbox"
ok "an origin encoded a film inside the service's restrictions: $isolation"

invite() { inside "${api[@]}" streamgate cluster invite --roles edge --region eu-west 2>/dev/null | awk '{ print $3 }'; }
inside streamgate join "$(invite)" --data /var/lib/edge --ports 22000 --advertise 127.0.0.1 >/dev/null || fail "join"
other_node edge
# This one is the service itself, and has the port that only root may open.
inside STREAMGATE_NODE_DRAIN_ON_STOP=3m streamgate join "$(invite)" --advertise 127.0.0.1 >"$work/join" || fail "join"
edges=(https://127.0.0.1:22001 https://127.0.0.1)
for edge in "${edges[@]}"; do await 180 "$edge" ready "$edge"; done
inside systemctl is-enabled --quiet streamgate || fail "join did not enable the service"
ok "the service joined the cluster on port 443"

for i in 0 1; do
	inside CA=$ca /bin/bash /test/viewer.sh "${edges[$i]}" "$video" "/test/viewer-$i" &
	await 180 "viewer $i" grep -qE '^([5-9]|[1-9][0-9]+) ' "$work/root/test/viewer-$i/played"
done
before=$(inside systemctl show -P MainPID streamgate)
identity=$(inside sha256sum /etc/streamgate/streamgate.yaml /var/lib/streamgate/secrets/node.pem)
start=$SECONDS
install_deb $new
took=$((SECONDS - start))
after=$(inside systemctl show -P MainPID streamgate)
[ "$before" != "$after" ] || fail "the upgrade did not restart the node"
inside "/proc/$after/exe" version | grep -q $new || fail "the service does not run $new"
[ "$(inside sha256sum /etc/streamgate/streamgate.yaml /var/lib/streamgate/secrets/node.pem)" = "$identity" ] || fail "the upgrade replaced the configuration or a key"
await 180 "the edge after its upgrade" ready "${edges[1]}"
drained=$(inside journalctl -u streamgate --output=cat --no-pager | grep '"node has drained"') || fail "the node did not drain"
[[ $drained = *"its viewers have left"* ]] || fail "$drained"
played=$(cut -d' ' -f1 "$work/root/test/viewer-1/played")
await 180 "viewer 1 to go on" eval '[ "$(cut -d" " -f1 "$work/root/test/viewer-1/played")" -gt $((played + 3)) ]'
touch "$work/root/test/viewer-0/stop" "$work/root/test/viewer-1/stop"
for i in 0 1; do
	[ ! -s "$work/root/test/viewer-$i/failed" ] || fail "viewer $i lost requests: $(cat "$work/root/test/viewer-$i/failed")"
	ok "viewer $i: segments and last edge: $(cat "$work/root/test/viewer-$i/played"); no failed request"
done
ok "upgraded with a drain in $took s; keys and configuration are the same"

inside apt-get remove -qq -y streamgate >/dev/null 2>&1 || fail "removing"
! inside systemctl is-active --quiet streamgate || fail "the removed service still runs"
inside test -e /var/lib/streamgate/secrets/node.pem || fail "the removal deleted data"
ok "removed; the data is still there"
inside apt-get purge -qq -y streamgate >/dev/null 2>&1 || fail "purging"
for path in /etc/streamgate /var/lib/streamgate /usr/bin/streamgate; do
	! inside test -e $path || fail "$path is left after the purge"
done
ok "purged"
halt

. test/release/packages/deb_releases.sh
