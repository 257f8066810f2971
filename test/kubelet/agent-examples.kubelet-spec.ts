import { like } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { describeApiKeySecret, readExample } from './example';
import { Guardian } from './guardian';
import { Namespace } from './namespace';
import { settings } from './settings';
import { ShopDeployment, type ShopExample } from './shop-deployment';

/** The server gives up on a missing holder after 30 s, and a wrong turn would show within its drain of 10 s. */
const observationSeconds = 45;
/** One start and one readiness probe. The kubelet's back-off after three crashes would take 40 s. */
const maxRecoveryMs = 20_000;

let chartNamespace: Namespace | undefined;
let guardian: Guardian;

beforeAll(async () => {
  if (settings.existingUrl) {
    guardian = await Guardian.connect(settings.existingUrl, settings.existingPassword ?? '');
    return;
  }
  const namespace = await Namespace.create();
  chartNamespace = namespace;
  guardian = await namespace.explainFailureOf(() => Guardian.install(namespace));
});
afterAll(async () => {
  guardian?.close();
  await chartNamespace?.delete();
});

type ShopTest = (shop: ShopDeployment) => Promise<void>;

/**
 * Starts a Deployment for the tests of a `describe`, because that takes minutes in an emulator. Returns a function that
 * runs one test, in which the kubelet must not restart any container.
 */
function useDeployment(example: ShopExample, replicas: number): (test: ShopTest) => Promise<void> {
  let namespace: Namespace;
  let shop: ShopDeployment;
  beforeAll(async () => {
    namespace = await Namespace.create();
    shop = await namespace.explainFailureOf(() => ShopDeployment.start(guardian, namespace, example, replicas));
  });
  afterAll(() => namespace?.delete());

  return (test) =>
    namespace.explainFailureOf(async () => {
      shop.pods.reset();
      shop.load.reset();
      await test(shop);
      expect(shop.pods.restarted).toEqual([]);
    });
}

describe('agent-restart.yaml with three pods', () => {
  const withShop = useDeployment('agent-restart', 3);

  it('fails no request during a harmless change', () =>
    withShop(async (shop) => {
      await shop.change({ GREETING: 'harmless' });
      expect(await shop.cgWait()).toMatchObject({ code: 0 });
      await shop.waitUntilAllServe('harmless', 3);
      await shop.load.expectNoFailure(300);
      expect(shop.pods.maxUnreadyCount).toBe(1);
    }));

  it('loses one pod and no request to a broken start and two more edits, and recovers within one start of the undo', () =>
    withShop(async (shop) => {
      const brokenChange = await shop.change({ MODE: 'broken' });
      expect(await shop.cgWait()).toMatchObject({ code: 1 });
      const failedPod = await eventually('a pod is unready', () => shop.pods.unready[0]);
      for (const greeting of ['edit-1', 'edit-2']) {
        await shop.change({ GREETING: greeting });
        const [result] = await Promise.all([shop.cgWait(), shop.load.continueFor(observationSeconds)]);
        expect(result).toMatchObject({ code: 1, err: like(new RegExp(`cg undo ${brokenChange}`)) });
        expect(shop.pods.everUnready).toEqual([failedPod]);
      }
      await shop.load.expectNoFailure(900);

      await shop.cg('undo', String(brokenChange));
      const undoneAt = performance.now();
      await eventually('the failed pod is ready', () => !shop.pods.unready.includes(failedPod));
      const recoveryMs = Math.round(performance.now() - undoneAt);
      process.stderr.write(`The failed pod was ready ${recoveryMs} ms after the undo.\n`);
      expect(recoveryMs).toBeLessThan(maxRecoveryMs);

      // The undo keeps the two edits, so the other pods now restart for them.
      expect(await shop.cgWait()).toMatchObject({ code: 0 });
      await shop.waitUntilAllServe('edit-2', 3);
      expect(await shop.countStarts(failedPod, 'edit-2')).toBe(1);
      await shop.load.expectNoFailure(1_000);
      // A restart without a drain can be so short that no request hits it.
      expect(shop.pods.everUnready).toHaveLength(3);
    }));

  it('fails no request during kubectl rollout restart', () =>
    withShop(async (shop) => {
      const oldPods = shop.pods.names;
      await shop.replacePods();
      await eventually('the old pods are gone', () => !shop.pods.names.some((name) => oldPods.includes(name)));
      await shop.load.continueFor(5);
      await shop.load.expectNoFailure(100);
    }));

  // This comes last, because the app then waits six minutes for the removed pod.
  it('fails no request, and does not stop the restarts, when a scale-in removes the holder of a turn', () =>
    withShop(async (shop) => {
      // The slow start keeps the holder unready, so that Kubernetes picks it. By the second turn the values are proven.
      await shop.change({ GREETING: 'scale-in', READY_AFTER: '15s' });
      const holder = await eventually('a second pod is in its turn', () => shop.pods.everUnready[1]);
      // During its drain, the holder would simply give its turn back.
      await eventually('the holder has restarted', async () => (await shop.countStarts(holder, 'scale-in')) > 0);
      await shop.scale(2);
      await eventually('a pod is gone', () => shop.pods.names.length === 2);
      expect(shop.pods.names).not.toContain(holder);

      await shop.load.continueFor(observationSeconds);
      await shop.load.expectNoFailure(600);
      expect(await shop.fetchRestarts()).toMatchObject([
        { state: 'restarting', waitingCount: 1, blockers: [{ instance: holder, reason: 'left' }] },
      ]);
    }));
});

