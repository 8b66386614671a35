# A DNS server: sends viewers to the nearest edge. Run two, in different networks.
#
#   streamgate doctor --config dns.yaml   # lists what is missing, and how to fix it
#   streamgate serve --config dns.yaml
#
# Lines like "#name: value" show optional settings with their defaults. To change one, remove the #.
# Write sizes like 512MiB or 1.5GB, and times like 30s or 12h. docs/configuration.md lists all settings.

roles: [dns]

node:
  name: dns-1                       # a-z 0-9 -; the name in the node's certificate. Do not change it later
  region: eu-west                   # nodes and viewers prefer nodes of the same region
  public_addresses: [203.0.113.5]   # where resolvers reach this server. Edges need this setting too
  #data_dir: /var/lib/streamgate
  #min_free_bytes: 256MiB           # free space to keep on that disk

cluster:
  zone: video.example.org           # the domain to answer for; the same on all nodes
  gossip_addr: "[::]:7946"          # membership, UDP and TCP
  actor_addr: "[::]:7947"           # messages between nodes
  advertise_host: dns-1.internal    # name at which other nodes reach these ports
  seeds: ["origin-1.internal:7946"] # gossip addresses of one or more other nodes
  #profile: edge                    # failure detection: local, edge (internet), geo (far apart)
  gossip_key_file: /var/lib/streamgate/gossip.key # the same on all nodes; must be writable
  secret_file: /var/lib/streamgate/cluster.secret # the same on all nodes; must be writable
  tls:
    cert: /etc/streamgate/node.pem  # certificate of this node, signed by the cluster's CA
    key: /etc/streamgate/node.key
    ca: /etc/streamgate/ca.pem

dns:
  #addr: ":53"                      # UDP and TCP. If systemd-resolved uses the port, name the machine's own address
  geoip_files: [/var/lib/streamgate/city.mmdb] # locates viewers; the same on all DNS servers
  #networks: []                     # places of your own networks, such as 10.20.0.0/16 eu-west
  key_file: /var/lib/streamgate/zone.key # signs the zone (DNSSEC); the same on all DNS servers
  #ttl: 20s                         # how long resolvers may reuse an answer
  #rate_limit: 1000                 # answers a second over UDP to one network

admin:
  #addr: 127.0.0.1:9090             # metrics, health, pprof and receipts: keep it private

log:
  #format: json                     # json or console, to stderr
  #level: info                      # debug, info, warn or error

trace:
  #endpoint: ""                     # OTLP over HTTP, such as http://127.0.0.1:4318
  #ratio: 1                         # share of traces that are recorded, 0 to 1
