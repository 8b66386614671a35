# Sourced by run.sh: the .rpm, installed, upgraded and removed with rpm. The system is Debian's, so
# rpm does not know the packages that it depends on; their names are checked instead.
# shellcheck shell=bash disable=SC2154
make_root
cp "$cache/dist/streamgate_${old}_$arch.rpm" "$cache/dist/streamgate_${new}_$arch.rpm" "$work/root/test/"
boot
[ "$(inside rpm -qp --requires "/test/streamgate_${new}_$arch.rpm" | grep -v '^rpmlib\|^/bin/sh' | sort | xargs)" = "ca-certificates shadow-utils" ] || fail "dependencies: $(inside rpm -qp --requires "/test/streamgate_${new}_$arch.rpm")"
[ "$(inside rpm -qp --recommends "/test/streamgate_${new}_$arch.rpm")" = /usr/bin/ffmpeg ] || fail "ffmpeg is not recommended"

# Debian's rpm always warns that it is meant for other distributions.
run_rpm() { inside rpm "$@" >"$work/rpm" 2>&1 || { cat "$work/rpm"; return 1; }; }

run_rpm --install --nodeps "/test/streamgate_${old}_$arch.rpm" || fail "installing $old"
inside systemctl start streamgate
! inside systemctl is-active --quiet streamgate || fail "the service runs without a configuration"
ok "installed; nothing started without a configuration"

inside streamgate cluster init --advertise 127.0.0.1 >/dev/null || fail "cluster init"
ready() { inside curl --silent --fail --cacert /var/lib/streamgate/secrets/ca.pem https://127.0.0.1:7443/readyz; }
await 180 "the service" ready
before=$(inside systemctl show -P MainPID streamgate)
run_rpm --upgrade --nodeps "/test/streamgate_${new}_$arch.rpm" || fail "upgrading to $new"
after=$(inside systemctl show -P MainPID streamgate)
[ "$after" != 0 ] && [ "$before" != "$after" ] || fail "the upgrade did not restart the service"
inside "/proc/$after/exe" version | grep -q $new || fail "the service does not run $new"
await 180 "the service after its upgrade" ready
ok "a cluster's first node was upgraded and restarted"

run_rpm --erase --nodeps streamgate || fail "removing"
! inside systemctl is-active --quiet streamgate || fail "the removed service still runs"
inside test -e /var/lib/streamgate/secrets/master.key || fail "the removal deleted data"
! inside test -e /usr/bin/streamgate || fail "the program is left"
ok "removed; the data is still there"
halt
