import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { connections } from './http-loads';
import { sampleConfig, json } from './http-target';
import { type LoadStats, runLoad } from './load-run';

const startTimeoutMs = 20_000;

interface Member {
  readonly name: string;
  readonly url: string;
  readonly peerUrl: string;
  readonly process: ChildProcess;
}

export interface EtcdOptions {
  /** One or three. */
  readonly members?: number;
  /** Also serve the legacy `/v2/keys` API. */
  readonly v2?: boolean;
}

/**
 * A local etcd cluster, three members by default (Debian: `apt-get install etcd-server`), accessed through its JSON
 * gateway.
 */
export class EtcdCluster {
  private constructor(private readonly members: readonly Member[]) {}

  static isInstalled(): boolean {
    return spawnSync('etcd', ['--version']).status === 0;
  }

  static async start(directory: string, { members: size = 3, v2 = false }: EtcdOptions = {}): Promise<EtcdCluster> {
    const names = Array.from({ length: size }, (_, index) => `etcd-${index + 1}-of-${size}`);
    const url = async (): Promise<string> => `http://127.0.0.1:${await freePort()}`;
    const addresses = await Promise.all(names.map(async (name) => ({ name, url: await url(), peerUrl: await url() })));
    const initial = addresses.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
    const members = addresses.map((address) => ({
      ...address,
      process: launch(address, join(directory, address.name), initial, v2),
    }));
    const cluster = new EtcdCluster(members);
    try {
      for (const member of members) await untilServing(member);
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    return cluster;
  }

  get urls(): readonly string[] {
    return this.members.map(({ url }) => url);
  }

  get pids(): readonly number[] {
    return this.members.map(({ process }) => process.pid ?? 0);
  }

  async leaderUrl(): Promise<string> {
    for (const { url } of this.members) {
      const { header, leader } = await fetchStatus(url);
      if (header.member_id === leader) return url;
    }
    throw new Error('etcd has no leader');
  }

  /** Each connection writes the same documents as the config update load, to its own key. */
  puts(seconds: number, urls: readonly string[]): Promise<LoadStats> {
    let connection = 0;
    return runLoad({
      url: urls,
      pid: this.pids,
      connections,
      duration: seconds,
      setupClient: (client) => {
        const n = connection++ % connections;
        let turn = 0;
        const next = (): void => client.setRequests([put(n, turn++)]);
        next();
        client.on('response', next);
      },
    });
  }

  async stop(): Promise<void> {
    await Promise.all(
      this.members.map(async ({ process: child }) => {
        if (child.exitCode !== null || child.signalCode !== null) return;
        const exited = once(child, 'exit');
        child.kill();
        await exited;
      }),
    );
  }
}

function put(n: number, turn: number) {
  const key = Buffer.from(`config-${n}`).toString('base64');
  const value = Buffer.from(JSON.stringify(sampleConfig(n + turn))).toString('base64');
  return { method: 'POST' as const, path: '/v3/kv/put', headers: json, body: JSON.stringify({ key, value }) };
}

function launch(address: Omit<Member, 'process'>, dataDirectory: string, initial: string, v2: boolean): ChildProcess {
  const { name, url, peerUrl } = address;
  const options = {
    name,
    'data-dir': dataDirectory,
    'listen-client-urls': url,
    'advertise-client-urls': url,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    'initial-cluster': initial,
    'initial-cluster-state': 'new',
    logger: 'zap',
    'log-level': 'error',
    'enable-v2': v2,
  };
  const args = Object.entries(options).map(([option, value]) => `--${option}=${value}`);
  const child = spawn('etcd', args, { stdio: ['ignore', 'ignore', 'inherit'] });
  // No member outlives this process, however it exits.
  process.once('exit', () => child.kill());
  return child;
}

interface Status {
  readonly header: { readonly member_id: string };
  readonly leader?: string;
}

async function fetchStatus(url: string): Promise<Status> {
  const response = await fetch(`${url}/v3/maintenance/status`, { method: 'POST', body: '{}' });
  return (await response.json()) as Status;
}

async function untilServing({ name, url, process: child }: Member): Promise<void> {
  const isServing = async (): Promise<boolean> => {
    if (child.exitCode !== null) throw new Error(`${name} exited before it started serving`);
    const current = await fetchStatus(url).catch(() => undefined);
    return current?.leader !== undefined && current.leader !== '0';
  };
  await eventually(`${name} serves`, isServing, startTimeoutMs);
}
