import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { providerSessions } from '../../../apps/server/src/access/sso/provider-sessions.table';
import { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { RaftMetaEntity } from '../../../apps/server/src/storage/consensus/tables/raft-meta.entity';
import { takeSnapshot } from '../../../apps/server/src/storage/consensus/snapshots/take-snapshot';
import { createDataSource } from '../../../apps/server/src/storage/database/data-source';
import { type ConsoleSession, SsoSetup } from '../../support/access/sso-setup';
import { createRegistry } from '../../support/node/every-feature';
import { eventually } from '../../support/common/eventually';
import { queryOnce, temporaryDirectory } from '../../support/postgres/postgres-directory';
import { takeBackup } from '../../support/node/backup-fixture';
import { aWorld, type World } from '../../support/node/world';

let sso: SsoSetup;
let world: World;
const directory = temporaryDirectory();
beforeAll(async () => {
  sso = await SsoSetup.start();
  world = await aWorld({ ...sso.variables, DATA_DIR: join(directory.path, 'data') });
  sso.serve(world);
});
afterAll(async () => {
  await world?.close();
  await sso?.close();
  directory.remove();
});

const minuteMs = 60_000;

/** Advances the log clock, as an entry from a leader with a fast clock would. */
function moveClock(ms: number): void {
  const { clock } = world.app.get(ConsensusNode);
  clock.follow(clock.now + ms);
}

const lastCheckedAt = ({ user }: ConsoleSession): string | undefined =>
  world.app
    .get(ConsensusService)
    .state.of(providerSessions)
    .get(user?.id ?? '')?.askedAt;

/** Advances the clock and waits until the provider has confirmed the user again. */
async function waitForCheck(session: ConsoleSession): Promise<void> {
  const before = lastCheckedAt(session);
  moveClock(10 * minuteMs);
  await eventually('the account has been checked again', () => lastCheckedAt(session) !== before);
}

describe("the provider's refresh token", () => {
  const readAllFiles = (path: string): readonly string[] =>
    readdirSync(path, { recursive: true, withFileTypes: true }).flatMap((entry) =>
      entry.isFile() ? [readFileSync(join(entry.parentPath, entry.name), 'latin1')] : [],
    );

  it('is never stored in plaintext in the log, PostgreSQL, a snapshot or a backup', async () => {
    const { login, email } = sso.anAccount();
    const session = await sso.newSession(login);
    await waitForCheck(session);
    const snapshot = join(directory.path, 'snapshot');
    mkdirSync(snapshot);
    const { tables } = createRegistry();
    const limits = { poolMax: 2, connectTimeoutMs: 60_000, statementTimeoutMs: 60_000 };
    const entities = [RaftMetaEntity, ...tables.map(({ entity }) => entity)];
    const database = await createDataSource({ url: world.databaseUrl, ...limits }, entities).initialize();
    await eventually('PostgreSQL has the result of the check', async () => {
      await takeSnapshot(database, tables, 0, snapshot);
      return readAllFiles(snapshot)
        .join()
        .includes(lastCheckedAt(session) ?? 'never');
    });
    await database.destroy();
    const [dump] = await queryOnce(world.databaseUrl, `SELECT database_to_xml(true, false, '')::text AS text`);
    const stores = {
      log: readAllFiles(join(directory.path, 'data')).join(),
      postgres: String(dump?.['text']),
      snapshot: readAllFiles(snapshot).join(),
      backup: gunzipSync((await takeBackup(world)).bytes).toString('utf8'),
    };
    const { refreshTokens } = sso.provider;
    expect(refreshTokens.length).toBeGreaterThan(0);
    for (const [store, text] of Object.entries(stores)) {
      // Sanity check: non-secret data is found in each store.
      expect([store, text.includes(email)]).toEqual([store, true]);
      expect([store, refreshTokens.filter((token) => text.includes(token))]).toEqual([store, []]);
    }
    // Backups omit the table, so that a copy of the cluster does not use the same refresh tokens.
    expect([stores.snapshot, stores.backup].map((text) => text.includes('provider_sessions'))).toEqual([true, false]);
  });
});
