{{- if .Values.networkPolicy.enabled }}
{{- $name := include "streamgate.name" . }}
# Nodes reach each other, and Prometheus reads their metrics. The kubelet's probes are always
# allowed. Outgoing connections are not limited: watchers need providers, edges need the origins.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-nodes
  labels: {{- include "streamgate.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "streamgate.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - {{- if or .Values.networkPolicy.nodes (not (or .Values.origin.advertise (eq .Values.edge.kind "DaemonSet"))) }}
      from:
        - podSelector:
            matchLabels: {{- include "streamgate.selector" . | nindent 14 }}
        {{- range .Values.networkPolicy.nodes }}
        - ipBlock: {cidr: {{ . }}}
        {{- end }}
      {{- /* Otherwise nodes outside, or at their machines' ports, could not connect. They need a certificate anyway. */}}
      {{- end }}
      ports:
        - {port: gossip}
        - {port: gossip-udp, protocol: UDP}
        - {port: actors}
        - {port: peers}
    - from:
        - namespaceSelector:
            matchLabels: {{- toYaml .Values.networkPolicy.monitoring | nindent 14 }}
      ports:
        - {port: admin}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-public
  labels: {{- include "streamgate.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "streamgate.selector" . | nindent 6 }}
    matchExpressions: [{key: app.kubernetes.io/component, operator: In, values: [origin, edge, edge-green{{ if dig "dns" "enabled" false .Values.watcher }}, watcher{{ end }}]}]
  policyTypes: [Ingress]
  ingress:
    - ports: # for everybody; pods without such a port are not affected
        - {port: 7443}
        {{- range include "streamgate.ingestPorts" . | fromYaml }}
        - {port: {{ . }}}
        {{- end }}
        - {port: 443}
        - {port: 443, protocol: UDP}
        - {port: 8053}
        - {port: 8053, protocol: UDP}
{{- end }}
