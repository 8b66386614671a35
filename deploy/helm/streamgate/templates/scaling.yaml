{{- $name := include "streamgate.name" . }}
{{- $auto := .Values.edge.autoscaling }}
{{- $kinds := dict "origin" "StatefulSet" }}
{{- if .Values.watcher.replicas }}{{ $_ := set $kinds "watcher" "StatefulSet" }}{{ end }}
{{- if include "streamgate.standbys" . | int }}{{ $_ := set $kinds "standby" "StatefulSet" }}{{ end }}
{{- range $component, $set := include "streamgate.edges" . | fromYaml }}
{{- $_ := set $kinds $component $.Values.edge.kind }}
{{- if $set.scaled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}-{{ $component }}
  labels: {{- include "streamgate.labels" $ | nindent 4 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: {{ $name }}-{{ $component }}}
  minReplicas: {{ $set.min }}
  maxReplicas: {{ $set.max }}
  metrics:
    {{- range $resource, $percent := dict "cpu" $auto.cpuPercent "memory" $auto.memoryPercent }}
    {{- if $percent }}
    - type: Resource
      resource: {name: {{ $resource }}, target: {type: Utilization, averageUtilization: {{ $percent }}}}
    {{- end }}
    {{- end }}
    {{- range $metric, $target := dict "streamgate_viewers" $auto.viewers "streamgate_requests_per_second" $auto.requestsPerSecond }}
    {{- if $target }}
    - type: Pods
      pods: {metric: {name: {{ $metric }}}, target: {type: AverageValue, averageValue: {{ int $target | quote }}}}
    {{- end }}
    {{- end }}
  behavior:
    scaleUp: {stabilizationWindowSeconds: 0}
    scaleDown: # viewers have to move, so not for a short dip
      stabilizationWindowSeconds: 900
      policies: [{type: Pods, value: 1, periodSeconds: 300}]
{{- end }}
{{- end }}
{{- range $component, $kind := $kinds }}
{{- /* The origins' budget covers the standbys. */}}
{{- if and $.Values.disruptionBudget.enabled (ne $component "standby") }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-{{ $component }}
  labels: {{- include "streamgate.labels" $ | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "streamgate.selector" $ | nindent 6 }}
      app.kubernetes.io/component: {{ $component }}
{{- end }}
{{- if $.Values.recommendations.enabled }}
{{- $resources := hasPrefix "edge" $component | ternary (dig "edgeResources" (list "memory") $.Values.recommendations) (list "cpu" "memory") }}
{{- $mode := and $resources $.Values.recommendations.updateMode | default "Off" }}
---
apiVersion: autoscaling.k8s.io/v1
kind: VerticalPodAutoscaler
metadata:
  name: {{ $name }}-{{ $component }}
  labels: {{- include "streamgate.labels" $ | nindent 4 }}
spec:
  targetRef: {apiVersion: apps/v1, kind: {{ $kind }}, name: {{ $name }}-{{ $component }}}
  updatePolicy: {updateMode: {{ $mode | quote }}}
  {{- if ne $mode "Off" }}
  resourcePolicy:
    containerPolicies: # nodes size their caches by the limit, so raising it would raise the next recommendation
      - {containerName: streamgate, controlledResources: {{ toJson $resources }}, controlledValues: RequestsOnly}
  {{- end }}
{{- end }}
{{- end }}
