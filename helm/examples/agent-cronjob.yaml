# A CronJob that had `envFrom`, and now gets its variables from the config `env`, with the same image. A change reaches
# the next run, and never interrupts one. Replace both images and the command. The API key is in the Secret
# shop-api-key. See docs/guides/kubernetes.md.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: shop-invoices
spec:
  schedule: '0 6 * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A retry runs the command again, so allow one only if that is safe.
      backoffLimit: 0
      template:
        spec:
          restartPolicy: Never
          # A Service named `redis` would otherwise set REDIS_PORT, which a config may set too.
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 1000
            runAsGroup: 1000
            fsGroup: 1000
            seccompProfile:
              type: RuntimeDefault
          initContainers:
            - name: cg
              image: config-guardian-agent:0.10.0 # x-release-please-version
              command: [cp, -R, /cg/., /copy]
              resources:
                requests:
                  cpu: 10m
                  memory: 32Mi
                limits:
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - name: cg
                  mountPath: /copy
          containers:
            - name: shop
              image: shop:1
              command:
                - /cg/cg
                - agent
                # Without a quorum the first Service has no endpoints. The second still reaches the running nodes.
                - --url=http://config-guardian.config:8080,http://config-guardian-peers.config:8080
                - --api-key-file=/run/secrets/config-guardian/api-key
                - --app=shop
                - --keys=env
                # The pod's `env` wins, as it did over `envFrom`.
                - --keep-env
                - --once
                # Each run is a new pod without a cache.
                - --fallback=/run/secrets/config-guardian-fallback/configs.json
                - --
              args: [/usr/local/bin/shop, send-invoices]
              # Your job's needs, plus 100 MiB of memory for the agent.
              resources:
                requests:
                  cpu: 100m
                  memory: 256Mi
                limits:
                  memory: 512Mi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                # It runs only under this path.
                - name: cg
                  mountPath: /cg
                  readOnly: true
                - name: api-key
                  mountPath: /run/secrets/config-guardian
                  readOnly: true
                - name: fallback
                  mountPath: /run/secrets/config-guardian-fallback
                  readOnly: true
          volumes:
            - name: cg
              emptyDir: {}
            - name: api-key
              secret:
                secretName: shop-api-key
                defaultMode: 0440
            # Lets the job run while no node is reachable. fallback-secret.yaml keeps it current.
            - name: fallback
              secret:
                secretName: shop-fallback
                defaultMode: 0440
                optional: true
