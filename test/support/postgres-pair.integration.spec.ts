import { Client } from 'pg';
import { eventually } from './eventually';
import { queryOnce } from './postgres-directory';
import { PostgresPair } from './postgres-pair';
import type { PairServer } from './postgres-pair-server';

/** A client session whose termination does not fail the test. */
async function session(url: string): Promise<Client> {
  const client = new Client({ connectionString: url });
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

const waitForBlockedCommit = (server: PairServer): Promise<true> =>
  eventually(`a commit on ${server.name} waits for a standby`, async () => {
    const rows = await server.query("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
    return rows.length === 1;
  });

const readNotes = async (url: string): Promise<unknown[]> =>
  (await queryOnce(url, 'SELECT text FROM note ORDER BY text')).map(({ text }) => text);

describe('a pair of PostgreSQL servers', () => {
  let pair: PostgresPair;
  const openClients: Client[] = [];
  const open = async (url: string): Promise<Client> => {
    const client = await session(url);
    openClients.push(client);
    return client;
  };

  beforeAll(async () => {
    pair = await PostgresPair.start();
    await queryOnce(pair.urlOf(), 'CREATE TABLE note (text text)');
  });
  // Each test leaves a complete pair and an empty table.
  afterEach(async () => {
    await pair.rebuildStandby();
    await queryOnce(pair.urlOf(), 'DELETE FROM note');
  });
  afterAll(async () => {
    await pair.close();
    await Promise.all(openClients.map((client) => client.end().catch(() => undefined)));
  });

  it('keeps acknowledged writes when the primary dies, and forms a pair again', async () => {
    const link = await pair.link();
    for (const text of ['one', 'two']) {
      await queryOnce(pair.urlOf(link), `INSERT INTO note VALUES ('${text}')`);
      const old = pair.primary;
      await pair.failOver();
      expect(pair.primary).not.toBe(old);
      expect(old.isRunning).toBe(false);
      if (text === 'one') await pair.rebuildStandby();
    }
    expect(await readNotes(pair.urlOf(link))).toEqual(['one', 'two']);
  });

  it('does not acknowledge a write that the standby lacks, but exposes it once the wait is cancelled', async () => {
    const writer = await open(pair.urlOf());
    const notices: (string | undefined)[] = [];
    writer.on('notice', ({ message }) => notices.push(message));
    await pair.standby.follow(undefined);
    const written = writer.query("INSERT INTO note VALUES ('alone')");
    await waitForBlockedCommit(pair.primary);
    expect(await readNotes(pair.urlOf())).toEqual([]);
    expect(await pair.primary.releaseWaitingCommits('pg_cancel_backend')).toBe(1);
    await written;
    expect(notices.join()).toMatch(/canceling wait for synchronous replication/);
    expect(await readNotes(pair.urlOf())).toEqual(['alone']);
    // The standby never received it, so a failover loses it.
    await pair.failOver();
    expect(await readNotes(pair.urlOf())).toEqual([]);
  });

  it('can fail over from a primary that hangs', async () => {
    const link = await pair.link();
    const waiting = await open(pair.urlOf(link));
    await pair.failOver('hangs');
    let hasSettled = false;
    const pending = waiting.query('SELECT 1').finally(() => (hasSettled = true));
    await queryOnce(pair.urlOf(link), "INSERT INTO note VALUES ('after')");
    expect(hasSettled).toBe(false);
    const ended = expect(pending).rejects.toThrow();
    await pair.rebuildStandby();
    await ended;
  });

  it('can leave the old primary running, where its clients can still read but not write', async () => {
    const link = await pair.link();
    const deposed = await open(pair.urlOf(link));
    await deposed.query("INSERT INTO note VALUES ('before')");
    const old = pair.primary;
    await pair.failOver('lives');
    await queryOnce(pair.urlOf(link), "INSERT INTO note VALUES ('after')");
    expect((await deposed.query('SELECT text FROM note')).rows).toEqual([{ text: 'before' }]);
    const ended = expect(deposed.query("INSERT INTO note VALUES ('lost')")).rejects.toThrow();
    await waitForBlockedCommit(old);
    await pair.rebuildStandby();
    await ended;
    expect(await readNotes(pair.urlOf(link))).toEqual(['after', 'before']);
  });
});
