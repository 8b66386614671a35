{{- $name := include "streamgate.name" . }}
{{- $edge := .Values.edge }}
{{- $daemon := eq $edge.kind "DaemonSet" }}
{{- $http3 := dig "http3" true $edge }}
{{- range $component, $set := include "streamgate.edges" . | fromYaml }}
---
apiVersion: apps/v1
kind: {{ $edge.kind }}
metadata:
  name: {{ $name }}-{{ $component }}
  labels: {{- include "streamgate.labels" $ | nindent 4 }}
spec:
  {{- if $daemon }}
  minReadySeconds: {{ dig "upgrade" "minReadySeconds" 20 $.Values.AsMap }}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1}
  selector:
    matchLabels:
      {{- include "streamgate.selector" $ | nindent 6 }}
      app.kubernetes.io/component: edge
  {{- else }}
  {{- if not $set.scaled }}
  replicas: {{ $set.replicas }}
  {{- end }}
  {{- include "streamgate.statefulSet" (dict "root" $ "suffix" $component "component" $component) | nindent 2 }}
  {{- end }}
  template:
    {{- $address := ternary "$(MACHINE_IP)" "$(POD_IP)" $daemon }}
    {{- /* A machine or replica joins with its own code if it has one, and keeps the node that it made. */}}
    {{- $args := list "join" "--serve" "--data=/var/lib/streamgate" "--code-file=/run/streamgate/codes/edges" (printf "--code-file=/run/streamgate/codes/$(%s)" (ternary "MACHINE" "POD_NAME" $daemon)) (printf "--advertise=%s" $address) }}
    {{- $pod := dict "root" $ "role" "edge" "component" $component "of" $edge "daemon" $daemon "image" $.Values.image.edge "tag" $set.tag }}
    {{- $_ := set $pod "env" (dict "STREAMGATE_CLUSTER_ADVERTISE_HOST" $address "STREAMGATE_EDGE_HTTP3" (toString $http3)) }}
    {{- $_ := set $pod "secrets" (dict "codes" (dict "secretName" (include "streamgate.joinSecret" $) "optional" true)) }}
    {{- $viewers := dict "containerPort" 443 }}
    {{- if $daemon }}
    {{- $_ := set $viewers "hostPort" 443 }}
    {{- $_ := set $pod "data" (dict "hostPath" (dict "path" $edge.hostPath "type" "DirectoryOrCreate")) }}
    {{- else }}
    {{- $args = append $args (printf "--public-url=https://watch.%s" $.Values.zone) }}
    {{- end }}
    {{- $ports := list (merge (dict "name" "viewers") $viewers) }}
    {{- if $http3 }}{{ $ports = append $ports (merge (dict "name" "viewers-udp" "protocol" "UDP") $viewers) }}{{ end }}
    {{- $_ := merge $pod (dict "args" $args "ports" $ports) }}
    {{- include "streamgate.mountSecret" (dict "pod" $pod "name" "tls" "secret" $edge.tlsSecret "files" (dict "STREAMGATE_EDGE_TLS_CERT" "tls.crt" "STREAMGATE_EDGE_TLS_KEY" "tls.key")) }}
    {{- include "streamgate.mountChains" (dict "pod" $pod "file" "public.yaml") }}
    {{- include "streamgate.acme" $pod }}
    {{- include "streamgate.pod" $pod | nindent 4 }}
  {{- if not $daemon }}
  volumeClaimTemplates:
    {{- include "streamgate.claim" $edge.storage | nindent 4 }}
  {{- end }}
{{- end }}
{{- if not $daemon }}
{{- $service := $edge.service }}{{ $type := dig "type" "LoadBalancer" $service }}
{{- $tcp := dict "name" "viewers" "port" 443 "targetPort" "viewers" }}
{{- $udp := dict "name" "viewers-udp" "port" 443 "targetPort" "viewers-udp" "protocol" "UDP" }}
{{- $services := dict "edge" (list $tcp) }}
{{- if $http3 }}
{{- $services = $service.separateUdp | default false | ternary (dict "edge" (list $tcp) "edge-udp" (list $udp)) (dict "edge" (list $tcp $udp)) }}
{{- end }}
{{- range $suffix, $ports := $services }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $suffix }}
  labels: {{- include "streamgate.labels" $ | nindent 4 }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $type }}
  {{- with $service.loadBalancerClass }}
  loadBalancerClass: {{ . }}
  {{- end }}
  {{- if ne $type "ClusterIP" }}
  externalTrafficPolicy: {{ dig "externalTrafficPolicy" "Local" $service }}
  {{- end }}
  sessionAffinity: {{ dig "sessionAffinity" "ClientIP" $service }}
  selector:
    {{- include "streamgate.selector" $ | nindent 4 }}
    {{ get (dict "blue" "app.kubernetes.io/component: edge" "green" "app.kubernetes.io/component: edge-green" "both" "streamgate/role: edge") (dig "serving" "blue" $edge) }}
  ports: {{- toYaml $ports | nindent 4 }}
{{- end }}
{{- end }}
