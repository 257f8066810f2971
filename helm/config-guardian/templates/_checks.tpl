{{- /* Cross-field checks that values.schema.json cannot express. */ -}}
{{- define "config-guardian.checks" -}}
{{- if lt (int .Values.terminationGracePeriodSeconds) (int (add .Values.drainSeconds 12)) -}}
{{- fail (printf "terminationGracePeriodSeconds is %d, but must be at least drainSeconds (%d) plus 12 to allow a graceful shutdown" (int .Values.terminationGracePeriodSeconds) (int .Values.drainSeconds)) -}}
{{- end -}}
{{- if eq (toString .Values.enabled) "false" -}}
{{- fail "enabled is false, which works only in a parent chart whose dependency has the condition config-guardian.enabled" -}}
{{- end -}}
{{- /* A cluster forms only with all initial nodes. Later, it needs a majority of them unless some were removed. */ -}}
{{- $count := int .Values.members.count -}}
{{- $initial := int .Values.members.initial -}}
{{- $minCount := ternary $initial (add1 (div $initial 2)) .Release.IsInstall -}}
{{- if and (lt $count (int $minCount)) (not .Values.members.scaledDown) (ne .Values.database.mode "shared") -}}
{{- fail (printf "members.count is %d, but members.initial is %d. For a new cluster, lower members.initial. For an existing one, remove the other nodes first and set members.scaledDown=true" $count $initial) -}}
{{- end -}}
{{- range $name := list "secretsKeys" "prometheusToken" -}}
{{- if and (get $.Values.secret $name) (not (get $.Values $name)) -}}
{{- fail (printf "secret.%s is set, but would be ignored without %s=true" $name $name) -}}
{{- end -}}
{{- end -}}
{{- if and .Values.redis.mirror (not .Values.redis.existingSecret) -}}
{{- fail "redis.mirror requires redis.existingSecret, a Secret with a redis-url key" -}}
{{- end -}}
{{- if gt (int .Values.replicas.min) (int .Values.replicas.max) -}}
{{- fail (printf "replicas.min is %d, but must not exceed replicas.max (%d)" (int .Values.replicas.min) (int .Values.replicas.max)) -}}
{{- end -}}
{{- if and .Values.replicas.enabled (eq .Values.database.mode "shared") -}}
{{- fail "replicas.enabled cannot be used with database.mode shared; raise members.count instead" -}}
{{- end -}}
{{- if and .Values.members.renamed (eq .Values.database.mode "shared") -}}
{{- fail "members.renamed cannot be used with database.mode shared, which has no volumes" -}}
{{- end -}}
{{- if and .Values.raftTls.existingSecret (eq .Values.database.mode "shared") -}}
{{- fail "raftTls.existingSecret cannot be used with database.mode shared, which has no peer connections" -}}
{{- end -}}
{{- range $pod, $nodeId := .Values.members.renamed -}}
{{- if not (hasPrefix (printf "%s-" (include "config-guardian.fullname" $)) $pod) -}}
{{- fail (printf "members.renamed has the key %s, but keys must be pod names such as %s-1" $pod (include "config-guardian.fullname" $)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
