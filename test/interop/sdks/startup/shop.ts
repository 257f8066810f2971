import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import type { ChangeHealthDto } from '../../../../apps/server/src/safety/change-health/api/change-health.dto';
import type { InstancesDto } from '../../../../apps/server/src/safety/instances/instances.dto';
import type { RolloutDto } from '../../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import type { Administrator } from '../../../cluster/clients/administrator';
import { CommandLine, type CommandOutput } from '../../../support/cli/command-line';
import { poll } from '../../../support/common/poll';
import { Program } from '../../../support/processes/program';
import { type InstanceAddress, RunningService } from '../running-service';
import { documented, installFrameworks, type Setup, type ShopApp } from './shop-apps';
import type { ShopDatabase } from './shop-database';

export interface Site {
  readonly admin: Administrator;
  readonly url: string;
  readonly directory: string;
  readonly database: ShopDatabase;
}

export interface ShopOptions {
  readonly app: ShopApp;
  readonly setup: Setup;
  readonly instanceCount?: number;
  /** A command that runs every few seconds next to each instance, under its name. */
  readonly cronJob?: string;
}

const publicHost = 'shop.example.com';
const passwordSecret = 'env.DB_PASSWORD';
const verdictTimeoutMs = 8 * 60_000;
const pollIntervalMs = 2_000;
const restartDelayMs = 3_000;
const cgPath = join(process.cwd(), 'dist/apps/cli/cg.js');

/** The agent's probes use the address as the host, and customers use the public name. */
async function visit({ port }: InstanceAddress, signal: AbortSignal): Promise<string | undefined> {
  const request = get({ host: '127.0.0.1', port, headers: { host: publicHost }, agent: false, signal });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  const body = await text(response);
  return response.statusCode === 200 ? body : undefined;
}

/** The shell becomes the command, so that the supervisor's signals reach it. */
const toScript = (command: string): string => `
  [ -e api.key ] || { cp -R "$SOURCE"/. .; echo "$API_KEY" > api.key; }
  exec ${command.replaceAll('8000', '$PORT')}`;

/** A project with the config `env`, and the instances of an app that use it, under steady traffic. */
export class Shop {
  readonly instances: RunningService[] = [];
  /** While this is false, only the agent's probes reach the app. */
  hasCustomers = true;
  readonly #name = `shop-${randomUUID()}`;
  readonly #shell: CommandLine;
  readonly #cronJobs: Program[] = [];
  #projectId = '';

  constructor(
    private readonly site: Site,
    private readonly options: ShopOptions,
  ) {
    const token = site.admin.authorization['authorization']?.replace('Bearer ', '') ?? '';
    this.#shell = new CommandLine({ CG_URL: site.url, CG_TOKEN: token, CG_PROJECT: this.#name });
  }

