import { describeDuplicateProperties, describeNewCiphers } from './spring-warnings';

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

describe('describeNewCiphers', () => {
  it('names the {cipher} values that the previous content did not have', () => {
    const previous = { old: '{cipher}1', plain: 'a' };
    expect(describeNewCiphers('web', { ...previous, plain: 'b', keys: ['{cipher}2'] }, previous)).toEqual([
      expect.stringContaining('web#/keys/0 is a {cipher} value'),
    ]);
  });
});
