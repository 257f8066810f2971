{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "config-guardian.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "config-guardian.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "config-guardian.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- if not (include "config-guardian.isShared" .) }}
    # Peer traffic between nodes.
    - from:
        - podSelector:
            matchLabels:
              {{- include "config-guardian.selector" . | nindent 14 }}
      ports:
        - port: raft
          protocol: TCP
        - port: http
          protocol: TCP
    {{- end }}
    - ports:
        - port: http
          protocol: TCP
      {{- if .Values.networkPolicy.clients }}
      from:
        {{- toYaml .Values.networkPolicy.clients | nindent 8 }}
        # The pod of helm test.
        - podSelector:
            matchLabels:
              {{- include "config-guardian.testSelector" . | nindent 14 }}
        {{- with .Values.networkPolicy.monitoringNamespace }}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ . }}
        {{- end }}
      {{- end }}
{{- end }}