  async start(): Promise<void> {
    const { admin, url, directory } = this.site;
    const { app, setup, instanceCount = 2, cronJob } = this.options;
    const { id, apiKey } = await admin.do('POST', '/v1/projects', { name: this.#name });
    this.#projectId = String(id);
    await this.#storeSettings();

    const source = await app.write(setup, directory);
    const frameworks = await installFrameworks();
    const env = {
      PATH: `${frameworks}/venv/bin:${process.env['PATH']}`,
      PYTHONPATH: join(process.cwd(), 'libs/python'),
      SOURCE: source,
      API_KEY: String(apiKey),
      CG_URL: url,
      CG_API_KEY_FILE: 'api.key',
      CG_APP: 'shop',
    };
    const flags = '--api-key-file api.key --instance "$CG_INSTANCE" --app shop --keys env --cache-dir cache';
    const agent = `'${process.execPath}' '${cgPath}' agent ${flags}`;
    const command = setup === 'SDK alone' ? app.command : `${agent} --restart ${app.behindAgent}`;
    const work: typeof visit = async (...args) => (this.hasCustomers ? visit(...args) : undefined);
    const service = { script: toScript(command), work };
    while (this.instances.length < instanceCount)
      this.instances.push(await RunningService.start(service, { parent: directory, env, restartDelayMs }));
    if (cronJob !== undefined) this.#startCronJobs(cronJob);
    await Promise.all(this.instances.map((instance) => instance.untilServes('Hello', 1)));
  }

  async stop(): Promise<void> {
    await Promise.all([...this.instances, ...this.#cronJobs].map((each) => each.stop()));
    this.#shell.remove();
  }

  cg(...args: readonly string[]): Promise<CommandOutput> {
    return this.#shell.cg(...args);
  }

  /** Changes a setting with `cg`. The password is a secret, so it is rotated. */
  set(name: string, value: string, ...flags: readonly string[]): Promise<CommandOutput> {
    if (name === 'DB_PASSWORD') return this.#shell.with({}, value, 'secret', 'set', passwordSecret, ...flags);
    return this.cg('set', `env#/${name}`, value, ...flags);
  }

  /** Publishes a setting without stages, and returns the index of the change. */
  async publish(name: string, value: string): Promise<number> {
    expect(await this.set(name, value)).toMatchObject({ code: 0 });
    return this.latestChange();
  }

  async latestChange(): Promise<number> {
    return (await this.#get<{ modIndex: number }>(`/v1/projects/${this.#projectId}/configs/env`)).modIndex;
  }

  async untilServes(greeting: string): Promise<void> {
    await Promise.all(this.instances.map((instance) => instance.untilServes(greeting)));
  }

  /** Stops the instances as a service manager would, and starts them again under the same names. */
  async restart(instances: readonly RunningService[] = this.instances, downtimeMs = 0): Promise<void> {
    const restarts = instances.map(async ({ program }) => {
      await Promise.all([program.stop().then(() => wait(restartDelayMs)), wait(downtimeMs)]);
      program.start();
    });
    await Promise.all(restarts);
  }

  /** Returns the instances that hold the candidates of the rollout. */
  holdersOf({ apps }: RolloutDto): readonly RunningService[] {
    const holders = apps.flatMap(({ instances }) => instances).filter(({ state }) => state !== 'value');
    return this.instances.filter(({ name }) => holders.some(({ instance }) => instance === name));
  }

  // Each of these returns the current state once it is reached, or after a timeout.

  connections(isReached: (state: InstancesDto) => boolean = () => true): Promise<InstancesDto> {
    return this.#poll(() => this.#get(`/v1/projects/${this.#projectId}/instances`), isReached);
  }

  rollout(isReached: (state: RolloutDto) => boolean = () => true): Promise<RolloutDto> {
    const read = async (): Promise<RolloutDto> => {
      const { items } = await this.#get<{ items: RolloutDto[] }>(`/v1/rollouts?projectId=${this.#projectId}`);
      const [latest] = items.toSorted((a, b) => b.startedAt.localeCompare(a.startedAt));
      return this.#get(`/v1/rollouts/${latest?.requestId}`);
    };
    return this.#poll(read, isReached);
  }

  health(index: number, isReached: (state: ChangeHealthDto) => boolean): Promise<ChangeHealthDto | undefined> {
    const read = async (): Promise<ChangeHealthDto | undefined> =>
      (await this.#get<{ items: { health?: ChangeHealthDto }[] }>(`/v1/activity?index=${index}`)).items[0]?.health;
    return this.#poll(read, (health) => health !== undefined && isReached(health));
  }

  /** Returns the indexes of the changes that the console's banner shows. */
  async suspects(): Promise<readonly number[]> {
    const path = `/v1/activity?worse=true&projectId=${this.#projectId}`;
    return (await this.#get<{ items: { index: number }[] }>(path)).items.map(({ index }) => index);
  }

  #startCronJobs(command: string): void {
    const loop = `while sleep 8; do ${command}; done`;
    for (const { address, variables } of this.instances)
      this.#cronJobs.push(new Program('bash', ['-c', loop], { cwd: address.cwd, env: variables }));
  }

  async #storeSettings(): Promise<void> {
    const { host, password } = this.site.database;
    const settings = [
      'GREETING=Hello',
      `ALLOWED_HOSTS=127.0.0.1,${publicHost}`,
      'DB_CLIENT=postgresql',
      `DB_HOST=${host}`,
      `DB_PASSWORD='${password}'`,
      'SECRET_KEY=signs-the-sessions',
    ];
    this.#shell.write('.env', settings.join('\n'));
    expect(await this.#shell.bash(documented('On your machine'), {})).toMatchObject({ code: 0 });
  }

  #poll<State>(read: () => Promise<State>, isReached: (state: State) => boolean): Promise<State> {
    return poll(read, isReached, verdictTimeoutMs, pollIntervalMs);
  }

  async #get<Body>(path: string): Promise<Body> {
    return (await this.site.admin.do('GET', path)) as Body;
  }
}
