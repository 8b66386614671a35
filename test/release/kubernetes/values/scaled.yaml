# Edges that scale, chains, certificates, and everything for Prometheus' operator.
image: {registry: registry.example.org/video, tag: 1.2.0, pullSecrets: [registry]}
region: eu-west
zone: video.example.org
chains:
  - {id: 1, name: Ethereum, rpc: ["https://eth.example.org/v2/KEY"]}
origin:
  publicUrl: https://origin.video.example.org:7443
  tlsSecret: origin-tls
  env: {STREAMGATE_ORIGIN_WORKERS: 4}
watcher: {replicas: 2}
edge:
  tlsSecret: watch-tls
  autoscaling: {enabled: true, minReplicas: 3, maxReplicas: 12, viewers: 2000}
worker:
  autoscaling: {enabled: true, maxReplicas: 20, queueSeconds: 600}
  nodeSelector: {spot: "yes"}
monitoring: {podMonitor: true, alerts: true, dashboards: true, labels: {release: prometheus}}
recommendations: {enabled: true}
