{{- /* Cross-field checks that values.schema.json cannot express. */ -}}
{{- define "config-guardian.checks" -}}
{{- if lt (int .Values.terminationGracePeriodSeconds) (int (add .Values.drainSeconds 12)) -}}
{{- fail (printf "terminationGracePeriodSeconds is %d, but must be at least drainSeconds (%d) plus 12 to allow a graceful shutdown" (int .Values.terminationGracePeriodSeconds) (int .Values.drainSeconds)) -}}
{{- end -}}
{{- if eq (toString .Values.enabled) "false" -}}
{{- fail "enabled is false, which works only in a parent chart whose dependency has the condition config-guardian.enabled" -}}
{{- end -}}
{{- $installed := dict -}}
{{- if not (include "config-guardian.isShared" .) -}}
{{- $installed = lookup "apps/v1" "StatefulSet" .Release.Namespace (include "config-guardian.fullname" .) -}}
{{- end -}}
{{- /* A cluster forms only with all initial nodes. Later, it needs a majority of them unless some were removed. */ -}}
{{- $count := int .Values.members.count -}}
{{- $initial := int .Values.members.initial -}}
{{- $minCount := ternary $initial (add1 (div $initial 2)) .Release.IsInstall -}}
{{- $isScaledDown := or .Values.members.scaledDown (and $installed (le (int $installed.spec.replicas) $count)) -}}
{{- if and (lt $count (int $minCount)) (not $isScaledDown) (ne .Values.database.mode "shared") -}}
{{- fail (printf "members.count is %d, but members.initial is %d. For a new cluster, lower members.initial. For an existing one, remove the other nodes first and set members.scaledDown=true" $count $initial) -}}
{{- end -}}
{{- /* An installed release may already have such values, so an upgrade only warns, in NOTES.txt. */ -}}
{{- range $name := list "secretsKeys" "prometheusToken" "outboundProxy" -}}
{{- if and $.Release.IsInstall (get $.Values.secret $name) (not (get $.Values $name)) -}}
{{- fail (printf "secret.%s is set, but would be ignored without %s=true" $name $name) -}}
{{- end -}}
{{- end -}}
{{- if and .Values.redis.mirror (not .Values.redis.existingSecret) -}}
{{- fail "redis.mirror requires redis.existingSecret, a Secret with a redis-url key" -}}
{{- end -}}
{{- if .Values.ingress.enabled -}}
{{- $variables := keys .Values.config -}}
{{- range .Values.extraEnv -}}
{{- $variables = append $variables .name -}}
{{- end -}}
{{- if not (has "TRUST_PROXY" $variables) -}}
{{- fail "ingress.enabled requires config.TRUST_PROXY, or all clients share the controller's address and its limits. Set it to the controller's network, or to the number of proxies in front of the nodes: --set config.TRUST_PROXY=1" -}}
{{- end -}}
{{- if not (or .Values.ingress.tlsSecret .Values.ingress.externalTls) -}}
{{- fail "ingress.enabled requires ingress.tlsSecret, or passwords, tokens and secrets travel unencrypted. If the controller or a load balancer already has the certificate, set ingress.externalTls=true" -}}
{{- end -}}
{{- end -}}
{{- if gt (int .Values.replicas.min) (int .Values.replicas.max) -}}
{{- fail (printf "replicas.min is %d, but must not exceed replicas.max (%d)" (int .Values.replicas.min) (int .Values.replicas.max)) -}}
{{- end -}}
{{- if and .Values.replicas.enabled (eq .Values.database.mode "shared") -}}
{{- fail "replicas.enabled cannot be used with database.mode shared; raise members.count instead" -}}
{{- end -}}
{{- if and .Values.members.renamed (eq .Values.database.mode "shared") -}}
{{- fail "members.renamed cannot be used with database.mode shared, which has no volumes" -}}
{{- end -}}
{{- if and .Values.raftTls.existingSecret (eq .Values.database.mode "shared") -}}
{{- fail "raftTls.existingSecret cannot be used with database.mode shared, which has no peer connections" -}}
{{- end -}}
{{- range $pod, $nodeId := .Values.members.renamed -}}
{{- if not (hasPrefix (printf "%s-" (include "config-guardian.fullname" $)) $pod) -}}
{{- fail (printf "members.renamed has the key %s, but keys must be pod names such as %s-1" $pod (include "config-guardian.fullname" $)) -}}
{{- end -}}
{{- end -}}
{{- if and $installed (not (include "config-guardian.hasUpdater" .)) -}}
{{- include "config-guardian.readinessCheck" (dict "root" . "installed" $installed) -}}
{{- end -}}
{{- end -}}

{{- /* Kubernetes' rolling update can stop a node while another is down. Takes a dict with root and the installed StatefulSet. */ -}}
{{- define "config-guardian.readinessCheck" -}}
{{- $set := .installed -}}
{{- $count := int $set.spec.replicas -}}
{{- $ready := int $set.status.readyReplicas -}}
{{- /* Scaling alone replaces no pod. Lowering the partition starts any update that the updater was holding back. */ -}}
{{- $checksum := include "config-guardian.podsChecksum" (dict "root" .root "count" $count) -}}
{{- $replacesPods := or (ne $checksum (dig "annotations" "checksum/pods" "" $set.metadata)) ($set.spec.updateStrategy.rollingUpdate).partition -}}
{{- /* There is no quorum to protect without a ready pod, or in maintenance mode, whose container has no probes. */ -}}
{{- $hasQuorum := and (gt $ready 0) (not .root.Values.maintenance) (first $set.spec.template.spec.containers).readinessProbe -}}
{{- /* A revision number applies to one upgrade, even though --reuse-values keeps it. */ -}}
{{- $revision := toString .root.Release.Revision -}}
{{- $isSkipped := has (toString .root.Values.skipReadinessCheck) (list "true" $revision) -}}
{{- if and (lt $ready $count) $replacesPods $hasQuorum (not $isSkipped) -}}
{{- fail (printf "only %d of %d pods of %s are ready, so replacing another could lose the quorum. Nothing was changed. Retry when all are ready or, if this upgrade is the fix, add --set skipReadinessCheck=%s" $ready $count $set.metadata.name $revision) -}}
{{- end -}}
{{- end -}}
