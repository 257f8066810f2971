apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
data:
  {{- range $name, $value := .Values.config }}
  {{ $name }}: {{ $value | toString | quote }}
  {{- end }}
  {{- with .Values.members.renamed }}
  # Kept out of the pod template so that a change restarts no pods. The failing pod reads it on its next attempt.
  RENAMED_MEMBERS: {{ range $pod, $nodeId := . }}{{ $pod }}={{ $nodeId }} {{ end }}
  {{- end }}
