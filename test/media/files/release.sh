#!/usr/bin/env bash
# release.sh SUITE [FLAGS]: runs this folder's program with the ffmpeg of another Debian
# release. trixie has 7.1, sid the newest.
set -euo pipefail
if [ $# -lt 1 ]; then
	echo "usage: $0 SUITE [FLAGS], for example: $0 sid -short" >&2
	exit 2
fi
cd "$(dirname "$(readlink -f "$0")")/../../.."
suite=$1 root=test/artifacts/root/$1-ffmpeg
shift
test/harness/rootfs/make.sh "$suite" "$root" ffmpeg bubblewrap
mkdir -p "test/artifacts/files/$suite"
CGO_ENABLED=0 go build -o "test/artifacts/files/$suite/files" ./test/media/files
exec bwrap --ro-bind "$root" / --dev /dev --proc /proc --tmpfs /tmp --bind "test/artifacts/files/$suite" /mnt --clearenv \
	--setenv PATH /usr/bin:/bin --setenv HOME /tmp -- /mnt/files -dir /mnt "$@"
