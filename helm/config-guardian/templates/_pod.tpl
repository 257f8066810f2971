{{- /* Pod template for a node. Takes a dict with root, component (member or replica) and resources. */ -}}
{{- define "config-guardian.pod" -}}
{{- $pod := . -}}
{{- with .root -}}
serviceAccountName: {{ include "config-guardian.serviceAccount" . }}
automountServiceAccountToken: false
terminationGracePeriodSeconds: {{ int .Values.terminationGracePeriodSeconds }}
{{ include "config-guardian.podPolicy" . }}
affinity:
  podAntiAffinity:
    {{- if and (eq .Values.antiAffinity "hard") (eq $pod.component "member") }}
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- include "config-guardian.selectorOf" $pod | nindent 12 }}
    {{- else }}
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              {{- include "config-guardian.selectorOf" $pod | nindent 14 }}
    {{- end }}
{{- with .Values.topologySpreadConstraints }}
topologySpreadConstraints:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- if eq .Values.database.mode "sidecar" }}
initContainers:
  {{- include "config-guardian.postgres" . | nindent 2 }}
{{- end }}
containers:
  - name: node
    image: {{ include "config-guardian.image" . }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    {{- if .Values.maintenance }}
    # Maintenance mode: mount the volumes and settings for operator commands, but do not start the node.
    command: [sh, -c]
    args: ['trap exit TERM; sleep infinity & wait']
    {{- else if and (eq $pod.component "member") (not (include "config-guardian.isShared" .)) }}
    # The initial nodes form the cluster. Added and renamed nodes join it.
    command: [sh, -c]
    args:
      - |
        for pair in $RENAMED_MEMBERS; do
          if [ "${pair%%=*}" = "$NODE_ID" ]; then renamed=${pair#*=}; fi
        done
        if [ -z "$renamed" ] && [ "${NODE_ID##*-}" -lt {{ .Values.members.initial }} ]; then
          export CLUSTER_PEERS={{ include "config-guardian.firstPeers" . }}
        else
          export NODE_ID="${renamed:-$NODE_ID}" CLUSTER_JOIN={{ include "config-guardian.joinPeers" . }}
        fi
        exec tini -s -- node dist/apps/server/src/main.js
    {{- end }}
    envFrom:
      - configMapRef:
          name: {{ include "config-guardian.fullname" . }}
    env:
      {{- include "config-guardian.env" $pod | nindent 6 }}
      {{- with .Values.extraEnv }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
    ports:
      - name: http
        containerPort: 8080
      {{- if not (include "config-guardian.isShared" .) }}
      - name: raft
        containerPort: 7400
      {{- end }}
    {{- if not .Values.maintenance }}
    startupProbe:
      httpGet:
        path: /health
        port: http
        scheme: {{ include "config-guardian.apiScheme" . | upper }}
      periodSeconds: 2
      timeoutSeconds: {{ include "config-guardian.probeTimeout" (list . "startup") }}
      failureThreshold: 150
    livenessProbe:
      httpGet:
        path: /health
        port: http
        scheme: {{ include "config-guardian.apiScheme" . | upper }}
      periodSeconds: 10
      timeoutSeconds: {{ include "config-guardian.probeTimeout" (list . "liveness") }}
      failureThreshold: 6
    readinessProbe:
      httpGet:
        path: /ready
        port: http
        scheme: {{ include "config-guardian.apiScheme" . | upper }}
      periodSeconds: 5
      timeoutSeconds: {{ include "config-guardian.probeTimeout" (list . "readiness") }}
      failureThreshold: 2
    {{- end }}
    lifecycle:
      preStop:
        # Wait until traffic has drained. The node then gets SIGTERM, and shuts down within 10 s.
        exec:
          command: [sleep, {{ .Values.drainSeconds | toString | quote }}]
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        drop: [ALL]
    resources:
      {{- toYaml $pod.resources | nindent 6 }}
    volumeMounts:
      - name: data
        mountPath: /data
      - name: tmp
        mountPath: /tmp
      - name: secret
        mountPath: /run/secrets/config-guardian
        readOnly: true
      {{- if eq .Values.database.mode "sidecar" }}
      # An empty directory on PostgreSQL's volume, so that the node can measure the free space but not read the data.
      - name: postgres
        mountPath: /run/database-volume
        subPath: free-space
        readOnly: true
      {{- else if eq .Values.database.mode "external" }}
      - name: database
        mountPath: /run/secrets/database
        readOnly: true
      {{- end }}
      {{- if .Values.secret.providerClass }}
      - name: secrets-store
        mountPath: /run/secrets/store
        readOnly: true
      {{- end }}
      {{- if .Values.tls.existingSecret }}
      - name: tls
        mountPath: /run/secrets/tls
        readOnly: true
      {{- end }}
      {{- if .Values.raftTls.existingSecret }}
      - name: raft-tls
        mountPath: /run/secrets/raft-tls
        readOnly: true
      {{- end }}
      {{- with .Values.extraVolumeMounts }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
volumes:
  {{- include "config-guardian.volumes" . | nindent 2 }}
  {{- with .Values.extraVolumes }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end -}}
{{- end -}}

{{- /* Security and scheduling fields that the nodes and the updater share. */ -}}
{{- define "config-guardian.podPolicy" -}}
securityContext:
  {{- if hasKey .Values "podSecurityContext" }}
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
  {{- else }}
  {{- /* helm upgrade --reuse-values ignores the defaults of values that the installed chart did not have. */}}
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
  {{- end }}
{{- range $field := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" }}
{{- with get $.Values $field }}
{{ dict $field . | toYaml }}
{{- end }}
{{- end }}
{{- end -}}

{{- /* Changes whenever the voters' pods do. Takes a dict with root and count. */ -}}
{{- define "config-guardian.podsChecksum" -}}
{{- $pod := dict "root" .root "component" "member" "resources" .root.Values.resources -}}
{{- list .count (include "config-guardian.podMetadata" $pod) (include "config-guardian.pod" $pod) | toJson | sha256sum -}}
{{- end -}}

{{- /* Takes a list of the root and a probe's name. The defaults are repeated here for helm upgrade --reuse-values. */ -}}
{{- define "config-guardian.probeTimeout" -}}
{{- $default := get (dict "startup" 5 "liveness" 5 "readiness" 3) (last .) -}}
{{- dig (last .) "timeoutSeconds" $default ((first .).Values.probes | default dict) | int -}}
{{- end -}}
