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
    spec:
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
            # The service's liveness endpoint. A turn ends when it passes.
            - --health=http://127.0.0.1:3000/health
            - --ready-listen=0.0.0.0:8017
            - --cache-dir=/cache
            - --fallback=/run/secrets/config-guardian-fallback/configs.json
            - --
          # The image's ENTRYPOINT, followed by its CMD.
          args: [/usr/local/bin/shop]
          ports:
            - name: http
              containerPort: 3000
            - name: ready
              containerPort: 8017
          startupProbe:
            httpGet: { path: /ready, port: ready }
            periodSeconds: 2
            failureThreshold: 60
          # It must notice a failure well within --unready-for, which is 10 s by default.
          readinessProbe:
            httpGet: { path: /ready, port: ready }
            periodSeconds: 2
            failureThreshold: 2
          # It fails during each restart, so it must outlast --stop-timeout plus --health-timeout, 90 s by default.
          livenessProbe:
            httpGet: { path: /health, port: http }
            periodSeconds: 10
            failureThreshold: 12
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
