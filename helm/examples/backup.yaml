# Takes a nightly backup and keeps the latest 14. Use different storage than for the nodes' volumes, and set `image` to
# your nodes' image. The Secret config-guardian-backup holds an API token that can only take backups.
# See docs/operate/backup.md.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: config-guardian-backups
  namespace: config
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 20Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: config-guardian-backup
  namespace: config
spec:
  schedule: '15 3 * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            fsGroup: 1000
            seccompProfile:
              type: RuntimeDefault
          containers:
            - name: backup
              image: config-guardian:0.10.0 # x-release-please-version
              command: [sh, -ec]
              args:
                - |
                  umask 077
                  cd "$BACKUPS"
                  # The chart's nodes read their keys from a Secret, of which you keep a copy.
                  node /app/dist/apps/server/src/backup-command.js --url "$URL" --out "$(date -u +%Y-%m-%dT%H%M%S).gz" --no-keys-out
                  ls | grep '^2.*[.]gz$' | head -n -14 | xargs -r rm
              env:
                - name: BACKUPS
                  value: /backups
                - name: URL
                  value: http://config-guardian:8080
                - name: BACKUP_TOKEN_FILE
                  value: /run/secrets/config-guardian/token
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              resources:
                requests: { cpu: 100m, memory: 128Mi }
                limits: { memory: 512Mi }
              volumeMounts:
                - name: backups
                  mountPath: /backups
                - name: secret
                  mountPath: /run/secrets/config-guardian
                  readOnly: true
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: config-guardian-backups
            - name: secret
              secret:
                secretName: config-guardian-backup
                defaultMode: 0440
