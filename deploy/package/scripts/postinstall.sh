#!/bin/sh
# Runs after an installation or upgrade. $1 is "configure" (dpkg; $2 is the old version, if any) or
# the number of installed versions (rpm).
set -e
case "$1" in
configure | [0-9]*) ;;
*) exit 0 ;;
esac

if ! getent passwd streamgate >/dev/null; then
	useradd --system --user-group --home-dir /var/lib/streamgate --no-create-home \
		--shell /usr/sbin/nologin --comment StreamGate streamgate
fi
# Only root may change the configuration. Existing modes stay.
[ -d /etc/streamgate ] || install -d -m 0750 -o root -g streamgate /etc/streamgate
[ -d /var/lib/streamgate ] || install -d -m 0750 -o streamgate -g streamgate /var/lib/streamgate

[ -d /run/systemd/system ] || exit 0
# This also applies the administrator's own files. Containers cannot change these settings.
/usr/lib/systemd/systemd-sysctl --prefix=net.core.rmem_max --prefix=net.core.wmem_max 2>/dev/null ||
	/lib/systemd/systemd-sysctl --prefix=net.core.rmem_max --prefix=net.core.wmem_max 2>/dev/null || true
systemctl daemon-reload
systemctl start streamgate-bbr.service 2>/dev/null || true # it may be masked
# With node.staged_upgrades in effect, the service's main process has this file open and stages the new program.
pid=$(systemctl show --property=MainPID --value streamgate.service) || pid=0
if readlink "/proc/${pid:-0}"/fd/* 2>/dev/null | grep -q '/releases/lock$'; then
	echo "streamgate: this release is staged, and the node keeps running the current one."
	echo "Install it on all nodes, then run on an origin: streamgate cluster rollout start"
	exit 0
fi
# After an upgrade, a running node drains and starts again with the new program.
systemctl try-restart streamgate.service
