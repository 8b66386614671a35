# Sourced by run.sh: the image without ffmpeg runs an edge, restricted like Docker.
# shellcheck shell=bash disable=SC2154
. test/release/packages/image.sh
unpack_image streamgate-edge
[ ! -e "$work/image/usr/bin/ffmpeg" ] && [ ! -e "$work/image/usr/bin/sh" ] || fail "the image has more than the program"
grep -q 'BEGIN CERTIFICATE' "$work/image/etc/ssl/certs/ca-certificates.crt" || fail "the image has no certificate authorities"
prepare_container
(
	# The commands of docs/join.md.
	cd "$work/data"
	openssl rand -base64 32 >gossip.key
	openssl rand -hex 32 >cluster.secret
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj '/CN=test' -keyout ca.key -out ca.pem
	openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj '/CN=edge-1/OU=edge' -keyout node.key -out node.csr
	printf 'subjectAltName=DNS:node.streamgate.internal,DNS:localhost\nextendedKeyUsage=serverAuth,clientAuth\n' >node.ext
	openssl x509 -req -in node.csr -extfile node.ext -CA ca.pem -CAkey ca.key -days 2 -out node.pem
) 2>/dev/null
cat >"$work/data/edge.yaml" <<-'YAML'
	roles: [edge]
	node: {name: edge-1, region: eu-west, data_dir: /mnt/node}
	cluster:
	  gossip_addr: 127.0.0.1:7946
	  actor_addr: 127.0.0.1:7947
	  peer_addr: 127.0.0.1:7948
	  seeds: ["127.0.0.1:7956"]
	  gossip_key_file: /mnt/gossip.key
	  secret_file: /mnt/cluster.secret
	  tls: {cert: /mnt/node.pem, key: /mnt/node.key, ca: /mnt/ca.pem}
	edge:
	  public_url: https://localhost:8443
	  tls: {cert: /mnt/node.pem, key: /mnt/node.key}
	  domains: ["localhost:8443"]
	chains: [{id: 1, name: Ethereum}]
YAML
chown -R 65532 "$work/data"
serve /usr/bin/streamgate serve --config /mnt/edge.yaml
asks() { nsenter --target "$served" --net curl --silent --cacert "$work/data/ca.pem" --max-time 5 "$@"; }
await 180 "the edge in the image" eval "asks https://localhost:8443/readyz || ! kill -0 $container"
asks https://localhost:8443/readyz | grep -q cluster || { tail -n 5 "$work/log"; fail "the edge does not say that it found no cluster"; }
start=$SECONDS
kill -TERM "$served"
wait $container || fail "the edge ended with $?"
ok "an edge served and stopped within $((SECONDS - start + 1)) s"
