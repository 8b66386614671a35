#!/usr/bin/env bash
# Tests deploy/monitoring: the alerts with promtool, and the queries of dashboards and alerts against
# the metrics in the source. Unless QUICK is set, it also runs a cluster, follows one trace through
# it, and compares its metrics.
set -euo pipefail
cd "$(dirname "$0")/../../.."

promtool=$(test/interop/monitoring/promtool.sh)
"$promtool" check config deploy/monitoring/prometheus.yaml
"$promtool" test rules deploy/monitoring/*_test.yaml

if [ -z "${QUICK-}" ]; then
	METRICS=$PWD/test/artifacts/metrics
	export METRICS
	rm -rf "$METRICS"
	mkdir -p "$METRICS"
	go test -count=1 -v ./test/interop/monitoring
fi
cd test/interop/monitoring/queries
export GOWORK=off
go vet .
go test -count=1 ${METRICS:+-v} .
