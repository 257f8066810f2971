import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aMachineWithUsers, asRoot } from '../../../../../test/support/access/members';
import { aMachine } from '../../../../../test/support/storage/state-machine';
import type { Settings } from '../../common/settings/settings';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import { updateUser } from './commands/update-user.command';
import { LoginHint } from './login-hint';
import { hashPassword } from './password';
import { PasswordHasher } from './password-hasher';
import { usersFeature } from './users.feature';

describe('LoginHint', () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'login-hint-'));
  const file = join(dataDir, 'admin-password');
  const machine = aMachineWithUsers();
  beforeAll(async () => {
    const passwordHash = await hashPassword('the current password');
    machine.run(updateUser, { userId: 'root', ifMatch: null, passwordHash }, asRoot);
  });
  afterEach(() => rmSync(file, { force: true }));
  afterAll(() => rmSync(dataDir, { recursive: true }));

  function hintFor(variables: Partial<Settings>, { state } = machine): Promise<string> {
    const node = { adminEmail: 'Root@example.com', adminPassword: null, clusterPeers: null, clusterJoin: null };
    const settings = { ...node, passwordPeppers: null, dataDir, ...variables } as Settings;
    const consensus = { state, barrier: () => Promise.resolve(0) } as unknown as ConsensusService;
    return new LoginHint(consensus, new PasswordHasher(settings), settings).text();
  }
  const resetHint = 'run config-guardian reset-password to set a new password)';

  it('says where the current password is stored', async () => {
    expect(await hintFor({ adminPassword: 'the current password' })).toBe(
      'Root@example.com with the password in ADMIN_PASSWORD',
    );
    writeFileSync(file, 'the current password\n');
    expect(await hintFor({})).toBe(`Root@example.com with the password in ${file}`);
    expect(await hintFor({ adminPassword: 'of another node' })).toBe(`Root@example.com with the password in ${file}`);
  });

  it('reports an outdated password and how to reset it', async () => {
    writeFileSync(file, 'before it was changed\n');
    expect(await hintFor({})).toBe(`Root@example.com (the password in ${file} is incorrect; ${resetHint}`);
  });

  it('names a missing pepper instead of blaming the password', async () => {
    const peppered = aMachineWithUsers();
    const [adminPassword, passwordPeppers] = ['the current password', [{ kid: 'old', secret: 'pepper' }]];
    const passwordHash = await hashPassword(adminPassword, passwordPeppers);
    peppered.run(updateUser, { userId: 'root', ifMatch: null, passwordHash }, asRoot);
    expect(await hintFor({ adminPassword }, peppered)).toContain('add the key "old" to PASSWORD_PEPPERS');
    expect(await hintFor({ adminPassword, passwordPeppers }, peppered)).toContain('with the password in');
  });

  it("points a cluster node to the first leader's password file", async () => {
    expect(await hintFor({})).toBe(`Root@example.com (${resetHint}`);
    expect(await hintFor({ clusterJoin: ['node-1:7400'] } as object)).toBe(
      `Root@example.com (see admin-password on the cluster's first leader, or ${resetHint}`,
    );
  });

  it('reports that ADMIN_EMAIL is not an administrator, as after restoring a backup', async () => {
    const suffix = 'is not one); run config-guardian reset-password to set a new password';
    expect(await hintFor({ adminEmail: 'admin@example.com' })).toBe(`an administrator (admin@example.com ${suffix}`);
    expect(await hintFor({ adminEmail: 'vic@example.com' })).toBe(`an administrator (vic@example.com ${suffix}`);
  });

  it('says to wait for a leader if there are no users yet', async () => {
    expect(await hintFor({}, aMachine(usersFeature))).toBe('Root@example.com, once the cluster has a leader');
  });
});
