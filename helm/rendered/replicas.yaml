---
# Source: config-guardian/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
  policyTypes: [Ingress]
  ingress:
    # Peer traffic between nodes.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: config-guardian
              app.kubernetes.io/instance: config-guardian
      ports:
        - port: raft
          protocol: TCP
        - port: http
          protocol: TCP
    - ports:
        - port: http
          protocol: TCP
---
# Source: config-guardian/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
spec:
  # Evict one pod at a time, regardless of the cluster size, so that each can catch up first.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: member
---
# Source: config-guardian/templates/replicas.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: config-guardian-replica
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
    app.kubernetes.io/component: replica
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: replica
---
# Source: config-guardian/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
automountServiceAccountToken: false
---
# Source: config-guardian/templates/updater.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: updater
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: config-guardian-updater
    app.kubernetes.io/version: 0.5.0
    helm.sh/chart: config-guardian-0.5.0
  name: config-guardian-updater
  namespace: config
---
# Source: config-guardian/templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
data:
  LOG_LEVEL: "info"
---
# Source: config-guardian/templates/updater.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: updater
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: config-guardian-updater
    app.kubernetes.io/version: 0.5.0
    helm.sh/chart: config-guardian-0.5.0
  name: config-guardian-updater
  namespace: config
data:
  updater.mjs: |
    // Replaces the outdated pods of the voters' StatefulSet, one at a time and only while all other pods are ready.
    // Kubernetes' own rolling update ignores pods with lower ordinals, so it stops a second node when one is already down.
    import { readFileSync, rmSync, writeFileSync } from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    
    const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port, NAMESPACE, STATEFULSET, CHECKSUM } = process.env;
    const server = `https://${host.includes(':') ? `[${host}]` : host}:${port}`;
    const setPath = `/apis/apps/v1/namespaces/${NAMESPACE}/statefulsets/${STATEFULSET}`;
    const podPath = (name) => `/api/v1/namespaces/${NAMESPACE}/pods/${name}`;
    /** The readiness probe tests for this file, which makes `helm --wait` wait for the update. */
    const readyFile = '/tmp/up-to-date';
    const upToDate = 'all pods are up to date and ready';
    
    /** Calls the Kubernetes API. Returns undefined if the object does not exist. */
    async function request(method, path, body) {
      // The kubelet rotates the token.
      const token = readFileSync('/var/run/secrets/kubernetes.io/serviceaccount/token', 'utf8').trim();
      const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
      const response = await fetch(server + path, {
        method,
        headers: { authorization: `Bearer ${token}`, 'content-type': type },
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(10_000),
      });
      const result = await response.json();
      if (response.status === 404) return undefined;
      if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}: ${result.message}`);
      return result;
    }
    
    async function readPod(name, updateRevision) {
      const pod = await request('GET', podPath(name));
      if (pod === undefined || pod.metadata.deletionTimestamp) return { name, isReady: false, isOutdated: false };
      const { uid, resourceVersion, labels } = pod.metadata;
      const { conditions = [], containerStatuses = [] } = pod.status;
      const isNode = (container) => container.name === 'node';
      // In maintenance mode, the container has no probes and only sleeps.
      const isInMaintenance = !pod.spec.containers.find(isNode).readinessProbe;
      const isReady = conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
      const isRunning = containerStatuses.find(isNode)?.state.running !== undefined;
      return {
        name,
        isReady,
        isStopped: isInMaintenance || (!isReady && !isRunning),
        isOutdated: labels['controller-revision-hash'] !== updateRevision,
        // Fails the deletion if the pod has changed since this read.
        deleteOptions: { preconditions: { uid, resourceVersion } },
      };
    }
    
    /** Replaces at most one pod, and returns a line for the log. */
    async function reconcile() {
      const set = await request('GET', setPath);
      // Helm applies this Deployment before the StatefulSet.
      if (set?.metadata.annotations?.['checksum/pods'] !== CHECKSUM) return 'waiting for the StatefulSet to be applied';
      if (set.status.observedGeneration !== set.metadata.generation) return 'waiting for the StatefulSet controller';
      const { currentRevision, updateRevision } = set.status;
      if (currentRevision !== updateRevision) {
        // The controller creates pods below the partition from the current revision. Lowering the partition instead would
        // let it stop pods, and would conflict with Helm over that field.
        await request('PATCH', `${setPath}/status`, { status: { currentRevision: updateRevision } });
        return `updating to ${updateRevision}`;
      }
      const names = Array.from({ length: set.spec.replicas }, (_, ordinal) => `${STATEFULSET}-${ordinal}`);
      const pods = await Promise.all(names.map((name) => readPod(name, updateRevision)));
      const outdated = pods.filter(({ isOutdated }) => isOutdated);
      const unready = pods.filter(({ isReady }) => !isReady);
    
      // A node that is not running has no vote to lose, and the update may be what repairs it.
      const stopped = outdated.find(({ isStopped }) => isStopped);
      if (stopped) {
        await request('DELETE', podPath(stopped.name), stopped.deleteOptions);
        return `replacing ${stopped.name}, whose node is not running`;
      }
      const next = outdated.findLast((pod) => unready.every((other) => other === pod));
      if (next) {
        // An eviction counts against the disruption budget, so it cannot coincide with the drain of another pod.
        const { name, deleteOptions } = next;
        const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name }, deleteOptions };
        await request('POST', `${podPath(name)}/eviction`, eviction);
        return `replacing ${name}`;
      }
      return unready.length === 0 ? upToDate : `waiting for ${unready.map(({ name }) => name).join(', ')} to be ready`;
    }
    
    // Process 1 of a container has no default signal handlers.
    process.on('SIGTERM', () => process.exit(0));
    for (let previous; ; await sleep(2000)) {
      const state = await reconcile().catch((error) => `retrying: ${error.cause?.message ?? error.message}`);
      if (state === upToDate) writeFileSync(readyFile, '');
      else rmSync(readyFile, { force: true });
      if (state !== previous) process.stdout.write(`${state}\n`);
      previous = state;
    }
---
# Source: config-guardian/templates/updater.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: updater
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: config-guardian-updater
    app.kubernetes.io/version: 0.5.0
    helm.sh/chart: config-guardian-0.5.0
  name: config-guardian-updater
  namespace: config
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [config-guardian]
    verbs: [get]
  - apiGroups: [apps]
    resources: [statefulsets/status]
    resourceNames: [config-guardian]
    verbs: [patch]
  - apiGroups: ['']
    resources: [pods]
    resourceNames: ["config-guardian-0","config-guardian-1","config-guardian-2","config-guardian-3","config-guardian-4","config-guardian-5","config-guardian-6","config-guardian-7","config-guardian-8"]
    verbs: [get, delete]
  - apiGroups: ['']
    resources: [pods/eviction]
    resourceNames: ["config-guardian-0","config-guardian-1","config-guardian-2","config-guardian-3","config-guardian-4","config-guardian-5","config-guardian-6","config-guardian-7","config-guardian-8"]
    verbs: [create]
---
# Source: config-guardian/templates/updater.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: updater
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: config-guardian-updater
    app.kubernetes.io/version: 0.5.0
    helm.sh/chart: config-guardian-0.5.0
  name: config-guardian-updater
  namespace: config
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: config-guardian-updater
subjects:
  - kind: ServiceAccount
    name: config-guardian-updater
    namespace: config
---
# Source: config-guardian/templates/replicas.yaml
apiVersion: v1
kind: Service
metadata:
  name: config-guardian-read
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
    app.kubernetes.io/component: read
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/component: replica
  ports:
    - name: http
      port: 8080
      targetPort: http
      appProtocol: http
---
# Source: config-guardian/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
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
# Source: config-guardian/templates/services.yaml
apiVersion: v1
kind: Service
metadata:
  name: config-guardian-peers
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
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
# Source: config-guardian/templates/updater.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: updater
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: config-guardian-updater
    app.kubernetes.io/version: 0.5.0
    helm.sh/chart: config-guardian-0.5.0
  name: config-guardian-updater
  namespace: config
spec:
  replicas: 1
  strategy:
    type: Recreate
  # The pod becomes ready only once the update has finished.
  progressDeadlineSeconds: 3600
  selector:
    matchLabels:
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/name: config-guardian-updater
  template:
    metadata:
      labels:
        app.kubernetes.io/component: updater
        app.kubernetes.io/instance: config-guardian
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: config-guardian-updater
        app.kubernetes.io/version: 0.5.0
        helm.sh/chart: config-guardian-0.5.0
      annotations:
        checksum/script: 966e1f35461d2d0f28eda6c534ff3513e2e639856d831152bdf85ad6c41bc330
    spec:
      serviceAccountName: config-guardian-updater
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: updater
          image: config-guardian:0.5.0
          imagePullPolicy: IfNotPresent
          command: [node, /run/updater/updater.mjs]
          env:
            - name: NAMESPACE
              value: "config"
            - name: STATEFULSET
              value: "config-guardian"
            - name: CHECKSUM
              value: "5ac4d3e83bf46ebe784aab2cd04911b047831d7a235b366eb2cfa59229510bb8"
            - name: NODE_EXTRA_CA_CERTS
              value: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
          readinessProbe:
            exec:
              command: [test, -e, /tmp/up-to-date]
            periodSeconds: 5
            failureThreshold: 1
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 10m
              memory: 64Mi
          volumeMounts:
            - name: script
              mountPath: /run/updater
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: script
          configMap:
            name: config-guardian-updater
        - name: tmp
          emptyDir: {}
---
# Source: config-guardian/templates/replicas.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: config-guardian-replica
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
    app.kubernetes.io/component: replica
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: config-guardian-replica
  minReplicas: 3
  maxReplicas: 8
  metrics:
    # Measure only the node container, because reads do not use PostgreSQL.
    - type: ContainerResource
      containerResource:
        name: cpu
        container: node
        target:
          type: Utilization
          averageUtilization: 60
  behavior:
    scaleUp:
      # Allow time for a new replica to copy the state.
      stabilizationWindowSeconds: 60
      policies:
        - type: Pods
          value: 2
          periodSeconds: 60
    scaleDown:
      # Scale down slowly, because each removal makes watchers reconnect.
      stabilizationWindowSeconds: 600
      policies:
        - type: Pods
          value: 1
          periodSeconds: 120
---
# Source: config-guardian/templates/replicas.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: config-guardian-replica
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
    app.kubernetes.io/component: replica
spec:
  # The HorizontalPodAutoscaler sets the replica count.
  serviceName: config-guardian-peers
  podManagementPolicy: Parallel
  # A node ID is tied to its disk, so a scaled-down replica must keep its volumes.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: replica
  template:
    metadata:
      labels:
        app.kubernetes.io/component: replica
        app.kubernetes.io/instance: config-guardian
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: config-guardian
        app.kubernetes.io/version: 0.5.0
        helm.sh/chart: config-guardian-0.5.0
      annotations:
        checksum/config: f3bf8d6461d0e3caeb4f3b95d3421143601603fa53d7ec9f4634d2a6722b32f2
    spec:
      serviceAccountName: config-guardian
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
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
                    app.kubernetes.io/component: replica
      initContainers:
        # A native sidecar: starts before the node and stops after it.
        - name: postgres
          image: postgres:18-alpine
          restartPolicy: Always
          args: [postgres, -c, listen_addresses=127.0.0.1]
          env:
            - name: POSTGRES_USER
              value: config_guardian
            - name: POSTGRES_DB
              value: config_guardian
            - name: POSTGRES_INITDB_ARGS
              value: --encoding=UTF8 --locale=C
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
          startupProbe:
            exec:
              command: [pg_isready, --host=127.0.0.1, --username=config_guardian]
            periodSeconds: 2
            failureThreshold: 150
          securityContext:
            runAsUser: 70
            runAsGroup: 70
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - name: postgres
              mountPath: /var/lib/postgresql/data
            - name: postgres-tmp
              mountPath: /tmp
            - name: postgres-run
              mountPath: /var/run/postgresql
      containers:
        - name: node
          image: config-guardian:0.5.0
          imagePullPolicy: IfNotPresent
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
            - name: CLUSTER_JOIN
              value: config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-1.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-2.config-guardian-peers.config.svc.cluster.local:7400
            - name: CLUSTER_ROLE
              value: learner
            - name: CLUSTER_SECRET_FILE
              value: /run/secrets/config-guardian/cluster-secret
            - name: ADMIN_PASSWORD_FILE
              value: /run/secrets/config-guardian/admin-password
            - name: SECRETS_KEYS_FILE
              value: /run/secrets/config-guardian/secrets-keys
            # The driver reads the password from this variable, so it needs no URL escaping.
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
            - name: DATABASE_URL
              value: postgres://config_guardian@127.0.0.1:5432/config_guardian
            - name: DATABASE_VOLUME_PATH
              value: /run/database-volume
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
              memory: 2Gi
            requests:
              cpu: "1"
              memory: 1Gi
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: secret
              mountPath: /run/secrets/config-guardian
              readOnly: true
            # An empty directory on PostgreSQL's volume, so that the node can measure the free space but not read the data.
            - name: postgres
              mountPath: /run/database-volume
              subPath: free-space
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: postgres-tmp
          emptyDir: {}
        - name: postgres-run
          emptyDir: {}
        - name: secret
          secret:
            secretName: config-guardian-secrets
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
            storage: 10Gi
    - metadata:
        name: postgres
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
# Source: config-guardian/templates/statefulset.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
    app.kubernetes.io/component: member
  annotations:
    checksum/pods: "5ac4d3e83bf46ebe784aab2cd04911b047831d7a235b366eb2cfa59229510bb8"
spec:
  replicas: 3
  serviceName: config-guardian-peers
  # The cluster forms only once all initial nodes are running.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      # Above every ordinal, so that only the updater stops pods. Kubernetes would stop one even while another is down.
      partition: 9
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: member
  template:
    metadata:
      labels:
        app.kubernetes.io/component: member
        app.kubernetes.io/instance: config-guardian
        app.kubernetes.io/managed-by: Helm
        app.kubernetes.io/name: config-guardian
        app.kubernetes.io/version: 0.5.0
        helm.sh/chart: config-guardian-0.5.0
      annotations:
        checksum/config: f3bf8d6461d0e3caeb4f3b95d3421143601603fa53d7ec9f4634d2a6722b32f2
    spec:
      serviceAccountName: config-guardian
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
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
      initContainers:
        # A native sidecar: starts before the node and stops after it.
        - name: postgres
          image: postgres:18-alpine
          restartPolicy: Always
          args: [postgres, -c, listen_addresses=127.0.0.1]
          env:
            - name: POSTGRES_USER
              value: config_guardian
            - name: POSTGRES_DB
              value: config_guardian
            - name: POSTGRES_INITDB_ARGS
              value: --encoding=UTF8 --locale=C
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
          startupProbe:
            exec:
              command: [pg_isready, --host=127.0.0.1, --username=config_guardian]
            periodSeconds: 2
            failureThreshold: 150
          securityContext:
            runAsUser: 70
            runAsGroup: 70
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 256Mi
          volumeMounts:
            - name: postgres
              mountPath: /var/lib/postgresql/data
            - name: postgres-tmp
              mountPath: /tmp
            - name: postgres-run
              mountPath: /var/run/postgresql
      containers:
        - name: node
          image: config-guardian:0.5.0
          imagePullPolicy: IfNotPresent
          # The initial nodes form the cluster. Added and renamed nodes join it.
          command: [sh, -c]
          args:
            - |
              for pair in $RENAMED_MEMBERS; do
                if [ "${pair%%=*}" = "$NODE_ID" ]; then renamed=${pair#*=}; fi
              done
              if [ -z "$renamed" ] && [ "${NODE_ID##*-}" -lt 3 ]; then
                export CLUSTER_PEERS=config-guardian-0=config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-1=config-guardian-1.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-2=config-guardian-2.config-guardian-peers.config.svc.cluster.local:7400
              else
                export NODE_ID="${renamed:-$NODE_ID}" CLUSTER_JOIN=config-guardian-0.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-1.config-guardian-peers.config.svc.cluster.local:7400,config-guardian-2.config-guardian-peers.config.svc.cluster.local:7400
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
            # The driver reads the password from this variable, so it needs no URL escaping.
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  name: config-guardian-secrets
                  key: postgres-password
            - name: DATABASE_URL
              value: postgres://config_guardian@127.0.0.1:5432/config_guardian
            - name: DATABASE_VOLUME_PATH
              value: /run/database-volume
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
            # An empty directory on PostgreSQL's volume, so that the node can measure the free space but not read the data.
            - name: postgres
              mountPath: /run/database-volume
              subPath: free-space
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: postgres-tmp
          emptyDir: {}
        - name: postgres-run
          emptyDir: {}
        - name: secret
          secret:
            secretName: config-guardian-secrets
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
            storage: 10Gi
    - metadata:
        name: postgres
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
# Source: config-guardian/templates/prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: config-guardian-records
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
spec:
  # A cluster is identified by its namespace and service labels. The chart wraps these rules in a PrometheusRule, and
  # docker-compose.yml mounts them directly. npm test -- test/alert-rules tests them with promtool.
  groups:
    - name: config-guardian.records
      rules:
        # The number of voters according to the leader, or else to any node, or else the number of targets. This counts a
        # voter whose target has disappeared, but not a removed one.
        - record: service:config_guardian_voters:max
          expr: |-
            max by (namespace, service) (
              config_guardian_raft_voters{job="config-guardian"}
                and on (namespace, service, instance)
              config_guardian_raft_is_leader{job="config-guardian"} == 1
            )
              or
            max by (namespace, service) (config_guardian_raft_voters{job="config-guardian"} > 0)
              or
            count by (namespace, service) (up{job="config-guardian",component!="replica"})
        # Voters that are up. Excludes read replicas and removed nodes.
        - record: service:config_guardian_voters_up:sum
          expr: |-
            sum by (namespace, service) (
              up{job="config-guardian",component!="replica"}
                unless on (namespace, service, instance)
              config_guardian_raft_has_vote{job="config-guardian"} == 0
            )
        # 1 if the replicas share a PostgreSQL, in which case they need no quorum.
        - record: service:config_guardian_log_is_shared:max
          expr: max by (namespace, service) (config_guardian_log_is_shared{job="config-guardian"})
        - record: service:config_guardian_raft_commit_index:max
          expr: max by (namespace, service) (config_guardian_raft_commit_index{job="config-guardian"})
        # Client requests, excluding probes, scrapes and long-lived streams.
        - record: service:config_guardian_http_requests:rate5m
          expr: |-
            sum by (namespace, service) (
              rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",route!~"/health|/ready|/metrics|/v1/watch.*"}[5m])
            )
        # Evaluates to 0 rather than no data if no request has failed yet.
        - record: service:config_guardian_http_errors:rate5m
          expr: |-
            sum by (namespace, service) (
              rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",route!~"/health|/ready|/metrics|/v1/watch.*",status=~"5.."}[5m])
            )
            or 0 * service:config_guardian_http_requests:rate5m
        # The fraction of reads slower than 100 ms.
        - record: service:config_guardian_read_slow:ratio_rate5m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[5m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[5m])) > 0)
            )
        - record: service:config_guardian_read_slow:ratio_rate30m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[30m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[30m])) > 0)
            )
        - record: service:config_guardian_read_slow:ratio_rate1h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[1h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[1h])) > 0)
            )
        - record: service:config_guardian_read_slow:ratio_rate6h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[6h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[6h])) > 0)
            )
        # The fraction of writes slower than 500 ms. Excludes inherently slow operations: password hashing, backups,
        # membership changes, and schema updates, which revalidate configs.
        - record: service:config_guardian_write_slow:ratio_rate5m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[5m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[5m])) > 0)
            )
        - record: service:config_guardian_write_slow:ratio_rate30m
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[30m]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[30m])) > 0)
            )
        - record: service:config_guardian_write_slow:ratio_rate1h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[1h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[1h])) > 0)
            )
        - record: service:config_guardian_write_slow:ratio_rate6h
          expr: |-
            1 - (
              sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[6h]))
              / (sum by (namespace, service) (rate(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[6h])) > 0)
            )
        # Absolute counts, because a ratio over a few requests is meaningless.
        - record: service:config_guardian_read_slow:increase1h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[1h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[1h]))
        - record: service:config_guardian_read_slow:increase6h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*"}[6h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method="GET",route=~"(/v1/read|/spring/)[^?]*",le="0.1"}[6h]))
        - record: service:config_guardian_write_slow:increase1h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[1h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[1h]))
        - record: service:config_guardian_write_slow:increase6h
          expr: |-
            sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*"}[6h]))
              - sum by (namespace, service) (increase(config_guardian_http_request_duration_seconds_bucket{job="config-guardian",method=~"POST|PUT|PATCH|DELETE",route=~"/v1/.+",route!~"/v1/auth/.+|/v1/cluster/.+|/v1/schemas/.+|/v1/users.*",le="0.5"}[6h]))
---
# Source: config-guardian/templates/prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: config-guardian-alerts
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
spec:
  # A cluster is identified by its namespace and service labels. Each alert has a section in docs/runbook.md.
  # Critical alerts should page; warnings can wait for working hours.
  groups:
    - name: config-guardian.alerts
      rules:
        - alert: ConfigGuardianAbsent
          expr: absent(up{job="config-guardian"})
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'Prometheus has no Config Guardian targets.'
            description: 'The job config-guardian has no targets, so no other alert can fire.'
            runbook_url: docs/runbook.md#configguardianabsent
        - alert: ConfigGuardianNoLeader
          expr: max by (namespace, service) (config_guardian_raft_is_leader{job="config-guardian"}) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.namespace }}/{{ $labels.service }} has no leader.'
            description: 'Writes and linearizable reads fail with 503 no-leader. A normal election takes only about ELECTION_MS.'
            runbook_url: docs/runbook.md#configguardiannoleader
        - alert: ConfigGuardianMajorityLost
          # A node that knows a leader proves that there is a quorum, even if Prometheus misses some targets. With a
          # shared database one replica is enough; once all are down, log_is_shared disappears and the alert fires.
          expr: |-
            service:config_guardian_voters_up:sum * 2 <= service:config_guardian_voters:max
              unless on (namespace, service)
            max by (namespace, service) (config_guardian_raft_knows_leader{job="config-guardian"}) == 1
              unless on (namespace, service)
            service:config_guardian_log_is_shared:max == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.namespace }}/{{ $labels.service }} has lost its quorum.'
            description: 'Writes fail until a majority of voters is back. No acknowledged write is lost while a majority of disks survives.'
            runbook_url: docs/runbook.md#configguardianmajoritylost
        - alert: ConfigGuardianMemberDown
          # Exclude replicas on a shared database, which are replaced during every rollout.
          expr: |-
            service:config_guardian_voters_up:sum < service:config_guardian_voters:max
              unless on (namespace, service)
            service:config_guardian_log_is_shared:max == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'A voter in {{ $labels.namespace }}/{{ $labels.service }} is down ({{ $value }} up).'
            description: 'The cluster accepts writes only while a majority of its voters is up.'
            runbook_url: docs/runbook.md#configguardianmemberdown
        - alert: ConfigGuardianReplicaDown
          # A scaled-down replica is no longer a target, so it does not fire this alert.
          expr: |-
            up{job="config-guardian",component="replica"} == 0
              or
            up{job="config-guardian"} == 0 and on (namespace, service) service:config_guardian_log_is_shared:max == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: 'Replica {{ $labels.instance }} is down.'
            description: 'No data is at risk. The other nodes take over its traffic.'
            runbook_url: docs/runbook.md#configguardianreplicadown
        - alert: ConfigGuardianMemberNotReady
          expr: |-
            (
              sum by (namespace, service, instance) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",route="/ready",status="503"}[2m])) > 0
            )
            unless (
              sum by (namespace, service, instance) (increase(config_guardian_http_request_duration_seconds_count{job="config-guardian",route="/ready",status="200"}[2m])) > 0
            )
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} is running but not ready.'
            description: 'Every /ready probe returns 503. The node is cut off from the quorum, catching up, without its database, or has diverged.'
            runbook_url: docs/runbook.md#configguardianmembernotready
        - alert: ConfigGuardianMemberLags
          expr: |-
            config_guardian_raft_applied_index{job="config-guardian"}
              < on (namespace, service) group_left ()
            service:config_guardian_raft_commit_index:max offset 2m
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} is more than two minutes behind in applying the log.'
            description: 'Its applied index is {{ $value }}. Local reads are stale, linearizable reads wait, and it cannot stand in for a failed node.'
            runbook_url: docs/runbook.md#configguardianmemberlags
        - alert: ConfigGuardianStateDiffers
          expr: config_guardian_state_members_apart{job="config-guardian"} > 0
          labels:
            severity: critical
          annotations:
            summary: 'The state of {{ $labels.instance }} differs from {{ $value }} other nodes at the same log index.'
            description: 'Nodes in the minority have stopped serving. If no majority agrees, all nodes have stopped.'
            runbook_url: docs/runbook.md#configguardianstatediffers
        - alert: ConfigGuardianCannotDecrypt
          expr: config_guardian_undecryptable_values{job="config-guardian"} > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.instance }} cannot decrypt {{ $value }} stored values.'
            description: 'A key in SECRETS_KEYS is missing or wrong. Reads of configs that use the affected secrets fail on this node.'
            runbook_url: docs/runbook.md#configguardiancannotdecrypt
        - alert: ConfigGuardianKeyMismatch
          expr: config_guardian_encryption_key_mismatch{job="config-guardian"} == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: 'SECRETS_KEYS differs between {{ $labels.instance }} and another node.'
            description: 'A key is missing or wrong on some nodes, so it cannot be used for a rotation or for the first secret.'
            runbook_url: docs/runbook.md#configguardiankeymismatch
        - alert: ConfigGuardianDatabaseDown
          expr: |-
            config_guardian_persister_connected{job="config-guardian"} == 0
              and on (namespace, service, instance)
            config_guardian_raft_commit_index{job="config-guardian"} > 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: '{{ $labels.instance }} cannot connect to its PostgreSQL.'
            description: 'With a shared PostgreSQL, the node serves only local reads. With Raft, history requests fail, and writes continue until the in-memory queue is full.'
            runbook_url: docs/runbook.md#configguardiandatabasedown
        - alert: ConfigGuardianDatabaseConfirmsNothing
          # Each replica commits a read round several times a second. Leader and connection metrics stay healthy while
          # commits wait for a standby, so they cannot detect this.
          expr: |-
            sum by (namespace, service) (increase(config_guardian_read_round_duration_seconds_count{job="config-guardian"}[2m])) == 0
              and on (namespace, service)
            service:config_guardian_log_is_shared:max == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'The shared PostgreSQL of {{ $labels.namespace }}/{{ $labels.service }} is not completing commits.'
            description: 'Only reads with consistency=local work. PostgreSQL is down, or is waiting for a synchronous standby.'
            runbook_url: docs/runbook.md#configguardiandatabaseconfirmsnothing
        - alert: ConfigGuardianDatabaseLags
          expr: |-
            config_guardian_raft_flushed_index{job="config-guardian"}
              < (config_guardian_raft_applied_index{job="config-guardian"} offset 2m)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The PostgreSQL of {{ $labels.instance }} is more than two minutes behind.'
            description: 'It has flushed up to index {{ $value }}. History reads wait, and the in-memory queue is growing.'
            runbook_url: docs/runbook.md#configguardiandatabaselags
        - alert: ConfigGuardianSyncSlow
          expr: histogram_quantile(0.99, sum by (namespace, service, instance, le) (rate(config_guardian_log_sync_duration_seconds_bucket{job="config-guardian"}[5m]))) > 0.25
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: 'p99 fsync latency on {{ $labels.instance }} is {{ $value | humanizeDuration }}.'
            description: 'Every write waits for fsync on a majority of nodes. If the latency rises further, heartbeats are delayed too.'
            runbook_url: docs/runbook.md#configguardiansyncslow
        - alert: ConfigGuardianDiskFills
          expr: config_guardian_data_directory_free_bytes{job="config-guardian"} / config_guardian_data_directory_size_bytes{job="config-guardian"} < 0.1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'The data disk of {{ $labels.instance }} has only {{ $value | humanizePercentage }} free.'
            description: 'The node exits when it can no longer write its log.'
            runbook_url: docs/runbook.md#configguardiandiskfills
        - alert: ConfigGuardianDatabaseDiskFills
          # Warns earlier than the alert for DATA_DIR, because all nodes store the same history and fill up together.
          expr: config_guardian_database_volume_free_bytes{job="config-guardian"} / config_guardian_database_volume_size_bytes{job="config-guardian"} < 0.2
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The database volume of {{ $labels.instance }} has only {{ $value | humanizePercentage }} free.'
            description: 'Writes, logins and backups fail once it is full.'
            runbook_url: docs/runbook.md#configguardiandatabasediskfills
        - alert: ConfigGuardianDatabaseDiskFull
          expr: config_guardian_database_disk_full{job="config-guardian"} == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'The database of {{ $labels.instance }} cannot write, because its disk is full.'
            description: 'Enlarge the volume. Reads of current values continue.'
            runbook_url: docs/runbook.md#configguardiandatabasediskfull
        - alert: ConfigGuardianLeaderUnknown
          expr: config_guardian_raft_knows_leader{job="config-guardian"} == 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} has no leader.'
            description: 'It rejects writes and linearizable reads. If no other node is affected, it is cut off from the quorum.'
            runbook_url: docs/runbook.md#configguardianleaderunknown
        - alert: ConfigGuardianPeerLags
          # Voters only: a scaled-down learner always lags, and MemberLags covers running learners.
          expr: config_guardian_raft_peer_lag_entries{job="config-guardian",role="voter"} > 10000
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.member }} is {{ $value }} entries behind the leader {{ $labels.instance }}.'
            description: 'It is down, unreachable or too slow, and cannot stand in for a failed node. It will need a snapshot once the log is trimmed.'
            runbook_url: docs/runbook.md#configguardianpeerlags
        - alert: ConfigGuardianWritesStall
          expr: |-
            min_over_time(config_guardian_raft_pending_proposals{job="config-guardian"}[2m]) > 0
              and
            changes(config_guardian_raft_commit_index{job="config-guardian"}[2m]) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: 'Writes on {{ $labels.instance }} are not being committed.'
            description: 'At least {{ $value }} proposals have been pending for two minutes. A disk is stalled, or peers are not acknowledging.'
            runbook_url: docs/runbook.md#configguardianwritesstall
        - alert: ConfigGuardianElectionsRepeat
          # Leadership transfers are not counted, because every graceful restart causes one.
          expr: sum by (namespace, service) (increase(config_guardian_raft_takeovers_total{job="config-guardian"}[15m])) > 3
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.namespace }}/{{ $labels.service }} has lost its leader {{ $value | humanize }} times in 15 minutes.'
            description: 'Each election briefly pauses writes. Common causes are slow disks, CPU saturation and packet loss.'
            runbook_url: docs/runbook.md#configguardianelectionsrepeat
        - alert: ConfigGuardianErrors
          expr: |-
            service:config_guardian_http_errors:rate5m
              / (service:config_guardian_http_requests:rate5m > 0.1) > 0.02
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: '{{ $value | humanizePercentage }} of requests to {{ $labels.namespace }}/{{ $labels.service }} are failing.'
            description: 'This counts all 5xx responses, including 503, except for probes and streams.'
            runbook_url: docs/runbook.md#configguardianerrors
        - alert: ConfigGuardianReadLatencyBurnsFast
          expr: |-
            (
              service:config_guardian_read_slow:ratio_rate5m > 0.0144
              and
              service:config_guardian_read_slow:ratio_rate1h > 0.0144
                and
              service:config_guardian_read_slow:increase1h > 10
            )
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: '{{ $value | humanizePercentage }} of reads on {{ $labels.namespace }}/{{ $labels.service }} take longer than 100 ms.'
            description: 'The SLO is 99.9%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
            runbook_url: docs/runbook.md#configguardianreadlatencyburnsfast
        - alert: ConfigGuardianReadLatencyBurnsSlow
          expr: |-
            (
              service:config_guardian_read_slow:ratio_rate30m > 0.006
              and
              service:config_guardian_read_slow:ratio_rate6h > 0.006
                and
              service:config_guardian_read_slow:increase6h > 10
            )
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanizePercentage }} of reads on {{ $labels.namespace }}/{{ $labels.service }} take longer than 100 ms.'
            description: 'The SLO is 99.9%. At the burn rate over 30m and 6h, the monthly error budget lasts five days.'
            runbook_url: docs/runbook.md#configguardianreadlatencyburnsslow
        - alert: ConfigGuardianWriteLatencyBurnsFast
          expr: |-
            service:config_guardian_write_slow:ratio_rate5m > 0.144
              and
            service:config_guardian_write_slow:ratio_rate1h > 0.144
              and
            service:config_guardian_write_slow:increase1h > 10
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: '{{ $value | humanizePercentage }} of writes on {{ $labels.namespace }}/{{ $labels.service }} take longer than 500 ms.'
            description: 'The SLO is 99%. At the burn rate over 5m and 1h, the monthly error budget lasts two days.'
            runbook_url: docs/runbook.md#configguardianwritelatencyburnsfast
        - alert: ConfigGuardianWriteLatencyBurnsSlow
          expr: |-
            service:config_guardian_write_slow:ratio_rate30m > 0.06
              and
            service:config_guardian_write_slow:ratio_rate6h > 0.06
              and
            service:config_guardian_write_slow:increase6h > 10
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value | humanizePercentage }} of writes on {{ $labels.namespace }}/{{ $labels.service }} take longer than 500 ms.'
            description: 'The SLO is 99%. At the burn rate over 30m and 6h, the monthly error budget lasts five days.'
            runbook_url: docs/runbook.md#configguardianwritelatencyburnsslow
        - alert: ConfigGuardianEventLoopLags
          expr: nodejs_eventloop_lag_p99_seconds{job="config-guardian"} > 0.25
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'p99 event loop lag on {{ $labels.instance }} is {{ $value | humanizeDuration }}.'
            description: 'Requests and heartbeats are delayed. A lag near ELECTION_MS triggers elections.'
            runbook_url: docs/runbook.md#configguardianeventlooplags
        - alert: ConfigGuardianFilesRunOut
          expr: process_open_fds{job="config-guardian"} / process_max_fds{job="config-guardian"} > 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} is using {{ $value | humanizePercentage }} of its file descriptors.'
            description: 'At the limit, it cannot accept connections from clients or peers.'
            runbook_url: docs/runbook.md#configguardianfilesrunout
        - alert: ConfigGuardianPeersRefused
          expr: sum by (namespace, service, instance, reason) (increase(config_guardian_peer_refused_connections_total{job="config-guardian"}[15m])) > 5
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} keeps rejecting peer connections: {{ $labels.reason }}.'
            description: '{{ $value | humanize }} connections were rejected in 15 minutes. Look for a wrong cluster secret, an expired certificate, a removed node or an unknown client.'
            runbook_url: docs/runbook.md#configguardianpeersrefused
        - alert: ConfigGuardianCertificateExpires
          expr: |-
            config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() < 14 * 86400
              and config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() >= 3 * 86400
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: 'The {{ $labels.use }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}.'
            description: 'Replace the certificate files. The node reloads them without a restart.'
            runbook_url: docs/runbook.md#configguardiancertificateexpires
        - alert: ConfigGuardianCertificateExpiresSoon
          expr: config_guardian_certificate_expiry_seconds{job="config-guardian"} - time() < 3 * 86400
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: 'The {{ $labels.use }} certificate of {{ $labels.instance }} expires within three days.'
            description: 'Once it has expired, new connections from clients or peers fail.'
            runbook_url: docs/runbook.md#configguardiancertificateexpiressoon
        - alert: ConfigGuardianCertificateRefused
          expr: config_guardian_certificate_refused{job="config-guardian"} == 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.instance }} rejected its new {{ $labels.use }} certificate.'
            description: 'It keeps using the old certificate until that expires. Its logs give the reason.'
            runbook_url: docs/runbook.md#configguardiancertificaterefused
        - alert: ConfigGuardianLogTimeAhead
          # The log stays ahead for a while after a clock is corrected, so do not fire once the clocks agree.
          expr: |-
            config_guardian_log_time_ahead_seconds{job="config-guardian"} > 5
              unless on (namespace, service, instance)
            config_guardian_clock_behind_seconds{job="config-guardian"} < 2
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: 'Log timestamps are {{ $value | humanizeDuration }} ahead of the clock on {{ $labels.instance }}.'
            description: 'A node has the wrong time. Sessions and API key grace periods expire early while the leader has a fast clock.'
            runbook_url: docs/runbook.md#configguardianlogtimeahead
        - alert: ConfigGuardianMirrorLags
          expr: config_guardian_mirror_lag_seconds{job="config-guardian"} > 30
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: 'The Redis mirror is {{ $value | humanizeDuration }} behind.'
            description: 'The leader {{ $labels.instance }} cannot update the mirror, so its readers get stale values. The API is not affected.'
            runbook_url: docs/runbook.md#configguardianmirrorlags
        - alert: ConfigGuardianExpiriesFail
          expr: max by (namespace, service) (config_guardian_expiries_failing{job="config-guardian"}) > 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} temporary changes could not expire.'
            description: 'Services still read values that should have expired. The leader retries every 10 seconds.'
            runbook_url: docs/runbook.md#configguardianexpiriesfail
        - alert: ConfigGuardianRolloutWaiting
          # Use the minimum, because a node that is cut off does not learn that the rollout has moved on.
          expr: min by (namespace, service) (config_guardian_rollout_wait_seconds{job="config-guardian"}) > 600
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: 'A rollout has waited {{ $value | humanizeDuration }} past its start time or the end of its stage.'
            description: 'Part of the fleet may be using a change that has not proved healthy. The rollout halts after waiting for an hour.'
            runbook_url: docs/runbook.md#configguardianrolloutwaiting
        - alert: ConfigGuardianWebhooksFail
          expr: config_guardian_webhooks_failing{job="config-guardian"} > 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: '{{ $value }} webhooks have been failing for an hour.'
            description: 'The leader {{ $labels.instance }} keeps retrying, and disables a webhook after five days of failures. Nothing else is affected.'
            runbook_url: docs/runbook.md#configguardianwebhooksfail
        - alert: ConfigGuardianOutsideAway
          # Include the half-open state, because a probe call that hangs lasts as long as the open state before it. A
          # circuit closes only on a successful call, so ignore circuits without recent calls.
          expr: |-
            config_guardian_circuit_state{job="config-guardian"} > 0
              and on (namespace, service, instance, to, use)
            sum by (namespace, service, instance, to, use) (increase(config_guardian_outside_calls_total{job="config-guardian",outcome!="ok"}[15m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: '{{ $labels.to }} ({{ $labels.use }}) is unavailable to {{ $labels.instance }}.'
            description: 'The circuit breaker is open, so the node retries only occasionally. If Redis is affected, rate limits apply per node.'
            runbook_url: docs/runbook.md#configguardianoutsideaway
  
---
# Source: config-guardian/templates/servicemonitor.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: config-guardian
  namespace: config
  labels:
    app.kubernetes.io/name: config-guardian
    app.kubernetes.io/instance: config-guardian
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: config-guardian-0.5.0
spec:
  # The rules expect the job name config-guardian.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/name: config-guardian
      app.kubernetes.io/instance: config-guardian
      app.kubernetes.io/component: peers
  endpoints:
    - port: http
      path: /metrics
      interval: 15s
      relabelings:
        # The alerts use this label to tell voters from read replicas.
        - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_component]
          targetLabel: component
