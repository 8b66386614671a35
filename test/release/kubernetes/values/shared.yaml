# Several origins, Secrets for everything, a canary, and a load balancer that cannot mix protocols.
acme: {directory: "https://acme.example.org/directory", eabKeyId: kid, eabSecret: eab}
backup: {url: "s3://backups/video?region=eu-west-1", keySecret: backup-key, credentialsSecret: backup-s3, caSecret: ca}
origin:
  replicas: 3
  ingest: {enabled: true, rtmp: true, host: live.example.org}
  databaseSecret: database
  masterKeySecret: master-key
  content: {url: "s3://videos/video?region=eu-west-1", credentialsSecret: s3, caSecret: ca}
  env: {AWS_REGION: eu-west-1, STREAMGATE_ORIGIN_QUOTA_BYTES: 1250000000, STREAMGATE_ORIGIN_WORKERS: 0}
  envFrom: [{secretRef: {name: aws}}]
  extraVolumes: [{name: geoip, configMap: {name: geoip}}]
  extraVolumeMounts: [{name: geoip, mountPath: /geoip}]
watcher: {replicas: 2, dns: {enabled: true}}
edge:
  green: {replicas: 1, imageTag: 1.3.0}
  serving: both
  deregisterSeconds: 15
  service: {loadBalancerClass: example.org/balancer, sessionAffinity: None, separateUdp: true}
  autoscaling: {enabled: true, requestsPerSecond: 1000}
recommendations: {enabled: true, updateMode: Initial}
