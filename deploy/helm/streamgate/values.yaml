# Settings of the chart. docs/kubernetes.md explains how to install it.

image:
  registry: ""                      # such as registry.example.org/video; empty for the cluster's default
  origin: streamgate-origin         # all roles, with ffmpeg
  edge: streamgate-edge             # edges only
  tag: ""                           # default: the chart's appVersion. Each role's imageTag overrides it
  pullPolicy: IfNotPresent
  pullSecrets: []                   # names of Secrets

region: local                       # of the nodes in this Kubernetes cluster, such as eu-west
# Domain of the cluster. Let watch.ZONE point to the edges' load balancer, and origin.ZONE to the
# origin. Or delegate the zone to the origin, whose DNS server sends each viewer to the nearest edge;
# then set the public addresses in origin.env and edge.env: STREAMGATE_NODE_PUBLIC_ADDRESSES.
zone: video.example.org

# Chains that gates can use, as in the configuration file. They are kept in a Secret, because the
# URLs of providers often contain a key. A change restarts the nodes, one at a time.
chains: []
#  - {id: 1, rpc: ["https://eth.example.org/v2/KEY"]}
# Instead: name of a Secret with the keys chains.yaml, and public.yaml without providers, for edges.
chainsSecret: ""

# Secret with a code for each pod, or a reusable one for edges under the key "edges". `helm install`
# prints the commands that make it.
joinSecret: ""                      # default: NAME-join

drainSeconds: 120                   # how long a stopping edge moves its viewers to other edges

upgrade:
  # A hook Job replaces the pods one at a time: edges, then watchers, then origins. With false, all
  # roles roll at once; use it where Helm's hooks do not run.
  ordered: true
  minReadySeconds: 20               # how long a new pod must stay ready before the next is replaced
  podTimeoutSeconds: 300            # how long it may take to become ready
  imageTag: ""                      # of the Job. Default: image.tag

# Public certificates for origins and edges (docs/certificates.md).
acme:
  directory: ""                     # such as https://acme-v02.api.letsencrypt.org/directory
  email: ""
  eabKeyId: ""                      # external account binding
  eabSecret: ""                     # Secret with its key under "hmac"

backup:
  url: ""                           # such as s3://BUCKET/PREFIX?region=eu-west-1
  keySecret: ""                     # Secret with the key "backup.key"
  credentialsSecret: ""             # Secret with the key "credentials", in the format of ~/.aws/credentials
  caSecret: ""                      # Secret with the key "ca.crt", for a bucket with a private CA

# The origin: receives uploads, transcodes them, and provides edges with content and keys. It is the
# cluster's first node, and also a watcher.
origin:
  replicas: 1                       # more need databaseSecret, masterKeySecret and content.url
  imageTag: ""
  databaseSecret: ""                # Secret with a PostgreSQL connection string under "url"
  masterKeySecret: ""               # Secret with the key "master.key". Default: made on the origin's volume
  content:                          # where videos are stored. Default: on the origin's volume
    url: ""
    credentialsSecret: ""           # as for backups
    caSecret: ""
  publicUrl: ""                     # for creators. Default: https://origin.ZONE:7443
  # Name or address at which nodes outside of this Kubernetes cluster reach the origin's ports 7946
  # to 7948. Default: the name of its Service, which only works inside.
  advertise: ""
  tlsSecret: ""                     # Secret of type kubernetes.io/tls. Default: a certificate of the cluster's own CA
  serviceAccountName: ""            # an existing account for the origin alone, such as one with a role for a bucket
  storage: {size: 500Gi, className: ""}
  service:
    type: ClusterIP
    loadBalancerClass: ""
    dns: true                       # false leaves out port 53, and with it UDP
    annotations: {}
  ingest:                           # a Service for the encoders of live shows, with RTMPS on port 1936
    enabled: false                  # needs tlsSecret or acme, because encoders do not trust the cluster's CA
    host: ""                        # its DNS name, which the certificate must have. Default: the host of publicUrl
    rtmp: false                     # also port 1935, where stream keys and media are not encrypted
    type: LoadBalancer
    loadBalancerClass: ""
    annotations: {}
  resources:
    requests: {cpu: "2", memory: 4Gi}
    limits: {memory: 8Gi}
  env: {}                           # more settings, such as STREAMGATE_ORIGIN_WORKERS: "4"
  envFrom: []
  extraVolumes: []
  extraVolumeMounts: []
  nodeSelector: {}
  tolerations: []

