{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  # The rules expect the job name config-guardian.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      {{- include "config-guardian.selector" . | nindent 6 }}
      app.kubernetes.io/component: peers
  endpoints:
    - port: http
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
      {{- if .Values.tls.existingSecret }}
      scheme: https
      tlsConfig:
        {{- if .Values.serviceMonitor.tlsConfig }}
        {{- toYaml .Values.serviceMonitor.tlsConfig | nindent 8 }}
        {{- else }}
        serverName: {{ include "config-guardian.fullname" . }}.{{ .Release.Namespace }}.svc
        ca:
          secret:
            name: {{ .Values.tls.existingSecret }}
            key: ca.crt
        {{- end }}
      {{- end }}
      relabelings:
        # The alerts use this label to tell voters from read replicas.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: component
{{- end }}
