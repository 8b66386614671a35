#!/usr/bin/env bash
# Unpacks the clips of `make bench-bytes` from Debian's packages into a folder, unless they are there.
set -euo pipefail
mkdir -p "$1"
cd "$1"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
while read -r clip package file; do
	[ -s "$clip" ] && continue
	(cd "$work" && apt-get -qq download "$package")
	dpkg --fsys-tarfile "$work/$package"_*.deb | tar -xO --wildcards "*/$file" | gzip -dcf >"$work/clip"
	mv "$work/clip" "$clip"
done <<'END'
phone.mp4 forensics-samples-files VID_20191220_170832.mp4
screen.mp4 forensics-samples-files movie-hello.mp4
bird.mp4 python3-imageio cockatoo.mp4
handheld.mp4 opencv-doc cup.mp4.gz
animation.avi opencv-doc Megamind.avi
END
