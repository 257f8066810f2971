import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { aMachineWithUsers } from '../../../../../test/support/access/members';
import { aConsensus } from '../../../../../test/support/storage/consensus';
import { ProposingNode } from '../../../../../test/support/storage/proposing-node';
import { AccessTokenSecrets } from '../auth/access-token-secrets';
import { clusterVersionFloor } from '../../common/release';
import type { AuthRules } from '../../common/settings/login-settings';
import type { Settings } from '../../common/settings/settings';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import type { LeaderTasks } from '../../storage/consensus/leader-tasks';
import { FirstAdmin } from './first-admin';
import { PasswordRules } from './password-rules';
import { passwordMatches } from './password';
import { users } from './users.table';

const tasks = { register: () => undefined } as unknown as LeaderTasks;
const throwOnFatal = {
  onFatal(error: Error): never {
    throw error;
  },
};
const firstAdminOf = (consensus: ConsensusService, settings: Settings) =>
  new FirstAdmin(consensus, tasks, new PasswordRules(settings), settings, throwOnFatal);

describe('ADMIN_PASSWORD', () => {
  const perform = (adminPassword: string | null, authRules: AuthRules, consensus = new ProposingNode().service) =>
    firstAdminOf(consensus, { adminPassword, authRules, dataDir: '/nowhere' } as Settings).perform();

  it.each([
    ['password123', 'standard', /^ADMIN_PASSWORD: got a password that is too common; expected 8 to 128 characters/],
    ['tq7vzk2m', 'strict', /^ADMIN_PASSWORD: got a password that .*; expected 12 to 128 characters/],
  ] as const)(
    'stops an empty cluster if it is %j under the %s rules, and is not echoed',
    async (password, rules, expected) => {
      const message = await perform(password, rules).catch((error: Error) => error.message);
      expect(message).toMatch(expected);
      expect(message).not.toContain(password);
    },
  );

  it('is required and not generated under the strict rules', async () => {
    await expect(perform(null, 'strict')).rejects.toThrow(/^ADMIN_PASSWORD: got no value; expected/);
  });

  it('may be common in a cluster that has users', async () => {
    const { consensus } = aConsensus(aMachineWithUsers());
    await expect(perform('password123', 'standard', consensus)).resolves.toBeUndefined();
  });
});

describe('a node with empty or truncated secret files', () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'first-admin-'));
  afterAll(() => rmSync(dataDir, { recursive: true }));

  const aFirstAdmin = (adminPassword: string | null) =>
    firstAdminOf({} as ConsensusService, { dataDir, adminPassword } as Settings);

  it('fails to start and names the file', () => {
    expect(() => aFirstAdmin(null)).not.toThrow();
    writeFileSync(join(dataDir, 'admin-password'), '\n');
    expect(() => aFirstAdmin(null)).toThrow(join(dataDir, 'admin-password'));
    expect(() => aFirstAdmin('given in a variable')).not.toThrow();
    writeFileSync(join(dataDir, 'jwt-secret'), 'short\n');
    const readSecrets = () => new AccessTokenSecrets({ jwtSecrets: null, clusterSecrets: null, dataDir });
    expect(readSecrets).toThrow(join(dataDir, 'jwt-secret'));
  });
});

describe("the first administrator's password", () => {
  const { isTTY } = process.stdout;
  const dataDir = mkdtempSync(join(tmpdir(), 'first-admin-'));
  afterEach(() => {
    process.stdout.isTTY = isTTY;
    jest.restoreAllMocks();
    rmSync(join(dataDir, 'admin-password'), { force: true });
  });
  afterAll(() => rmSync(dataDir, { recursive: true }));

  /** Runs the task for ten rounds in a cluster whose version never rises, and returns what it printed. */
  async function runAndCapture(isTerminal: boolean, adminPassword: string | null = null) {
    process.stdout.isTTY = isTerminal;
    const written: string[] = [];
    for (const stream of [process.stdout, process.stderr])
      jest.spyOn(stream, 'write').mockImplementation((text) => (written.push(String(text)), true));
    const node = new ProposingNode();
    const settings = { dataDir, adminPassword, adminEmail: 'Admin@example.com' } as Settings;
    node.machine.state.clusterVersion = clusterVersionFloor;
    let isDone = false;
    const performed = firstAdminOf(node.service, settings)
      .perform()
      .finally(() => (isDone = true));
    for (; !isDone; await turn()) node.commit();
    await performed;
    const [admin] = node.machine.state.of(users).all();
    return { text: written.join(''), passwordHash: admin?.passwordHash ?? null };
  }
  const storedPassword = (): string => readFileSync(join(dataDir, 'admin-password'), 'utf8').trim();

  it('is printed once on a terminal if it was generated', async () => {
    const { text, passwordHash } = await runAndCapture(true);
    expect(text).toBe(
      `\n  First administrator: Admin@example.com\n  Password (shown only once): ${storedPassword()}\n\n`,
    );
    expect(await passwordMatches(storedPassword(), passwordHash)).toBe(true);
  });

  it('is never printed to a pipe', async () => {
    const { text, passwordHash } = await runAndCapture(false);
    expect(text).toBe('');
    expect(await passwordMatches(storedPassword(), passwordHash)).toBe(true);
  });

  it('is neither printed nor stored if it was configured', async () => {
    const { text, passwordHash } = await runAndCapture(true, 'given in a variable');
    expect(text).toBe('');
    expect(storedPassword).toThrow('ENOENT');
    expect(await passwordMatches('given in a variable', passwordHash)).toBe(true);
  });
});
