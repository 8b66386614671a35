# An origin: receives uploads, transcodes them, and provides edges with content and keys.
#
#   streamgate doctor --config origin.yaml   # lists what is missing, and how to fix it
#   streamgate serve --config origin.yaml
#
# Lines like "#name: value" show optional settings with their defaults. To change one, remove the #.
# Write sizes like 512MiB or 1.5GB, and times like 30s or 12h. docs/configuration.md lists all settings.

roles: [origin]

node:
  name: origin-1                    # a-z 0-9 -; the name in the node's certificate. Do not change it later
  region: eu-west                   # nodes and viewers prefer nodes of the same region
  #public_addresses: []             # IP addresses for viewers and creators, if the cluster has DNS servers
  #data_dir: /var/lib/streamgate
  #min_free_bytes: 256MiB           # free space to keep on that disk

cluster:
  gossip_addr: "[::]:7946"          # membership, UDP and TCP
  actor_addr: "[::]:7947"           # messages between nodes
  peer_addr: "[::]:7948"            # keys and segments between nodes
  advertise_host: origin-1.internal # name at which other nodes reach these ports
  bootstrap: true                   # allows the first node of a new cluster to start alone
  #seeds: []                        # gossip addresses of other nodes, if there are any
  #zone: ""                         # domain of the cluster's DNS servers, if it has any
  #profile: edge                    # failure detection: local, edge (internet), geo (far apart)
  gossip_key_file: /var/lib/streamgate/gossip.key # the same on all nodes; must be writable
  secret_file: /var/lib/streamgate/cluster.secret # the same on all nodes; must be writable
  tls:
    cert: /etc/streamgate/node.pem  # certificate of this node, signed by the cluster's CA
    key: /etc/streamgate/node.key
    ca: /etc/streamgate/ca.pem

origin:
  #addr: ":7443"                    # the API for creators
  public_url: https://origin.example.org:7443
  tls: {cert: /etc/streamgate/origin.pem, key: /etc/streamgate/origin.key}
  admin_token_file: /etc/streamgate/admin.token # bearer token for the API
  master_key_file: /etc/streamgate/master.key   # encrypts content keys: without a backup you can lose all videos
  # The same list as edge.domains. Without it, logins made at other sites can get keys too.
  login_domains: [edge-1.example.org, edge-2.example.org]
  audit_keep: 2160h                 # audit lines are deleted after 90 days; or: forever
  #login_ttl: 720h                  # how long a viewer can get keys after signing in
  #allowed_origins: []              # sites whose pages may call this API (CORS)
  #webhook_networks: []             # private networks, such as 10.0.0.0/8, to which webhooks may send events
  #fetch_networks: []               # private networks from which creators may have files fetched
  #mail:                            # sends claim links by email; it needs origin.claims
  #  server: smtp://USER@smtp.example.org:587
  #  password_file: /etc/streamgate/mail.password
  #  from: passes@example.org

  #max_upload_bytes: 64GiB          # largest upload
  #quota_bytes: 256GiB              # total size of a creator's uploads
  #upload_ttl: 24h                  # incomplete uploads are deleted after this time

  #workers: 2                       # concurrent ffmpeg runs; 1 if there is less than 2 GiB of memory
  #preset: veryfast                 # x264 preset: slower ones create smaller files
  #max_height: 1080                 # short side of the largest rendition in pixels
  #segment_seconds: 2               # length of segments, 1 to 6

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
