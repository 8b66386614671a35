origin:
  publicUrl: https://origin.example.org
  tlsSecret: origin-tls
  ingest: {enabled: true, rtmp: true, host: live.example.org, loadBalancerClass: example.org/balancer}
