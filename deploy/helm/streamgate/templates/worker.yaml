{{- $name := include "streamgate.name" . }}
{{- $worker := .Values.worker }}
{{- if or $worker.replicas $worker.autoscaling.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-worker
  labels: {{- include "streamgate.labels" . | nindent 4 }}
spec:
  {{- if not $worker.autoscaling.enabled }}
  replicas: {{ $worker.replicas }}
  {{- end }}
  minReadySeconds: {{ dig "upgrade" "minReadySeconds" 20 .Values.AsMap }}
  strategy: # a worker stops only after its replacement has proved ready
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      {{- include "streamgate.selector" . | nindent 6 }}
      app.kubernetes.io/component: worker
  template:
    {{- /* Each pod is a new node, which joins with the same code. */}}
    {{- $args := list "join" "--serve" "--data=/var/lib/streamgate" "--code-file=/run/streamgate/codes/code" (printf "--region=%s" .Values.region) }}
    {{- /* A tenth of the folder is for logs and what ffmpeg writes. */}}
    {{- $env := dict "STREAMGATE_WORKER_DISK_BYTES" (mul $worker.diskGiB 966367641 | toString) }}
    {{- $codes := dict "secretName" ($worker.codeSecret | default (printf "%s-workers" $name)) "optional" true }}
    {{- $data := dict "emptyDir" (dict "sizeLimit" (printf "%dGi" (int $worker.diskGiB))) }}
    {{- include "streamgate.pod" (dict "root" . "role" "worker" "of" $worker "image" .Values.image.origin "tag" $worker.imageTag "args" $args "env" $env "secrets" (dict "codes" $codes) "data" $data) | nindent 4 }}
{{- end }}
{{- if $worker.autoscaling.enabled }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}-worker
  labels: {{- include "streamgate.labels" . | nindent 4 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}-worker}
  minReplicas: {{ $worker.autoscaling.minReplicas }}
  maxReplicas: {{ $worker.autoscaling.maxReplicas }}
  metrics:
    - type: External
      external:
        metric: {name: streamgate_transcode_queue_seconds}
        target: {type: AverageValue, averageValue: {{ $worker.autoscaling.queueSeconds | quote }}}
  behavior:
    scaleUp: {stabilizationWindowSeconds: 0}
    scaleDown: {stabilizationWindowSeconds: 600} # a worker that goes gives its chunks back unfinished
{{- end }}
