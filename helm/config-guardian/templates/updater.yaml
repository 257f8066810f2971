{{- if include "config-guardian.hasUpdater" . }}
{{- $set := include "config-guardian.fullname" . }}
{{- $name := printf "%s-updater" $set }}
{{- $script := .Files.Get "files/updater.mjs" }}
{{- /* A different name label keeps the updater out of the nodes' Services and NetworkPolicy. */}}
{{- $selector := dict "app.kubernetes.io/name" "config-guardian-updater" "app.kubernetes.io/instance" .Release.Name }}
{{- $labels := merge (dict "app.kubernetes.io/component" "updater") $selector (include "config-guardian.labels" . | fromYaml) }}
{{- $metadata := dict "name" $name "namespace" .Release.Namespace "labels" $labels | toYaml }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- $metadata | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- $metadata | nindent 2 }}
rules:
  {{- /* members.count is at most 9. */}}
  {{- $pods := list }}
  {{- range until 9 }}{{ $pods = append $pods (printf "%s-%d" $set .) }}{{ end }}
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ $set }}]
    verbs: [get]
  - apiGroups: [apps]
    resources: [statefulsets/status]
    resourceNames: [{{ $set }}]
    verbs: [patch]
  - apiGroups: ['']
    resources: [pods]
    resourceNames: {{ toJson $pods }}
    verbs: [get, delete]
  - apiGroups: ['']
    resources: [pods/eviction]
    resourceNames: {{ toJson $pods }}
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- $metadata | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ .Release.Namespace }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- $metadata | nindent 2 }}
data:
  updater.mjs: |
    {{- $script | trim | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- $metadata | nindent 2 }}
spec:
  replicas: 1
  strategy:
    type: Recreate
  # The pod becomes ready only once the update has finished.
  progressDeadlineSeconds: 3600
  selector:
    matchLabels:
      {{- toYaml $selector | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (omit $labels "helm.sh/chart") (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        checksum/script: {{ sha256sum $script }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "config-guardian.podPolicy" . | nindent 6 }}
      containers:
        - name: updater
          image: {{ include "config-guardian.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [node, /run/updater/updater.mjs]
          env:
            - name: NAMESPACE
              value: {{ .Release.Namespace | quote }}
            - name: STATEFULSET
              value: {{ $set | quote }}
            - name: CHECKSUM
              value: {{ include "config-guardian.podsChecksum" (dict "root" . "count" .Values.members.count) | quote }}
            - name: NODE_EXTRA_CA_CERTS
              value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
          readinessProbe:
            exec:
              command: [test, -e, /tmp/up-to-date]
            periodSeconds: 5
            timeoutSeconds: {{ include "config-guardian.probeTimeout" (list . "readiness") }}
            failureThreshold: 1
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            {{- include "config-guardian.scriptResources" .Values.updater | nindent 12 }}
          volumeMounts:
            - name: script
              mountPath: /run/updater
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: script
          configMap:
            name: {{ $name }}
        - name: tmp
          emptyDir: {}
{{- end }}
