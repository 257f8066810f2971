import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { CommandLine } from '../../cli/command-line';
import { SmallHeapNode } from '../small-heap-node';
import { allCases } from './all-cases';
import type { Exceed } from './limit-case';
import { readLimitRows } from './limit-rows';
import { createProject, get, LimitScene } from './limit-scene';

/** The memory limit of a node in the Helm chart. */
const maxResidentMiB = 1024;

/** Undefined without /proc. */
function peakResidentMiB(pid: number): number | undefined {
  const path = `/proc/${pid}/status`;
  return existsSync(path) ? Number(/^VmHWM:\s+(\d+) kB/m.exec(readFileSync(path, 'utf8'))?.[1]) / 1024 : undefined;
}

/** Defines a test for each limit whose case belongs to this tier. The node must survive it within the chart's memory. */
export function runLimitCases(tier: 'slow' | 'nightly'): void {
  const node = new SmallHeapNode({ TRUST_PROXY: 'loopback', WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
  const receiver = createServer((_request, response) => response.end());
  beforeAll(() => once(receiver.listen(0, '127.0.0.1'), 'listening'));
  afterAll(async () => {
    await node.close();
    receiver.close();
  });

  async function run(exceed: Exceed, [first = NaN, second = NaN, third = NaN]: readonly number[]): Promise<void> {
    await node.ensureReady();
    const { client, pid } = node;
    const project = await createProject(node);
    const name = randomUUID();
    const { id } = await client.ok('POST', '/v1/schemas', { name, content: true });
    const commandLine = new CommandLine({ CG_URL: client.url, CG_TOKEN: client.token, CG_PROJECT: project.id });
    const receiverUrl = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/`;
    const scene = new LimitScene(node, project, { id, name }, commandLine, receiverUrl);
    try {
      await exceed(scene, first, second, third);
      await scene.accepts(get(project.path));
      expect(peakResidentMiB(pid) ?? 0).toBeLessThan(maxResidentMiB);
    } finally {
      commandLine.remove();
      // The long cases leave much data behind, so each gets a new node.
      if (tier === 'nightly') await node.stop();
    }
  }

  for (const { name, values } of readLimitRows()) {
    const limitCase = allCases[name];
    if (limitCase?.tier === tier) it(`enforces the limit: ${name}`, () => run(limitCase.exceed, values));
  }
}
