# An edge: serves viewers. You can run any number of edges, in any region.
#
#   streamgate doctor --config edge.yaml   # lists what is missing, and how to fix it
#   streamgate serve --config edge.yaml
#
# Lines like "#name: value" show optional settings with their defaults. To change one, remove the #.
# Write sizes like 512MiB or 1.5GB, and times like 30s or 12h. docs/configuration.md lists all settings.

roles: [edge]

node:
  name: edge-1                      # a-z 0-9 -; the name in the node's certificate. Do not change it later
  region: eu-west                   # nodes and viewers prefer nodes of the same region
  #public_addresses: []             # IP addresses for viewers and creators, if the cluster has DNS servers
  #drain_on_stop: 0s                # when the node is told to stop, time to move its viewers to other edges
  #data_dir: /var/lib/streamgate
  #min_free_bytes: 256MiB           # free space to keep on that disk

cluster:
  gossip_addr: "[::]:7946"          # membership, UDP and TCP
  actor_addr: "[::]:7947"           # messages between nodes
  peer_addr: "[::]:7948"            # keys and segments between nodes
  advertise_host: edge-1.internal   # name at which other nodes reach these ports
  seeds: ["origin-1.internal:7946"] # gossip addresses of one or more other nodes
  #zone: ""                         # domain of the cluster's DNS servers, if it has any
  #profile: edge                    # failure detection: local, edge (internet), geo (far apart)
  gossip_key_file: /var/lib/streamgate/gossip.key # the same on all nodes; must be writable
  secret_file: /var/lib/streamgate/cluster.secret # the same on all nodes; must be writable
  tls:
    cert: /etc/streamgate/node.pem  # certificate of this node, signed by the cluster's CA
    key: /etc/streamgate/node.key
    ca: /etc/streamgate/ca.pem

edge:
  addr: ":443"                      # UDP for HTTP/3, TCP for HTTP/2 and HTTP/1.1. Default: :8443
  public_url: https://edge-1.example.org
  tls: {cert: /etc/streamgate/edge.pem, key: /etc/streamgate/edge.key}
  # Host names of all edges, where viewers sign in; with the port unless it is 443. Use the same list on all edges.
  domains: [edge-1.example.org, edge-2.example.org]
  #allowed_origins: []              # sites whose pages may play videos (CORS)
  #origin_grace: 15m                # how long cached videos play while no origin is alive
  #fallback_bytes: 4294967296       # prefetched for that case, each hour
  #session_ttl: 1h                  # length of a session; renewed while it is in use
  #login_ttl: 12h                   # length of a login; it is renewed while the viewer watches
  #login_max_ttl: 168h              # longest time from signing until the viewer signs in again

  #sessions_per_wallet: 16          # on this edge; opening another one closes the oldest
  #requests_per_session: 0          # requests a second; 0 means 100
  #connections_per_address: 0       # 0 means a quarter of the free slots
  #max_egress_bytes: 0              # capacity of the network connection (such as 1Gbit/s); 0 means no limit

  #memory_bytes: 512MiB             # segment cache in memory; by default at most a quarter of the memory
  #disk_bytes: 16GiB                # segment cache on disk
  #prefetch: 3                      # segments fetched ahead of the viewers

site:                               # the pages for viewers; the same on all edges
  #home: true                       # the home page, which lists the videos that creators chose
  #name: ""                         # your name instead of StreamGate
  #logo_file: ""                    # PNG, JPEG, WebP or SVG
  #accent: ""                       # colour of buttons, such as "#0a7cff"
  #walletconnect: {project_id: ""}  # lets viewers sign in with a wallet app on another device

acme:
  #directory: ""                    # https://acme-v02.api.letsencrypt.org/directory gets public certificates from Let's Encrypt
  #email: ""                        # where the authority can reach you

chains:                             # chains that gates can use; list the same ones on all nodes
  - {id: 1, name: Ethereum}
  - {id: 8453, name: Base}

gateway:
  #enabled: false                   # lets anybody fetch encrypted content by its CID
  #bytes_per_second: 16MiB          # bandwidth of all its responses

admin:
  #addr: 127.0.0.1:9090             # metrics, health, pprof and receipts: keep it private

log:
  #format: json                     # json or console, to stderr
  #level: info                      # debug, info, warn or error

trace:
  #endpoint: ""                     # OTLP over HTTP, such as http://127.0.0.1:4318
  #ratio: 1                         # share of traces that are recorded, 0 to 1