# Watchers follow the chains. With one here and one in the origin, either can fail.
watcher:
  replicas: 1
  imageTag: ""
  # Makes the watchers DNS servers, which origins with a shared database cannot be. Invite them with
  # the roles watcher,dns.
  dns:
    enabled: false
    service: {type: LoadBalancer, loadBalancerClass: "", annotations: {}}
  storage: {size: 20Gi, className: ""}
  resources:
    requests: {cpu: 250m, memory: 512Mi}
    limits: {memory: 2Gi}
  env: {}
  envFrom: []
  extraVolumes: []
  extraVolumeMounts: []
  nodeSelector: {}
  tolerations: []

# Edges serve viewers, over UDP and TCP.
edge:
  # DaemonSet: one edge on each machine that nodeSelector selects, at port 443 of the machine.
  # StatefulSet: edges behind a load balancer, which can be scaled automatically.
  kind: StatefulSet
  replicas: 2                       # of a StatefulSet without autoscaling
  imageTag: ""
  # A second StatefulSet of edges, for a canary or blue-green. With autoscaling, replicas is its minimum.
  green: {replicas: 0, imageTag: ""}
  serving: blue                     # which edges get viewers: blue (the first StatefulSet), green or both
  registerSeconds: 0                # how long the load balancer needs to take a pod in; a switch then waits at "both"
  deregisterSeconds: 0              # pause before a pod drains, for slow load balancers; needs Kubernetes 1.30
  tlsSecret: ""                     # Secret of type kubernetes.io/tls. Default: a certificate of the cluster's own CA
  http3: true                       # false for a load balancer or proxy that passes only TCP
  hostPath: /var/lib/streamgate-edge   # of a DaemonSet: folder for keys and cache on each machine
  storage: {size: 50Gi, className: ""}   # of a StatefulSet: keys and segment cache
  service:                          # of a StatefulSet
    type: LoadBalancer
    loadBalancerClass: ""
    sessionAffinity: ClientIP       # keeps a viewer at one edge, over UDP and TCP; or None
    externalTrafficPolicy: Local    # keeps the viewers' addresses, which limits need; or Cluster
    separateUdp: false              # a second Service for UDP, which must get the same address
    annotations: {}
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 4Gi}
  env: {}                           # more settings, such as STREAMGATE_EDGE_MAX_EGRESS_BYTES: "1250000000"
  envFrom: []
  extraVolumes: []
  extraVolumeMounts: []
  nodeSelector: {}
  tolerations: []
  autoscaling:                      # of a StatefulSet
    enabled: false
    minReplicas: 2
    maxReplicas: 10
    # Targets for each edge; 0 turns one off. The last two need a metrics adapter (docs/kubernetes.md).
    cpuPercent: 60                  # of the requested processors
    memoryPercent: 0                # of the requested memory
    viewers: 0
    requestsPerSecond: 0

# Workers transcode for the origin. They have no secrets and no volumes, so they can come and go
# (docs/workers.md).
worker:
  replicas: 0                       # without autoscaling
  imageTag: ""
  # Secret with the key "code": a reusable code for workers. `helm install` prints the command that
  # makes it.
  codeSecret: ""                    # default: NAME-workers
  diskGiB: 50                       # of the machine, for the videos that a worker transcodes
  resources:
    requests: {cpu: "4", memory: 4Gi}
    limits: {memory: 4Gi}
  env: {}                           # more settings, such as STREAMGATE_WORKER_SLOTS: "4"
  envFrom: []
  extraVolumes: []
  extraVolumeMounts: []
  nodeSelector: {}
  tolerations: []
  autoscaling:
    enabled: false
    minReplicas: 1
    maxReplicas: 10
    # Seconds of the queue for each worker. Needs the metric streamgate_transcode_queue_seconds from
    # an adapter (docs/workers.md).
    queueSeconds: 300

disruptionBudget: {enabled: true}   # Kubernetes evicts one node of a kind at a time

networkPolicy:
  enabled: true
  # Networks of nodes outside of this Kubernetes cluster, which need the ports 7946 to 7948.
  nodes: []                         # such as 203.0.113.0/24
  # Labels of the namespace that may read metrics.
  monitoring: {kubernetes.io/metadata.name: monitoring}

monitoring:
  podMonitor: false                 # tells the Prometheus operator to read the nodes
  alerts: false                     # PrometheusRule with the alerts
  dashboards: false                 # ConfigMaps with the label grafana_dashboard, for Grafana's sidecar
  labels: {}                        # of these objects, if your Prometheus selects by label

# Resource requests from the Vertical Pod Autoscaler, which must be installed.
recommendations:
  enabled: false
  updateMode: "Off"                 # only recommends. Initial, Recreate and InPlaceOrRecreate apply them
  edgeResources: [memory]           # what it may change on edges; none that edge.autoscaling uses

serviceAccount: {annotations: {}}
podAnnotations: {}
