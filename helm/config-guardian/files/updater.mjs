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
