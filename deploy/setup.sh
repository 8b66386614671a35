#!/usr/bin/env bash
# Installs the Debian packages that this repository needs and are missing, and prints
# their names: with "demo" what `make demo` needs, otherwise what the tests need too;
# with "proxies" also nginx, HAProxy and Caddy; with "browsers" also Firefox, WebKit and their drivers.
set -euo pipefail
for_demo=no
[ "${1-}" = demo ] && for_demo=yes

packages=()
need() { # COMMAND PACKAGE
	command -v "$1" >/dev/null 2>&1 || packages+=("$2")
}
need git git
need ffmpeg ffmpeg
need ffprobe ffmpeg
need bwrap bubblewrap
need prlimit util-linux
[ -e /usr/share/fonts/truetype/dejavu/DejaVuSans.ttf ] || packages+=(fonts-dejavu-core)
if [ $for_demo = no ]; then
	need chromium chromium
	need python3 python3
	need make make
	need curl curl
	need pgrep procps
	need xz xz-utils
	need gcc gcc # for the race detector
	[ -e /usr/include/stdlib.h ] || packages+=(libc6-dev)
	need ip iproute2
	need nft nftables
	need unshare util-linux
	if ! compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null; then
		packages+=(postgresql)
		if [ "$(id -u)" -eq 0 ] && [ ! -e /etc/postgresql-common ]; then # tests start servers of their own
			mkdir /etc/postgresql-common
			echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.conf
		fi
	fi
	[ -x /usr/sbin/pgbouncer ] || packages+=(pgbouncer)
fi
if [ "${1-}" = proxies ]; then
	[ -x /usr/sbin/nginx ] || packages+=(nginx)
	[ -x /usr/sbin/haproxy ] || packages+=(haproxy)
	need caddy caddy
fi
if [ "${1-}" = browsers ]; then
	need firefox-esr firefox-esr
	need certutil libnss3-tools
	need chromedriver chromium-driver
	need WebKitWebDriver webkit2gtk-driver
	need Xvfb xvfb
	packages+=(gstreamer1.0-{libav,plugins-good,plugins-bad,gl})
fi

"$(dirname "$0")/apt/install.sh" "${packages[@]}"
for daemon in pgbouncer nginx haproxy caddy; do # their packages start them, and tests start their own
	if [[ " ${packages[*]} " == *" $daemon "* ]]; then
		systemctl disable --now $daemon >/dev/null 2>&1 || service $daemon stop >/dev/null 2>&1 || true
	fi
done

tools=(go)
[ $for_demo = no ] && tools+=(node npm)
for tool in "${tools[@]}"; do
	command -v "$tool" >/dev/null 2>&1 || { echo "$tool is not installed: install Go 1.27 or newer and, for the tests, Node 26 or newer" >&2; exit 1; }
done
