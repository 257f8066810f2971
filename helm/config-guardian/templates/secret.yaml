{{- if not .Values.secret.existingSecret }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
type: Opaque
stringData:
  {{- if include "config-guardian.isShared" . }}
  database-url: {{ required "secret.databaseUrl or secret.existingSecret is required" .Values.secret.databaseUrl | quote }}
  {{- else }}
  cluster-secret: {{ required "secret.clusterSecret or secret.existingSecret is required" .Values.secret.clusterSecret | quote }}
  {{- end }}
  admin-password: {{ required "secret.adminPassword or secret.existingSecret is required" .Values.secret.adminPassword | quote }}
  {{- if eq .Values.database.mode "sidecar" }}
  postgres-password: {{ required "secret.postgresPassword or secret.existingSecret is required" .Values.secret.postgresPassword | quote }}
  {{- end }}
  {{- if include "config-guardian.hasJwtSecrets" . }}
  jwt-secrets: {{ required "secret.jwtSecrets or secret.existingSecret is required" .Values.secret.jwtSecrets | quote }}
  {{- end }}
  {{- if .Values.passwordPeppers }}
  password-peppers: {{ required "secret.passwordPeppers or secret.existingSecret is required" .Values.secret.passwordPeppers | quote }}
  {{- end }}
  {{- if .Values.securityNotices }}
  security-notices-url: {{ required "secret.securityNoticesUrl or secret.existingSecret is required" .Values.secret.securityNoticesUrl | quote }}
  {{- end }}
  {{- if .Values.oidcClientSecret }}
  oidc-client-secret: {{ required "secret.oidcClientSecret or secret.existingSecret is required" .Values.secret.oidcClientSecret | quote }}
  {{- end }}
  {{- if .Values.secretsKeys }}
  secrets-keys: {{ required "secret.secretsKeys or secret.existingSecret is required" .Values.secret.secretsKeys | quote }}
  {{- end }}
  {{- if .Values.otlpHeaders }}
  otlp-headers: {{ required "secret.otlpHeaders or secret.existingSecret is required" .Values.secret.otlpHeaders | quote }}
  {{- end }}
  {{- if .Values.prometheusToken }}
  prometheus-token: {{ required "secret.prometheusToken or secret.existingSecret is required" .Values.secret.prometheusToken | quote }}
  {{- end }}
  {{- if .Values.outboundProxy }}
  outbound-proxy: {{ required "secret.outboundProxy or secret.existingSecret is required" .Values.secret.outboundProxy | quote }}
  {{- end }}
{{- end }}
