import { DatabaseError } from 'pg';
import { pino } from 'pino';
import { QueryFailedError } from 'typeorm';
import { redactedPaths } from './logger';

const canary = 'marked';

function lineOf(...logged: readonly [object, string]): Record<string, unknown> {
  let text = '';
  pino({ redact: { paths: [...redactedPaths], censor: '***' } }, { write: (line) => (text += line) }).error(...logged);
  return JSON.parse(text) as Record<string, unknown>;
}

/** An error shaped like those of ioredis. */
const redisError = () =>
  Object.assign(new Error('OOM command not allowed'), { command: { name: 'evalsha', args: ['1', canary] } });

function postgresError(): Error {
  const error = new DatabaseError('violates a constraint', 1, 'error');
  return Object.assign(error, { code: '23514', detail: `Failing row contains (${canary}).`, where: canary });
}

describe('log redaction', () => {
  it.each([
    ['Redis', redisError, 'OOM command not allowed'],
    ['PostgreSQL', postgresError, 'violates a constraint'],
    ['a query', () => new QueryFailedError('SELECT $1', [canary], postgresError()), 'violates a constraint'],
    ['a batch of calls', () => new AggregateError([redisError(), postgresError()], 'all failed'), 'all failed'],
  ])('logs why %s failed, but not the data that was sent', (_, createError, reason) => {
    const line = lineOf({ err: createError(), reqId: 'r1' }, 'it failed');
    expect(line).toMatchObject({ err: { message: reason, stack: expect.stringContaining(__filename) }, reqId: 'r1' });
    expect(JSON.stringify(line)).not.toContain(canary);
  });

  it('redacts fields with sensitive names', () => {
    const secrets = Object.fromEntries(
      redactedPaths.filter((name) => !name.includes('.')).map((name) => [name, canary]),
    );
    const line = lineOf({ ...secrets, actorId: 'ada' }, 'a line');
    expect(line).toMatchObject({ apiKey: '***', password: '***', headers: '***', actorId: 'ada' });
    expect(JSON.stringify(line)).not.toContain(canary);
  });
});
