import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AccessTokenSecrets } from './access-token-secrets';

const baseSettings = { dataDir: '/nowhere', jwtSecrets: null };

describe('AccessTokenSecrets', () => {
  it('derives the same secrets on all nodes, and rotates them with the cluster secrets', () => {
    const [old, next] = ['the old cluster secret', 'the next cluster secret'];
    const before = new AccessTokenSecrets({ ...baseSettings, clusterSecrets: [old] });
    const otherNode = new AccessTokenSecrets({ ...baseSettings, clusterSecrets: [old, next] });
    const after = new AccessTokenSecrets({ ...baseSettings, clusterSecrets: [next, old] });
    expect(otherNode.signing).toEqual(before.signing);
    expect(after.signing.kid).not.toBe(before.signing.kid);
    for (const secrets of [otherNode, after]) expect(secrets.find(before.signing.kid)).toBeDefined();
    expect(before.find(after.signing.kid)).toBeUndefined();
    expect(JSON.stringify(before.signing)).not.toContain(old);
  });

  it('uses JWT_SECRETS if it is set', () => {
    const configured = { kid: 'mine', secret: 'x'.repeat(32) };
    expect(
      new AccessTokenSecrets({ ...baseSettings, jwtSecrets: [configured], clusterSecrets: ['a cluster secret'] })
        .signing,
    ).toEqual(configured);
  });

  it('generates a secret once for a standalone node', () => {
    const dataDir = mkdtempSync(join(tmpdir(), 'config-guardian-secrets-'));
    const loadSigningSecret = () => new AccessTokenSecrets({ dataDir, jwtSecrets: null, clusterSecrets: null }).signing;
    expect(loadSigningSecret()).toEqual(loadSigningSecret());
    rmSync(dataDir, { recursive: true });
  });
});
