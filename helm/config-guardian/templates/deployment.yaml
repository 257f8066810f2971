{{- if include "config-guardian.isShared" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: member
spec:
  replicas: {{ .Values.members.count }}
  strategy:
    rollingUpdate:
      # Start the new pod first, except with hard anti-affinity, where it may need the old pod's machine.
      maxUnavailable: {{ if eq .Values.antiAffinity "hard" }}1{{ else }}0{{ end }}
      maxSurge: 1
  selector:
    matchLabels:
      {{- include "config-guardian.selectorOf" (dict "root" . "component" "member") | nindent 6 }}
  template:
    metadata:
      {{- include "config-guardian.podMetadata" (dict "root" . "component" "member") | nindent 6 }}
    spec:
      {{- include "config-guardian.pod" (dict "root" . "component" "member" "resources" .Values.resources) | nindent 6 }}
{{- end }}
