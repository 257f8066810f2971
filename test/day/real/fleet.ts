import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { send } from '../../cluster/clients/request';
import { freePort } from '../../support/common/free-port';
import { appName, type Plan } from '../world';
import type { Balancer } from './balancer';
import { RecordedInstance } from './recorded-instance';
import type { Address, Connection, Setup } from './setups';
import type { TruthLog } from './truth-log';

export interface FleetOptions {
  readonly plan: Plan;
  readonly setup: Setup;
  readonly connection: Connection;
  /** The parent of the instances' working directories. */
  readonly directory: string;
  readonly balancer: Balancer;
  readonly truth: TruthLog;
}

interface Member {
  readonly address: Address;
  readonly instance: RecordedInstance;
  /** Set from a start until the next stop, which aborts it. */
  run?: AbortController | undefined;
  /** The stop that is under way, if any. A start waits for it. */
  stopping?: Promise<void>;
}

const readinessPollMs = 500;

/** Starts and stops the app's instances as an orchestrator does. Each method resolves when its work is over. */
export class Fleet {
  readonly #members = new Map<string, Member>();
  /** The time at which each file that makes requests fail is removed again. */
  readonly #faultEnds = new Map<string, number>();
  #createdCount = 0;
  /** Stopping the app cancels the deployments and restarts that are under way. */
  #operations = new AbortController();

  constructor(private readonly options: FleetOptions) {}

  async scaleOut(count: number): Promise<void> {
    await Promise.all(Array.from({ length: count }, async () => this.#start(await this.#create())));
  }

  async scaleIn(names: readonly string[]): Promise<void> {
    await Promise.all(this.#find(names).map((member) => this.#remove(member)));
  }

  async deploy(): Promise<void> {
    const { signal } = this.#operations;
    for (const old of this.#find([...this.#members.keys()])) {
      if (!this.#members.has(old.address.name)) continue;
      const successor = await this.#create();
      if (!signal.aborted) await this.#start(successor);
      if (signal.aborted) return;
      await this.#remove(old);
      if (signal.aborted) return;
    }
  }

  async restart(names: readonly string[]): Promise<void> {
    const { signal } = this.#operations;
    for (const member of this.#find(names)) {
      await this.#stop(member);
      if (!signal.aborted) await this.#start(member);
      if (signal.aborted) return;
    }
  }

  async stopApp(): Promise<void> {
    this.#operations.abort();
    this.#operations = new AbortController();
    await Promise.all([...this.#members.values()].map((member) => this.#stop(member)));
  }

  async startApp(): Promise<void> {
    await Promise.all([...this.#members.values()].map((member) => this.#start(member)));
  }

  sicken(name: string, durationMs: number): Promise<void> {
    return this.#injectFault(join(name, 'sick'), durationMs);
  }

  beginIncident(durationMs: number): Promise<void> {
    return this.#injectFault('incident', durationMs);
  }

  /** Faults can overlap, and the last end counts. */
  async #injectFault(file: string, durationMs: number): Promise<void> {
    const path = join(this.options.directory, file);
    const endsAt = Math.max(Date.now() + durationMs, this.#faultEnds.get(file) ?? 0);
    this.#faultEnds.set(file, endsAt);
    writeFileSync(path, '');
    await wait(endsAt - Date.now(), undefined, { ref: false });
    if (this.#faultEnds.get(file) === endsAt) rmSync(path, { force: true });
  }

  #find(names: readonly string[]): readonly Member[] {
    return names.flatMap((name) => this.#members.get(name) ?? []);
  }

  async #create(): Promise<Member> {
    const { plan, setup, connection, directory, truth } = this.options;
    const name = `${appName}-${++this.#createdCount}`;
    const address = { name, port: await freePort(), agentPort: await freePort() };
    const command = setup.commandOf(address);
    const variables = {
      ...command.variables,
      CG_URL: connection.nodeUrls.join(),
      CG_API_KEY_FILE: connection.apiKeyFile,
      CG_APP: appName,
      CG_INSTANCE: name,
      PORT: String(address.port),
      START_MS: String(plan.startMs),
      COLD_MS: String(plan.coldMs),
    };
    const instance = new RecordedInstance(name, join(directory, name), { ...command, variables }, truth);
    const member = { address, instance };
    this.#members.set(name, member);
    return member;
  }

  /** Resolves when the instance is ready and in the balancer, or has been stopped again. */
  async #start(member: Member): Promise<void> {
    if (member.run || !this.#members.has(member.address.name)) return;
    member.run = new AbortController();
    const { signal } = member.run;
    await member.stopping;
    if (signal.aborted) return;
    member.instance.start();
    while (!signal.aborted && !(await this.#isReady(member.address))) await wait(readinessPollMs);
    if (!signal.aborted) await this.options.balancer.add(member.address);
  }

  /** The instance leaves the balancer first, so a clean stop fails no request. */
  async #stop(member: Member): Promise<void> {
    if (member.run) {
      member.run.abort();
      member.run = undefined;
      member.stopping = this.options.balancer.remove(member.address).then(() => member.instance.stop());
    }
    await member.stopping;
  }

  async #remove(member: Member): Promise<void> {
    this.#members.delete(member.address.name);
    await this.#stop(member);
  }

  async #isReady(address: Address): Promise<boolean> {
    const { port, path } = this.options.setup.readiness;
    const headers = { 'user-agent': 'HealthCheck/1', connection: 'close' };
    const reply = await send(`http://127.0.0.1:${address[port]}`, { method: 'GET', path, headers, timeoutMs: 5_000 });
    return reply.type === 'response' && reply.status === 200;
  }
}
