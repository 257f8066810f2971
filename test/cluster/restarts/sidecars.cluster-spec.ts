import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { CommandLine } from '../../support/cli/command-line';
import { killProcessesIn, Supervisor } from '../../support/cli/supervision';
import { eventually } from '../../support/common/eventually';
import { createProject } from '../clients/workload';
import { type ClusterOfProcesses, withCluster } from '../processes/cluster-of-processes';

/** Loads the file as a service would, and fails for a broken one. */
const reloadScript = 'cat $NAME.txt >> $NAME.loaded; ! grep -q broken $NAME.txt';
const names = ['web-1', 'web-2', 'web-3'];

async function isReady(agent: Supervisor): Promise<boolean> {
  const [, address] = /Serving \/ready and \/live on (\S+)\.$/m.exec(agent.err) ?? [];
  return (await fetch(`http://${address}/ready`)).ok;
}

/** Three agents that reload services which they do not start. Their config is in the second of two projects. */
class Sidecars {
  readonly shell = new CommandLine();
  readonly agents = new Map<string, Supervisor>();
  readonly #healthServer = createServer((_request, response) => response.end());
  #configPath = '';

  constructor(private readonly cluster: ClusterOfProcesses) {}

  async start(): Promise<void> {
    const { admin, nodes } = this.cluster;
    const [first, second] = [await createProject(admin, 'first', []), await createProject(admin, 'second', [])];
    const configsPath = `/v1/projects/${second.projectId}/configs`;
    await admin.do('POST', configsPath, { key: 'page', schemaId: second.schemaId, content: { text: 'hello ' } });
    this.#configPath = `${configsPath}/page`;
    await once(this.#healthServer.listen(0, '127.0.0.1'), 'listening');
    const options = {
      url: nodes.map(({ url }) => url),
      app: 'web',
      projects: [{ apiKeyFile: 'first.key' }, { apiKeyFile: 'second.key' }],
      reload: reloadScript,
      health: `http://127.0.0.1:${(this.#healthServer.address() as AddressInfo).port}/`,
      maxUnavailable: 1,
      readyListen: '127.0.0.1:0',
      unreadyFor: '0s',
    };
    this.shell.write('first.key', first.apiKey);
    this.shell.write('second.key', second.apiKey);
    this.shell.write('agent.yaml', JSON.stringify(options));
    for (const name of names) this.startAgent(name);
    await this.waitUntilLoaded('hello ');
  }

  startAgent(name: string): Supervisor {
    const args = ['agent', '--config', 'agent.yaml', '--instance', name, '--write', `page#/text=${name}.txt`];
    const agent = new Supervisor(this.shell.start(args, { NAME: name }, true));
    this.agents.set(name, agent);
    return agent;
  }

  async publish(text: string): Promise<void> {
    const { admin } = this.cluster;
    const { version } = await admin.do('GET', this.#configPath);
    await admin.do('PUT', this.#configPath, { content: { text }, expectedVersion: version });
  }

  /** The texts that the service has loaded, in order. */
  loadedBy(name: string): string {
    return existsSync(join(this.shell.folder, `${name}.loaded`)) ? this.shell.read(`${name}.loaded`) : '';
  }

  /** Also waits until the agents have seen their services healthy, before which a reload needs no turn. */
  async waitUntilLoaded(text: string): Promise<void> {
    for (const [name, agent] of this.agents) {
      await eventually(`${name} has loaded ${text}`, (seen) => {
        seen(agent.err);
        return this.loadedBy(name).endsWith(text);
      });
      await eventually(`${name} is ready`, () => isReady(agent));
    }
  }

  close(): void {
    killProcessesIn(this.shell);
    this.shell.remove();
    this.#healthServer.close();
  }
}

it('a failed reload reaches one service, although a waiting agent is restarted and the node fails', () =>
  withCluster({ size: 1 }, async (cluster) => {
    const sidecars = new Sidecars(cluster);
    try {
      await sidecars.start();
      await sidecars.publish('hi ');
      await sidecars.waitUntilLoaded('hi ');

      await sidecars.publish('broken ');
      const failed = await eventually(() => names.find((name) => sidecars.loadedBy(name).includes('broken')));
      const [restarted = '', waiting = ''] = names.filter((name) => name !== failed);
      const waitingAgent = sidecars.agents.get(waiting)!;
      await waitingAgent.waitForOutput('Restarts have stopped');
      expect(await sidecars.agents.get(restarted)?.stop()).toBe(0);
      await sidecars.startAgent(restarted).waitForOutput('Waiting for a turn');

      const node = await cluster.leader();
      await node.kill();
      await waitingAgent.waitForOutput('Cannot ask for a turn');
      expect(await isReady(waitingAgent)).toBe(true);
      await node.start();
      expect([sidecars.loadedBy(restarted), sidecars.loadedBy(waiting)]).toEqual(['hello hi ', 'hello hi ']);

      // The agents' streams may still be reconnecting when the fix is published.
      await sidecars.publish('hi ');
      await waitingAgent.waitForOutput('No turn is needed');
      // A new agent cannot know which values its service runs with.
      await eventually((seen) => seen(sidecars.loadedBy(restarted)) === 'hello hi hi ');
      await sidecars.waitUntilLoaded('hi ');
      expect(sidecars.loadedBy(waiting)).toBe('hello hi ');
    } finally {
      sidecars.close();
    }
  }));
