#!/usr/bin/env bash
# record.sh RELEASE: records what the command line of a release (0.4, previous) or a commit says to an
# origin of the same build, for the tests in this folder.
set -euo pipefail
cd "$(dirname "$0")/../../.."
name=${1:?usage: record.sh RELEASE}
[ "$name" != previous ] || name=$(deploy/release.sh previous)
[[ $name = [0-9]*.* ]] || name=$(git rev-parse --short=7 "$name")
bin=$(test/release/upgrade/build.sh "$name")

# The demo looks for the dev chain beside its own program.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp "$bin" "$work/"
go build -ldflags "-s -w" -o "$work/streamgate-devchain" ./chain/devchain/cmd

go run ./test/interop/clients/record -bin "$work/streamgate" -out "test/interop/clients/testdata/$name.json"
