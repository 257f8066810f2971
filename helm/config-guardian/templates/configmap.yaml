apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
data:
  {{- $config := deepCopy (.Values.config | default dict) }}
  {{- if not (or (include "config-guardian.isShared" .) (hasKey $config "REMOVAL_DRAIN_TIME")) }}
  {{- /* The readiness probe must fail twice, 5 s apart, before the Service's endpoints even start to change. */}}
  {{- $_ := set $config "REMOVAL_DRAIN_TIME" (printf "%ds" (add 10 .Values.drainSeconds)) }}
  {{- end }}
  {{- range $name, $value := $config }}
  {{- /* Helm reads numbers as floats, and toString would write 2097152 as 2.097152e+06. */}}
  {{ $name }}: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
  {{- end }}
  {{- with .Values.members.renamed }}
  # Kept out of the pod template so that a change restarts no pods. The failing pod reads it on its next attempt.
  RENAMED_MEMBERS: {{ range $pod, $nodeId := . }}{{ $pod }}={{ $nodeId }} {{ end }}
  {{- end }}
