#!/usr/bin/env bash
# Checks deploy/helm/streamgate for each file in test/release/kubernetes/values and the one in
# docs/kubernetes.md: lint, Kubernetes' schemas, and the answer of a real kube-apiserver to a dry
# run. Builds the tools once, into test/artifacts/kubernetes; the API server takes most of the time.
# It needs root; QUICK=yes does without it.
set -euo pipefail
cd "$(dirname "$0")/../../.."
kubernetes=v1.37.2
tools=$PWD/test/artifacts/kubernetes
mkdir -p "$tools"
export GOBIN=$tools
[ -x "$tools/helm" ] || go install helm.sh/helm/v3/cmd/helm@v3.22.0
[ -x "$tools/kubeconform" ] || go install github.com/yannh/kubeconform/cmd/kubeconform@v0.8.0
if [ ! -d "$tools/schemas" ]; then
	module=$(cd test/release/kubernetes/apiserver && go mod download -json k8s.io/kubernetes@$kubernetes | sed -n 's/.*"Dir": "\(.*\)",/\1/p')
	go run ./test/release/kubernetes/schemas "$module/api/openapi-spec/swagger.json" "$tools/schemas"
fi

# helm, without the notes about the link to deploy/monitoring and with the release to render for.
chart() { # COMMAND ARGUMENT...
	{ "$tools/helm" "$@" --kube-version $kubernetes 2>&1 >&3 | { grep -v 'found symbolic link' || true; } >&2; } 3>&1
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# The values in the instructions for operators, too.
sed -n "/^cat > values.yml/,/^END/{//d;p}" docs/kubernetes.md >"$work/instructions.yaml"
[ -s "$work/instructions.yaml" ] || { echo "kubernetes: docs/kubernetes.md has no values.yml" >&2; exit 1; }
files=(test/release/kubernetes/values/*.yaml "$work/instructions.yaml")

# Kinds of other projects, which Kubernetes itself does not know.
foreign=PodMonitor,PrometheusRule,VerticalPodAutoscaler
for values in "${files[@]}"; do
	name=$(basename "$values" .yaml)
	echo "== $name"
	chart lint --strict --quiet deploy/helm/streamgate -f "$values"
	chart template "$name" deploy/helm/streamgate -f "$values" >"$work/$name.objects.yaml"
	"$tools/kubeconform" -strict -summary -skip $foreign -schema-location "$tools/schemas/{{.ResourceKind}}{{.KindSuffix}}.json" "$work/$name.objects.yaml"
done
for wrong in edge.kind=Deployment edge.replica=3 zone=video origin.publicUrl=http://origin.example.org drainSeconds=2m worker.diskGiB=50Gi; do
	if chart template x deploy/helm/streamgate --set "$wrong" >/dev/null 2>&1; then
		echo "kubernetes: the chart accepts $wrong" >&2
		exit 1
	fi
done
[ -z "${QUICK-}" ] || exit 0

if [ ! -x "$tools/kube-apiserver" ] || [ ! -x "$tools/kubectl" ]; then
	echo "building kube-apiserver and kubectl; this takes 5 to 10 minutes"
	version=k8s.io/component-base/version
	(cd test/release/kubernetes/apiserver && nice go build -o "$tools/" \
		-ldflags "-s -w -X $version.gitVersion=$kubernetes -X $version.gitMajor=1 -X $version.gitMinor=37" ./...)
fi
if [ ! -x "$tools/usr/bin/etcd" ]; then # taken out of its package, whose installation would start a server
	(cd "$tools" && { apt-get -o APT::Sandbox::User=root download etcd-server || { apt-get update -qq && apt-get -o APT::Sandbox::User=root download etcd-server; }; } >&2 &&
		dpkg-deb --fsys-tarfile etcd-server_*.deb | tar -x ./usr/bin/etcd && rm etcd-server_*.deb)
fi

mkdir "$work/rendered"
for values in "${files[@]}"; do
	name=$(basename "$values" .yaml)
	chart template "$name" deploy/helm/streamgate -f "$values" --namespace default \
		--set monitoring.podMonitor=false,monitoring.alerts=false,recommendations.enabled=false >"$work/rendered/$name.yaml"
done
test/harness/netlab/isolate.sh test/release/kubernetes/dry_run.sh "$tools" "$work" "$work"/rendered/*.yaml
