{{- $name := include "config-guardian.fullname" . }}
{{- $urls := list (include "config-guardian.serviceUrl" (list . "")) }}
{{- if .Values.replicas.enabled }}
{{- $urls = append $urls (include "config-guardian.serviceUrl" (list . "-read")) }}
{{- end }}
{{- if not (include "config-guardian.isShared" .) }}
{{- range $ordinal := until (int .Values.members.count) }}
{{- $urls = append $urls (printf "%s://%s-%d.%s:8080" (include "config-guardian.apiScheme" $) $name $ordinal (include "config-guardian.peerDomain" $)) }}
{{- end }}
{{- end }}
{{- $selector := include "config-guardian.testSelector" . | fromYaml }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (dict "app.kubernetes.io/component" "test") $selector (include "config-guardian.labels" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 4 }}
  annotations:
    helm.sh/hook: test
    # The pod remains after the test, so that its log can be read.
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  restartPolicy: Never
  serviceAccountName: {{ include "config-guardian.serviceAccount" . }}
  automountServiceAccountToken: false
  {{- include "config-guardian.podPolicy" . | nindent 2 }}
  containers:
    - name: test
      image: {{ include "config-guardian.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [node, --input-type=module, --eval]
      args:
        - |
          {{- .Files.Get "files/test-ready.mjs" | trim | nindent 10 }}
      env:
        - name: URLS
          value: {{ join "," $urls | quote }}
        - name: TIMEOUT_SECONDS
          value: {{ (.Values.test).timeoutSeconds | default 60 | int | quote }}
        {{- if .Values.tls.existingSecret }}
        - name: CERTIFICATE_FILE
          value: /run/secrets/tls/tls.crt
        {{- end }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop: [ALL]
      resources:
        {{- include "config-guardian.scriptResources" .Values.test | nindent 8 }}
      {{- if .Values.tls.existingSecret }}
      volumeMounts:
        - name: tls
          mountPath: /run/secrets/tls
          readOnly: true
  volumes:
    - name: tls
      secret:
        secretName: {{ .Values.tls.existingSecret }}
        items:
          - key: tls.crt
            path: tls.crt
      {{- end }}
