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
  annotations:
    example.com/internal: "true"
spec:
  type: LoadBalancer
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
              value: "d6c37529f72394bbb3849324a4997880a0a597df6dcb6c2003922eb1b102d579"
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
    checksum/pods: "d6c37529f72394bbb3849324a4997880a0a597df6dcb6c2003922eb1b102d579"
spec:
  replicas: 5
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
