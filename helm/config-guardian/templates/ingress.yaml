{{- if .Values.ingress.enabled }}
{{- /*
An Ingress cannot exclude a path, and nodes also serve /Metrics and /metrics/, so / stands for a list of all other
paths. Some controllers accept a dot only in a path of the type ImplementationSpecific.
*/}}
{{- $paths := list }}
{{- range .Values.ingress.paths }}
{{- if eq . "/" }}
{{- $paths = concat $paths (list "/" "/v1" "/spring" "/console" "/docs" "/openapi.json" "/openapi.yaml" "/problems" "/downloads" "/health" "/ready") }}
{{- else }}
{{- $paths = append $paths . }}
{{- end }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - secretName: {{ . }}
      hosts:
        - {{ $.Values.ingress.host | quote }}
  {{- end }}
  rules:
    - host: {{ required "ingress.host is required" .Values.ingress.host | quote }}
      http:
        paths:
          {{- range uniq $paths }}
          - path: {{ . }}
            pathType: {{ if eq . "/" }}Exact{{ else if contains "." . }}ImplementationSpecific{{ else }}Prefix{{ end }}
            backend:
              service:
                name: {{ include "config-guardian.fullname" $ }}
                port:
                  name: http
          {{- end }}
{{- end }}
