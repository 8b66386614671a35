apiVersion: v2
name: streamgate
description: Token-gated video over HTTP/3, with an origin, watchers and edges
type: application
version: 0.7.0
appVersion: "0.7.0"
kubeVersion: ">=1.27.0-0"
