# The agent as an init container: it writes the config files and exits. Use this for a CronJob, Job or Deployment that
# reads its configs once. Replace both images, and `report` with your service's name. See docs/guides/kubernetes.md.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  # The cache outlives each pod, so that a job can start while no node is reachable. It holds secrets in plain text.
  name: report-config-cache
spec:
  # Use ReadWriteMany if several pods can run at the same time.
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: report
spec:
  schedule: '0 6 * * *'
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            fsGroup: 1000
            seccompProfile:
              type: RuntimeDefault
          initContainers:
            - name: configs
              image: config-guardian:0.10.0 # x-release-please-version
              command: [cg, agent, --once]
              args:
                # Without a quorum the first Service has no endpoints. The second still reaches the running nodes.
                - --url=http://config-guardian.config:8080,http://config-guardian-peers.config:8080
                - --api-key-file=/run/secrets/config-guardian/api-key
                - --app=report
                - --cache-dir=/cache
                - --write=report=/configs/report.yaml
              resources:
                requests:
                  cpu: 10m
                  memory: 64Mi
                limits:
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - name: configs
                  mountPath: /configs
                - name: cache
                  mountPath: /cache
                - name: api-key
                  mountPath: /run/secrets/config-guardian
                  readOnly: true
          containers:
            - name: report
              image: report:1
              args: [--config, /configs/report.yaml]
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
                limits:
                  memory: 256Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - name: configs
                  mountPath: /configs
                  readOnly: true
          volumes:
            - name: configs
              emptyDir:
                medium: Memory
                sizeLimit: 16Mi
            - name: cache
              persistentVolumeClaim:
                claimName: report-config-cache
            - name: api-key
              secret:
                secretName: report-api-key
                defaultMode: 0440
