import { createHash } from 'node:crypto';
import { privateNames } from './shared-secrets';

it('pseudonyms are the same on all nodes and depend on the cluster secret', () => {
  const named = (clusterSecret: string) =>
    privateNames({ jwtSecrets: null, clusterSecrets: [clusterSecret], dataDir: '/nowhere' })('ada@example.com');
  expect(named('the secret of a cluster')).toBe(named('the secret of a cluster'));
  expect(named('the secret of a cluster')).not.toBe(named('the secret of another cluster'));
  expect(named('the secret of a cluster')).not.toBe(createHash('sha256').update('ada@example.com').digest('base64url'));
});
