# An edge on each machine with a label, and nodes outside of this Kubernetes cluster.
region: us-east
origin: {advertise: origin.example.org, service: {type: LoadBalancer}}
watcher: {replicas: 0}
edge:
  kind: DaemonSet
  nodeSelector: {video.example.org/edge: "yes"}
  tolerations: [{key: edge, operator: Exists, effect: NoSchedule}]
worker: {replicas: 2, diskGiB: 100, env: {STREAMGATE_WORKER_SLOTS: 4}}
networkPolicy: {nodes: [203.0.113.0/24, "2001:db8::/32"]}
