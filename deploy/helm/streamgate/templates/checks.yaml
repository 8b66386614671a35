{{- /* Refuses values that the schema cannot judge. It renders nothing. */}}
{{- $name := include "streamgate.name" . }}
{{- $origin := .Values.origin }}{{ $edge := .Values.edge }}{{ $auto := $edge.autoscaling }}
{{- $stateful := eq $edge.kind "StatefulSet" }}{{ $serving := dig "serving" "blue" $edge }}{{ $green := dig "green" "replicas" 0 $edge }}

{{- if and $origin.databaseSecret (not (or (dig "content" "url" "" $origin) $origin.env.STREAMGATE_ORIGIN_CONTENT_URL)) }}
{{- fail "origin.databaseSecret needs origin.content.url, a bucket that all origins share" }}
{{- end }}
{{- if and (dig "ingest" "enabled" false $origin) (not (or $origin.tlsSecret (.Values.acme).directory)) }}
{{- fail "origin.ingest needs origin.tlsSecret or acme.directory, because encoders do not trust the cluster's own CA" }}
{{- end }}
{{- if include "streamgate.standbys" . | int }}
{{- if not (and $origin.databaseSecret $origin.masterKeySecret) }}
{{- fail "origin.replicas above 1 needs origin.databaseSecret and origin.masterKeySecret, because the origins share their videos" }}
{{- end }}
{{- if $origin.advertise }}
{{- fail "origin.advertise needs origin.replicas: 1, because one address cannot name several origins" }}
{{- end }}
{{- end }}
{{- with .Values.backup }}
{{- if and .url (not .keySecret) }}{{ fail "backup.url needs backup.keySecret, the key that encrypts the backups" }}{{ end }}
{{- end }}
{{- with .Values.acme }}
{{- if ne (empty .eabKeyId) (empty .eabSecret) }}{{ fail "set both acme.eabKeyId and acme.eabSecret, or neither" }}{{ end }}
{{- end }}

{{- if and $green (not $stateful) }}{{ fail "edge.green needs edge.kind: StatefulSet" }}{{ end }}
{{- if and (ne $serving "blue") (not $green) }}{{ fail (printf "edge.serving: %s needs edge.green.replicas" $serving) }}{{ end }}

{{- if and $auto.enabled $stateful }}
{{- if not (or $auto.cpuPercent $auto.memoryPercent $auto.viewers $auto.requestsPerSecond) }}
{{- fail "edge.autoscaling needs a target: cpuPercent, memoryPercent, viewers or requestsPerSecond" }}
{{- end }}
{{- if and .Values.recommendations.enabled (ne (.Values.recommendations.updateMode | default "Off") "Off") }}
{{- range dig "edgeResources" (list "memory") .Values.recommendations }}
{{- if get $auto (printf "%sPercent" .) }}
{{- fail (printf "both autoscalers would act on the edges' %s: remove it from recommendations.edgeResources, or set edge.autoscaling.%sPercent to 0" . .) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- /* A switch of the Service must leave it with edges that are ready. */}}
{{- with $was := and $stateful (include "streamgate.servingNow" .) }}
{{- $to := eq $serving "green" | ternary "edge-green" "edge" }}
{{- $set := lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-%s" $name $to) }}
{{- if and (ne $serving "both") (ne $was $serving) }}
{{- $ready := dig "status" "readyReplicas" 0 $set | int }}{{ $replicas := dig "spec" "replicas" 1 $set | int }}
{{- /* Going back to blue must work in an emergency. */}}
{{- if lt $ready (eq $serving "green" | ternary $replicas 1 | max 1 | int) }}
{{- fail (printf "edge.serving: %s would send viewers to %s-%s, which has %d of %d pods ready: wait for them, then switch" $serving $name $to $ready $replicas) }}
{{- end }}
{{- $from := printf "%s-%s" $name (eq $was "green" | ternary "edge-green" "edge") }}
{{- $serves := lookup "apps/v1" "StatefulSet" $.Release.Namespace $from | dig "status" "readyReplicas" 0 }}
{{- if and $edge.registerSeconds (ne $was "both") $serves }}
{{- fail (printf "the load balancer would have no edge for %v s (edge.registerSeconds): set edge.serving=both first, then %s" $edge.registerSeconds $serving) }}
{{- end }}
{{- end }}
{{- end }}
