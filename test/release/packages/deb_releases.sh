# Sourced by deb.sh: one machine goes from the previous release to this one and back, then stages releases.
# shellcheck shell=bash disable=SC2154
make_root
cp "$previous_deb" "$cache/dist/streamgate_${old}_$arch.deb" "$cache/dist/streamgate_${new}_$arch.deb" "$work/root/test/"
boot
config=/etc/streamgate/streamgate.yaml releases=/var/lib/streamgate/data/releases
ready() { inside curl --silent --fail --cacert /var/lib/streamgate/secrets/ca.pem https://127.0.0.1:7443/readyz; }
main_pid() { inside systemctl show -P MainPID streamgate; }
# runs VERSION: waits until the node is ready with that version, and checks that it has its video.
runs() {
	await 180 "release $1" eval "ready && inside streamgate cluster members --json | grep -q '\"version\": *\"$1\"'"
	inside streamgate video list | grep -q "$video" || fail "release $1 has lost the video"
}

install_deb $previous
inside streamgate cluster init --advertise 127.0.0.1 >/dev/null || fail "cluster init"
await 180 "the service" ready
video=$(inside streamgate video upload /test/film.mp4 --title Film --wait 2>"$work/upload" | awk 'NR == 1 { print $1 }')
[ -n "$video" ] || { cat "$work/upload"; fail "no video"; }
for version in $old $previous $old; do
	install_deb "$version"
	runs "$version"
done
ok "from $previous to $old and back; each installation restarted the node"

before=$(main_pid)
inside systemctl reload streamgate || fail "reloading"
runs $old
[ "$(main_pid)" = "$before" ] || fail "a reload restarted the node"
inside /bin/sh -c "kill $before"
await 180 "a restart after a clean exit" eval '[[ $(main_pid) != @(0|$before) ]]'
ok "a reload keeps the process, and a clean exit restarts it"

inside sed -i 's/^node:$/&\n    staged_upgrades: true/' $config
inside systemctl restart streamgate
runs $old
before=$(main_pid)
install_deb $new
grep -q "cluster rollout start" "$work/apt" || fail "the installation does not name the next step: $(cat "$work/apt")"
await 180 "$new to be staged" eval "inside streamgate cluster rollout status | grep -qF $new"
runs $old
inside streamgate cluster rollout start --soak 1s >"$work/rollout" 2>&1 || fail "the rollout: $(cat "$work/rollout")"
runs $new
[ "$(main_pid)" = "$before" ] || fail "staging or switching restarted the service"
ok "$new was staged, and ran only after the rollout"

inside /bin/sh -c 'echo broken >/usr/bin/streamgate.new && chmod 755 /usr/bin/streamgate.new && mv /usr/bin/streamgate.new /usr/bin/streamgate'
inside systemctl restart streamgate
await 180 "the service with a broken program installed" ready
inside dpkg --install "/test/streamgate_${new}_$arch.deb" >/dev/null || fail "repairing the installation"
runs $new
inside streamgate cluster rollout commit >"$work/rollout" 2>&1 || fail "the commit: $(cat "$work/rollout")"
await 180 "the commit" eval "inside runuser -u streamgate $releases/committed/streamgate version | grep -qF $new"
ok "the service starts with a broken /usr/bin/streamgate, and $new is committed"

inside apt-get remove -qq -y streamgate >/dev/null 2>&1 || fail "removing"
! inside test -e $releases || fail "staged releases are left after the removal"
install_deb $old
inside systemctl enable --quiet --now streamgate
runs $old
inside test -e $releases/committed || fail "the node does not stage upgrades"
ok "after a removal, the node runs the release that is installed next"

inside sed -i '/staged_upgrades/d' $config
inside systemctl restart streamgate
runs $old
! inside test -e $releases || fail "staged releases are left with the setting off"
install_deb $previous
runs $previous
ok "without the setting, back to $previous"
halt
