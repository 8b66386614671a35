{{- $name := include "streamgate.name" . }}
{{- $chains := include "streamgate.chainsSecret" . }}
{{- $origin := .Values.origin }}{{ $url := include "streamgate.originUrl" . }}
{{- $content := $origin.content | default dict }}{{ $backup := .Values.backup | default dict }}
{{- /* The first origin makes the cluster, and the others join it. Any of them can be the leader. */}}
{{- range $suffix, $replicas := dict "origin" 1 "standby" (include "streamgate.standbys" . | int) }}
{{- if $replicas }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-{{ $suffix }}
  labels: {{- include "streamgate.labels" $ | nindent 4 }}
spec:
  replicas: {{ $replicas }}
  {{- include "streamgate.statefulSet" (dict "root" $ "suffix" $suffix "component" "origin") | nindent 2 }}
  template:
    {{- $pod := dict "root" $ "role" "origin" "of" $origin "image" $.Values.image.origin "tag" $origin.imageTag "secrets" dict }}
    {{- $args := list "--serve" "--data=/var/lib/streamgate" "--name=$(POD_NAME)" (printf "--public-url=%s" $url) }}
    {{- if eq $suffix "origin" }}
    {{- $_ := set $pod "args" (concat (list "cluster" "init") $args (list (printf "--region=%s" $.Values.region) (printf "--domain=%s" $.Values.zone) (printf "--advertise=%s" (include "streamgate.originHost" $)))) }}
    {{- else }}
    {{- $_ := set $pod "args" (concat (list "join") $args (list "--code-file=/run/streamgate/codes/$(POD_NAME)" (printf "--advertise=$(POD_NAME).%s-nodes.%s.svc" $name $.Release.Namespace))) }}
    {{- $_ := set $pod.secrets "codes" (dict "secretName" (include "streamgate.joinSecret" $) "optional" true) }}
    {{- $_ := set $pod "labels" (dict "streamgate/standby" "true") }}
    {{- end }}
    {{- $env := dict "STREAMGATE_ORIGIN_ADDR" ":7443" "STREAMGATE_DNS_ADDR" ":8053" "STREAMGATE_ORIGIN_CONTENT_URL" $content.url "STREAMGATE_BACKUP_URL" $backup.url }}
    {{- /* For `kubectl exec ... streamgate` */}}
    {{- $_ := set $env "STREAMGATE_TOKEN_FILE" "/var/lib/streamgate/secrets/admin.token" }}
    {{- $_ := merge $env ($origin.tlsSecret | empty | ternary (dict "STREAMGATE_SERVER" "https://localhost:7443" "STREAMGATE_CA" "/var/lib/streamgate/secrets/ca.pem") (dict "STREAMGATE_SERVER" $url)) }}
    {{- /* An origin with a shared database cannot be a DNS server. */}}
    {{- if $origin.databaseSecret }}{{ $_ := set $env "STREAMGATE_ROLES" "origin,watcher" }}{{ end }}
    {{- range $scheme, $port := include "streamgate.ingestPorts" $ | fromYaml }}
    {{- $_ := set $env (printf "STREAMGATE_ORIGIN_%s_ADDR" (upper $scheme)) (printf ":%v" $port) }}
    {{- $_ := set $env "STREAMGATE_ORIGIN_LIVE_PUBLIC_HOST" (dig "ingest" "host" "" $origin) }}
    {{- end }}
    {{- $_ := set $pod "env" $env }}
    {{- range list
      (list "tls" $origin.tlsSecret (dict "STREAMGATE_ORIGIN_TLS_CERT" "tls.crt" "STREAMGATE_ORIGIN_TLS_KEY" "tls.key"))
      (list "database" $origin.databaseSecret (dict "STREAMGATE_ORIGIN_DATABASE_FILE" "url"))
      (list "master-key" $origin.masterKeySecret (dict "STREAMGATE_ORIGIN_MASTER_KEY_FILE" "master.key"))
      (list "content" $content.credentialsSecret (dict "STREAMGATE_ORIGIN_CONTENT_CREDENTIALS_FILE" "credentials"))
      (list "content-ca" $content.caSecret (dict "STREAMGATE_ORIGIN_CONTENT_CA_FILE" "ca.crt"))
      (list "backup-key" $backup.keySecret (dict "STREAMGATE_BACKUP_KEY_FILE" "backup.key"))
      (list "backup" $backup.credentialsSecret (dict "STREAMGATE_BACKUP_CREDENTIALS_FILE" "credentials"))
      (list "backup-ca" $backup.caSecret (dict "STREAMGATE_BACKUP_CA_FILE" "ca.crt")) }}
    {{- include "streamgate.mountSecret" (dict "pod" $pod "name" (index . 0) "secret" (index . 1) "files" (index . 2)) }}
    {{- end }}
    {{- include "streamgate.mountChains" (dict "pod" $pod "file" "chains.yaml") }}
    {{- include "streamgate.acme" $pod }}
    {{- $_ := set $pod "ports" (list (dict "name" "creators" "containerPort" 7443) (dict "name" "dns" "containerPort" 8053) (dict "name" "dns-udp" "containerPort" 8053 "protocol" "UDP")) }}
    {{- include "streamgate.pod" $pod | nindent 4 }}
  volumeClaimTemplates:
    {{- include "streamgate.claim" $origin.storage | nindent 4 }}
{{- end }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-origin
  labels: {{- include "streamgate.labels" . | nindent 4 }}
  {{- with .Values.origin.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $origin.service.type }}
  {{- with $origin.service.loadBalancerClass }}
  loadBalancerClass: {{ . }}
  {{- end }}
  selector:
    {{- include "streamgate.selector" . | nindent 4 }}
    app.kubernetes.io/component: origin
  ports:
    - {name: creators, port: 7443, targetPort: creators}
    {{- if and (dig "dns" true $origin.service) (not $origin.databaseSecret) }}
    - {name: dns, port: 53, targetPort: dns}
    - {name: dns-udp, port: 53, targetPort: dns-udp, protocol: UDP}
    {{- end }}
    {{- if .Values.origin.advertise }}
    - {name: gossip, port: 7946, targetPort: gossip}
    - {name: gossip-udp, port: 7946, targetPort: gossip-udp, protocol: UDP}
    - {name: actors, port: 7947, targetPort: actors}
    - {name: peers, port: 7948, targetPort: peers}
    {{- end }}
{{- with include "streamgate.ingestPorts" . | fromYaml }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-ingest
  labels: {{- include "streamgate.labels" $ | nindent 4 }}
  {{- with $origin.ingest.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $origin.ingest.type | default "LoadBalancer" }}
  {{- with $origin.ingest.loadBalancerClass }}
  loadBalancerClass: {{ . }}
  {{- end }}
  selector:
    {{- include "streamgate.selector" $ | nindent 4 }}
    app.kubernetes.io/component: origin
  ports:
    {{- range $scheme, $port := . }}
    - {name: {{ $scheme }}, port: {{ $port }}}
    {{- end }}
{{- end }}
---
# Names of the nodes for each other. They need them before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{- include "streamgate.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "streamgate.selector" . | nindent 4 }}
  ports:
    - {name: gossip, port: 7946}
    - {name: gossip-udp, port: 7946, protocol: UDP}
    - {name: actors, port: 7947}
    - {name: peers, port: 7948}
{{- if and .Values.chains (not .Values.chainsSecret) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $chains }}
  labels: {{- include "streamgate.labels" . | nindent 4 }}
stringData:
  chains.yaml: |
    {{- dict "chains" .Values.chains | toYaml | nindent 4 }}
  {{- $public := list }}
  {{- range .Values.chains }}{{ $public = append $public (omit . "rpc" "budgets" "quorum") }}{{ end }}
  public.yaml: | # for edges, which do not need the providers
    {{- dict "chains" $public | toYaml | nindent 4 }}
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "streamgate.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
