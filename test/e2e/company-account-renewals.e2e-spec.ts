import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { providerSessions } from '../../apps/server/src/accounts/provider-sessions.table';
import { ConsensusNode } from '../../apps/server/src/consensus/consensus-node';
import { ConsensusService } from '../../apps/server/src/consensus/consensus.service';
import { RaftMetaEntity } from '../../apps/server/src/consensus/raft-meta.entity';
import { takeSnapshot } from '../../apps/server/src/consensus/snapshots/take-snapshot';
import { createDataSource } from '../../apps/server/src/database/data-source';
import type { PageLogin } from '../support/company-accounts';
import { CompanyAccounts } from '../support/company-accounts';
import { createRegistry } from '../support/every-feature';
import { eventually } from '../support/eventually';
import { queryOnce, temporaryDirectory } from '../support/postgres-directory';
import { taken } from '../support/taken-backup';
import type { TestProject, World } from '../support/world';
import { aWorld, unique } from '../support/world';

let company: CompanyAccounts;
let world: World;
const directory = temporaryDirectory();
beforeAll(async () => {
  company = await CompanyAccounts.start();
  world = await aWorld({ ...company.variables, DATA_DIR: join(directory.path, 'data') });
  company.serve(world);
});
afterAll(async () => {
  await world?.close();
  await company?.close();
  directory.remove();
});

const minutes = 60_000;

/** Advances the log clock, as an entry from a leader with a fast clock would. */
function moveClock(ms: number): void {
  const { clock } = world.app.get(ConsensusNode);
  clock.follow(clock.now + ms);
}

const askedAt = ({ user }: PageLogin): string | undefined =>
  world.app
    .get(ConsensusService)
    .state.of(providerSessions)
    .get(user?.id ?? '')?.askedAt;

/** Advances the clock and waits until the provider has confirmed the user again. */
async function renewed(person: PageLogin): Promise<void> {
  const before = askedAt(person);
  moveClock(10 * minutes);
  await eventually('the account has been checked again', () => askedAt(person) !== before);
}

const isIn = async (person: Pick<PageLogin, 'accessToken'>): Promise<boolean> =>
  (await world.as(person, 'get', '/v1/auth/me')).status === 200;

async function aProjectOf(group: string): Promise<TestProject> {
  const project = await world.aProject();
  await world.asAdmin('post', `/v1/projects/${project.id}/group-roles`).send({ group, role: 'viewer' }).expect(201);
  return project;
}

describe('an SSO session', () => {
  it("follows the user's current groups at the provider", async () => {
    const [before, after] = [unique('group'), unique('group')];
    const [old, next] = [await aProjectOf(before), await aProjectOf(after)];
    const { login, email } = company.aPerson({ groups: [before] });
    const person = await company.loginOf(login);
    const projects = async (): Promise<readonly string[]> =>
      (await world.as(person, 'get', '/v1/projects').expect(200)).body.items.map(({ id }: TestProject) => id);
    expect(await projects()).toEqual([old.id]);
    company.provider.accounts.set(login, { email, groups: [after] });
    await renewed(person);
    await eventually('the groups have been updated', async (seen) => seen(await projects())[0] === next.id);
  });

  it('stays valid while the provider is unavailable', async () => {
    const person = await company.loginOf(company.aPerson().login);
    const { provider } = company;
    provider.failure = 503;
    const { asked } = provider;
    moveClock(16 * minutes);
    await eventually('the provider has been contacted', () => provider.asked > asked);
    expect(await isIn(person)).toBe(true);
    provider.failure = null;
    await renewed(person);
    expect(await isIn(person)).toBe(true);
  });
});

describe("the provider's refresh token", () => {
  const textsBelow = (path: string): readonly string[] =>
    readdirSync(path, { recursive: true, withFileTypes: true }).flatMap((entry) =>
      entry.isFile() ? [readFileSync(join(entry.parentPath, entry.name), 'latin1')] : [],
    );

  it('is never stored in plaintext in the log, PostgreSQL, a snapshot or a backup', async () => {
    const { login, email } = company.aPerson();
    const person = await company.loginOf(login);
    await renewed(person);
    const snapshot = join(directory.path, 'snapshot');
    mkdirSync(snapshot);
    const { tables } = createRegistry();
    const limits = { poolMax: 2, connectTimeoutMs: 60_000, statementTimeoutMs: 60_000 };
    const entities = [RaftMetaEntity, ...tables.map(({ entity }) => entity)];
    const database = await createDataSource({ url: world.databaseUrl, ...limits }, entities).initialize();
    await eventually('PostgreSQL has the result of the check', async () => {
      await takeSnapshot(database, tables, 0, snapshot);
      return textsBelow(snapshot)
        .join()
        .includes(askedAt(person) ?? 'never');
    });
    await database.destroy();
    const [dump] = await queryOnce(world.databaseUrl, `SELECT database_to_xml(true, false, '')::text AS text`);
    const places = {
      log: textsBelow(join(directory.path, 'data')).join(),
      postgres: String(dump?.['text']),
      snapshot: textsBelow(snapshot).join(),
      backup: gunzipSync((await taken(world)).bytes).toString('utf8'),
    };
    const { refreshTokens } = company.provider;
    expect(refreshTokens.length).toBeGreaterThan(0);
    for (const [place, text] of Object.entries(places)) {
      // Sanity check: non-secret data is found in each store.
      expect([place, text.includes(email)]).toEqual([place, true]);
      expect([place, refreshTokens.filter((token) => text.includes(token))]).toEqual([place, []]);
    }
    // Backups omit the table, so that a copy of the cluster does not use the same refresh tokens.
    expect([places.snapshot, places.backup].map((text) => text.includes('provider_sessions'))).toEqual([true, false]);
  });
});
