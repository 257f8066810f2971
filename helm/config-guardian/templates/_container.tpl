{{- /* The node's environment variables. Takes the same dict as the pod template. */ -}}
{{- define "config-guardian.env" -}}
{{- $pod := . -}}
{{- with .root -}}
- name: NODE_ID
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
{{- if include "config-guardian.isShared" . }}
- name: POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
- name: API_ADVERTISE
  value: {{ include "config-guardian.apiScheme" . }}://$(POD_IP):8080
- name: CONSENSUS
  value: database
- name: DATABASE_URL_FILE
  value: /run/secrets/config-guardian/database-url
{{- else }}
- name: RAFT_ADVERTISE
  value: $(NODE_ID).{{ include "config-guardian.peerDomain" . }}:7400
- name: API_ADVERTISE
  value: {{ include "config-guardian.apiScheme" . }}://$(NODE_ID).{{ include "config-guardian.peerDomain" . }}:8080
{{- end }}
{{- if eq $pod.component "replica" }}
- name: CLUSTER_JOIN
  value: {{ include "config-guardian.joinPeers" . }}
- name: CLUSTER_ROLE
  value: learner
{{- end }}
{{- if not (include "config-guardian.isShared" .) }}
- name: CLUSTER_SECRET_FILE
  value: /run/secrets/config-guardian/cluster-secret
{{- end }}
- name: ADMIN_PASSWORD_FILE
  value: /run/secrets/config-guardian/admin-password
{{- if include "config-guardian.hasJwtSecrets" . }}
- name: JWT_SECRETS_FILE
  value: /run/secrets/config-guardian/jwt-secrets
{{- end }}
{{- if .Values.passwordPeppers }}
- name: PASSWORD_PEPPERS_FILE
  value: /run/secrets/config-guardian/password-peppers
{{- end }}
{{- if .Values.securityNotices }}
- name: SECURITY_NOTICES_URL_FILE
  value: /run/secrets/config-guardian/security-notices-url
{{- end }}
{{- if .Values.oidcClientSecret }}
- name: OIDC_CLIENT_SECRET_FILE
  value: /run/secrets/config-guardian/oidc-client-secret
{{- end }}
{{- if .Values.secretsKeys }}
- name: SECRETS_KEYS_FILE
  value: /run/secrets/config-guardian/secrets-keys
{{- end }}
{{- if .Values.otlpHeaders }}
- name: OTEL_EXPORTER_OTLP_HEADERS_FILE
  value: /run/secrets/config-guardian/otlp-headers
{{- end }}
{{- if .Values.prometheusToken }}
- name: PROMETHEUS_TOKEN_FILE
  value: /run/secrets/config-guardian/prometheus-token
{{- end }}
{{- if .Values.outboundProxy }}
- name: OUTBOUND_PROXY_FILE
  value: /run/secrets/config-guardian/outbound-proxy
{{- end }}
{{- if eq .Values.database.mode "sidecar" }}
# The driver reads the password from this variable, so it needs no URL escaping.
- name: PGPASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ include "config-guardian.secret" . }}
      key: postgres-password
- name: DATABASE_URL
  value: postgres://config_guardian@127.0.0.1:5432/config_guardian
- name: DATABASE_VOLUME_PATH
  value: /run/database-volume
{{- else if eq .Values.database.mode "external" }}
- name: DATABASE_URL_FILE
  value: /run/secrets/database/$(NODE_ID)
{{- end }}
{{- if .Values.redis.existingSecret }}
- name: REDIS_URL
  valueFrom:
    secretKeyRef:
      name: {{ .Values.redis.existingSecret }}
      key: redis-url
- name: REDIS_MIRROR
  value: {{ .Values.redis.mirror | toString | quote }}
{{- end }}
{{- if .Values.tls.existingSecret }}
- name: TLS_CERT
  value: /run/secrets/tls/tls.crt
- name: TLS_KEY
  value: /run/secrets/tls/tls.key
{{- end }}
{{- if .Values.raftTls.existingSecret }}
- name: RAFT_TLS_CERT
  value: /run/secrets/raft-tls/tls.crt
- name: RAFT_TLS_KEY
  value: /run/secrets/raft-tls/tls.key
- name: RAFT_TLS_CA
  value: /run/secrets/raft-tls/ca.crt
{{- end }}
{{- end -}}
{{- end -}}

