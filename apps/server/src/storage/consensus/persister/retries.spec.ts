import { persisterDefaults } from './options';
import { PersisterRetries } from './retries';

const withCode = (code: string, message = 'server error'): Error => Object.assign(new Error(message), { code });
const deadlock = withCode('40P01', 'deadlock detected');
const { maxRejections } = persisterDefaults;

/** Records the same failure `count` times and returns each result's message. */
const failRepeatedly = (retries: PersisterRetries, error: Error, count: number): (string | undefined)[] =>
  Array.from({ length: count }, () => retries.recordFailure(error)?.message);
const allRetried = (count: number): undefined[] => Array.from({ length: count }, () => undefined);

describe('PersisterRetries', () => {
  it('gives up after a reachable server rejects a batch 30 times in a row', () => {
    const retries = new PersisterRetries(persisterDefaults);
    expect(maxRejections).toBe(30);
    expect(failRepeatedly(retries, deadlock, maxRejections - 1)).toEqual(allRetried(maxRejections - 1));
    const last = retries.recordFailure(deadlock);
    expect(last?.message).toBe('the database rejected the same batch 30 times in a row: deadlock detected');
    expect(last?.cause).toBe(deadlock);
  });

  it('resets the count after a success', () => {
    const retries = new PersisterRetries(persisterDefaults);
    failRepeatedly(retries, deadlock, maxRejections - 1);
    retries.reset();
    expect(failRepeatedly(retries, deadlock, maxRejections - 1)).toEqual(allRetried(maxRejections - 1));
    expect(retries.recordFailure(deadlock)).toBeInstanceOf(Error);
  });

  it.each([
    ['cannot be reached', withCode('ECONNREFUSED')],
    ['has dropped the connection', new Error('Connection terminated unexpectedly')],
    ['is starting up', withCode('57P03')],
    ['is shut down', withCode('57P01')],
    ['is out of disk space', withCode('53100')],
  ])('retries forever while the database %s, without changing the count', (_what, outage) => {
    const retries = new PersisterRetries(persisterDefaults);
    failRepeatedly(retries, deadlock, maxRejections - 1);
    expect(failRepeatedly(retries, outage, 3 * maxRejections)).toEqual(allRetried(3 * maxRejections));
    expect(retries.recordFailure(deadlock)?.message).toContain(`${maxRejections} times in a row`);
  });

  it('does not retry a permanent error, and leaves values out of its message', () => {
    const detail = 'Key (email)=(ada@example.com) already exists.';
    const fields = { severity: 'ERROR', table: 'users', constraint: 'users_email_unique', detail };
    const permanent = Object.assign(withCode('23505', 'duplicate key value'), fields);
    const retries = new PersisterRetries(persisterDefaults);
    expect(retries.recordFailure(permanent)?.message).toBe(
      'PostgreSQL cannot store the state: duplicate key value (SQLSTATE 23505, users, users_email_unique)',
    );
    const bug = new TypeError('undefined is not a function');
    expect(retries.recordFailure(bug)).toBe(bug);
    expect(retries.recordFailure('text')?.message).toBe('text');
  });
});
