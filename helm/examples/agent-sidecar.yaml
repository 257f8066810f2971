# The agent beside a service: Kubernetes starts it first, and the service when the files are there. docs/clients/agent.md
# explains it. Replace both images, and `shop` by the name of your service. Its API key is in the Secret shop-api-key.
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
      # For `--signal`: the agent sees the processes of the service, and may signal those of its own user.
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
          image: config-guardian:0.4.0 # x-release-please-version
          # With this, an init container runs on beside the service.
          restartPolicy: Always
          command: [cg, agent]
          args:
            - --url=http://config-guardian.config:8080
            - --api-key-file=/run/secrets/config-guardian/api-key
            - --app=shop
            - --safe-env
            - --write-dir=/configs
            - --signal=HUP:shop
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
            - name: api-key
              mountPath: /run/secrets/config-guardian
              readOnly: true
      containers:
        - name: shop
          image: shop:1
          env:
            - name: CHECKOUT
              value: /configs/checkout.json
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            # The folder, not a file in it: Kubernetes would keep the first version of a mounted file.
            - name: configs
              mountPath: /configs
              readOnly: true
      volumes:
        - name: configs
          emptyDir:
            medium: Memory
            sizeLimit: 16Mi
        - name: api-key
          secret:
            secretName: shop-api-key
            defaultMode: 0440
