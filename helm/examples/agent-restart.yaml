# A Deployment that had `envFrom`, and now gets its variables from the config `env`, with the same image. The agent
# restarts the service in turns after a change. Replace both images, `shop` and its port. The API key is in the Secret
# shop-api-key. See docs/guides/kubernetes.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 8
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
      annotations:
        # Otherwise the Cluster Autoscaler keeps every machine that has this volume.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: cg
    spec:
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
            - --restart
            # The service's liveness and readiness endpoints. A turn ends when the service is ready.
            - --health=http://127.0.0.1:3000/health
            - --ready=http://127.0.0.1:3000/ready
            - --ready-listen=0.0.0.0:8017
            - --cache-dir=/cache
            - --fallback=/run/secrets/config-guardian-fallback/configs.json
            - --
          # The image's ENTRYPOINT, followed by its CMD.
          args: [/usr/local/bin/shop]
          ports:
            - name: http
              containerPort: 3000
            - name: probes
              containerPort: 8017
          startupProbe:
            httpGet: { path: /live, port: probes }
            periodSeconds: 2
            failureThreshold: 60
          # It must notice a failure well within --unready-for, which is 10 s by default.
          readinessProbe:
            httpGet: { path: /ready, port: probes }
            periodSeconds: 2
            failureThreshold: 2
          # /live follows --health, but passes while the service starts or restarts, and after a failed start.
          livenessProbe:
            httpGet: { path: /live, port: probes }
            periodSeconds: 10
            failureThreshold: 3
          # The pod gets requests for a moment after its deletion. This delays SIGTERM, and needs Kubernetes 1.30.
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
          # Your service's needs, plus 100 MiB of memory for the agent.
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
            - name: cache
              mountPath: /cache
            - name: api-key
              mountPath: /run/secrets/config-guardian
              readOnly: true
            - name: fallback
              mountPath: /run/secrets/config-guardian-fallback
              readOnly: true
      volumes:
        - name: cg
          emptyDir: {}
        # Survives container restarts. It holds secrets in plain text.
        - name: cache
          emptyDir:
            medium: Memory
            sizeLimit: 32Mi
        - name: api-key
          secret:
            secretName: shop-api-key
            defaultMode: 0440
        # Lets a new pod start while no node is reachable. fallback-secret.yaml keeps it current.
        - name: fallback
          secret:
            secretName: shop-fallback
            defaultMode: 0440
            optional: true
