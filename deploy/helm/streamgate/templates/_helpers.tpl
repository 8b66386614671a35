{{/* After an upgrade with --reuse-values, newer values are missing. The templates repeat their defaults with dig. */}}

{{- define "streamgate.name" -}}
{{- if contains "streamgate" .Release.Name }}{{ .Release.Name | trunc 40 | trimSuffix "-" }}{{ else }}{{ printf "%s-streamgate" (.Release.Name | trunc 29 | trimSuffix "-") }}{{ end }}
{{- end }}

{{- define "streamgate.selector" -}}
app.kubernetes.io/name: streamgate
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "streamgate.labels" -}}
{{ include "streamgate.selector" . }}
app.kubernetes.io/version: {{ .Values.image.tag | default .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{- define "streamgate.joinSecret" -}}
{{ .Values.joinSecret | default (printf "%s-join" (include "streamgate.name" .)) }}
{{- end }}

{{- define "streamgate.chainsSecret" -}}
{{- if .Values.chainsSecret }}{{ .Values.chainsSecret }}{{ else if .Values.chains }}{{ include "streamgate.name" . }}-chains{{ end }}
{{- end }}

{{- define "streamgate.originUrl" -}}
{{ .Values.origin.publicUrl | default (printf "https://origin.%s:7443" .Values.zone) }}
{{- end }}

{{/* Host that other nodes use for the origin. */}}
{{- define "streamgate.originHost" -}}
{{ .Values.origin.advertise | default (printf "%s-origin-0.%s-nodes.%s.svc" (include "streamgate.name" .) (include "streamgate.name" .) .Release.Namespace) }}
{{- end }}

{{/* Takes a dict: root, name, and tag ("" for image.tag). */}}
{{- define "streamgate.image" -}}
{{ with .root.Values.image.registry }}{{ . }}/{{ end }}{{ .name }}:{{ include "streamgate.tag" . }}
{{- end }}

{{- define "streamgate.tag" -}}
{{ .tag | default .root.Values.image.tag | default .root.Chart.AppVersion }}
{{- end }}

{{/* Not empty if the hook replaces the pods of StatefulSets. */}}
{{- define "streamgate.ordered" -}}
{{ if dig "upgrade" "ordered" true .Values.AsMap }}yes{{ end }}
{{- end }}

{{/* The number of origins beside the first. */}}
{{- define "streamgate.standbys" -}}
{{ sub (dig "replicas" 1 .Values.origin | int) 1 }}
{{- end }}

{{/* The sets of edges as YAML, by component. */}}
{{- define "streamgate.edges" -}}
{{- $edge := .Values.edge }}{{ $auto := $edge.autoscaling }}
{{- $serving := dig "serving" "blue" $edge }}{{ $green := dig "green" "replicas" 0 $edge | int }}
{{- $scaled := and $auto.enabled (ne $edge.kind "DaemonSet") }}
{{- $sets := dict "edge" (dict "tag" $edge.imageTag "replicas" $edge.replicas "scaled" $scaled "min" $auto.minReplicas "max" $auto.maxReplicas "idle" (eq $serving "green")) }}
{{- if $green }}
{{- /* A canary does not grow. */}}
{{- $max := eq $serving "both" | ternary $green (max $green $auto.maxReplicas) }}
{{- $_ := set $sets "edge-green" (dict "tag" $edge.green.imageTag "replicas" $green "scaled" $scaled "min" $green "max" $max "idle" (eq $serving "blue")) }}
{{- end }}
{{- toYaml $sets }}
{{- end }}

{{/* The value of edge.serving that is in force. It is empty where the chart cannot read the cluster. */}}
{{- define "streamgate.servingNow" -}}
{{- with lookup "v1" "Service" .Release.Namespace (printf "%s-edge" (include "streamgate.name" .)) }}
{{- get (dict "edge" "blue" "edge-green" "green") (get .spec.selector "app.kubernetes.io/component") | default "both" }}
{{- end }}
{{- end }}

{{/* The fields of a StatefulSet, up to its template. Takes a dict: root, suffix (of its name) and component. */}}
{{- define "streamgate.statefulSet" -}}
{{- $name := include "streamgate.name" .root -}}
{{- /* The policy is immutable, so a StatefulSet keeps the one that it was created with. */ -}}
{{- $live := lookup "apps/v1" "StatefulSet" .root.Release.Namespace (printf "%s-%s" $name .suffix) -}}
serviceName: {{ $name }}-nodes
podManagementPolicy: {{ dig "spec" "podManagementPolicy" "Parallel" $live }}
minReadySeconds: {{ dig "upgrade" "minReadySeconds" 20 .root.Values.AsMap }}
{{- if include "streamgate.ordered" .root }}
updateStrategy: {type: OnDelete, rollingUpdate: null}
{{- else }}
updateStrategy: {type: RollingUpdate}
{{- end }}
selector:
  matchLabels:
    {{- include "streamgate.selector" .root | nindent 4 }}
    app.kubernetes.io/component: {{ .component }}
    {{- if eq .suffix "standby" }}
    streamgate/standby: "true"
    {{- end }}
{{- end }}

{{/* The volume of a StatefulSet. Takes the values of its storage. */}}
{{- define "streamgate.claim" -}}
- metadata: {name: data}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with .className }}
    storageClassName: {{ . }}
    {{- end }}
    resources: {requests: {storage: {{ .size }}}}
{{- end }}

{{/* The ports for encoders, as YAML. */}}
{{- define "streamgate.ingestPorts" -}}
{{- if dig "ingest" "enabled" false .Values.origin }}
rtmps: 1936
{{ if .Values.origin.ingest.rtmp }}rtmp: 1935{{ end }}
{{- end }}
{{- end }}
