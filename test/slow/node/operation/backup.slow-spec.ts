import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from 'pg';
import type { Response } from 'supertest';
import { newestClusterVersion } from '../../../../apps/server/src/common/release';
import { SETTINGS, type Settings } from '../../../../apps/server/src/common/settings/settings';
import { InstancesService } from '../../../../apps/server/src/safety/instances/instances.service';
import { ConsensusService } from '../../../../apps/server/src/storage/consensus/consensus.service';
import { aConfigWithEveryNotation } from '../../../support/content/every-notation';
import { EventStream } from '../../../support/delivery/event-stream';
import { eventually } from '../../../support/common/eventually';
import { expectProblem } from '../../../support/http/problem';
import { type Backup, binaryParser, flipByte, replaceInBackup, takeBackup } from '../../../support/node/backup-fixture';
import { adminPassword, aWorld, type World } from '../../../support/node/world';

const restore = (world: World, bytes: Buffer, type = 'application/gzip') =>
  world.asAdmin('post', '/v1/cluster/restore').set('Content-Type', type).send(bytes);

describe('a backup', () => {
  const worlds: World[] = [];
  let source: World;
  let shop: { readonly id: string; readonly apiKey: string };
  let key: string;
  let limitedKey: string;
  /** An environment that overrides the config's port. */
  let live: string;
  let backup: Backup;

  const createWorld = async (): Promise<World> => {
    const world = await aWorld();
    worlds.push(world);
    return world;
  };
  const listSpoolFiles = (world: World): readonly string[] => {
    try {
      return readdirSync(join(world.app.get<Settings>(SETTINGS).dataDir, 'spool'));
    } catch {
      return [];
    }
  };

  beforeAll(async () => {
    source = await createWorld();
    shop = await source.aProject('shop');
    const schema = await source.aSchema();
    ({ key } = await source.aConfig({ ...shop, name: 'shop' }, schema, 'checkout', { port: 1 }));
    const path = `/v1/projects/${shop.id}/configs/${key}`;
    for (let version = 1; version <= 3; version++)
      await source
        .asAdmin('put', path)
        .send({ content: { port: version + 1 }, expectedVersion: version })
        .expect(200);
    await aConfigWithEveryNotation(source, shop, 'exact');
    limitedKey = await source.anApiKey(shop, 'checkout', [key]);
    await source.aMember({ ...shop, name: 'shop' }, 'viewer');
    const created = source.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name: 'live' });
    live = (await created.expect(201)).body.id;
    await source
      .asAdmin('post', `/v1/projects/${live}/promotions`)
      .send({ keys: [key] })
      .expect(200);
    const override = { content: { port: 99 }, expectedVersion: 1 };
    await source.asAdmin('put', `/v1/projects/${live}/configs/${key}`).send(override).expect(200);
    backup = await takeBackup(source);
  });
  afterAll(async () => {
    for (const world of worlds) await world.close();
  });

  it('reports the index and hash of the state that it contains', async () => {
    const { body } = await source.asAdmin('get', '/v1/cluster').expect(200);
    expect(backup).toMatchObject({ index: body.appliedIndex, stateHash: body.stateHash });
    expect(listSpoolFiles(source)).toEqual([]);
  });

  it('restores into a new cluster with its full history and a much higher log index', async () => {
    const world = await createWorld();
    const before = (await world.asAdmin('get', '/v1/cluster').expect(200)).body;
    const { body: restored } = await restore(world, backup.bytes).expect(200);
    const { index } = restored;
    // The index must not go backwards for anything in this process that is waiting on it.
    expect(index).toBeGreaterThan(Math.max(backup.index, before.appliedIndex));
    expect(restored).toMatchObject({ stateHash: backup.stateHash });
    expect(restored.rows).toBeGreaterThan(10);

    const admin = await world.logIn(source.admin.email, adminPassword);
    const { body: cluster } = await world.as(admin, 'get', '/v1/cluster').expect(200);
    expect(cluster.clusterId).toBe(restored.clusterId);
    expect([before.clusterId, (await source.asAdmin('get', '/v1/cluster')).body.clusterId]).not.toContain(
      restored.clusterId,
    );
    expect(cluster.members).toMatchObject([{ id: 'node-1', role: 'voter', isLeader: true }]);
    expect(cluster.appliedIndex).toBeGreaterThan(index);

    const path = `/v1/projects/${shop.id}/configs/${key}`;
    const expectSame = async (suffix: string, basePath = path) => {
      const [old, now] = [
        await source.asAdmin('get', `${basePath}${suffix}`).expect(200),
        await world.as(admin, 'get', `${basePath}${suffix}`).expect(200),
      ];
      expect(now.text).toBe(old.text);
    };
    for (const suffix of ['', '/revisions', '/revisions/2', '/diff?from=1&to=4']) await expectSame(suffix);
    for (const suffix of ['', '/revisions']) await expectSame(suffix, path.replace(/[^/]+$/, 'exact'));
    await expectSame('/overrides', path.replace(shop.id, live));
    await expectSame(`?projectId=${live}`, '/v1/changesets');
    await world.http('get', `/v1/read/${shop.apiKey}/${key}`).expect(200);
    expect((await world.http('get', `/v1/read/${limitedKey}`).expect(200)).body.items).toMatchObject([{ key }]);
    const audit = await world.as(admin, 'get', '/v1/audit/verify').expect(200);
    expect(audit.body).toMatchObject({ valid: true, firstBroken: null });
    expect(listSpoolFiles(world)).toEqual([]);

    const change = { content: { port: 99 }, expectedVersion: 4 };
    const { body: changed } = await world.as(admin, 'put', path).send(change).expect(200);
    expect(changed).toMatchObject({ version: 5 });
    expect(changed.modIndex).toBeGreaterThan(index);
    expect((await takeBackup(world, admin)).index).toBe(changed.modIndex);
    const promotion = await world
      .as(admin, 'post', `/v1/projects/${live}/promotions`)
      .send({ keys: [key] })
      .expect(200);
    expect(promotion.body).toMatchObject({ changesets: [{}], ended: [{ key, pointer: '/port', value: 99 }] });
  });

  it('makes the node unavailable only briefly while it is restored', async () => {
    const world = await createWorld();
    const statuses = new Map<number, number>();
    let isDone = false;
    const polling = (async () => {
      while (!isDone) {
        const { status, body } = await world.asAdmin('get', '/v1/projects');
        statuses.set(status, (statuses.get(status) ?? 0) + 1);
        if (status === 503) expect(body.code).toBe('not-ready');
        // The restore removes the empty cluster's administrator.
        else expect([200, 401]).toContain(status);
      }
    })();
    await restore(world, backup.bytes).expect(200);
    isDone = true;
    await polling;
    expect(statuses.get(503)).toBeGreaterThan(0);
    await world.waitUntilReady();
  });

  it('can only be restored into an empty cluster', async () => {
    const world = await createWorld();
    await world.aUser();
    expectProblem(await restore(world, backup.bytes), 409, 'cluster-not-empty');
    const { detail } = expectProblem(await restore(source, backup.bytes), 409, 'cluster-not-empty');
    expect(detail).toContain('2 projects, 2 schemas, 3 configs, 2 users');
  });

  describe('that is damaged', () => {
    let world: World;
    beforeAll(async () => (world = await createWorld()));

    const damaged: readonly (readonly [string, () => Buffer, RegExp])[] = [
      ['an empty file', () => Buffer.alloc(0), /incomplete|empty/],
      ['not gzip', () => Buffer.from('nonsense'), /damaged or incomplete/],
      ['a truncated file', () => backup.bytes.subarray(0, backup.bytes.length / 2), /incomplete/],
      ['a changed byte', () => flipByte(backup.bytes), /./],
      [
        'a newer release',
        () => replaceInBackup(backup, `"clusterVersion":${newestClusterVersion}`, '"clusterVersion":99'),
        /newer/,
      ],
      ['modified rows', () => replaceInBackup(backup, '\\"port\\":4', '\\"port\\":5'), /rows hash to/],
      ['a forged hash', () => replaceInBackup(backup, '"name":"shop"', '"name":"shoe"'), /rows hash to/],
    ];

    it.each(damaged)('is rejected without changing anything: %s', async (_what, bytes, detail) => {
      const { body: before } = await world.asAdmin('get', '/v1/cluster').expect(200);
      const problem = expectProblem(await restore(world, bytes()), 422, 'backup-invalid');
      expect(problem.detail).toMatch(detail);
      const { body: after } = await world.asAdmin('get', '/v1/cluster').expect(200);
      expect(after).toMatchObject({ clusterId: before.clusterId, stateHash: before.stateHash });
      expect(listSpoolFiles(world)).toEqual([]);
    });

    it('is rejected if it has the wrong Content-Type', async () => {
      expectProblem(await restore(world, Buffer.from('{}'), 'application/json'), 415, 'unsupported-media-type');
    });

    it('does not prevent restoring an intact backup afterwards', async () => {
      await restore(world, backup.bytes).expect(200);
    });
  });

  describe('while the database is slow', () => {
    let lock: Client;
    beforeEach(async () => {
      lock = new Client({ connectionString: source.databaseUrl });
      await lock.connect();
      await lock.query('BEGIN; LOCK TABLE projects IN ACCESS EXCLUSIVE MODE');
    });
    afterEach(() => lock.end());

    const waitUntilStarted = () => eventually('a backup is made', () => listSpoolFiles(source).length > 0);

    it('is limited to one at a time per node', async () => {
      const first = takeBackup(source);
      await waitUntilStarted();
      expectProblem(await source.asAdmin('get', '/v1/cluster/backup'), 503, 'overloaded');
      await lock.query('COMMIT');
      expect((await first).stateHash).toBe(backup.stateHash);
      expect((await takeBackup(source)).stateHash).toBe(backup.stateHash);
    });

    it('is aborted when its client disconnects', async () => {
      const aborted = new AbortController();
      const headers = { Authorization: `Bearer ${source.admin.accessToken}` };
      const gone = fetch(`${source.url}/v1/cluster/backup`, { headers, signal: aborted.signal }).catch(() => 'gone');
      await waitUntilStarted();
      aborted.abort();
      expect(await gone).toBe('gone');
      await lock.query('COMMIT');
      await eventually('the spool is empty', () => listSpoolFiles(source).length === 0);
      await eventually('another backup succeeds', async () => {
        const { status } = await source.asAdmin('get', '/v1/cluster/backup').buffer(true).parse(binaryParser);
        return status === 200;
      });
    });
  });

  // Modifies the source, so tests that compare it with the backup must come first.
  it('neither accepts nor reuses ETags that the old cluster issued after the backup', async () => {
    const world = await createWorld();
    const path = `/v1/projects/${shop.id}/configs/${key}`;
    const read = `/v1/read/${shop.apiKey}/${key}`;
    const etagOf = async (pending: Promise<Response>) => (await pending).headers['etag'] ?? '';
    const oldEtags = [await etagOf(source.asAdmin('get', path).expect(200))];
    for (const version of [4, 5]) {
      const change = { content: { port: 80 + version }, expectedVersion: version };
      oldEtags.push(await etagOf(source.asAdmin('put', path).send(change).expect(200)));
    }
    const [atBackup = '', , newest = ''] = oldEtags;
    const projectEtag = await etagOf(source.http('get', `/v1/read/${shop.apiKey}`).expect(200));
    await restore(world, backup.bytes).expect(200);
    const admin = await world.logIn(source.admin.email, adminPassword);

    for (const etag of [newest, projectEtag]) {
      const { body } = await world.http('get', read).set('If-None-Match', etag).expect(200);
      expect(body).toMatchObject({ version: 4, content: { port: 4 } });
    }
    await world.http('get', `/v1/read/${shop.apiKey}`).set('If-None-Match', projectEtag).expect(200);
    await world.as(admin, 'get', path).set('If-None-Match', newest).expect(200);
    const change = (etag: string) =>
      world
        .as(admin, 'put', path)
        .set('If-Match', etag)
        .send({ content: { port: 7 } });
    expectProblem(await change(newest), 412, 'version-conflict');
    // Data in the backup is identical in both clusters, so its ETag stays valid.
    await world.http('get', read).set('If-None-Match', atBackup).expect(304);
    const changed = await change(atBackup).expect(200);
    expect(oldEtags).not.toContain(changed.headers['etag']);
  });

  // Also modifies the source.
  it('reports a lost write as lost, and resyncs watchers of the old cluster', async () => {
    const world = await createWorld();
    const path = `/v1/projects/${shop.id}/configs/${key}`;
    const { body: current } = await source.asAdmin('get', path).expect(200);
    const lostChange = { content: { port: 1 }, expectedVersion: current.version };
    const { modIndex: lostIndex } = (await source.asAdmin('put', path).send(lostChange).expect(200)).body;
    const { body: old } = await source.asAdmin('get', '/v1/cluster').expect(200);
    const { body: restored } = await restore(world, backup.bytes).expect(200);

    const read = `/v1/read/${shop.apiKey}/${key}`;
    for (const consistency of ['linearizable', 'local']) {
      const response = await world.http('get', `${read}?consistency=${consistency}&minIndex=${lostIndex}`);
      const { detail } = expectProblem(response, 503, 'index-not-reached');
      expect(detail).toContain(`${lostIndex} was issued by the former cluster ${old.clusterId}`);
      expect(detail).toContain(`only up to index ${backup.index} (restored)`);
    }
    await world.http('get', `${read}?minIndex=${backup.index}`).expect(200);
    const watched = `${world.url}/v1/watch/${shop.apiKey}?keys=${key}`;
    const stream = await EventStream.open(watched, { lastEventId: `${lostIndex}` });
    const [first] = await stream.first(1);
    stream.close();
    expect(first).toMatchObject({ event: 'resync', data: { items: [{ key, version: 4, content: { port: 4 } }] } });
    expect(Number(first?.id)).toBeGreaterThan(restored.index);
  });

  it('does not count an index that the restored cluster lacks as applied', async () => {
    const world = await createWorld();
    await restore(world, backup.bytes).expect(200);
    const { appliedIndex: currentIndex } = world.app.get(ConsensusService);
    const [lostIndex, indexAhead] = [backup.index + 1, currentIndex + 1_000_000];
    const report = (instance: string, index: number) =>
      world
        .http('post', '/v1/watch/applied')
        .set('X-API-Key', shop.apiKey)
        .send({ app: 'shop', instance, index })
        .expect(204);
    const listApplied = async (): Promise<readonly number[]> =>
      (await world.app.get(InstancesService).survey(shop.id)).items.map(({ appliedIndex }) => appliedIndex);

    const headers = { 'X-Config-App': 'shop', 'X-Config-Instance': 'streaming', 'X-Config-Applied': `${lostIndex}` };
    const stream = await EventStream.open(`${world.url}/v1/watch/${shop.apiKey}`, {
      headers,
      lastEventId: `${currentIndex}`,
    });
    expect(await listApplied()).toEqual([0]);
    for (const index of [lostIndex, indexAhead]) {
      await report('polling', index);
      await report('streaming', index);
      expect(await listApplied()).toEqual([0, 0]);
    }
    await report('polling', backup.index);
    await report('streaming', currentIndex);
    const [polling, streaming] = await listApplied();
    stream.close();
    expect(polling).toBe(backup.index);
    expect(streaming).toBeGreaterThanOrEqual(currentIndex);
  });
});
