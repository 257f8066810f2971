---
# templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
data:
  LOG_LEVEL: "debug"
---
# templates/secret.yaml
apiVersion: v1
kind: Secret
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
type: Opaque
stringData:
  cluster-secret: "only-for-development"
  admin-password: "only-for-development"
  secrets-keys: "dev:only-for-development-never-in-production"
---
# templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
automountServiceAccountToken: false
---
# templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: clients
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/component: member
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
---
apiVersion: v1
kind: Service
metadata:
  name: config-guardian-peers
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: peers
spec:
  clusterIP: None
  # Nodes must find each other before they are ready, and Prometheus must scrape unready nodes.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
    - name: raft
      port: 7400
      targetPort: raft
---
# templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.4.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.4.0
    app.kubernetes.io/component: member
spec:
  replicas: 1
  serviceName: config-guardian-peers
  # The cluster forms only once all initial nodes are running.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: member
  template:
    metadata:
      labels:
        app.kubernetes.io/name: config-guardian
        app.kubernetes.io/instance: config-guardian
        app.kubernetes.io/version: "0.4.0"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: config-guardian-0.4.0
        app.kubernetes.io/component: member
      annotations:
        checksum/config: d932dbbb3b3dd8beee7bbd56077ed70743fd8fc05445a8807139c05253e5e899
    spec:
      serviceAccountName: config-guardian
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: config-guardian
                    app.kubernetes.io/instance: config-guardian
                    app.kubernetes.io/component: member
      containers:
        - name: node
          image: config-guardian:0.4.0
          imagePullPolicy: IfNotPresent
          # The initial nodes form the cluster. Added and renamed nodes join it.
          command: [sh, -c]
          args:
            - |
              for pair in $RENAMED_MEMBERS; do
                if [ "${pair%%=*}" = "$NODE_ID" ]; then renamed=${pair#*=}; fi
              done
              if [ -z "$renamed" ] && [ "${NODE_ID##*-}" -lt 1 ]; then
                export CLUSTER_PEERS=config-guardian-0=config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400
              else
                export NODE_ID="${renamed:-$NODE_ID}" CLUSTER_JOIN=config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400
              fi
              exec node dist/apps/server/src/main.js
          envFrom:
            - configMapRef:
                name: config-guardian
          env:
            - name: NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: RAFT_ADVERTISE
              value: $(NODE_ID).config-guardian-peers.config.svc.cluster.local:7400
            - name: API_ADVERTISE
              value: http://$(NODE_ID).config-guardian-peers.config.svc.cluster.local:8080
            - name: CLUSTER_SECRET_FILE
              value: /run/secrets/config-guardian/cluster-secret
            - name: ADMIN_PASSWORD_FILE
              value: /run/secrets/config-guardian/admin-password
            - name: SECRETS_KEYS_FILE
              value: /run/secrets/config-guardian/secrets-keys
          ports:
            - name: http
              containerPort: 8080
            - name: raft
              containerPort: 7400
          startupProbe:
            httpGet:
              path: /health
              port: http
              scheme: HTTP
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet:
              path: /health
              port: http
              scheme: HTTP
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /ready
              port: http
              scheme: HTTP
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              # Wait until traffic has drained. The node then gets SIGTERM, and shuts down within 10 s.
              exec:
                command: [sleep, "5"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: secret
              mountPath: /run/secrets/config-guardian
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: secret
          secret:
            secretName: config-guardian
            defaultMode: 0440
            items:
              - key: cluster-secret
                path: cluster-secret
              - key: admin-password
                path: admin-password
              - key: secrets-keys
                path: secrets-keys
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
