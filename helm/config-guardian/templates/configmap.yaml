apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
data:
  {{- range $name, $value := .Values.config }}
  {{- /* Helm reads numbers as floats, and toString would write 2097152 as 2.097152e+06. */}}
  {{ $name }}: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
  {{- end }}
  {{- with .Values.members.renamed }}
  # Kept out of the pod template so that a change restarts no pods. The failing pod reads it on its next attempt.
  RENAMED_MEMBERS: {{ range $pod, $nodeId := . }}{{ $pod }}={{ $nodeId }} {{ end }}
  {{- end }}
