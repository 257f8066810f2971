{{- if .Values.replicas.enabled }}
{{- $name := printf "%s-replica" (include "config-guardian.fullname" .) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: replica
spec:
  # The HorizontalPodAutoscaler sets the replica count.
  serviceName: {{ include "config-guardian.fullname" . }}-peers
  podManagementPolicy: Parallel
  # A node ID is tied to its disk, so a scaled-down replica must keep its volumes.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      {{- include "config-guardian.selectorOf" (dict "root" . "component" "replica") | nindent 6 }}
  template:
    metadata:
      {{- include "config-guardian.podMetadata" (dict "root" . "component" "replica") | nindent 6 }}
    spec:
      {{- include "config-guardian.pod" (dict "root" . "component" "replica" "resources" .Values.replicas.resources) | nindent 6 }}
  volumeClaimTemplates:
    {{- include "config-guardian.claims" . | nindent 4 }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: replica
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: {{ $name }}
  minReplicas: {{ .Values.replicas.min }}
  maxReplicas: {{ .Values.replicas.max }}
  metrics:
    # Measure only the node container, because reads do not use PostgreSQL.
    - type: ContainerResource
      containerResource:
        name: cpu
        container: node
        target:
          type: Utilization
          averageUtilization: {{ .Values.replicas.targetCpuPercent }}
  behavior:
    scaleUp:
      # Allow time for a new replica to copy the state.
      stabilizationWindowSeconds: 60
      policies:
        - type: Pods
          value: 2
          periodSeconds: 60
    scaleDown:
      # Scale down slowly, because each removal makes watchers reconnect.
      stabilizationWindowSeconds: 600
      policies:
        - type: Pods
          value: 1
          periodSeconds: 120
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "config-guardian.fullname" . }}-read
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: read
  {{- with .Values.replicas.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.replicas.service.type }}
  selector:
    {{- include "config-guardian.selectorOf" (dict "root" . "component" "replica") | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      appProtocol: {{ include "config-guardian.apiScheme" . }}
{{- if .Values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
    app.kubernetes.io/component: replica
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "config-guardian.selectorOf" (dict "root" . "component" "replica") | nindent 6 }}
{{- end }}
{{- end }}
