#!/bin/sh
# Runs after a removal. Only `apt purge` deletes the configuration, keys and data. The user
# streamgate stays, so that no other user ever owns files that it left elsewhere.
set -e
if [ "$1" = purge ]; then
	rm -rf /etc/streamgate /var/lib/streamgate
fi
# Staged programs go with the package, so that a later installation runs its own. rm follows no link here.
case "$1" in
remove | 0) rm -rf /var/lib/streamgate/releases ;;
esac
[ -d /run/systemd/system ] || exit 0
systemctl daemon-reload
