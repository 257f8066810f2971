import { createHash } from 'node:crypto';
import { createPseudonymizer } from './shared-secrets';

it('pseudonyms are the same on all nodes and depend on the cluster secret', () => {
  const pseudonym = (clusterSecret: string) =>
    createPseudonymizer({ jwtSecrets: null, clusterSecrets: [clusterSecret], dataDir: '/nowhere' })('ada@example.com');
  expect(pseudonym('the secret of a cluster')).toBe(pseudonym('the secret of a cluster'));
  expect(pseudonym('the secret of a cluster')).not.toBe(pseudonym('the secret of another cluster'));
  expect(pseudonym('the secret of a cluster')).not.toBe(
    createHash('sha256').update('ada@example.com').digest('base64url'),
  );
});
