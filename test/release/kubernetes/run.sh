#!/usr/bin/env bash
# Usage: run.sh [FLAG OF GO TEST...]
# Tests deploy/helm/streamgate with Helm 3 and 4, kube-apiserver, kube-controller-manager and etcd, which it installs
# once from conda-forge into test/artifacts/kubernetes. It needs root; QUICK=yes only renders the chart, and does not.
set -euo pipefail
cd "$(dirname "$0")/../../.."
tools=${KUBERNETES_TOOLS:-$PWD/test/artifacts/kubernetes}
released=e36438ba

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
git archive $released deploy/helm deploy/monitoring | tar -x -C "$work"
for version in 1.0.0 2.0.0; do
	go build -ldflags "-s -w -X main.version=$version" -o "$work/$version" .
done
go test -c -o "$work/test" ./test/release/kubernetes
cd test/release/kubernetes
TMPDIR=$work ../../harness/netlab/isolate.sh "$work/test" -test.v -test.timeout 30m -test.parallel 4 "${@/#-/-test.}"
