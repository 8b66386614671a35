#!/bin/sh
# Runs after a removal. Only `apt purge` deletes the configuration, keys and data. The user
# streamgate stays, so that no other user ever owns files that it left elsewhere.
set -e
if [ "$1" = purge ]; then
	rm -rf /etc/streamgate /var/lib/streamgate
fi
# Staged programs go with the package, so that a later installation runs its own. The service's user
# deletes them, because it could have replaced "data" with a link.
case "$1" in
remove | 0)
	chroot --userspec=streamgate:streamgate / rm -rf /var/lib/streamgate/data/releases /var/lib/streamgate/releases ||
		echo "streamgate: delete the folder \"releases\" in node.data_dir before you install the package again" >&2
	;;
esac
[ -d /run/systemd/system ] || exit 0
systemctl daemon-reload
