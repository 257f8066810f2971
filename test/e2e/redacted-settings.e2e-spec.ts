import { join } from 'node:path';
import { temporaryDirectory } from '../support/postgres-directory';
import type { FailedStart } from '../support/failed-start';
import { startWithInvalidSettings } from '../support/failed-start';
import { canaries, findLeaks } from './redaction/secrets';

describe('a node with an invalid secret setting', () => {
  const invalidSettings = [
    ['JWT_SECRETS', canaries.clusterSecret],
    ['PASSWORD_PEPPERS', canaries.passwordPepper],
    ['CLUSTER_SECRET', `short,${canaries.clusterSecret},short`],
    ['ADMIN_PASSWORD', canaries.adminPassword.repeat(9)],
    ['DATABASE_URL', `mysql://user:${canaries.databasePassword}@127.0.0.1/x`],
    ['DATABASE_URL', `postgresql://user:${canaries.databasePassword}@127.0.0.1:99999999/x`],
    ['REDIS_URL', `http://user:${canaries.redisPassword}@127.0.0.1/x`],
    ['REDIS_URL', `redis://user:${canaries.redisPassword}@127.0.0.1:99999999/x`],
  ] as const;
  const directory = temporaryDirectory();
  let results: readonly FailedStart[];
  afterAll(() => directory.remove());
  beforeAll(async () => {
    const variableSets = invalidSettings.map(([name, value]) => ({ [name]: value }));
    results = await startWithInvalidSettings(join(directory.path, 'data'), variableSets);
  });

  it.each(invalidSettings.map(([name], index) => [name, index] as const))(
    'names %s without revealing its value',
    (name, index) => {
      const { code, stderr } = results[index] as FailedStart;
      expect(code).toBe(2);
      expect(stderr).toContain(name);
      expect(findLeaks(stderr, new Map(Object.entries(canaries)))).toEqual([]);
    },
  );
});
