import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ControlPlane } from './control-plane';
import type { Pod, SandboxOptions } from './sandbox';
import { runContainer, volumeDirectory } from './sandbox';

export const isReady = ({ status }: Pod): boolean =>
  status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false;
const componentOf = ({ metadata }: Pod) => metadata.labels['app.kubernetes.io/component'];

/**
 * Stands in for the kubelets of one namespace: it starts containers and reports their status. The updater always runs
 * in a sandbox. Nodes do so if `realNodes` is set; otherwise a node is ready while it and a majority are healthy.
 */
export class Kubelet {
  /** The condition of a simulated node. */
  conditionOf: (pod: Pod) => 'healthy' | 'unready' | 'crashing' | 'maintenance' = () => 'healthy';
  realNodes: SandboxOptions | undefined;
  /** The fewest ready voters since the test last reset it. A new pod is always counted before it becomes ready. */
  minReady = Infinity;
  /** The output of each component's containers. */
  readonly logs: Record<string, string> = {};
  readonly #subnet = `127.${randomInt(1, 255)}.${randomInt(255)}`;
  readonly #containers = new Map<string, ChildProcess>();
  readonly #statuses = new Map<string, string>();
  readonly #loop: Promise<void>;
  #isStopped = false;

  constructor(
    private readonly plane: ControlPlane,
    private readonly namespace: string,
  ) {
    this.#loop = this.#run();
  }

  /** The loopback address of the voter with this ordinal. */
  addressOf(ordinal: number): string {
    return `${this.#subnet}.${ordinal + 1}`;
  }

  async voters(): Promise<readonly Pod[]> {
    return (await this.#pods()).filter((pod) => componentOf(pod) === 'member');
  }

  /** Kills a pod's container, and does not restart it. */
  async kill(uid: string): Promise<void> {
    const container = this.#containers.get(uid)!;
    if (container.kill('SIGKILL')) await once(container, 'close');
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#loop.finally(() => Promise.all([...this.#containers.keys()].map((uid) => this.kill(uid))));
  }

  async #pods(): Promise<readonly Pod[]> {
    return (await this.plane.api<{ items: Pod[] }>('GET', `/api/v1/namespaces/${this.namespace}/pods`))!.items;
  }

  async #run(): Promise<void> {
    for (; !this.#isStopped; await sleep(300)) {
      const pods = await this.#pods();
      const voters = pods.filter((pod) => componentOf(pod) === 'member');
      this.minReady = Math.min(this.minReady, voters.filter(isReady).length);
      for (const uid of this.#containers.keys())
        if (!pods.some(({ metadata }) => metadata.uid === uid)) await this.kill(uid);
      const hasQuorum = voters.filter((pod) => this.conditionOf(pod) === 'healthy').length > voters.length / 2;
      for (const pod of pods) {
        const condition = this.conditionOf(pod);
        const passes = condition === 'maintenance' || (condition === 'healthy' && hasQuorum);
        if (componentOf(pod) === 'updater' || this.realNodes) await this.#runAndProbe(pod);
        else await this.#report(pod, condition !== 'crashing', passes);
      }
    }
  }

  async #runAndProbe(pod: Pod): Promise<void> {
    const { uid, name } = pod.metadata;
    const isUpdater = componentOf(pod) === 'updater';
    const address = this.addressOf(Number(name.at(-1)));
    if (!this.#containers.has(uid)) {
      const container = await runContainer(this.plane, pod, isUpdater ? {} : this.#nodeOptions(address));
      const component = componentOf(pod)!;
      for (const stream of [container.stdout, container.stderr])
        stream?.on('data', (chunk: Buffer) => {
          this.logs[component] = (this.logs[component] ?? '') + String(chunk);
          if (process.env['TEST_LOG_LEVEL']) process.stderr.write(chunk);
        });
      this.#containers.set(uid, container);
    }
    const { exitCode, signalCode } = this.#containers.get(uid)!;
    const passes = isUpdater
      ? existsSync(join(volumeDirectory(this.plane, pod, 'tmp'), 'up-to-date'))
      : await fetch(`http://${address}:8080/ready`).then(
          ({ ok }) => ok,
          () => false,
        );
    await this.#report(pod, exitCode === null && signalCode === null, passes);
  }

  /** Pods share the machine's network, so each listens on its own address, which a hosts file resolves. */
  #nodeOptions(address: string): SandboxOptions {
    const domain = `config-guardian-peers.${this.namespace}.svc.cluster.local`;
    const hosts = [0, 1, 2].map((n) => `${this.addressOf(n)} config-guardian-${n}.${domain}\n`).join('');
    return {
      mounts: { '/etc/hosts': this.plane.write(`${this.namespace}.hosts`, hosts), ...this.realNodes?.mounts },
      adjustEnv: (env) => ({ HOST: address, RAFT_LISTEN: `${address}:7400`, ...this.realNodes?.adjustEnv?.(env) }),
    };
  }

  async #report({ metadata: { name, uid }, spec }: Pod, isRunning: boolean, ready: boolean): Promise<void> {
    const state = {
      running: isRunning ? {} : undefined,
      waiting: isRunning ? undefined : { reason: 'CrashLoopBackOff' },
    };
    const status = {
      phase: 'Running',
      // Endpoints need an address, which must not be a loopback one. Nothing connects to it.
      podIP: '192.0.2.1',
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: '2026-01-01T00:00:00Z' }],
      containerStatuses: [{ name: spec.containers[0].name, ready, state, image: '', imageID: '', restartCount: 0 }],
    };
    if (this.#statuses.get(uid) === JSON.stringify(status)) return;
    const path = `/api/v1/namespaces/${this.namespace}/pods/${name}`;
    const current = await this.plane.api<{ metadata: { uid: string; resourceVersion: string } }>('GET', path);
    if (current?.metadata.uid !== uid) return;
    // The resource version keeps the status from reaching a replacement with the same name.
    const metadata = { resourceVersion: current.metadata.resourceVersion };
    if (await this.plane.api('PATCH', `${path}/status`, { metadata, status }))
      this.#statuses.set(uid, JSON.stringify(status));
  }
}
