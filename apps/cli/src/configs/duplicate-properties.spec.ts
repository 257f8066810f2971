import { describeDuplicateProperties } from './duplicate-properties';

describe('describeDuplicateProperties', () => {
  it('names the field that hides another, also if one references a secret', () => {
    expect(describeDuplicateProperties('web', { db: { password: { $secret: 'db' } }, 'db.password': 'x' })).toEqual([
      'Warning: In web, /db/password and /db.password are the same Spring property, db.password. ' +
        'Spring clients get only /db.password.',
    ]);
  });

  it('accepts a dotted name that cannot nest', () => {
    expect(describeDuplicateProperties('web', { acme: 'DEBUG', 'acme.db': 'WARN', list: [1, 1] })).toEqual([]);
  });
});
