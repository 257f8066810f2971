import { join } from 'node:path';
import { temporaryDirectory } from '../support/postgres-directory';
import type { RefusedBoot } from '../support/refused-boot';
import { refusedSettings } from '../support/refused-boot';
import { marked, shownIn } from './redaction/secrets';

describe('a node with an invalid secret setting', () => {
  const wrong = [
    ['JWT_SECRETS', marked.clusterSecret],
    ['PASSWORD_PEPPERS', marked.passwordPepper],
    ['CLUSTER_SECRET', `short,${marked.clusterSecret},short`],
    ['ADMIN_PASSWORD', marked.adminPassword.repeat(9)],
    ['DATABASE_URL', `mysql://user:${marked.databasePassword}@127.0.0.1/x`],
    ['DATABASE_URL', `postgresql://user:${marked.databasePassword}@127.0.0.1:99999999/x`],
    ['REDIS_URL', `http://user:${marked.redisPassword}@127.0.0.1/x`],
    ['REDIS_URL', `redis://user:${marked.redisPassword}@127.0.0.1:99999999/x`],
  ] as const;
  const directory = temporaryDirectory();
  let ends: readonly RefusedBoot[];
  afterAll(() => directory.remove());
  beforeAll(async () => {
    const each = wrong.map(([name, value]) => ({ [name]: value }));
    ends = await refusedSettings(join(directory.path, 'data'), each);
  });

  it.each(wrong.map(([name], place) => [name, place] as const))(
    'names %s without revealing its value',
    (name, place) => {
      const { code, stderr } = ends[place] as RefusedBoot;
      expect(code).toBe(2);
      expect(stderr).toContain(name);
      expect(shownIn(stderr, new Map(Object.entries(marked)))).toEqual([]);
    },
  );
});
