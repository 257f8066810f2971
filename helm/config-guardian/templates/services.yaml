apiVersion: v1
kind: Service
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: clients
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "config-guardian.selectorOf" (dict "root" . "component" "member") | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      appProtocol: {{ include "config-guardian.apiScheme" . }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "config-guardian.fullname" . }}-peers
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  # Nodes must find each other before they are ready, and Prometheus must scrape unready nodes.
  publishNotReadyAddresses: true
  selector:
    {{- include "config-guardian.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: {{ include "config-guardian.apiScheme" . }}
    {{- if not (include "config-guardian.isShared" .) }}
    - name: raft
      port: 7400
      targetPort: raft
    {{- end }}
