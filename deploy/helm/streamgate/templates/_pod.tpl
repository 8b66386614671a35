{{/*
Mounts a Secret at /run/streamgate/NAME, and names its files in variables. Takes a dict: pod, name, secret (empty for
none) and files, from each variable to a key of the Secret.
*/}}
{{- define "streamgate.mountSecret" -}}
{{- if .secret }}
{{- $_ := set .pod.secrets .name (dict "secretName" .secret) }}
{{- range $variable, $key := .files }}
{{- $_ := set $.pod.env $variable (printf "/run/streamgate/%s/%s" $.name $key) }}
{{- end }}
{{- end }}
{{- end }}

{{/* Mounts the chains. Takes a dict: pod, and file (chains.yaml, or public.yaml without the providers). */}}
{{- define "streamgate.mountChains" -}}
{{- with include "streamgate.chainsSecret" .pod.root }}
{{- $_ := set $.pod "args" (append $.pod.args (printf "--chains=/run/streamgate/chains/%s" $.file)) }}
{{- $_ := set $.pod.secrets "chains" (dict "secretName" . "items" (list (dict "key" $.file "path" $.file))) }}
{{- end }}
{{- end }}

{{/* Adds the ACME settings to the pod of an origin or edge. */}}
{{- define "streamgate.acme" -}}
{{- $acme := .root.Values.acme | default dict }}
{{- $_ := merge .env (dict "STREAMGATE_ACME_DIRECTORY" $acme.directory "STREAMGATE_ACME_EMAIL" $acme.email "STREAMGATE_ACME_EAB_KEY_ID" $acme.eabKeyId) }}
{{- include "streamgate.mountSecret" (dict "pod" . "name" "acme" "secret" $acme.eabSecret "files" (dict "STREAMGATE_ACME_EAB_HMAC_FILE" "hmac")) }}
{{- end }}

{{/*
The pod of a node. Takes a dict: root, role (origin, watcher, edge or worker), of (the role's values), image, tag, args,
env (a dict; empty values are left out) and secrets (volume sources by name). Optional: component (default: the role),
labels, ports, data (a volume source), and daemon, with which the node uses the machine's ports.

The folder /var/lib/streamgate has the node's keys, its configuration and its data. The first start
makes them, later ones use them.
*/}}
{{- define "streamgate.pod" -}}
{{- $root := .root -}}
{{- $component := .component | default .role -}}
{{- $name := include "streamgate.name" $root -}}
{{- $deregister := dig "deregisterSeconds" 0 .of | int -}}
{{- $env := merge (dict "STREAMGATE_ADMIN_ADDR" ":9090" "STREAMGATE_NODE_DRAIN_ON_STOP" (printf "%ds" (int $root.Values.drainSeconds))) .env -}}
{{- if ne $root.Values.region "local" }}{{ $_ := set $env "STREAMGATE_NODE_REGION" $root.Values.region }}{{ end -}}
{{- /* Any of the origins may be the leader. */ -}}
{{- with include "streamgate.standbys" $root | int }}
{{- $hosts := list (include "streamgate.originHost" $root) }}
{{- range until . }}{{ $hosts = append $hosts (printf "%s-standby-%d.%s-nodes.%s.svc" $name . $name $root.Release.Namespace) }}{{ end }}
{{- $_ := set $env "STREAMGATE_CLUSTER_ORIGINS" (printf "%s:7948" (join ":7948," $hosts)) }}
{{- if ne $.role "worker" }}{{ $_ := set $env "STREAMGATE_CLUSTER_SEEDS" (printf "%s:7946" (join ":7946," $hosts)) }}{{ end }}
{{- end -}}
{{- range $variable, $value := .of.env }}
{{- /* toJson keeps large numbers out of scientific notation. */}}
{{- $_ := set $env $variable (kindIs "string" $value | ternary $value (toJson $value)) }}
{{- end -}}
metadata:
  labels:
    {{- $labels := dict "app.kubernetes.io/component" $component "streamgate/role" .role "app.kubernetes.io/version" (include "streamgate.tag" .) }}
    {{- merge $labels (.labels | default dict) (include "streamgate.labels" $root | fromYaml) | toYaml | nindent 4 }}
  annotations:
    checksum/chains: {{ $root.Values.chains | toJson | sha256sum }}
    {{- with $root.Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ .of.serviceAccountName | default $name }}
  automountServiceAccountToken: false
  enableServiceLinks: false # its variables would begin with STREAMGATE_ too
  terminationGracePeriodSeconds: {{ add $root.Values.drainSeconds $deregister 30 }}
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
    {{- if eq .role "edge" }}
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
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          {{- include "streamgate.selector" $root | nindent 10 }}
          app.kubernetes.io/component: {{ $component }}
  containers:
    - name: streamgate
      image: {{ include "streamgate.image" (dict "root" $root "name" .image "tag" .tag) | quote }}
      imagePullPolicy: {{ $root.Values.image.pullPolicy }}
      command: [/usr/bin/streamgate]
      args: {{- toYaml .args | nindent 8 }}
      env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: MACHINE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        {{- if .daemon }}
        - {name: MACHINE_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
        {{- end }}
        {{- range $variable, $value := $env }}
        {{- if $value }}
        - {name: {{ $variable }}, value: {{ $value | quote }}}
        {{- end }}
        {{- end }}
      {{- with .of.envFrom }}
      envFrom: {{- toYaml . | nindent 8 }}
      {{- end }}
      ports:
        {{- if ne .role "worker" }}
        - {name: gossip, containerPort: 7946{{ if .daemon }}, hostPort: 7946{{ end }}}
        - {name: gossip-udp, containerPort: 7946, protocol: UDP{{ if .daemon }}, hostPort: 7946{{ end }}}
        - {name: actors, containerPort: 7947{{ if .daemon }}, hostPort: 7947{{ end }}}
        - {name: peers, containerPort: 7948{{ if .daemon }}, hostPort: 7948{{ end }}}
        {{- end }}
        - {name: admin, containerPort: 9090}
        {{- with .ports }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      # A node that is not ready gets no new viewers, but goes on serving. Its cause is usually
      # outside, such as a stale chain, so a restart would only hurt: /healthz does not look at it.
      startupProbe:
        httpGet: {path: /healthz, port: admin}
        periodSeconds: 1
        failureThreshold: 300
      livenessProbe:
        httpGet: {path: /healthz, port: admin}
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      # It fails until a new release has passed its trial. With a role it ignores chains, so that a
      # provider's outage does not empty the Services.
      readinessProbe:
        httpGet: {path: "/readyz{{ if has .role (list "origin" "edge") }}?role={{ .role }}{{ end }}", port: admin}
        periodSeconds: 1
        timeoutSeconds: 3
        failureThreshold: 2
      {{- if $deregister }}
      lifecycle: {preStop: {sleep: {seconds: {{ $deregister }}}}}
      {{- end }}
      terminationMessagePolicy: FallbackToLogsOnError
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      resources: {{- toYaml .of.resources | nindent 8 }}
      volumeMounts:
        - {name: data, mountPath: /var/lib/streamgate}
        - {name: tmp, mountPath: /tmp}
        {{- range $volume, $_ := .secrets }}
        - {name: {{ $volume }}, mountPath: /run/streamgate/{{ $volume }}, readOnly: true}
        {{- end }}
        {{- with .of.extraVolumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- with .data }}
    - {{ merge (dict "name" "data") . | toJson }}
    {{- end }}
    {{- range $volume, $source := .secrets }}
    - {name: {{ $volume }}, secret: {{ toJson $source }}}
    {{- end }}
    {{- with .of.extraVolumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
