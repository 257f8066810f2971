import { PeerError } from '@config-guardian/raft-node';
import { eventually, waitTimeoutMs } from '../../../test/support/common/eventually';
import { describeReplicatedLog } from '../../raft-node/test/replicated-log.contract';
import { ReplicaCluster, TestReplica } from '../test/test-replicas';

describeReplicatedLog('three replicas on one PostgreSQL', async (count) => {
  const cluster = await ReplicaCluster.create(count);
  return {
    members: cluster.replicas,
    settled: (promise) => promise,
    until: (description, condition) => cluster.until(description, condition),
    close: () => cluster.close(),
  };
});

describe('DatabaseLog', () => {
  let cluster: ReplicaCluster;
  beforeEach(async () => (cluster = await ReplicaCluster.create(2)));
  afterEach(() => cluster.close());
  const bothReplicas = (): [TestReplica, TestReplica] => cluster.replicas as [TestReplica, TestReplica];

  it("resumes from a replica's applied index, even in the middle of a batch", async () => {
    const [one] = bothReplicas();
    const proposed = await Promise.all(['a', 'b', 'c', 'd'].map((text) => one.propose(text)));
    const third = new TestReplica('replica-3', cluster.database.url);
    cluster.replicas.push(third);
    await third.start(proposed[1]?.index);
    expect(third.consumer.commands).toEqual(['c', 'd']);
  });

  it("never moves time backward, even if the database's clock does", async () => {
    const [one] = bothReplicas();
    const later = Date.now() + 3_600_000;
    await cluster.query('UPDATE log_head SET last_at = $1', [later]);
    await one.propose('after the clock went back');
    expect(one.consumer.times.at(-1)).toBe(later);
  });

  it('skips indexes after a failover, identically on every replica', async () => {
    const [one, two] = bothReplicas();
    const { index: before } = await one.propose('before');
    await cluster.query("UPDATE log_head SET server = 'another/1'");
    const { index } = await two.propose('after');
    expect(index).toBeGreaterThan(before + 4_096);
    expect(index).toBeLessThan(before + 65_536);
    await cluster.until('both have caught up', () => one.consumer.appliedIndex === index);
    expect(one.consumer.commands).toEqual(['before', 'after']);
    expect([one.reloadReasons, two.reloadReasons]).toEqual([[], []]);
  });

  it('tells a replica to reload its state when a failover lost entries that it applied', async () => {
    const [one, two] = bothReplicas();
    const { index: keptIndex } = await one.propose('kept');
    const [head] = await cluster.query('SELECT last_index, last_batch, previous_index, previous_batch FROM log_head');
    const { index: lostIndex } = await one.propose('lost');
    await cluster.until('both have applied it', () => two.consumer.appliedIndex === lostIndex);
    // Roll the log back to what the standby, now the primary, had received.
    await cluster.query(
      `WITH deleted AS (DELETE FROM log_entries WHERE last_index > $1)
        UPDATE log_head SET last_index = $1, last_batch = $2, previous_index = $3, previous_batch = $4, server = 'former/1'`,
      [keptIndex, head?.['last_batch'], head?.['previous_index'], head?.['previous_batch']],
    );
    await cluster.until('both have noticed', () => one.reloadReasons.length + two.reloadReasons.length === 2);
    expect(one.reloadReasons[0]).toMatch(/lost entries that this replica applied/);
    const restarted = new TestReplica('replica-3', cluster.database.url, { exposedIndex: lostIndex });
    cluster.replicas.push(restarted);
    await restarted.start(keptIndex);
    expect((await restarted.propose('new')).index).toBeGreaterThan(lostIndex);
  });

  it('tells a replica to reload its state when the log was trimmed past its position', async () => {
    const [one] = bothReplicas();
    const { index } = await one.propose('old');
    await one.propose('new');
    await cluster.query('DELETE FROM log_entries WHERE last_index <= $1', [index]);
    const late = new TestReplica('replica-3', cluster.database.url);
    cluster.replicas.push(late);
    await expect(late.start(index - 1)).rejects.toMatchObject({ code: 'no-leader' });
    expect(late.reloadReasons).toEqual([
      expect.stringMatching(/^the log starts at \d+, but this replica has applied only up to/),
    ]);
  });

  it('trims up to the last released index although nothing more is written', async () => {
    const alone = await ReplicaCluster.create(1, { timing: { retentionMs: 0 } });
    try {
      const [replica] = alone.replicas as [TestReplica];
      const proposed = [await replica.propose('first'), await replica.propose('last')];
      for (const { index } of proposed) replica.log.release(index);
      await eventually('the log is empty', async () => (await alone.query('SELECT FROM log_entries')).length === 0);
    } finally {
      await alone.close();
    }
  });

  it('distrusts a commit that came with a warning, as when the wait for a standby is cancelled', async () => {
    const [one] = bothReplicas();
    await cluster.query(`CREATE TABLE warned (backend integer);
      CREATE FUNCTION warn_once() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF NOT EXISTS (SELECT FROM warned) THEN
          INSERT INTO warned VALUES (pg_backend_pid());
          RAISE WARNING 'canceling wait for synchronous replication due to user request';
        END IF;
        RETURN NULL;
      END $$;
      CREATE TRIGGER warn_once AFTER INSERT ON log_entries EXECUTE FUNCTION warn_once()`);
    const { index } = await one.propose('doubted');
    // The first attempt was committed despite the warning, so it counts whether or not there was time for a second.
    expect(one.consumer.entries.find((entry) => entry.index === index)?.data?.toString()).toBe('doubted');
    // The connection that delivered the response is closed, and the response is discarded.
    const backends = () => cluster.query('SELECT pid FROM pg_stat_activity JOIN warned ON backend = pid');
    await eventually('the connection is closed', async () => (await backends()).length === 0);
    expect(await cluster.query('SELECT count(*)::integer AS count FROM warned')).toEqual([{ count: 1 }]);
    await expect(one.log.readIndex()).resolves.toBeGreaterThanOrEqual(index);
  });

  it('elects another replica when the leader disappears without notice', async () => {
    const [one, two] = bothReplicas();
    await cluster.until('one leads', () => one.log.status().role === 'leader');
    const { term } = one.log.status();
    // Simulate a crash of this replica: it has no connections and opens no new ones.
    await cluster.query('REVOKE ALL ON SCHEMA public FROM PUBLIC');
    await cluster.query("UPDATE log_replicas SET backend = 0, beats = beats + 1 WHERE node_id = 'replica-1'");
    await one.log.stop();
    await cluster.until('the other leads', () => two.log.status().role === 'leader');
    expect(two.log.status().term).toBeGreaterThan(term);
    expect(two.log.status().members.map(({ nodeId }) => nodeId)).toEqual(['replica-2']);
  });

  it('transfers the lease to a replica that is about to start, and fails if the replica never appears', async () => {
    const [one, two] = bothReplicas();
    const transfer = one.log.transferLeadership('replica-3', { deadlineMs: performance.now() + waitTimeoutMs });
    const third = await cluster.add('replica-3');
    await transfer;
    await cluster.until('it leads', () => third.log.status().role === 'leader');
    await two.log.transferLeadership('replica-3');
    const late = two.log.transferLeadership('replica-9', { deadlineMs: performance.now() });
    await expect(late).rejects.toMatchObject({ code: 'refused', reason: 'not-a-voter' });
  });

  it('rejects a second replica with the same node ID while the first is alive', async () => {
    const duplicate = new TestReplica('replica-1', cluster.database.url);
    cluster.replicas.push(duplicate);
    await expect(duplicate.start()).rejects.toThrow(
      'NODE_ID: another replica named replica-1 is using this database. Give each replica its own NODE_ID',
    );
  });

  it('carries requests and responses between replicas', async () => {
    const handleRequest = (method: string, body: Uint8Array): Promise<Uint8Array> =>
      method === 'echo'
        ? Promise.resolve(Buffer.concat([Buffer.from('heard '), body]))
        : Promise.reject(new PeerError('unknown', `no ${method} here`));
    await cluster.add('replica-3', { handleRequest });
    const [one] = bothReplicas();
    await cluster.until('the new replica is visible', () => one.log.peers.some(({ nodeId }) => nodeId === 'replica-3'));
    const responses = Array.from({ length: 20 }, (_, n) =>
      one.log.request('replica-3', 'echo', Buffer.from(`"${n}" \\ é`), 60_000),
    );
    expect((await Promise.all(responses)).map(String)).toEqual(responses.map((_, n) => `heard "${n}" \\ é`));
    await expect(one.log.request('replica-3', 'shout', Buffer.of(), 60_000)).rejects.toMatchObject({ code: 'unknown' });
    await expect(one.log.request('replica-9', 'echo', Buffer.of(), 60_000)).rejects.toMatchObject({
      code: 'unreachable',
    });
  });

  it('applies every proposal at least once when connections are terminated', async () => {
    const [one, two] = bothReplicas();
    const texts = Array.from({ length: 400 }, (_, n) => `cut ${n}`);
    const proposed = [];
    for (const [n, text] of texts.entries()) {
      proposed.push((n % 2 === 0 ? one : two).propose(text));
      if (n % 100 === 50)
        await cluster.query(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity
          WHERE datname = current_database() AND pid <> pg_backend_pid()`);
    }
    expect(new Set((await Promise.all(proposed)).map(({ index }) => index)).size).toBe(texts.length);
    await one.log.readIndex();
    await cluster.until('both have caught up', () => one.consumer.appliedIndex === two.consumer.appliedIndex);
    expect(new Set(one.consumer.commands)).toEqual(new Set(texts));
    expect(one.consumer.commands).toEqual(two.consumer.commands);
  });
});
