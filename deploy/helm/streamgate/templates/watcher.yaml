{{- if .Values.watcher.replicas }}
{{- $name := include "streamgate.name" . }}
{{- $watcher := .Values.watcher }}{{ $dns := dig "dns" "enabled" false $watcher }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-watcher
  labels: {{- include "streamgate.labels" . | nindent 4 }}
spec:
  replicas: {{ $watcher.replicas }}
  {{- include "streamgate.statefulSet" (dict "root" . "suffix" "watcher" "component" "watcher") | nindent 2 }}
  template:
    {{- $pod := dict "root" . "role" "watcher" "of" $watcher "image" .Values.image.origin "tag" $watcher.imageTag }}
    {{- $_ := set $pod "args" (list "join" "--serve" "--data=/var/lib/streamgate" "--code-file=/run/streamgate/codes/$(POD_NAME)" "--advertise=$(POD_IP)") }}
    {{- $_ := set $pod "env" (dict "STREAMGATE_CLUSTER_ADVERTISE_HOST" "$(POD_IP)") }}
    {{- $_ := set $pod "secrets" (dict "codes" (dict "secretName" (include "streamgate.joinSecret" .) "optional" true)) }}
    {{- if $dns }}
    {{- $_ := set $pod.env "STREAMGATE_DNS_ADDR" ":8053" }}
    {{- $_ := set $pod "ports" (list (dict "name" "dns" "containerPort" 8053) (dict "name" "dns-udp" "containerPort" 8053 "protocol" "UDP")) }}
    {{- end }}
    {{- include "streamgate.mountChains" (dict "pod" $pod "file" "chains.yaml") }}
    {{- include "streamgate.pod" $pod | nindent 4 }}
  volumeClaimTemplates:
    {{- include "streamgate.claim" $watcher.storage | nindent 4 }}
{{- if $dns }}
{{- $service := $watcher.dns.service | default dict }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-dns
  labels: {{- include "streamgate.labels" . | nindent 4 }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type | default "LoadBalancer" }}
  {{- with $service.loadBalancerClass }}
  loadBalancerClass: {{ . }}
  {{- end }}
  publishNotReadyAddresses: true # a stale chain makes a watcher unready, but it still answers for the zone
  selector:
    {{- include "streamgate.selector" . | nindent 4 }}
    app.kubernetes.io/component: watcher
  ports:
    - {name: dns, port: 53, targetPort: dns}
    - {name: dns-udp, port: 53, targetPort: dns-udp, protocol: UDP}
{{- end }}
{{- end }}
