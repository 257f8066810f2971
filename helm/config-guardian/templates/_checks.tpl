{{- /* Cross-field checks that values.schema.json cannot express. */ -}}
{{- define "config-guardian.checks" -}}
{{- if lt (int .Values.terminationGracePeriodSeconds) (int (add .Values.drainSeconds 12)) -}}
{{- fail (printf "terminationGracePeriodSeconds is %d, but must be at least drainSeconds (%d) plus 12 to allow a graceful shutdown" (int .Values.terminationGracePeriodSeconds) (int .Values.drainSeconds)) -}}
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
