#!/usr/bin/env bash
# Usage: run.sh [FLAG OF GO TEST...]
# Tests deploy/helm/streamgate with Helm 3 and 4, kube-apiserver, kube-controller-manager and etcd, which it installs
# once from conda-forge into test/artifacts/kubernetes. It needs root; QUICK=yes only renders the chart, and does not.
set -euo pipefail
cd "$(dirname "$0")/../../.."
tools=${KUBERNETES_TOOLS:-$PWD/test/artifacts/kubernetes}

install() { # FOLDER PROGRAM PACKAGE...
	[ ! -x "$tools/$1/bin/$2" ] || return 0
	if ! command -v micromamba >/dev/null; then
		echo "kubernetes: $tools/$1/bin/$2 is missing. Install micromamba, or put the programs of ${*:3} into that folder" >&2
		exit 1
	fi
	micromamba create --yes --quiet --prefix "$tools/$1" --channel conda-forge "${@:3}"
}
install helm3 helm kubernetes-helm=3
install helm4 helm kubernetes-helm=4
export STREAMGATE_TEST_KUBERNETES=$tools
[ -z "${QUICK-}" ] || exec go test -count=1 ./test/release/kubernetes -run Chart "$@"
install cluster kube-apiserver kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 711 "$work" # for PostgreSQL's user
export STREAMGATE_TEST_RELEASES=$work
git archive --prefix previous/ "$(deploy/release.sh commit previous)" deploy/helm deploy/monitoring | tar -x -C "$work"
# Existing StatefulSets may have this policy, which no upgrade can change.
cp -R "$work/previous" "$work/ordered"
sed -i 's/"podManagementPolicy" "Parallel"/"podManagementPolicy" "OrderedReady"/' "$work/ordered/deploy/helm/streamgate/templates/_helpers.tpl"
for version in 1.0.0 2.0.0; do
	go build -ldflags "-s -w -X main.version=$version" -o "$work/$version" .
done
# A release that starts and says that it is ready, but never cuts a viewer off.
source=$PWD/actors/session/ownership_change.go
sed '/^func (s \*Service) OwnershipChanged(/a return' "$source" >"$work/defect.go"
echo "{\"Replace\": {\"$source\": \"$work/defect.go\"}}" >"$work/overlay.json"
go build -overlay "$work/overlay.json" -ldflags "-s -w -X main.version=3.0.0" -o "$work/3.0.0" .
go test -c -o "$work/test" ./test/release/kubernetes
cd test/release/kubernetes
TMPDIR=$work ../../harness/netlab/isolate.sh "$work/test" -test.v -test.timeout 30m -test.parallel 4 "${@/#-/-test.}"
