{{- define "config-guardian.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" -}}
{{- else if contains "config-guardian" .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-config-guardian" .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "config-guardian.selector" -}}
app.kubernetes.io/name: config-guardian
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- /* Selector labels. Takes a dict with root and component (member or replica). */ -}}
{{- define "config-guardian.selectorOf" -}}
{{ include "config-guardian.selector" .root }}
app.kubernetes.io/component: {{ .component }}
{{- end -}}

{{- /* Versions may contain a plus sign and have any length, but label values may not. */ -}}
{{- define "config-guardian.labelValue" -}}
{{- . | replace "+" "_" | trunc 63 | trimAll "-_." | quote -}}
{{- end -}}

{{- /* Omits the chart's version, which Flux can change with every commit. A changed label replaces all pods. */ -}}
{{- define "config-guardian.podLabels" -}}
{{ include "config-guardian.selector" . }}
app.kubernetes.io/version: {{ include "config-guardian.labelValue" .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end -}}

{{- define "config-guardian.labels" -}}
{{ include "config-guardian.podLabels" . }}
helm.sh/chart: {{ include "config-guardian.labelValue" (printf "%s-%s" .Chart.Name .Chart.Version) }}
{{- end -}}

{{- define "config-guardian.podMetadata" -}}
labels:
  {{- /* The chart's labels win, because selectors depend on them. */}}
  {{- $labels := include "config-guardian.podLabels" .root | fromYaml }}
  {{- merge (dict "app.kubernetes.io/component" .component) $labels (.root.Values.podLabels | default dict) | toYaml | nindent 2 }}
annotations:
  checksum/config: {{ toYaml .root.Values.config | sha256sum }}
  {{- with .root.Values.podAnnotations }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end -}}

{{- define "config-guardian.apiScheme" -}}
{{- if .Values.tls.existingSecret }}https{{ else }}http{{ end -}}
{{- end -}}

{{- define "config-guardian.serviceAccount" -}}
{{- (.Values.serviceAccount).name | default (include "config-guardian.fullname" .) -}}
{{- end -}}

{{- define "config-guardian.secret" -}}
{{- .Values.secret.existingSecret | default (include "config-guardian.fullname" .) -}}
{{- end -}}

{{- /* Non-empty if all nodes share a database, and so have no volumes or peer connections. */ -}}
{{- define "config-guardian.isShared" -}}
{{- if eq .Values.database.mode "shared" }}yes{{ end -}}
{{- end -}}

{{- /* Non-empty if updater.enabled is true, or if it is unset and the release already has the updater. */ -}}
{{- define "config-guardian.hasUpdater" -}}
{{- $enabled := (.Values.updater).enabled -}}
{{- $name := printf "%s-updater" (include "config-guardian.fullname" .) -}}
{{- /* The ConfigMap comes first, because an account that never installed the updater may be unable to read Deployments. */ -}}
{{- if and (not (kindIs "bool" $enabled)) (lookup "v1" "ConfigMap" .Release.Namespace $name) -}}
{{- $enabled = lookup "apps/v1" "Deployment" .Release.Namespace $name -}}
{{- end -}}
{{- if and $enabled (not (include "config-guardian.isShared" .)) }}yes{{ end -}}
{{- end -}}

{{- define "config-guardian.hasJwtSecrets" -}}
{{- if or .Values.jwtSecrets (eq .Values.database.mode "shared") }}yes{{ end -}}
{{- end -}}

{{- /* The DNS domain of the StatefulSet's pods. */ -}}
{{- define "config-guardian.peerDomain" -}}
{{- printf "%s-peers.%s.svc.%s" (include "config-guardian.fullname" .) .Release.Namespace .Values.clusterDomain -}}
{{- end -}}

{{- /* The URL of a client Service. Takes a list of the root and the suffix of the Service's name. */ -}}
{{- define "config-guardian.serviceUrl" -}}
{{- $root := first . -}}
{{- printf "%s://%s%s.%s.svc:%d" (include "config-guardian.apiScheme" $root) (include "config-guardian.fullname" $root) (last .) $root.Release.Namespace (int $root.Values.service.port) -}}
{{- end -}}

{{- /* A different name label keeps the test's pod out of the nodes' Services. */ -}}
{{- define "config-guardian.testSelector" -}}
app.kubernetes.io/name: config-guardian-test
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "config-guardian.firstPeers" -}}
{{- $name := include "config-guardian.fullname" . -}}
{{- $domain := include "config-guardian.peerDomain" . -}}
{{- range $i := until (int .Values.members.initial) -}}
{{- if $i }},{{ end -}}
{{- printf "%s-%d=%s-%d.%s:7400" $name $i $name $i $domain -}}
{{- end -}}
{{- end -}}

{{- define "config-guardian.joinPeers" -}}
{{- $name := include "config-guardian.fullname" . -}}
{{- $domain := include "config-guardian.peerDomain" . -}}
{{- range $i := until (int .Values.members.initial) -}}
{{- if $i }},{{ end -}}
{{- printf "%s-%d.%s:7400" $name $i $domain -}}
{{- end -}}
{{- end -}}

{{- define "config-guardian.image" -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" .Values.image.repository .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) -}}
{{- end -}}
{{- end -}}
