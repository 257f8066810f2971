import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { itUnless } from '../support/runner/skip-reasons';
import { replace } from '../support/changes/value-changes';
import {
  buildRelease,
  previousRelease,
  type ReleasedBuild,
  releasedBuilds,
  withoutRelease,
} from './builds/released-build';
import { readActivity, readEvents, readHistories } from './change-requests/config-history';
import { ProtectedProject } from './change-requests/protected-project';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

const oldVersion = releasedBuilds[previousRelease].clusterVersion;
/** This release stored the whole config to return to when a temporary change expires. */
const releaseWithoutPatches = '0.3.0';
const initial = { discount: 10, title: 'Menu' };
const sale = { discount: 50, title: 'Menu' };

let directory: string;
beforeAll(() => void (directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'))));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** The time of all nodes, in minutes since the test started. */
interface Clock {
  readonly at: (minute: number) => string;
  /** Nodes ignore a jump of more than an hour at first. */
  readonly skipTo: (minute: number) => void;
}

function withOldCluster(
  release: ReleasedBuild,
  size: number,
  work: (cluster: ClusterOfProcesses, clock: Clock) => Promise<void>,
): Promise<void> {
  const oldBuild = buildRelease(release, directory);
  const clockFile = join(directory, 'clock');
  writeFileSync(clockFile, '0');
  const startMs = Date.now();
  const clock: Clock = {
    at: (minute) => new Date(startMs + minute * 60_000).toISOString(),
    skipTo: (minute) => writeFileSync(clockFile, String(startMs + minute * 60_000 - Date.now())),
  };
  const preload = join(__dirname, '..', 'support', 'preloads', 'adjustable-clock.cjs');
  const variables = { NODE_OPTIONS: `--require ${JSON.stringify(preload)}`, CLOCK_AHEAD_FILE: clockFile };
  return withCluster({ size, entryOf: () => oldBuild, variables }, async (cluster) => {
    await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
    await work(cluster, clock);
  });
}

const waitForVersion = ({ admin }: ClusterOfProcesses, version: number): Promise<true> =>
  eventually(async (seen) => seen((await admin.do('GET', '/v1/cluster'))['clusterVersion']) === version);

async function upgrade(node: ClusterNode): Promise<void> {
  await node.stop();
  node.useBuild(undefined);
  await node.start();
}

async function makeLeader(cluster: ClusterOfProcesses, node: ClusterNode): Promise<void> {
  await cluster.waitForConvergence();
  if ((await cluster.leader()) !== node) await cluster.admin.do('POST', '/v1/cluster/leader/transfer', { to: node.id });
  await eventually(`${node.id} is the leader`, async () => (await cluster.leaderNow()) === node);
}

/** The stages of the upgrade. Scheduled work is due in each, and its leader is killed in the middle of that work. */
const stages = [
  { minute: 30, upgraded: undefined, leader: 'node-1' },
  // An old node takes over from a new one.
  { minute: 60, upgraded: 'node-1', leader: 'node-1' },
  // A new node takes over from an old one.
  { minute: 90, upgraded: 'node-2', leader: 'node-3' },
  { minute: 120, upgraded: 'node-3', leader: 'node-2' },
  { minute: 150, upgraded: undefined, leader: 'node-3' },
] as const;
/** Enough work per stage that the kill interrupts it. */
const copies = 5;

/** A change request's events when it is over. */
const published = ['opened', 'approved', 'published'];
const expired = [...published, 'ended'];

/** Stores the change requests that start in the stage at this minute. Returns them with their expected outcomes. */
async function storeRequests(project: ProtectedProject, clock: Clock, minute: number) {
  const histories: Record<string, readonly unknown[]> = {};
  const timed: { readonly id: string; readonly minute: number; readonly events: readonly string[] }[] = [];
  for (let copy = 0; copy < copies; copy++) {
    const [scheduled, window, layered] = ['scheduled', 'window', 'layered'].map(
      (kind) => `${kind}-${minute}-${copy}`,
    ) as [string, string, string];
    for (const key of [scheduled, window, layered]) await project.create(key, initial);

    const publishAt = clock.at(minute);
    timed.push({ id: await project.openApproved(scheduled, sale, { publishAt }), minute, events: published });
    histories[scheduled] = [initial, sale];

    // This one is published in one stage and expires in the next.
    const id = await project.openApproved(window, sale, { publishAt, until: clock.at(minute + 30) });
    timed.push({ id, minute, events: published }, { id, minute: minute + 30, events: expired });
    histories[window] = [initial, sale, initial];

    // Both steps become due together. The scheduled change is pinned to a version, so it fails if the expiry overtakes it.
    const temporary = await project.publishNew(layered, sale, { until: clock.at(minute) });
    const lunch = { ...sale, title: 'Lunch' };
    const earlier = await project.openApproved(layered, lunch, { publishAt: clock.at(minute - 1) });
    timed.push({ id: earlier, minute, events: published }, { id: temporary, minute, events: expired });
    histories[layered] = [initial, sale, lunch, { ...initial, title: 'Lunch' }];
  }
  for (const key of [`open-${minute}`, `approved-${minute}`]) {
    await project.create(key, initial);
    histories[key] = [initial, sale];
  }
  const open = await project.open(`open-${minute}`, sale);
  const approved = await project.openApproved(`approved-${minute}`, sale);
  return { minute, histories, timed, open, approved };
}

describe('change requests that a release stored', () => {
  itUnless(
    withoutRelease(previousRelease),
    'keep their approvals, and are published and expire once each during a rolling upgrade with leader kills',
    () =>
      withOldCluster(previousRelease, 3, async (cluster, clock) => {
        const { admin } = cluster;
        const project = await ProtectedProject.create(cluster);
        const stored: Awaited<ReturnType<typeof storeRequests>>[] = [];
        for (const { minute } of stages.slice(0, -1)) stored.push(await storeRequests(project, clock, minute));
        const timed = stored.flatMap((requests) => requests.timed);

        for (const { minute, upgraded, leader } of stages) {
          if (upgraded) {
            const before = await project.listRequests(cluster.node(upgraded));
            await upgrade(cluster.node(upgraded));
            expect(await project.listRequests(cluster.node(upgraded))).toEqual(before);
          }
          await waitForVersion(cluster, minute < 120 ? oldVersion : newestClusterVersion);
          const node = cluster.node(leader);
          await makeLeader(cluster, node);

          const due = timed.filter((step) => step.minute === minute);
          const versionsBefore = await project.countVersions(node);
          clock.skipTo(minute);
          const versionsAtKill = await project.waitForVersionsAbove(node, versionsBefore);
          await node.kill();
          console.log(
            `minute ${minute}: killed ${leader} after ${versionsAtKill - versionsBefore} of ${due.length} steps`,
          );
          for (const { id, events } of due)
            expect(await eventually(async (seen) => lengthAtLeast(seen(await readEvents(admin, id)), events))).toEqual(
              events,
            );
          await node.start();

          // These use the hashes that the release returned, and go through the node that was upgraded last.
          for (const { open, approved } of stored.filter((requests) => requests.minute === minute)) {
            const via = cluster.node(upgraded ?? leader);
            await project.approve(open, via);
            for (const id of [open, approved]) await project.publish(id, via);
          }
          // Nothing else has happened, in particular nothing that is due later.
          expect(await project.countVersions(node)).toBe(versionsBefore + due.length + (minute < 150 ? 2 : 0));
        }

        await cluster.waitForConvergence();
        const histories = Object.fromEntries(stored.flatMap((requests) => Object.entries(requests.histories)));
        expect(await readHistories(admin, project.id, Object.keys(histories))).toEqual(histories);
        for (const [id, events] of new Map(timed.map((step) => [step.id, step.events]))) {
          expect(await readEvents(admin, id)).toEqual(events);
          expect(await admin.do('GET', `/v1/requests/${id}`)).toMatchObject({
            state: events.at(-1),
            hash: project.hashOf(id),
            problem: null,
          });
        }
      }),
  );

  itUnless(withoutRelease(releaseWithoutPatches), 'can be taken over, undone and expired early without patches', () =>
    withOldCluster(releaseWithoutPatches, 1, async (cluster, clock) => {
      const { admin } = cluster;
      const project = await ProtectedProject.create(cluster);
      const keys = ['taken', 'returned', 'undone', 'early'];
      const both = { discount: 50, title: 'Sale' };
      const ids: string[] = [];
      for (const key of keys) {
        await project.create(key, initial);
        ids.push(await project.publishNew(key, both, { until: clock.at(30) }));
      }
      const [, returned = '', undone = '', early = ''] = ids;
      for (const node of cluster.nodes) await upgrade(node);
      await waitForVersion(cluster, newestClusterVersion);

      const takeOver = (key: string) => project.publishPatch(key, [replace('/discount', 30)]);
      const undo = async (id: string): Promise<void> => {
        const change = (await readActivity(admin, project.id)).find(({ changesetId }) => changesetId === id);
        const { items, reverts } = await admin.do('POST', `/v1/activity/${change?.index}/undo`);
        await admin.do('POST', '/v1/changesets', { title: 'Undo', items, reverts });
      };
      await takeOver('taken');
      await undo(await takeOver('returned'));
      expect(await project.read('returned')).toMatchObject({ content: both, untilBy: returned });
      await undo(undone);
      await admin.do('POST', `/v1/requests/${early}/expire`);
      for (const id of [undone, early])
        expect(await admin.do('GET', `/v1/requests/${id}`)).toMatchObject({ state: 'ended', isLive: false });

      // The old expiries must neither block a new temporary change nor revert a permanent one with the same values.
      const next = await project.publishPatch('undone', [replace('/discount', 50)], { until: clock.at(60) });
      await project.publishNew('early', both);
      clock.skipTo(30);
      for (const id of ids) await eventually(async (seen) => seen(await readEvents(admin, id)).includes('ended'));
      expect(await project.read('undone')).toMatchObject({ content: sale, untilBy: next });
      clock.skipTo(60);
      await eventually(async (seen) => seen(await readEvents(admin, next)).includes('ended'));

      const takenOver = { ...both, discount: 30 };
      expect(await readHistories(admin, project.id, keys)).toEqual({
        taken: [initial, both, takenOver, { ...initial, discount: 30 }],
        returned: [initial, both, takenOver, both, initial],
        undone: [initial, both, initial, sale, initial],
        early: [initial, both, initial, both],
      });
      for (const id of ids) expect(await readEvents(admin, id)).toEqual(expired);
      const activity = await readActivity(admin, project.id);
      const areUndone = ids.map((id) => activity.find(({ changesetId }) => changesetId === id)?.isUndone);
      expect(areUndone).toEqual([false, true, true, true]);
    }),
  );
});

const lengthAtLeast = <Item>(list: readonly Item[], { length }: readonly Item[]) => list.length >= length && list;
