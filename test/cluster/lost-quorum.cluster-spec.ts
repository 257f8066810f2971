import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { OperatorCommand } from '../support/node/operator-command';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { replyText } from './clients/request';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';
import type { ClusterStatus } from './processes/cluster-status';

/** Runs the `recover` command with the node's environment. */
const recover = async (node: ClusterNode, ...args: readonly string[]) =>
  new OperatorCommand('recover', args, await node.environment()).ended;

const sha256 = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');

/** Captures everything that the command could change: the log files, and the database's owner and position. */
async function captureData(node: ClusterNode): Promise<object> {
  const log = join(node.dataDir, 'log');
  const files = readdirSync(node.dataDir).sort();
  const segments = readdirSync(log)
    .filter((name) => name.endsWith('.wal'))
    .map((name) => [name, sha256(readFileSync(join(log, name)))]);
  const meta = await node.query('SELECT * FROM raft_meta');
  const members = await node.query('SELECT * FROM cluster_members ORDER BY 1');
  return { files, segments, meta, members };
}

/** The warnings that an operator needs in order to decide. */
const warnings = (survivor: string, lost: readonly string[], lastIndex: number): readonly string[] => [
  'If you can restart enough nodes, do that instead: it loses nothing.',
  'What may be lost:',
  `writes after index ${lastIndex}: other nodes may have acknowledged writes that ${survivor} never received`,
  'any other write that this node never stored',
  'Run this on the node with the highest last term and, among those, the highest last index.',
  'What may appear:',
  `entries that ${survivor} stored but that never reached a quorum are kept`,
  `${lost.join(', ')}: do not restart these nodes with their old data.`,
];
const confirmationHint = 'Nothing was changed. To proceed, run: npm run recover -- --yes';

describe('a lost quorum', () => {
  it('is recovered with an explicit command on the surviving node, and the cluster can grow again', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const project = await createProject(cluster.admin, 'quorum', ['one', 'two']);
      const writers = await startWriters(cluster.admin, project, () => cluster.running.map(({ url }) => url));
      await Promise.all(writers.map((writer) => writer.next()));
      await Promise.all(writers.map((writer) => writer.pause()));
      await cluster.waitForConvergence();
      const acknowledged = Math.max(...writers.map(({ acknowledgedIndex }) => acknowledgedIndex));
      const [survivor, ...lost] = cluster.nodes as [ClusterNode, ...ClusterNode[]];
      for (const node of lost) {
        await node.kill();
        await node.wipe();
      }
      const reply = await cluster.admin.send(survivor.url, 'GET', '/v1/projects', { timeoutMs: 15_000 });
      expect(reply.type === 'response' ? reply.status : replyText(reply)).toBe(503);
      await survivor.kill();
      const before = await captureData(survivor);
      const dryRun = await recover(survivor);
      const lastIndex = Number(/last index +(\d+)/.exec(dryRun.output)?.[1]);
      const expectedWarnings = warnings(
        survivor.id,
        lost.map(({ id }) => id),
        lastIndex,
      );
      const missingWarningsIn = (output: string) => expectedWarnings.filter((warning) => !output.includes(warning));
      expect({ code: dryRun.code, missing: missingWarningsIn(dryRun.output) }).toEqual({ code: 0, missing: [] });
      expect(dryRun.output).toContain(confirmationHint);
      expect(dryRun.output).not.toContain('Done.');
      expect(lastIndex).toBeGreaterThanOrEqual(acknowledged);
      expect(await captureData(survivor)).toEqual(before);
      const done = await recover(survivor, '--yes');
      expect({ code: done.code, missing: missingWarningsIn(done.output) }).toEqual({ code: 0, missing: [] });
      expect(done.output).toContain(`Done. ${survivor.id} is the only voter of the new cluster`);
      expect(await captureData(survivor)).not.toEqual(before);
      await survivor.start();
      const { members } = (await cluster.admin.do('GET', '/v1/cluster')) as unknown as ClusterStatus;
      expect(members.map(({ id, role }) => [id, role])).toEqual([[survivor.id, 'voter']]);
      for (const writer of writers) writer.start();
      for (const id of ['node-4', 'node-5']) await (await cluster.join(id)).start();
      await eventually('there are three voters', async () => {
        const status = (await cluster.admin.do('GET', '/v1/cluster')) as unknown as ClusterStatus;
        return status.members.filter(({ role }) => role === 'voter').length === 3;
      });
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence(cluster.running);
    }));
});
