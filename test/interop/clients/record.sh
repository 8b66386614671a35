#!/usr/bin/env bash
# Records what the command line of a release says to an origin of that release, for the tests in this
# folder: test/interop/clients/record.sh COMMIT. It takes two minutes, and five more to build the release.
set -euo pipefail
cd "$(dirname "$0")/../../.."
commit=$(git rev-parse --short=7 "${1:?usage: record.sh COMMIT}")
bin=$(test/release/upgrade/build.sh "$commit")
go build -o "$(dirname "$bin")/streamgate-devchain" ./chain/devchain/cmd
go run ./test/interop/clients/record -bin "$bin" -out "test/interop/clients/testdata/$commit.json"
