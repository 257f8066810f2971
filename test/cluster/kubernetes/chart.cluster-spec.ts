import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startEmbeddedPostgres } from '../../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { agentExamples, chart, root, valueSets } from '../../helm/chart';
import { ApiClient } from '../../support/http/api-client';
import { CommandLine } from '../../support/cli/command-line';
import { withoutCondaTools } from '../../support/runner/conda-tools';
import { eventually } from '../../support/common/eventually';
import { queryOnce } from '../../support/postgres/postgres-directory';
import { describeUnless } from '../../support/runner/skip-reasons';
import { previousRelease, releasedBuilds, withoutRelease } from '../builds/released-build';
import { ControlPlane } from './control-plane';
import { isReady, Kubelet } from './kubelet';
import { type Pod, withoutSandbox } from './sandbox';

const helm3 = '/opt/config-guardian-tests/helm-3/bin/helm';
const skipReason =
  withoutCondaTools('deploy', 'helm') ??
  withoutCondaTools('kubernetes', 'etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl', 'bwrap') ??
  (existsSync(helm3) ? undefined : 'Helm 3 is not installed (run .ci/install kubernetes)') ??
  withoutSandbox() ??
  withoutRelease(previousRelease);

describeUnless(skipReason, 'the chart on a real API server', () => {
  const secret = { clusterSecret: 'only-for-these-tests', adminPassword: 'only-for-tests', postgresPassword: 'test' };
  const wait = '--wait --timeout 10m';
  const withUpdater = { updater: { enabled: true } };
  let plane: ControlPlane;
  let kubelet: Kubelet;
  let helmCommand: string;
  let namespace: string;
  let namespaceCount = 0;

  beforeAll(async () => {
    plane = await ControlPlane.start();
    const tree = `${releasedBuilds[previousRelease].commit}:helm/config-guardian`;
    await plane.sh(`git archive --prefix previous/ ${tree} | tar -xC ${plane.directory}`);
  });
  afterAll(() => plane.stop());

  // Every pod of every test must pass the restricted Pod Security Standard.
  beforeEach(async () => {
    helmCommand = 'helm';
    namespace = `test-${++namespaceCount}`;
    const labels = {
      'pod-security.kubernetes.io/enforce': 'restricted',
      'pod-security.kubernetes.io/warn': 'restricted',
    };
    await plane.api('POST', '/api/v1/namespaces', { metadata: { name: namespace, labels } });
    kubelet = new Kubelet(plane, namespace);
  });
  afterEach(() => kubelet.stop());

  const previousChart = () => join(plane.directory, 'previous');
  const valuesFile = () => join(plane.directory, 'values.json');
  const helm = (args: string) => plane.sh(`${helmCommand} -n ${namespace} ${args}`, kubelet.signal);
  const kubectl = (args: string) => plane.sh(`kubectl -n ${namespace} ${args}`);
  const upgrade = (args: string, to = chart) => helm(`upgrade config-guardian ${to} --reuse-values ${args}`);
  const uids = async () => (await kubelet.voters()).map(({ metadata }) => metadata.uid);
  const survivorsOf = async (before: readonly string[]) => (await uids()).filter((uid) => before.includes(uid));
  const untilReady = (count: number) =>
    eventually(`${count} voters are ready`, async (seen) => {
      kubelet.signal.throwIfAborted();
      seen(JSON.stringify(kubelet.logs).slice(-3000));
      const path = `/apis/apps/v1/namespaces/${namespace}/statefulsets/config-guardian`;
      const { status } = (await plane.api<{ status: { readyReplicas?: number } }>('GET', path))!;
      return (await kubelet.voters()).filter(isReady).length === count && (status.readyReplicas ?? 0) === count;
    });
  const untilUpdaterLogs = (pattern: RegExp) =>
    eventually(`the updater logs ${pattern}`, (seen) => pattern.test(seen(kubelet.logs['updater'] ?? '')));
  const hasUpdater = async () => (await kubectl('get deployments -o name')).includes('config-guardian-updater');
  const hasAnnotation = (pod: Pod, name: string) => JSON.stringify(pod.metadata).includes(`"${name}"`);

  /** Installs a cluster, and returns the UIDs of its voters once they are ready. */
  async function install(from = chart, values: object = {}, args = ''): Promise<readonly string[]> {
    const file = plane.write('values.json', JSON.stringify({ secret, ...values }));
    await helm(`install config-guardian ${from} -f ${file} ${wait} ${args}`).catch((error: unknown) => {
      throw new Error(`${String(error)}\n${JSON.stringify(kubelet.logs).slice(-3000)}`);
    });
    const voters = await kubelet.voters();
    expect(voters.filter((pod) => !isReady(pod))).toEqual([]);
    kubelet.minReady = voters.length;
    return uids();
  }

  /** Runs the first shell block of a section of the chart's README. `variable` replaces an assignment in it. */
  async function runReadme(heading: string, variable?: string): Promise<void> {
    const section = readFileSync(join(chart, 'README.md'), 'utf8').split(`# ${heading}\n`)[1]!;
    const script = /```sh\n(.*?)```/s.exec(section)![1]!.replaceAll('-n config ', `-n ${namespace} `);
    await plane.sh(variable ? script.replace(/^\w+=.*/, variable) : script, kubelet.signal);
  }

  async function failPod(ordinal: number): Promise<void> {
    kubelet.conditionOf = ({ metadata }) => (metadata.name === `config-guardian-${ordinal}` ? 'unready' : 'healthy');
    await untilReady(2);
  }

  /** Expects that the update replaces all three voters, one at a time, before it returns. */
  async function expectRollingUpdate(update: () => Promise<unknown>): Promise<void> {
    const before = await uids();
    await update();
    expect([await survivorsOf(before), kubelet.minReady]).toEqual([[], 2]);
    expect((await kubelet.voters()).filter(isReady)).toHaveLength(3);
  }

  /** Runs later Helm commands as an account that has only this built-in role in the namespace. */
  async function useRole(role: 'edit' | 'admin'): Promise<void> {
    await kubectl(`create rolebinding pipeline --clusterrole ${role} --user pipeline`);
    // The controller manager aggregates the built-in roles after it starts.
    await eventually(() => kubectl('auth can-i create statefulsets --as pipeline').catch(() => false));
    helmCommand += ' --kube-as-user pipeline';
  }

  it('accepts every value set and example under the restricted Pod Security Standard', async () => {
    const apply = `kubectl -n ${namespace} create --dry-run=server --warnings-as-errors -f -`;
    // The Prometheus operator's kinds are not installed.
    const render = `helm -n ${namespace} template config-guardian ${chart} --set serviceMonitor.enabled=false,prometheusRule.enabled=false`;
    // A pod is admitted only if its service account exists, and a dry run creates none.
    const onlyTestPod = '--show-only templates/tests/ready.yaml --set serviceAccount.name=default';
    for (const set of valueSets)
      for (const part of ['--skip-tests', onlyTestPod])
        await plane.sh(`${render} -f ${chart}/ci/${set}.yaml ${part} | ${apply}`);
    for (const name of ['agent-init', 'agent-restart', 'agent-sidecar', 'backup'])
      await plane.sh(`grep -v 'namespace: config' ${root}/helm/examples/${name}.yaml | ${apply}`);
    const asRoot = `${render} -f ${chart}/ci/staging.yaml --skip-tests --set podSecurityContext.runAsUser=0 | ${apply}`;
    await expect(plane.sh(asRoot)).rejects.toThrow('would violate PodSecurity "restricted');
  });

  describe.each([
    ['Helm 4 and --reuse-values', 'helm', () => '--reuse-values'],
    ['Helm 4 and --reset-then-reuse-values', 'helm', () => '--reset-then-reuse-values --rollback-on-failure'],
    ['Helm 3 and --reuse-values', helm3, () => '--reuse-values'],
    ['Helm 3 and a values file', helm3, () => `--install --atomic -f ${valuesFile()}`],
  ])('with %s', (_, command, flags) => {
    const upgradeAndWaitFor = async (workload: string) => {
      await helm(`upgrade config-guardian ${chart} ${flags()}`);
      await kubectl(`rollout status ${workload} --timeout 4m`);
    };
    beforeEach(() => {
      helmCommand = command;
    });

    it('upgrades from the previous release with the edit role, and rolls back', async () => {
      await useRole('edit');
      await install(previousChart());
      await expectRollingUpdate(() => upgradeAndWaitFor('statefulset/config-guardian'));
      expect(await hasUpdater()).toBe(false);
      await expectRollingUpdate(() => helm(`rollback config-guardian ${wait}`));
    });

    it('upgrades from the previous release, and keeps its updater', async () => {
      await install(previousChart(), withUpdater);
      await expectRollingUpdate(() => upgradeAndWaitFor('deployment/config-guardian-updater'));
    });
  });

  it("upgrades as the namespace's admin, and adds the updater with the README's permission", async () => {
    await useRole('admin');
    await install(previousChart());
    await expectRollingUpdate(() => upgrade(wait));
    await runReadme('Permissions', 'ACCOUNT=--user=pipeline');
    await expectRollingUpdate(() => upgrade(`--set updater.enabled=true,config.LOG_LEVEL=debug ${wait}`));
    expect(await hasUpdater()).toBe(true);
  });

  it('renders every value set of the previous chart', async () => {
    await plane.sh(
      `for values in ${previousChart()}/ci/*.yaml; do helm template config-guardian ${chart} -f $values >/dev/null; done`,
    );
  });

  it('installs a chart version with build metadata, and replaces no pod for the next one', async () => {
    const packageAs = async (version: string) => {
      await helm(`package ${chart} --version ${version} --destination ${plane.directory}`);
      return join(plane.directory, `config-guardian-${version}.tgz`);
    };
    const templates = () => kubectl('get statefulsets,deployments -o jsonpath={..template}');
    const pods = await install(await packageAs('0.4.0+4fda46fd'), withUpdater);
    const before = await templates();
    // A label has at most 63 characters, and this one would be cut after the dot.
    await upgrade(wait, await packageAs(`0.4.0+${'a'.repeat(40)}.1`));
    expect([await templates(), await uids()]).toEqual([before, pods]);
  });

  describe('the readiness check', () => {
    const rejection = 'only 2 of 3 pods of config-guardian are ready';

    it('rejects an upgrade from the previous release until the pod is back', async () => {
      const before = await install(previousChart());
      await failPod(0);
      await expect(upgrade('')).rejects.toThrow(rejection);
      expect(await uids()).toEqual(before);
      kubelet.conditionOf = () => 'healthy';
      await untilReady(3);
      await expectRollingUpdate(() => upgrade(wait));
    });

    it('is skipped once with the flag that its error names, and always with true', async () => {
      await install();
      await failPod(2);
      const [flag] = /--set skipReadinessCheck=\d+/.exec(await upgrade('--set config.LOG_LEVEL=debug').catch(String))!;
      await upgrade(`--set config.LOG_LEVEL=debug ${flag}`);
      await expect(upgrade('--set config.LOG_LEVEL=warn')).rejects.toThrow(rejection);
      await upgrade('--set config.LOG_LEVEL=warn,skipReadinessCheck=true');
    });

    it('allows replacing a lost volume, and scaling down after a node was removed', async () => {
      const before = await install();
      await failPod(2);
      await upgrade('--set members.renamed.config-guardian-2=config-guardian-2b');
      await upgrade(`--set members.count=2 ${wait}`);
      expect(await uids()).toEqual(before.slice(0, 2));
    });

    it('allows entering and leaving maintenance mode, and repairing a cluster without a ready pod', async () => {
      await install();
      await failPod(2);
      await upgrade('--set maintenance=true');
      await upgrade('--set maintenance=false');
      kubelet.conditionOf = () => 'crashing';
      await untilReady(0);
      expect(await upgrade('--set podAnnotations.repaired=yes')).toContain('STATUS: deployed');
    });

    it('rejects turning the updater off while its update waits for a pod', async () => {
      await install(chart, withUpdater);
      await failPod(0);
      await upgrade('--set config.LOG_LEVEL=debug');
      await expect(upgrade('--set updater.enabled=false')).rejects.toThrow(rejection);
      kubelet.conditionOf = () => 'healthy';
      await untilUpdaterLogs(/replacing config-guardian-1\n.*up to date/s);
      await upgrade(`--set updater.enabled=false ${wait}`);
      expect([await hasUpdater(), kubelet.minReady]).toEqual([false, 2]);
    });
  });

  it('lets the updater replace a single node that runs but is not ready', async () => {
    const before = await install(chart, { ...withUpdater, members: { count: 1, initial: 1 } });
    kubelet.conditionOf = (pod) => (hasAnnotation(pod, 'repaired') ? 'healthy' : 'unready');
    await untilReady(0);
    await upgrade('--set podAnnotations.repaired=yes');
    await untilUpdaterLogs(/replacing config-guardian-0|returned 429/);
    expect(kubelet.logs['updater']).not.toContain('returned 429');
    await untilReady(1);
    expect(await survivorsOf(before)).toEqual([]);
  });

  it("waits for the last pod with the README's commands for kubectl", async () => {
    await install(chart, withUpdater);
    await expectRollingUpdate(() => runReadme('Wait without Helm'));
  });

  it('fails helm --wait while the update is unfinished, even if all pods are ready', async () => {
    const before = await install(chart, withUpdater);
    // With two budgets on a pod, Kubernetes rejects every eviction.
    await kubectl('create pdb second --selector app.kubernetes.io/component=member --max-unavailable 0');
    await expect(upgrade('--set config.LOG_LEVEL=debug --wait --timeout 20s')).rejects.toThrow(
      'config-guardian-updater',
    );
    await untilUpdaterLogs(/retrying: POST .*eviction/);
    expect([await uids(), kubelet.minReady]).toEqual([before, 3]);
  });

  it.each([
    ['an upgrade', () => install(chart, withUpdater), () => upgrade('--set config.LOG_LEVEL=debug')],
    ['an upgrade that adds it', () => install(previousChart()), () => upgrade('--set updater.enabled=true')],
    ['a restart', () => install(chart, withUpdater), () => kubectl('rollout restart statefulset/config-guardian')],
  ])(
    'lets the updater keep the quorum in %s with one pod down, and finishes when it is back',
    async (_, setUp, update) => {
      const before = await setUp();
      await failPod(0);
      await update();
      await untilUpdaterLogs(/replacing config-guardian-0\n.*waiting for config-guardian-0 to be ready/s);
      expect(await survivorsOf(before)).toEqual(before.slice(1));
      kubelet.conditionOf = () => 'healthy';
      await untilUpdaterLogs(/replacing config-guardian-1\n.*up to date/s);
      expect(await survivorsOf(before)).toEqual([]);
      expect(kubelet.minReady).toBe(2);
    },
  );

  it('keeps the quorum when it rolls back an update that failed on the second pod', async () => {
    await install(chart, withUpdater);
    kubelet.conditionOf = (pod) =>
      pod.metadata.name === 'config-guardian-1' && hasAnnotation(pod, 'broken') ? 'crashing' : 'healthy';
    await upgrade('--set podAnnotations.broken=yes');
    await untilUpdaterLogs(/replacing config-guardian-1\n.*waiting for config-guardian-1/s);
    await helm(`rollback config-guardian ${wait}`);
    expect((await kubelet.voters()).filter((pod) => isReady(pod) && !hasAnnotation(pod, 'broken'))).toHaveLength(3);
    expect(kubelet.minReady).toBe(2);
  });

  it('starts again after all pods were deleted, and repairs a cluster whose pods all crash', async () => {
    const before = await install(chart, withUpdater);
    await kubectl('delete pod -l app.kubernetes.io/instance=config-guardian --wait=false');
    await untilReady(3);
    expect(await survivorsOf(before)).toEqual([]);
    kubelet.conditionOf = (pod) => (hasAnnotation(pod, 'repaired') ? 'healthy' : 'crashing');
    await untilReady(0);
    await upgrade(`--set podAnnotations.repaired=yes ${wait}`);
    expect((await kubelet.voters()).filter(isReady)).toHaveLength(3);
  });

  it('leaves maintenance mode, although no node can be ready before the others run', async () => {
    await install(chart, withUpdater);
    await upgrade('--set maintenance=true');
    await kubectl('delete pod -l app.kubernetes.io/instance=config-guardian --wait=false');
    await untilReady(3);
    const isInMaintenance = (pod: Pod) => JSON.stringify(pod.spec).includes('sleep infinity');
    expect((await kubelet.voters()).filter(isInMaintenance)).toHaveLength(3);
    kubelet.conditionOf = (pod) => (isInMaintenance(pod) ? 'maintenance' : 'healthy');
    await upgrade(`--set maintenance=false ${wait}`);
    expect((await kubelet.voters()).filter((pod) => isReady(pod) && !isInMaintenance(pod))).toHaveLength(3);
  });

  it("enlarges the database's volumes by the README's procedure, without stopping a pod", async () => {
    const storageClass = { metadata: { name: 'disk' }, provisioner: 'example.com/disk', allowVolumeExpansion: true };
    await plane.api('POST', '/apis/storage.k8s.io/v1/storageclasses', storageClass);
    for (const name of ['a', 'b', 'c']) {
      const csi = { driver: 'disk.example.com', volumeHandle: name };
      const spec = { storageClassName: 'disk', capacity: { storage: '10Gi' }, accessModes: ['ReadWriteOnce'], csi };
      await plane.api('POST', '/api/v1/persistentvolumes', { metadata: { name }, spec });
    }
    const before = await install(chart, {
      ...withUpdater,
      database: { sidecar: { storage: { storageClass: 'disk' } } },
    });
    await kubectl(
      `wait --for=jsonpath={.status.phase}=Bound ${[0, 1, 2].map((n) => `pvc/postgres-config-guardian-${n}`).join(' ')}`,
    );
    await expect(upgrade('--set database.sidecar.storage.size=20Gi')).rejects.toThrow('Forbidden');

    await runReadme('Enlarge a volume');
    const sizes = 'spec.resources.requests.storage}';
    expect(await kubectl(`get pvc -o 'jsonpath={.items[*].${sizes}'`)).toBe('10Gi 10Gi 10Gi 20Gi 20Gi 20Gi');
    expect(await kubectl(`get sts config-guardian -o 'jsonpath={.spec.volumeClaimTemplates[*].${sizes}'`)).toBe(
      '10Gi 20Gi',
    );
    await kubectl('wait --for=jsonpath={.status.updatedReplicas}=3 statefulset/config-guardian');
    expect([await uids(), kubelet.minReady]).toEqual([before, 3]);

    await upgrade(`--set config.LOG_LEVEL=debug ${wait}`);
    expect([await survivorsOf(before), kubelet.minReady]).toEqual([[], 2]);
  });

  describe('with real nodes, as user 1000 on a read-only root', () => {
    const urlOf = (ordinal: number) => `http://${kubelet.addressOf(ordinal)}:8080`;

    it('forms a cluster, keeps its data in an upgrade, and serves the agent examples without a quorum', async () => {
      kubelet.realNodes = {};
      const before = await install(chart, {
        database: { mode: 'embedded' },
        config: { MAX_CONTENT_BYTES: 2_097_152, MAX_REQUEST_BYTES: 4_194_304 },
      });
      const api = new ApiClient(urlOf(0));
      await api.logIn('admin@example.com', secret.adminPassword);
      const cli = new CommandLine({
        CG_URL: urlOf(0),
        CG_TOKEN: api.authorization.replace('Bearer ', ''),
        CG_PROJECT: 'shop',
      });
      cli.write('api-key', (await cli.cg('project', 'create', 'shop')).out);
      await cli.cg('schema', 'create', 'checkout', '{"type": "object"}');
      await cli.cg('set', 'checkout', '{"port": 8443}', '--schema', 'checkout');

      await upgrade(`--set config.LOG_LEVEL=warn ${wait}`);
      expect([await survivorsOf(before), kubelet.minReady]).toEqual([[], 2]);

      for (const uid of (await uids()).slice(1)) await kubelet.kill(uid);
      await untilReady(0);
      const endpointsOf = (service: string) =>
        kubectl(`get endpointslice -l kubernetes.io/service-name=${service} -o 'jsonpath={..conditions.ready}'`);
      await eventually(async () => !(await endpointsOf('config-guardian')).includes('true'));
      expect(await endpointsOf('config-guardian-peers')).toBe('true true true');
      // A Service without endpoints rejects connections, like the address of a stopped node.
      const services: Record<string, string> = { 'config-guardian': urlOf(1), 'config-guardian-peers': urlOf(0) };
      for (const [n, example] of agentExamples.filter(({ kind }) => kind !== 'PersistentVolumeClaim').entries()) {
        const [urls] = /--url=[^"]+/.exec(JSON.stringify(example))!;
        const url = urls.replaceAll(/http:\/\/([\w-]+)\.config:8080/g, (_, name: string) => services[name]!);
        const agent = await cli.cg(
          'agent',
          '--once',
          url,
          '--api-key-file=api-key',
          '--app=shop',
          `--write=checkout=${n}.json`,
        );
        expect(agent).toMatchObject({ code: 0 });
        expect(JSON.parse(cli.read(`${n}.json`))).toEqual({ port: 8443 });
      }
      cli.remove();
    });

    it('logs in to the sidecar with a password that is not valid in a URL', async () => {
      const postgresPassword = 'a/b+c@d:e%f#g? $(HOME)';
      // This server stands in for the sidecar's image. Pods share the machine's network, so only its address differs.
      const address = kubelet.addressOf(0);
      const dataDirectory = `${plane.directory}-postgres`;
      const settings = { listen_addresses: address };
      const postgres = await startEmbeddedPostgres({ dataDirectory, settings, log: () => undefined });
      try {
        await queryOnce(postgres.connectionUrl, `ALTER ROLE config_guardian PASSWORD '${postgresPassword}'`);
        writeFileSync(join(dataDirectory, 'cluster', 'pg_hba.conf'), 'host all all 127.0.0.0/8 scram-sha-256\n');
        await queryOnce(postgres.connectionUrl, 'SELECT pg_reload_conf()');
        await eventually('a wrong password is rejected', async (seen) => {
          const result = await queryOnce(`postgres://config_guardian:wrong@${address}`, 'SELECT 1').catch(String);
          return typeof result === 'string' && seen(result).includes('password authentication failed');
        });
        kubelet.realNodes = {
          adjustEnv: (env) => ({ DATABASE_URL: env['DATABASE_URL']!.replace('@127.0.0.1:', `@${address}:`) }),
        };
        await install(chart, { members: { count: 1, initial: 1 }, secret: { ...secret, postgresPassword } });
        expect(await (await fetch(`${urlOf(0)}/ready`)).json()).toMatchObject({
          checks: { database: { status: 'ok' } },
        });
        expect(await (await fetch(`${urlOf(0)}/metrics`)).text()).toMatch(
          /^config_guardian_database_volume_free_bytes/m,
        );
      } finally {
        await postgres.stop();
        rmSync(dataDirectory, { recursive: true });
      }
    });
  });
});
