{{- include "config-guardian.checks" . -}}
{{- if not (include "config-guardian.isShared" .) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: member
spec:
  replicas: {{ .Values.members.count }}
  serviceName: {{ include "config-guardian.fullname" . }}-peers
  # The cluster forms only once all initial nodes are running.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "config-guardian.selectorOf" (dict "root" . "component" "member") | nindent 6 }}
  template:
    metadata:
      {{- include "config-guardian.podMetadata" (dict "root" . "component" "member") | nindent 6 }}
    spec:
      {{- include "config-guardian.pod" (dict "root" . "component" "member" "resources" .Values.resources) | nindent 6 }}
  volumeClaimTemplates:
    {{- include "config-guardian.claims" . | nindent 4 }}
{{- end }}
