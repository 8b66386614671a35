{{- $name := include "streamgate.name" . }}
{{- $daemon := eq .Values.edge.kind "DaemonSet" }}
{{- /* After an upgrade with --reuse-values, the value can be missing. */}}
{{- $http3 := ne (toString .Values.edge.http3) "false" }}
apiVersion: apps/v1
kind: {{ .Values.edge.kind }}
metadata:
  name: {{ $name }}-edge
  labels: {{- include "streamgate.labels" . | nindent 4 }}
spec:
  {{- if $daemon }}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1}
  {{- else }}
  serviceName: {{ $name }}-nodes
  podManagementPolicy: Parallel
  {{- if not .Values.edge.autoscaling.enabled }}
  replicas: {{ .Values.edge.replicas }}
  {{- end }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "streamgate.selector" . | nindent 6 }}
      app.kubernetes.io/component: edge
  template:
    {{- /* Each machine or replica has a code of its own, and keeps the node that it made. */}}
    {{- $args := list "join" "--serve" "--data=/var/lib/streamgate" (printf "--code-file=/run/streamgate/codes/$(%s)" (ternary "MACHINE" "POD_NAME" $daemon)) }}
    {{- $env := list }}
    {{- $viewers := dict "containerPort" 443 }}
    {{- $volumes := list (dict "name" "codes" "secret" (dict "secretName" (include "streamgate.joinSecret" .) "optional" true)) }}
    {{- if $daemon }}
    {{- $args = append $args "--advertise=$(MACHINE_IP)" }}
    {{- $env = concat (list (dict "name" "MACHINE_IP" "valueFrom" (dict "fieldRef" (dict "fieldPath" "status.hostIP")))) $env (list (dict "name" "STREAMGATE_CLUSTER_ADVERTISE_HOST" "value" "$(MACHINE_IP)")) }}
    {{- $_ := set $viewers "hostPort" 443 }}
    {{- $volumes = append $volumes (dict "name" "data" "hostPath" (dict "path" .Values.edge.hostPath "type" "DirectoryOrCreate")) }}
    {{- else }}
    {{- $args = concat $args (list "--advertise=$(POD_IP)" (printf "--public-url=https://watch.%s" .Values.zone)) }}
    {{- $env = append $env (dict "name" "STREAMGATE_CLUSTER_ADVERTISE_HOST" "value" "$(POD_IP)") }}
    {{- end }}
    {{- $mounts := list (dict "name" "codes" "mountPath" "/run/streamgate/codes" "readOnly" true) }}
    {{- with .Values.edge.tlsSecret }}
    {{- $env = concat $env (list (dict "name" "STREAMGATE_EDGE_TLS_CERT" "value" "/run/streamgate/tls/tls.crt") (dict "name" "STREAMGATE_EDGE_TLS_KEY" "value" "/run/streamgate/tls/tls.key")) }}
    {{- $mounts = append $mounts (dict "name" "tls" "mountPath" "/run/streamgate/tls" "readOnly" true) }}
    {{- $volumes = append $volumes (dict "name" "tls" "secret" (dict "secretName" .)) }}
    {{- end }}
    {{- $ports := list (merge (dict "name" "viewers") $viewers) }}
    {{- if $http3 }}
    {{- $ports = append $ports (merge (dict "name" "viewers-udp" "protocol" "UDP") $viewers) }}
    {{- else }}
    {{- $env = append $env (dict "name" "STREAMGATE_EDGE_HTTP3" "value" "false") }}
    {{- end }}
    {{- with include "streamgate.chainsSecret" . }}
    {{- $args = append $args "--chains=/run/streamgate/chains/public.yaml" }}
    {{- $mounts = append $mounts (dict "name" "chains" "mountPath" "/run/streamgate/chains" "readOnly" true) }}
    {{- $volumes = append $volumes (dict "name" "chains" "secret" (dict "secretName" . "items" (list (dict "key" "public.yaml" "path" "public.yaml")))) }}
    {{- end }}
    {{- include "streamgate.pod" (dict "root" . "component" "edge" "of" .Values.edge "daemon" $daemon "image" .Values.image.edge "args" (toYaml $args) "env" (toYaml $env) "ports" (toYaml $ports) "mounts" (toYaml $mounts) "volumes" (toYaml $volumes)) | nindent 4 }}
  {{- if not $daemon }}
  volumeClaimTemplates:
    {{- include "streamgate.claim" .Values.edge.storage | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-edge
  labels: {{- include "streamgate.labels" . | nindent 4 }}
  {{- with .Values.edge.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local # keeps the viewers' addresses, which limits need
  sessionAffinity: ClientIP # a viewer's sessions stay at one edge, over UDP and TCP
  selector:
    {{- include "streamgate.selector" . | nindent 4 }}
    app.kubernetes.io/component: edge
  ports:
    - {name: viewers, port: 443, targetPort: viewers}
    {{- if $http3 }}
    - {name: viewers-udp, port: 443, targetPort: viewers-udp, protocol: UDP}
    {{- end }}
  {{- end }}