describe('agent-restart.yaml with a slow service', () => {
  const withShop = useDeployment('agent-restart', 2);

  it('sends no request to a service that is live but needs 20 s to be ready, in a turn or in a new pod', () =>
    withShop(async (shop) => {
      await shop.change({ GREETING: 'warm', READY_AFTER: '20s' });
      await shop.waitUntilAllServe('warm', 2);
      expect(shop.pods.maxUnreadyCount).toBe(1);
      await shop.scale(3);
      await shop.waitUntilAllServe('warm', 3);
      await shop.load.expectNoFailure(600);
    }));

  it('does not kill a service that needs 90 s to start, in a turn or in a new pod', () =>
    withShop(async (shop) => {
      const oldPods = shop.pods.names;
      await shop.change({ GREETING: 'slow', LISTEN_AFTER: '90s', READY_AFTER: '0s' });
      const holder = await eventually('a pod is in its turn', () => shop.pods.unready[0]);
      await shop.scale(oldPods.length + 1);
      const newPod = await eventually('a pod is added', () => shop.pods.names.find((name) => !oldPods.includes(name)));
      for (const pod of [holder, newPod]) {
        await eventually(`${pod} serves`, () => shop.listPodsThatServed('slow').has(pod));
        expect(await shop.countStarts(pod, 'slow')).toBe(1);
      }
      await shop.load.expectNoFailure(600);
    }));
});

describe('agent-sidecar.yaml', () => {
  const withShop = useDeployment('agent-sidecar', 2);

  it('fails no request during a reload, or during kubectl rollout restart', () =>
    withShop(async (shop) => {
      await shop.change({ GREETING: 'reloaded' });
      await shop.waitUntilAllServe('reloaded', 2);
      expect(shop.pods.maxUnreadyCount).toBe(1);
      await shop.replacePods();
      await shop.waitUntilAllServe('reloaded', 2);
      await shop.load.expectNoFailure(200);
    }));
});

describe('agent-init.yaml', () => {
  let namespace: Namespace;
  beforeAll(async () => {
    namespace = await Namespace.create();
  });
  afterAll(() => namespace?.delete());

  it('writes the config before the job starts', () =>
    namespace.explainFailureOf(async () => {
      const apiKey = await guardian.createProject(namespace.name, 'report', { title: 'Sales' });
      await namespace.create(describeApiKeySecret('report', apiKey), ...readExample('agent-init', guardian.agentUrls));
      await namespace.kubectl('create', 'job', 'now', '--from=cronjob/report');
      await namespace.waitFor('job/now', 'condition=Complete');
      expect(await namespace.kubectl('logs', 'job/now', '--container=report')).toContain('title: Sales');
    }));
});
