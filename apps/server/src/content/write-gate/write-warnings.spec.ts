import type { PinoLogger } from 'nestjs-pino';
import { aContext } from '../../../../../test/support/storage/consensus';
import { Deadline } from '../../common/deadline';
import type { WarningsQuery } from '../../common/http/warnings.dto';
import type { ConfigWarningSource } from './warning-source';
import { WriteWarnings } from './write-warnings';

const writes = ['a', 'b'].map((key) => ({ projectId: 'shop', key, before: '1', after: '2' }));

function writeWith(source: Omit<ConfigWarningSource, 'appliesTo'>, query: WarningsQuery): Promise<object> {
  const warnings = new WriteWarnings({ warn: () => undefined } as unknown as PinoLogger);
  warnings.register({ appliesTo: () => true, ...source });
  const context = aContext({ deadline: Deadline.after(50) });
  return warnings.respond(query, context, () => warnings.check(writes, {}, context).then(() => ({ version: 2 })));
}

describe.each<[string, () => Promise<never>]>([
  ['fails', () => Promise.reject(new Error('The database is unavailable.'))],
  ['never ends', () => new Promise(() => undefined)],
])('a check that %s', (_name, findInConfig) => {
  it('lets a plain write succeed with a warning for each config, and is not run again', async () => {
    const source = { riskSubject: 'halts', findInConfig: jest.fn(findInConfig) };
    const warnings = writes.map(({ key }) => ({ code: 'not-checked', key }));
    expect(await writeWith(source, {})).toMatchObject({ version: 2, warnings });
    expect(source.findInConfig).toHaveBeenCalledTimes(1);
  });

  it('refuses a strict write', async () => {
    const write = writeWith({ riskSubject: 'halts', findInConfig }, { strict: true });
    await expect(write).rejects.toMatchObject({ code: 'risky-change' });
  });

  it('does not refuse a strict write if it finds only hints', async () => {
    expect(await writeWith({ findInConfig }, { strict: true })).toEqual({ version: 2 });
  });
});

it('checks all configs for risks before a slow hint uses up the time', async () => {
  const warnings = new WriteWarnings({ warn: () => undefined } as unknown as PinoLogger);
  const calls: string[] = [];
  const record = (level: string): ConfigWarningSource => ({
    appliesTo: () => true,
    findInConfig: ({ key }) => {
      calls.push(`${level} ${key}`);
      return [];
    },
  });
  warnings.register(record('hint'));
  warnings.register({ ...record('risk'), riskSubject: 'halts' });
  await warnings.find(writes, { isDryRun: true }, aContext());
  expect(calls).toEqual(['risk a', 'risk b', 'hint a', 'hint b']);
});
