import { errorText, isTransient } from './transient-error';

const withCode = (code: string, message = 'server error'): Error => Object.assign(new Error(message), { code });

describe('isTransient', () => {
  it.each([
    '57P01',
    '57P02',
    '57P03',
    '53300',
    '53100',
    '40001',
    '40P01',
    '55P03',
    '57014',
    '08006',
    '25006',
    '25P04',
    'ECONNREFUSED',
    'ECONNRESET',
    'ENOENT',
  ])('is true for %s', (code) => expect(isTransient(withCode(code))).toBe(true));

  it.each(['28P01', '3D000', '42P01', '23505', '22021', '57P04', 'XX001', 'ERR_INVALID_ARG_TYPE'])(
    'is false for %s',
    (code) => expect(isTransient(withCode(code))).toBe(false),
  );

  it.each([
    'Connection terminated unexpectedly',
    'timeout expired',
    'Query read timeout',
    'Client has encountered a connection error and is not queryable',
  ])('is true for the driver message: %s', (message) => expect(isTransient(new Error(message))).toBe(true));

  it('is false for a missing file named in DATABASE_URL', () => {
    expect(isTransient(Object.assign(withCode('ENOENT'), { syscall: 'open' }))).toBe(false);
    expect(isTransient(Object.assign(withCode('ENOENT'), { syscall: 'connect' }))).toBe(true);
  });

  it('is true for a multi-address host only if every attempt was transient', () => {
    expect(isTransient(new AggregateError([withCode('ECONNREFUSED'), withCode('ETIMEDOUT')]))).toBe(true);
    expect(isTransient(new AggregateError([withCode('ECONNREFUSED'), withCode('EACCES')]))).toBe(false);
  });

  it('is false for a programming error', () => {
    expect(isTransient(new TypeError('undefined is not a function'))).toBe(false);
    expect(isTransient('text')).toBe(false);
  });
});

describe('errorText', () => {
  it('redacts the password in a URL', () => {
    expect(errorText(new Error('bad postgres://me:hush@host/db'))).toBe('bad postgres://me:***@host/db');
  });

  it('returns the first error of several attempts', () => {
    expect(errorText(new AggregateError([withCode('ECONNREFUSED', 'refused by ::1'), withCode('ETIMEDOUT')]))).toBe(
      'refused by ::1',
    );
  });
});
