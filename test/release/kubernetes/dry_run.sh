#!/usr/bin/env bash
# Usage: dry_run.sh TOOLS WORK FILE...
# Submits each file to a real kube-apiserver as a dry run. run.sh starts this in namespaces of its
# own, so the ports are free and the servers end with the script.
set -euo pipefail
tools=$1 work=$2
shift 2
store=http://127.0.0.1:2379 peers=http://127.0.0.1:2380 api=6443

"$tools/usr/bin/etcd" --data-dir "$work/etcd" --listen-client-urls $store --advertise-client-urls $store \
	--listen-peer-urls $peers --initial-advertise-peer-urls $peers --initial-cluster default=$peers >"$work/etcd.log" 2>&1 &
etcd=$!
openssl genrsa -out "$work/accounts.key" 2048 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >"$work/tokens.csv"
"$tools/kube-apiserver" --etcd-servers $store --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none \
	--secure-port $api --cert-dir "$work/certs" --service-cluster-ip-range 10.96.0.0/16 \
	--service-account-issuer https://localhost --service-account-signing-key-file "$work/accounts.key" \
	--service-account-key-file "$work/accounts.key" --authorization-mode RBAC --token-auth-file "$work/tokens.csv" >"$work/api.log" 2>&1 &
apiserver=$!

kubectl() { "$tools/kubectl" --kubeconfig /dev/null --server https://127.0.0.1:$api --insecure-skip-tls-verify --token "$token" "$@"; }
until kubectl get --raw /readyz >/dev/null 2>&1 && kubectl get namespace default >/dev/null 2>&1; do
	if ! kill -0 $etcd 2>/dev/null || ! kill -0 $apiserver 2>/dev/null || [ $SECONDS -gt 600 ]; then
		tail -n 20 "$work/etcd.log" "$work/api.log" >&2
		exit 1
	fi
	sleep 0.3
done
for file in "$@"; do
	echo "== dry run: $(basename "$file" .yaml)"
	kubectl apply --server-side --dry-run=server --validate=strict -f "$file"
done
