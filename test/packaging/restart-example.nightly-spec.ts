import { cpSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { objectsIn, root } from '../helm/chart';
import type { Container } from '../support/cli/container';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { WatchFixture } from '../support/delivery/watch-fixture';
import { aWorld, type World } from '../support/node/world';
import { describeUnless } from '../support/runner/skip-reasons';
import { forwardTo, PortableBuild, withoutPortableBuild } from './portable-build';

interface PodContainer {
  readonly command: readonly string[];
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[];
  readonly readinessProbe: { readonly httpGet: { readonly path: string; readonly port: string } };
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string; readonly readOnly?: boolean }[];
}
interface PodSpec {
  readonly initContainers: readonly [PodContainer];
  readonly containers: readonly [PodContainer];
  readonly volumes: readonly { readonly name: string; readonly secret?: { readonly secretName: string } }[];
}
interface ExternalSecretSpec {
  readonly target: { readonly name: string };
  readonly data: readonly [{ readonly secretKey: string; readonly remoteRef: { readonly key: string } }];
}
interface RunningPod {
  readonly container: Container;
  /** The status of the readiness probe, or undefined if its port is closed. */
  probe(): Promise<number | undefined>;
}

const specsOf = (name: string) => objectsIn(join(root, 'helm', 'examples', `${name}.yaml`)).map(({ spec }) => spec);
const [{ template }] = specsOf('agent-restart') as [{ template: { spec: PodSpec } }];
const [store, fallback] = specsOf('fallback-secret') as [
  { provider: { webhook: { url: string } } },
  ExternalSecretSpec,
];
const serviceUrl = /http:\/\/[\w-]+\.config:8080/g;

describeUnless(withoutPortableBuild, 'the containers of agent-restart.yaml, with an image from scratch', () => {
  let build: PortableBuild;
  let world: World;
  let fixture: WatchFixture;
  let agentImage: string;
  /** The files of each Secret. */
  let secrets: Record<string, Readonly<Record<string, string>>>;

  beforeAll(async () => {
    build = new PortableBuild();
    agentImage = build.aBusyBoxImage();
    cpSync(build.cg, join(agentImage, 'cg'), { recursive: true });
    world = await aWorld();
  }, 600_000);
  beforeEach(async () => {
    fixture = await WatchFixture.forWorld(world);
    await fixture.create('env', { VALUE: 1 });
    secrets = { 'shop-api-key': { 'api-key': `${fixture.project.apiKey}\n` } };
  });
  afterEach(() => build.killContainers());
  afterAll(async () => {
    await world?.close();
    build?.remove();
  });

  /** Makes the request that fallback-secret.yaml describes, and stores the response. */
  async function refreshFallback(): Promise<void> {
    const [{ secretKey, remoteRef }] = fallback.data;
    const url = store.provider.webhook.url
      .replace(serviceUrl, world.url)
      .replace('{{ .remoteRef.key }}', remoteRef.key);
    const response = await fetch(url, { headers: { 'X-API-Key': fixture.project.apiKey } });
    secrets[fallback.target.name] = { [secretKey]: await response.text() };
  }

  function createVolume(secretName = ''): string {
    const volume = build.aVolume();
    for (const [file, text] of Object.entries(secrets[secretName] ?? {})) writeFileSync(join(volume, file), text);
    return volume;
  }

  /** Pods share this machine's network, so each gets its own ports on loopback. */
  async function startPod(name: string, nodeUrl: string): Promise<RunningPod> {
    const { initContainers, containers, volumes } = template.spec;
    const [[init], [main]] = [initContainers, containers];
    const sources = new Map(volumes.map((volume) => [volume.name, createVolume(volume.secret?.secretName)]));
    const mountsOf = ({ volumeMounts }: PodContainer) =>
      volumeMounts.map((mount) => ({ ...mount, source: sources.get(mount.name)!, target: mount.mountPath }));
    const copy = build.run({ image: agentImage, mounts: mountsOf(init), command: init.command, env: { PATH: '/bin' } });
    expect([await copy.exited, copy.err]).toEqual([0, '']);

    const ports: Record<string, number> = {};
    let command = main.command.map((word) => word.replace(serviceUrl, nodeUrl).replace('0.0.0.0', '127.0.0.1'));
    for (const port of main.ports) {
      ports[port.name] = await freePort();
      const address = new RegExp(`:${port.containerPort}\\b`);
      command = command.map((word) => word.replace(address, `:${ports[port.name]}`));
    }
    const container = build.run({
      image: build.anEmptyImage(),
      mounts: mountsOf(main),
      command: [...command, '/service', String(ports['http'])],
      env: { CG_AGENT_INSTANCE: name },
    });
    const { path, port } = main.readinessProbe.httpGet;
    const probe = async () => (await fetch(`http://127.0.0.1:${ports[port]}${path}`).catch(() => undefined))?.status;
    return { container, probe };
  }

  const untilReady = (pod: RunningPod) =>
    eventually('the pod is ready', async (seen) => {
      seen(pod.container.err);
      return (await pod.probe()) === 200;
    });

  it('restart one at a time after a change, and fail their readiness probe first', async () => {
    await refreshFallback();
    const pods = [await startPod('shop-1', world.url), await startPod('shop-2', world.url)];
    for (const pod of pods) await untilReady(pod);
    await fixture.update('env', { VALUE: 2 });
    const hasRestarted = ({ container }: RunningPod): boolean => container.out.includes('service has 2');
    const first = await eventually('a pod is not ready', async () => {
      for (const pod of pods) if ((await pod.probe()) === 503) return pod;
      return undefined;
    });
    const second = pods.find((pod) => pod !== first)!;
    expect([hasRestarted(first), await second.probe()]).toEqual([false, 200]);
    await eventually('the other pod is not ready', async () => (await second.probe()) === 503);
    expect([hasRestarted(first), await first.probe(), hasRestarted(second)]).toEqual([true, 200, false]);
    await second.container.waitForOutput('service has 2');
    for (const { container } of pods)
      expect([await container.stop(), container.err]).toEqual([0, expect.not.stringContaining('warning')]);
  });

  it('start from the fallback while no node is reachable, and catch up once one is', async () => {
    await refreshFallback();
    await fixture.update('env', { VALUE: 2 });
    const port = await freePort();
    const proxy = createServer(forwardTo(world.url));
    try {
      const pod = await startPod('shop-1', `http://127.0.0.1:${port}`);
      await untilReady(pod);
      expect(pod.container.out).toContain('service has 1');
      expect(pod.container.err).toMatch(/warning: Started with the values in \S+configs.json/);
      proxy.listen(port, '127.0.0.1');
      await pod.container.waitForOutput('service has 2');
      await untilReady(pod);
    } finally {
      proxy.close();
    }
  });
});
