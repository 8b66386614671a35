#!/usr/bin/env bash
# Checks deploy/helm/streamgate for each file in test/release/kubernetes/values and the one in
# docs/kubernetes.md: lint, Kubernetes' schemas, and the answer of a real kube-apiserver to a dry
# run. Builds the tools once, into test/artifacts/kubernetes; the API server takes most of the time.
# QUICK=yes does without it.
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
pids=()
finish() {
	[ ${#pids[@]} -eq 0 ] || { kill "${pids[@]}" 2>/dev/null || true; wait; }
	rm -rf "$work"
}
trap finish EXIT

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

free_port() { # FROM
	local port=$1
	while (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do port=$((port + 1)); done
	echo "$port"
}
store=$(free_port 23790)
peers=$(free_port $((store + 1)))
api=$(free_port 26443)
"$tools/usr/bin/etcd" --data-dir "$work/etcd" --listen-client-urls "http://127.0.0.1:$store" --advertise-client-urls "http://127.0.0.1:$store" \
	--listen-peer-urls "http://127.0.0.1:$peers" --initial-advertise-peer-urls "http://127.0.0.1:$peers" --initial-cluster "default=http://127.0.0.1:$peers" \
	>"$work/etcd.log" 2>&1 &
pids+=($!)
openssl genrsa -out "$work/accounts.key" 2048 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >"$work/tokens.csv"
"$tools/kube-apiserver" --etcd-servers "http://127.0.0.1:$store" --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none --secure-port "$api" --cert-dir "$work/certs" \
	--service-cluster-ip-range 10.96.0.0/16 --service-account-issuer https://localhost --service-account-signing-key-file "$work/accounts.key" \
	--service-account-key-file "$work/accounts.key" --authorization-mode RBAC --token-auth-file "$work/tokens.csv" >"$work/api.log" 2>&1 &
pids+=($!)
kubectl() { "$tools/kubectl" --kubeconfig /dev/null --server "https://127.0.0.1:$api" --insecure-skip-tls-verify --token "$token" "$@"; }
until kubectl get --raw /readyz >/dev/null 2>&1 && kubectl get namespace default >/dev/null 2>&1; do
	if ! kill -0 "${pids[0]}" 2>/dev/null || ! kill -0 "${pids[1]}" 2>/dev/null || [ $SECONDS -gt 3000 ]; then
		tail -n 20 "$work/etcd.log" "$work/api.log" >&2
		exit 1
	fi
	sleep 0.3
done
for values in "${files[@]}"; do
	name=$(basename "$values" .yaml)
	echo "== dry run: $name"
	chart template "$name" deploy/helm/streamgate -f "$values" --namespace default --set monitoring.podMonitor=false,monitoring.alerts=false,recommendations.enabled=false |
		kubectl apply --server-side --dry-run=server --validate=strict -f -
done
