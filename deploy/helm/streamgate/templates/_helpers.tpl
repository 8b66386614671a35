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

{{/*
The pod of a node. Takes a dict: root, component (origin, watcher, edge or worker), of (its values), image,
and as YAML args, env, ports, volumes, mounts. With daemon, the node uses the machine's ports.

The folder /var/lib/streamgate has the node's keys, its configuration and its data. The first start
makes them, later ones use them.
*/}}
{{- define "streamgate.pod" -}}
{{- $root := .root -}}
metadata:
  labels:
    {{- include "streamgate.labels" $root | nindent 4 }}
    app.kubernetes.io/component: {{ .component }}
  annotations:
    checksum/chains: {{ $root.Values.chains | toJson | sha256sum }}
    {{- with $root.Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ .of.serviceAccountName | default (include "streamgate.name" $root) }}
  automountServiceAccountToken: false
  enableServiceLinks: false # its variables would begin with STREAMGATE_ too
  terminationGracePeriodSeconds: {{ add $root.Values.drainSeconds 30 }}
  securityContext:
    {{- if .daemon }}
    runAsUser: 0 # owns the folder on the machine; it has no capabilities
    {{- else }}
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    fsGroupChangePolicy: OnRootMismatch
    {{- end }}
    {{- if eq .component "edge" }}
    sysctls: # port 443 without a capability
      - {name: net.ipv4.ip_unprivileged_port_start, value: "0"}
    {{- end }}
    seccompProfile: {type: RuntimeDefault}
  {{- with $root.Values.image.pullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ . }}
    {{- end }}
  {{- end }}
  {{- with .of.nodeSelector }}
  nodeSelector: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .of.tolerations }}
  tolerations: {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- if ne .component "origin" }}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          {{- include "streamgate.selector" $root | nindent 10 }}
          app.kubernetes.io/component: {{ .component }}
  {{- end }}
  containers:
    - name: streamgate
      image: "{{ with $root.Values.image.registry }}{{ . }}/{{ end }}{{ .image }}:{{ $root.Values.image.tag | default $root.Chart.AppVersion }}"
      imagePullPolicy: {{ $root.Values.image.pullPolicy }}
      command: [/usr/bin/streamgate]
      args: {{- .args | nindent 8 }}
      env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: MACHINE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: STREAMGATE_ADMIN_ADDR, value: ":9090"}
        - {name: STREAMGATE_NODE_DRAIN_ON_STOP, value: "{{ $root.Values.drainSeconds }}s"}
        {{- with .env }}
        {{- . | nindent 8 }}
        {{- end }}
        {{- range $name, $value := .of.env }}
        - {name: {{ $name }}, value: {{ $value | quote }}}
        {{- end }}
      ports:
        {{- if ne .component "worker" }}
        - {name: gossip, containerPort: 7946{{ if .daemon }}, hostPort: 7946{{ end }}}
        - {name: gossip-udp, containerPort: 7946, protocol: UDP{{ if .daemon }}, hostPort: 7946{{ end }}}
        - {name: actors, containerPort: 7947{{ if .daemon }}, hostPort: 7947{{ end }}}
        - {name: peers, containerPort: 7948{{ if .daemon }}, hostPort: 7948{{ end }}}
        {{- end }}
        - {name: admin, containerPort: 9090}
        {{- with .ports }}
        {{- . | nindent 8 }}
        {{- end }}
      # A node that is not ready gets no new viewers, but goes on serving. Its cause is usually
      # outside, such as a stale chain, so a restart would only hurt: /healthz does not look at it.
      startupProbe:
        httpGet: {path: /healthz, port: admin}
        periodSeconds: 2
        failureThreshold: 150
      livenessProbe:
        httpGet: {path: /healthz, port: admin}
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      readinessProbe:
        httpGet: {path: /readyz, port: admin}
        periodSeconds: 5
        timeoutSeconds: 3
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      resources: {{- toYaml .of.resources | nindent 8 }}
      volumeMounts:
        - {name: data, mountPath: /var/lib/streamgate}
        - {name: tmp, mountPath: /tmp}
        {{- with .mounts }}
        {{- . | nindent 8 }}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- with .volumes }}
    {{- . | nindent 4 }}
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
