import { mkdtempSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { Deadline } from '../../apps/server/src/common/deadline';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import { ConsensusNode } from '../../apps/server/src/consensus/consensus-node';
import { ConsensusService } from '../../apps/server/src/consensus/consensus.service';
import { Mirror } from '../../apps/server/src/mirror/mirror';
import { environmentsOf } from '../../apps/server/src/projects/environment.rules';
import { deleteProject } from '../../apps/server/src/projects/commands/delete-project.command';
import { FrameReader } from '../../apps/server/src/read/workers/frames';
import type { NodeMessage } from '../../apps/server/src/read/workers/messages';
import { ReadFeed } from '../../apps/server/src/read/workers/read-feed';
import { WorkerChannel } from '../../apps/server/src/read/workers/worker-channel';
import { waitTimeoutMs } from '../support/eventually';
import type { GrowthNode } from './growth-node';
import type { SeededData } from './queries-seed';
import { apiKeyOf, configPayload, contextOf } from './queries-seed';

export interface GrowthJob {
  readonly run: () => Promise<unknown>;
  /** The data that the job scans. If set, the job's time may grow with the amount of data on the node. */
  readonly scans?: string;
}

const concurrentWatchers = 20;
const concurrentUpdates = 500;

/** The node's background work. The last job deletes half of the configs. */
export function growthJobs(node: GrowthNode, seeded: SeededData, adminId: string): Readonly<Record<string, GrowthJob>> {
  const resolveProvider = <Part>(type: abstract new (...args: never[]) => Part): Part =>
    node.app.get(type, { strict: false });
  const [consensus, consensusNode] = [resolveProvider(ConsensusService), resolveProvider(ConsensusNode)];
  const update = (n: number): Promise<unknown> => {
    const config = { projectId: seeded.projects[0] ?? '', ...configPayload(n % seeded.configsOf(0), Math.random()) };
    const change = { ...config, namesSchema: false, expectedVersion: null, ifMatch: null };
    return consensus.execute(updateConfig, change, contextOf(adminId));
  };
  const readAllPath = `/v1/read/${apiKeyOf(0)}`;
  const tasks = node.tasks.map((task): [string, GrowthJob] => [`leader: ${task.name}`, { run: () => task.perform() }]);
  return {
    'state hash': { run: () => Promise.resolve(consensusNode.machine.hash) },
    [`persister: ${concurrentUpdates} updates`]: {
      run: async () => {
        await Promise.all(Array.from({ length: concurrentUpdates }, (_, n) => update(n)));
        await consensus.waitForFlush(Deadline.after(60_000));
      },
    },
    ...Object.fromEntries(tasks),
    'all configs, not modified, after each change': {
      run: async () => {
        await update(1);
        await node.get(readAllPath, { 'if-none-match': `"${consensus.appliedIndex}"` }, true);
      },
    },
    [`watch: ${concurrentWatchers} concurrent full syncs`]: {
      scans: 'every config, for each watcher',
      run: () =>
        Promise.all(
          Array.from({ length: concurrentWatchers }, () =>
            node.get(`/v1/watch/${apiKeyOf(0)}`, { 'last-event-id': '0' }, true),
          ),
        ),
    },
    'snapshot for another node': {
      scans: 'every row of the state',
      run: () => withTemporaryDirectory((directory) => consensusNode.snapshots?.take(directory)),
    },
    'history for another node': {
      scans: 'every version and audit record',
      run: async () => {
        for (let cursor: string | null | undefined = null; cursor !== undefined;)
          cursor = (await consensusNode.snapshots?.history(0, consensusNode.appliedIndex, cursor))?.next ?? undefined;
      },
    },
    'read worker: filled': {
      scans: 'every config, to send it to the worker',
      run: () => fillWorker(resolveProvider(ReadFeed)),
    },
    ...(resolveProvider(Mirror).status.isOn && {
      'mirror: rebuild': { scans: 'every config, to write it to Redis', run: () => rebuild(resolveProvider(Mirror)) },
    }),
    'delete the largest project': {
      scans: 'every config of the project, half of all',
      run: async () => {
        const [projectId = ''] = seeded.projects;
        const environments = Array.from(environmentsOf(consensus.state, projectId), (each) => each.projectId);
        for (const id of [...environments, projectId])
          await consensus.execute(deleteProject, { projectId: id, ifMatch: null }, contextOf(adminId));
      },
    },
  };
}

async function withTemporaryDirectory(work: (directory: string) => Promise<unknown> | undefined): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-growth-'));
  try {
    await work(directory);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Fills a read worker that never applies backpressure. */
async function fillWorker(feed: ReadFeed): Promise<void> {
  let onFilled = (): void => undefined;
  const filledPromise = new Promise<void>((resolve) => (onFilled = resolve));
  const reader = new FrameReader((message) => {
    if ((message as NodeMessage).type === 'filled') onFilled();
  });
  const wire = new Writable({
    write(chunk: Buffer, _encoding, done) {
      reader.push(chunk);
      done();
    },
  });
  const channel = new WorkerChannel(wire as unknown as Socket, {
    onMessage: () => undefined,
    onBacklogExceeded: () => undefined,
  });
  feed.add(channel);
  await filledPromise;
  feed.remove(channel);
}

async function rebuild(mirror: Mirror): Promise<void> {
  const { rebuilds } = mirror.status;
  mirror.rebuild();
  const deadline = performance.now() + waitTimeoutMs;
  // This wait is being timed, and the backoff in `eventually` would inflate it.
  while (mirror.status.rebuilds === rebuilds || mirror.status.behindMs > 0) {
    if (performance.now() > deadline) throw new Error(`the mirror was not rebuilt within ${waitTimeoutMs / 1000} s`);
    await wait(5);
  }
}
