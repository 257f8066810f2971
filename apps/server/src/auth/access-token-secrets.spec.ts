import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AccessTokenSecrets } from './access-token-secrets';

const nowhere = { dataDir: '/nowhere', jwtSecrets: null };

describe('AccessTokenSecrets', () => {
  it('derives the same secrets on all nodes, and rotates them with the cluster secrets', () => {
    const [old, next] = ['the old cluster secret', 'the next cluster secret'];
    const before = new AccessTokenSecrets({ ...nowhere, clusterSecrets: [old] });
    const elsewhere = new AccessTokenSecrets({ ...nowhere, clusterSecrets: [old, next] });
    const after = new AccessTokenSecrets({ ...nowhere, clusterSecrets: [next, old] });
    expect(elsewhere.signing).toEqual(before.signing);
    expect(after.signing.kid).not.toBe(before.signing.kid);
    for (const secrets of [elsewhere, after]) expect(secrets.find(before.signing.kid)).toBeDefined();
    expect(before.find(after.signing.kid)).toBeUndefined();
    expect(JSON.stringify(before.signing)).not.toContain(old);
  });

  it('uses JWT_SECRETS if it is set', () => {
    const given = { kid: 'mine', secret: 'x'.repeat(32) };
    expect(
      new AccessTokenSecrets({ ...nowhere, jwtSecrets: [given], clusterSecrets: ['a cluster secret'] }).signing,
    ).toEqual(given);
  });

  it('generates a secret once for a standalone node', () => {
    const dataDir = mkdtempSync(join(tmpdir(), 'config-guardian-secrets-'));
    const made = () => new AccessTokenSecrets({ dataDir, jwtSecrets: null, clusterSecrets: null }).signing;
    expect(made()).toEqual(made());
    rmSync(dataDir, { recursive: true });
  });
});