{{- define "config-guardian.postgres" -}}
# A native sidecar: starts before the node and stops after it.
- name: postgres
  image: {{ .Values.database.sidecar.image }}
  restartPolicy: Always
  args: [postgres, -c, listen_addresses=127.0.0.1]
  env:
    - name: POSTGRES_USER
      value: config_guardian
    - name: POSTGRES_DB
      value: config_guardian
    - name: POSTGRES_INITDB_ARGS
      value: --encoding=UTF8 --locale=C
    - name: PGDATA
      value: /var/lib/postgresql/data/pgdata
    - name: POSTGRES_PASSWORD
      valueFrom:
        secretKeyRef:
          name: {{ include "config-guardian.secret" . }}
          key: postgres-password
  startupProbe:
    exec:
      command: [pg_isready, --host=127.0.0.1, --username=config_guardian]
    periodSeconds: 2
    timeoutSeconds: {{ include "config-guardian.probeTimeout" (list . "startup") }}
    failureThreshold: 150
  securityContext:
    runAsUser: 70
    runAsGroup: 70
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
  resources:
    {{- toYaml .Values.database.sidecar.resources | nindent 4 }}
  volumeMounts:
    - name: postgres
      mountPath: /var/lib/postgresql/data
    - name: postgres-tmp
      mountPath: /tmp
    - name: postgres-run
      mountPath: /var/run/postgresql
{{- end -}}

{{- define "config-guardian.volumes" -}}
- name: tmp
  emptyDir: {}
{{- if include "config-guardian.isShared" . }}
# Scratch space for temporary files, such as backups.
- name: data
  emptyDir: {}
{{- end }}
{{- if eq .Values.database.mode "sidecar" }}
- name: postgres-tmp
  emptyDir: {}
- name: postgres-run
  emptyDir: {}
{{- end }}
- name: secret
  secret:
    secretName: {{ include "config-guardian.secret" . }}
    defaultMode: 0440
    items:
      {{- if include "config-guardian.isShared" . }}
      - key: database-url
        path: database-url
      {{- else }}
      - key: cluster-secret
        path: cluster-secret
      {{- end }}
      - key: admin-password
        path: admin-password
      {{- if include "config-guardian.hasJwtSecrets" . }}
      - key: jwt-secrets
        path: jwt-secrets
      {{- end }}
      {{- if .Values.passwordPeppers }}
      - key: password-peppers
        path: password-peppers
      {{- end }}
      {{- if .Values.securityNotices }}
      - key: security-notices-url
        path: security-notices-url
      {{- end }}
      {{- if .Values.oidcClientSecret }}
      - key: oidc-client-secret
        path: oidc-client-secret
      {{- end }}
      {{- if .Values.secretsKeys }}
      - key: secrets-keys
        path: secrets-keys
      {{- end }}
      {{- if .Values.otlpHeaders }}
      - key: otlp-headers
        path: otlp-headers
      {{- end }}
      {{- if .Values.prometheusToken }}
      - key: prometheus-token
        path: prometheus-token
      {{- end }}
      {{- if .Values.outboundProxy }}
      - key: outbound-proxy
        path: outbound-proxy
      {{- end }}
{{- if eq .Values.database.mode "external" }}
- name: database
  secret:
    secretName: {{ required "database.external.existingSecret is required" .Values.database.external.existingSecret }}
    defaultMode: 0440
{{- end }}
{{- if .Values.secret.providerClass }}
# The CSI driver syncs the Secret only while a pod mounts this volume.
- name: secrets-store
  csi:
    driver: secrets-store.csi.k8s.io
    readOnly: true
    volumeAttributes:
      secretProviderClass: {{ .Values.secret.providerClass }}
{{- end }}
{{- if .Values.tls.existingSecret }}
- name: tls
  secret:
    secretName: {{ .Values.tls.existingSecret }}
    defaultMode: 0440
{{- end }}
{{- if .Values.raftTls.existingSecret }}
- name: raft-tls
  secret:
    secretName: {{ .Values.raftTls.existingSecret }}
    defaultMode: 0440
{{- end }}
{{- end -}}

{{- define "config-guardian.claims" -}}
- metadata:
    name: data
  spec:
    accessModes: [ReadWriteOnce]
    {{- with .Values.storage.storageClass }}
    storageClassName: {{ . }}
    {{- end }}
    resources:
      requests:
        storage: {{ .Values.storage.size }}
{{- if eq .Values.database.mode "sidecar" }}
- metadata:
    name: postgres
  spec:
    accessModes: [ReadWriteOnce]
    {{- with .Values.database.sidecar.storage.storageClass }}
    storageClassName: {{ . }}
    {{- end }}
    resources:
      requests:
        storage: {{ .Values.database.sidecar.storage.size }}
{{- end }}
{{- end -}}

{{- /* Takes the values of the updater or the test. helm upgrade --reuse-values can leave them without their defaults. */ -}}
{{- define "config-guardian.scriptResources" -}}
{{- with (. | default dict).resources -}}
{{- toYaml . -}}
{{- else -}}
requests: { cpu: 10m, memory: 64Mi }
limits: { memory: 128Mi }
{{- end -}}
{{- end -}}
