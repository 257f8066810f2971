# The agent as a sidecar: the service starts once the config files exist. Replace both images, and `shop` with your
# service's name. The API key is in the Secret shop-api-key. See docs/guides/kubernetes.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      enableServiceLinks: false
      # Needed for `--signal`. Both containers must also run as the same user.
      shareProcessNamespace: true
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
          # Makes this init container a sidecar.
          restartPolicy: Always
          command: [cg, agent]
          args:
            # Without a quorum the first Service has no endpoints. The second still reaches the running nodes.
            - --url=http://config-guardian.config:8080,http://config-guardian-peers.config:8080
            - --api-key-file=/run/secrets/config-guardian/api-key
            - --app=shop
            - --cache-dir=/cache
            - --write-dir=/configs
            - --signal=HUP:shop
            # The service's liveness endpoint. A staged rollout halts if it fails.
            - --health=http://127.0.0.1:3000/health
            # The service's readiness endpoint. A turn ends when it passes.
            - --ready=http://127.0.0.1:3000/ready
            - --ready-listen=0.0.0.0:8017
            # The service's Prometheus page. A staged rollout also halts if requests fail or slow down.
            - --metrics=http://127.0.0.1:3000/metrics
          # The service starts when this passes. /live would pass before the files exist.
          startupProbe:
            exec:
              command: [test, -e, /configs/checkout.json]
            periodSeconds: 1
            failureThreshold: 120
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
        - name: shop
          image: shop:1
          env:
            - name: CHECKOUT
              value: /configs/checkout.json
          # The agent's port, so that the pod leaves its Service before a reload.
          readinessProbe:
            httpGet: { path: /ready, port: 8017 }
            periodSeconds: 2
            failureThreshold: 2
          # The pod gets requests for a moment after its deletion. This delays SIGTERM, and needs Kubernetes 1.30.
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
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
            # Mount the directory, because Kubernetes does not update individually mounted files.
            - name: configs
              mountPath: /configs
              readOnly: true
      volumes:
        - name: configs
          emptyDir:
            medium: Memory
            sizeLimit: 16Mi
        # Survives container restarts. Add --fallback if new pods must start while no node is reachable.
        - name: cache
          emptyDir:
            medium: Memory
            sizeLimit: 32Mi
        - name: api-key
          secret:
            secretName: shop-api-key
            defaultMode: 0440
