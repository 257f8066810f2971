import { findIncompatibility } from './open-database';

describe('findIncompatibility', () => {
  const postgres = { encoding: 'UTF8', version: '130023', product: 'PostgreSQL 13.23 on x86_64-pc-linux-gnu' };

  it.each([
    ['that is supported', {}, undefined],
    [
      'with another encoding',
      { encoding: 'LATIN1' },
      /^The database db\/configs has the encoding LATIN1; it must be UTF8/,
    ],
    ['that is too old', { version: '120022' }, /^db\/configs runs PostgreSQL older than 13/],
    [
      'that is CockroachDB',
      { product: 'CockroachDB CCL v25.2.1 (x86_64)' },
      /^db\/configs is CockroachDB, which does not support/,
    ],
    [
      'that is YugabyteDB',
      { product: 'PostgreSQL 15.12-YB-2025.1.0.0-b0' },
      /^db\/configs is YugabyteDB, which does not support/,
    ],
  ])('checks a database %s', (_name, overrides, reason) => {
    const result = findIncompatibility({ ...postgres, ...overrides }, 'db/configs');
    expect(result).toEqual(reason && expect.stringMatching(reason));
  });
});
