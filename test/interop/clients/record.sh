#!/usr/bin/env bash
# Records what the command line of the previous release says to an origin of the same build, for the tests in this
# folder. The recording replaces the last one.
set -euo pipefail
cd "$(dirname "$0")/../../.."
name=$(deploy/release.sh previous)
bin=$(test/release/upgrade/build.sh "$name")

# The demo looks for the dev chain beside its own program.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$bin" "$work/"
go build -ldflags "-s -w" -o "$work/streamgate-devchain" ./chain/devchain/cmd

go run ./test/interop/clients/record -bin "$work/streamgate" -out "$work/$name.json"
rm -f test/interop/clients/testdata/*.json
mv "$work/$name.json" test/interop/clients/testdata/
