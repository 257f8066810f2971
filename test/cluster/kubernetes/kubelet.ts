import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ControlPlane } from './control-plane';
import { type Container, isRunning, type Pod, runContainer, type SandboxOptions, volumeDirectory } from './sandbox';

export const isReady = ({ status }: Pod): boolean =>
  status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false;
const componentOf = ({ metadata }: Pod) => metadata.labels['app.kubernetes.io/component'];

interface PodContainer extends Container {
  readonly podName: string;
  isTerminating: boolean;
  /** When the readiness probe last passed. */
  passedAt: number;
}

/**
 * Stands in for the kubelets of one namespace: it starts containers and reports their status. The updater always runs
 * in a sandbox. Nodes do so if `realNodes` is set; otherwise a node is ready while it and a majority are healthy.
 */
export class Kubelet {
  /** The condition of a simulated node. */
  conditionOf: (pod: Pod) => 'healthy' | 'unready' | 'crashing' | 'maintenance' = () => 'healthy';
  realNodes: Pick<SandboxOptions, 'adjustEnv'> | undefined;
  /** The fewest ready voters since the test last reset it. A new pod is always counted before it becomes ready. */
  minReady = Infinity;
  /** The output of each component's containers. */
  readonly logs: Record<string, string> = {};
  readonly #subnet = `127.${randomInt(1, 255)}.${randomInt(255)}`;
  readonly #containers = new Map<string, PodContainer>();
  readonly #statuses = new Map<string, string>();
  readonly #failure = new AbortController();
  readonly #loop: Promise<void>;
  #isStopped = false;

  constructor(
    private readonly plane: ControlPlane,
    private readonly namespace: string,
  ) {
    this.#loop = this.#run().catch((error: unknown) => this.#failure.abort(error));
  }

  /** Aborts if a container exits by itself or cannot be started. The reason includes the container's output. */
  get signal(): AbortSignal {
    return this.#failure.signal;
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
    const { sandbox } = this.#containers.get(uid)!;
    if (sandbox.kill('SIGKILL')) await once(sandbox, 'close');
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#loop;
    await Promise.all([...this.#containers.keys()].map((uid) => this.kill(uid)));
    this.signal.throwIfAborted();
  }

  async #pods(): Promise<readonly Pod[]> {
    return (await this.plane.api<{ items: Pod[] }>('GET', `/api/v1/namespaces/${this.namespace}/pods`))!.items;
  }

  async #run(): Promise<void> {
    for (; !this.#isStopped; await sleep(300)) {
      const pods = await this.#pods();
      const voters = pods.filter((pod) => componentOf(pod) === 'member');
      this.minReady = Math.min(this.minReady, voters.filter(isReady).length);
      for (const [uid, container] of this.#containers) {
        if (container.isTerminating || pods.some(({ metadata }) => metadata.uid === uid)) continue;
        container.isTerminating = true;
        await container.terminate();
      }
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
      // The API server deletes an unscheduled pod immediately, so its predecessor may still be shutting down.
      if ([...this.#containers.values()].some(({ podName, sandbox }) => podName === name && isRunning(sandbox))) return;
      await this.#start(pod, isUpdater ? {} : this.#nodeOptions(address));
    }
    const container = this.#containers.get(uid)!;
    const passes = isUpdater
      ? existsSync(join(volumeDirectory(this.plane, pod, 'tmp'), 'up-to-date'))
      : await fetch(`http://${address}:8080/ready`).then(
          ({ ok }) => ok,
          () => false,
        );
    if (passes) container.passedAt = Date.now();
    // This is the shortest outage that a real kubelet can notice with the pod's probe.
    const { periodSeconds, failureThreshold } = pod.spec.containers[0].readinessProbe!;
    const isTolerated = Date.now() - container.passedAt < (failureThreshold - 1) * periodSeconds * 1000;
    const running = isRunning(container.sandbox);
    await this.#report(pod, running, running && (passes || isTolerated));
  }

  async #start(pod: Pod, options: SandboxOptions): Promise<void> {
    const { uid, name } = pod.metadata;
    const component = componentOf(pod)!;
    const started = await runContainer(this.plane, pod, options);
    const container: PodContainer = { ...started, podName: name, isTerminating: false, passedAt: 0 };
    const { sandbox } = container;
    for (const stream of [sandbox.stdout, sandbox.stderr])
      stream?.on('data', (chunk: Buffer) => {
        this.logs[component] = (this.logs[component] ?? '') + String(chunk);
        if (process.env['TEST_LOG_LEVEL']) process.stderr.write(chunk);
      });
    sandbox.on('close', (code) => {
      if (sandbox.killed || container.isTerminating) return;
      this.#failure.abort(new Error(`${name} exited with code ${code}:\n${this.logs[component]?.slice(-3000)}`));
    });
    this.#containers.set(uid, container);
  }

  /** Pods share the machine's network, so each listens on its own address, which a hosts file resolves. */
  #nodeOptions(address: string): SandboxOptions {
    const domain = `config-guardian-peers.${this.namespace}.svc.cluster.local`;
    const hosts = [0, 1, 2].map((n) => `${this.addressOf(n)} config-guardian-${n}.${domain}\n`).join('');
    return {
      mounts: { '/etc/hosts': this.plane.write(`${this.namespace}.hosts`, hosts) },
      adjustEnv: (env) => ({ HOST: address, RAFT_LISTEN: `${address}:7400`, ...this.realNodes?.adjustEnv?.(env) }),
    };
  }

  async #report({ metadata: { name, uid }, spec }: Pod, running: boolean, ready: boolean): Promise<void> {
    const state = {
      running: running ? {} : undefined,
      waiting: running ? undefined : { reason: 'CrashLoopBackOff' },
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
