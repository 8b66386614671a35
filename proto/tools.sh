#!/bin/sh
# Installs the pinned buf and protoc-gen-go into a cache directory and prints its path. Also gets the
# third-party .proto files, of which the repository has no copy, into the folder third_party.
# protoc-gen-go has the version of google.golang.org/protobuf in go.mod.
set -eu

BUF_VERSION=v1.76.0
GEN_VERSION=v1.36.12
GOOGLEAPIS_VERSION=v0.1.0

here="$(cd "$(dirname "$0")" && pwd)"
bin="${STREAMGATE_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/streamgate}/proto-$BUF_VERSION-$GEN_VERSION"
mkdir -p "$bin"
export GOWORK=off
cd / # outside the module, so that the tools' own dependencies decide
[ -x "$bin/buf" ] || GOFLAGS=-trimpath GOBIN="$bin" go install "github.com/bufbuild/buf/cmd/buf@$BUF_VERSION" >&2
[ -x "$bin/protoc-gen-go" ] || GOFLAGS=-trimpath GOBIN="$bin" go install "google.golang.org/protobuf/cmd/protoc-gen-go@$GEN_VERSION" >&2

to="$here/third_party/google/api"
if [ "$(cat "$here/third_party/version" 2>/dev/null)" != "$GOOGLEAPIS_VERSION" ]; then
	module="github.com/googleapis/api-common-protos@$GOOGLEAPIS_VERSION"
	GOFLAGS= go mod download "$module" >&2
	from="$(go env GOMODCACHE)/$module/google/api"
	mkdir -p "$to"
	for file in annotations field_behavior http httpbody; do
		cat "$from/$file.proto" >"$to/$file.proto"
	done
	echo "$GOOGLEAPIS_VERSION" >"$here/third_party/version"
fi
echo "$bin"
