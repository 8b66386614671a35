#!/usr/bin/env bash
# Builds into dist/: .deb, .rpm, static tarballs, container images, lists of their contents and
# checksums. ARCH is amd64 or arm64, empty for both. VERSION overrides `deploy/release.sh version`.
# ONLY=deb,rpm,tar,edge,origin builds only some. Needs Debian or Ubuntu for the images.
# PGO=off is for tests: it skips the optimization, and so shares its cache with `make build`.
set -euo pipefail
cd "$(dirname "$0")/../.."

VERSION=${VERSION:-$(deploy/release.sh version)}
[[ $VERSION =~ ^[0-9]+(\.[0-9]+)*[A-Za-z0-9.+~]*$ ]] || { echo "VERSION is \"$VERSION\": want one like 1.2.0" >&2; exit 2; }
architectures=${ARCH:-amd64 arm64}
only=${ONLY:-deb,rpm,tar,edge,origin}
made=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct)} # the same commit gives the same files
export SOURCE_DATE_EPOCH=$made
work=$PWD/test/artifacts/package dist=${DIST:-$PWD/dist}
mkdir -p "$work" "$dist"
export CGO_ENABLED=0 # static programs
GOWORK=$(deploy/quic/workspace.sh)
export GOWORK
GOWORK=off go build -C deploy/package -o "$work/" . github.com/goreleaser/nfpm/v2/cmd/nfpm
rm -rf "$work/pages"
go run ./web/pack web/dist "$work/pages"

wanted() { [[ ,$only, = *,$1,* ]]; }
step() { printf '%-8s %s\n' "$1" "$2"; }

compile() { # ARCH FILE FLAG...
	local arch=$1 file=$2
	shift 2
	GOARCH=$arch go build -trimpath -pgo "${PGO:-deploy/package/edge.pgo}" -overlay "$work/pages/overlay.json" \
		-ldflags "-s -w -X main.version=$VERSION" "$@" -o "$file" .
}

tool() { "$work/package" -version "$VERSION" -revision "$(git rev-parse HEAD)" -created "$made" "$@"; }

"$work/package" -completion "$work/completion"
for arch in $architectures; do
	build=$work/$arch
	mkdir -p "$build"
	cp -r "$work/completion" "$build/"
	if wanted deb || wanted rpm || wanted tar || wanted origin; then
		step "$arch" "the program"
		compile "$arch" "$build/streamgate"
	fi
	if wanted deb || wanted rpm || wanted tar; then
		tool -arch "$arch" -binary "$build/streamgate" -sbom "$dist/streamgate_${VERSION}_$arch.cdx.json"
	fi
	for format in deb rpm; do
		wanted $format || continue
		step "$arch" "$dist/streamgate_${VERSION}_$arch.$format"
		ARCH=$arch VERSION=$VERSION BUILD=$build \
			"$work/nfpm" package --config deploy/package/nfpm.yaml --packager $format --target "$dist/streamgate_${VERSION}_$arch.$format" >/dev/null
	done
	if wanted tar; then
		step "$arch" "$dist/streamgate_${VERSION}_$arch.tar.gz"
		root=$work/tar/streamgate_${VERSION}_$arch
		rm -rf "$work/tar"
		mkdir -p "$root"
		cp -r "$build/streamgate" LICENSE "$build/completion" deploy/systemd deploy/examples "$root/"
		tar -C "$work/tar" --sort=name --mtime="@$made" --owner=0 --group=0 --numeric-owner --mode=u+w,go-w,a+rX -c "$(basename "$root")" |
			gzip -n >"$dist/streamgate_${VERSION}_$arch.tar.gz"
		rm -rf "$work/tar"
	fi
	if wanted edge; then
		step "$arch" "$dist/streamgate-edge_${VERSION}_$arch.oci.tar"
		compile "$arch" "$build/streamgate-edge" -tags edge
		deploy/package/debs.sh "$arch" "$work/debs-edge-$arch" =ca-certificates
		tool -name streamgate-edge -arch "$arch" -binary "$build/streamgate-edge" -debs "$work/debs-edge-$arch" \
			-image "$dist/streamgate-edge_${VERSION}_$arch.oci.tar" -sbom "$dist/streamgate-edge_${VERSION}_$arch.cdx.json"
	fi
	if wanted origin; then
		step "$arch" "$dist/streamgate-origin_${VERSION}_$arch.oci.tar"
		deploy/package/debs.sh "$arch" "$work/debs-origin-$arch" ffmpeg bubblewrap =ca-certificates
		tool -name streamgate-origin -arch "$arch" -binary "$build/streamgate" -debs "$work/debs-origin-$arch" \
			-image "$dist/streamgate-origin_${VERSION}_$arch.oci.tar" -sbom "$dist/streamgate-origin_${VERSION}_$arch.cdx.json"
	fi
done
if wanted tar; then
	step all "$dist/streamgate-client_${VERSION}_npm.tgz"
	tar -C web/client --sort=name --mtime="@$made" --owner=0 --group=0 --numeric-owner --mode=u+w,go-w,a+rX -c package |
		gzip -n >"$dist/streamgate-client_${VERSION}_npm.tgz"
fi
(cd "$dist" && find . -maxdepth 1 -type f -name "*_${VERSION}_*" -printf '%f\n' | sort | xargs sha256sum >SHA256SUMS)
ls -sh "$dist"
