# Sourced by run.sh: the static tarball, installed by the commands in docs/packages.md.
# shellcheck shell=bash disable=SC2154
make_root
cp "$cache/dist/streamgate_${new}_$arch.tar.gz" "$work/root/test/"
boot
sed -n '/^### From the tarball/,/^### /{/^```sh/,/^```$/{/^```/d;p}}' docs/packages.md | sed "s/VERSION/$new/g; s/_amd64/_$arch/g; s/sysctl --system/true/" >"$work/root/test/install.sh"
[ -s "$work/root/test/install.sh" ] || fail "docs/packages.md has no commands for the tarball"
inside /bin/bash -euc 'cd /test && . ./install.sh' || fail "the commands in docs/packages.md"
inside streamgate version | grep -q $new || fail "version is $(inside streamgate version)"
inside streamgate version --json | grep -q '"congestion_control": "bbr"' || fail "the program lacks BBR"
complaints=$(inside systemd-analyze verify streamgate.service 2>&1 | grep -i streamgate) && fail "systemd-analyze verify: $complaints"
inside systemctl start streamgate || fail "without a configuration, the service must be skipped, not fail"
ok "installed by the documented commands"
halt
file -b "$work/root/usr/bin/streamgate" | grep -q 'statically linked' || fail "the program is not static"
ok "the program is static"
