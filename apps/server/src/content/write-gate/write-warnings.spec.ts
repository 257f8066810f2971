import type { PinoLogger } from 'nestjs-pino';
import { createWarning, type WarningCode } from '@config-guardian/values';
import { aContext } from '../../../../../test/support/storage/consensus';
import { Deadline } from '../../common/deadline';
import type { WarningsQuery } from '../../common/http/warnings.dto';
import type { CheckedWrite, ConfigWarningSource, Submission } from './warning-source';
import { WriteWarnings } from './write-warnings';

const writes = ['a', 'b'].map((key) => ({ projectId: 'shop', key, before: '1', after: '2' }));

function writeWith(
  source: Omit<ConfigWarningSource, 'appliesTo'>,
  query: WarningsQuery,
  isDryRun = false,
): Promise<object> {
  const warnings = new WriteWarnings({ warn: () => undefined } as unknown as PinoLogger);
  warnings.register({ appliesTo: () => true, ...source });
  const context = aContext({ deadline: Deadline.after(50) });
  return warnings.respond(query, context, () =>
    warnings.check(writes, { isDryRun }, context).then(() => ({ version: 2 })),
  );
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

  it('does not refuse a strict dry run if it finds only hints', async () => {
    expect(await writeWith({ findInConfig }, { strict: true }, true)).toEqual({ version: 2 });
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

describe('a write with warnings', () => {
  function submit(
    codes: readonly WarningCode[],
    query: WarningsQuery,
    submission: Submission,
    items: readonly CheckedWrite[] = writes.slice(0, 1),
  ): Promise<object> {
    const warnings = new WriteWarnings({ warn: () => undefined } as unknown as PinoLogger);
    const findInConfig = (write: CheckedWrite) => codes.map((code) => createWarning(code, write, 'A mistake.'));
    warnings.register({ riskSubject: 'mistakes', appliesTo: () => true, findInConfig });
    const context = aContext();
    return warnings.respond(query, context, () => warnings.check(items, submission, context).then(() => ({})));
  }

  it.each<[string, WarningCode, WarningsQuery, Submission]>([
    ['it sets no option', 'config-emptied', {}, {}],
    ['it accepts another risk', 'config-emptied', { accept: ['config-shrunk'] }, {}],
    ['it confirms only its size', 'config-emptied', {}, { confirm: true }],
    ['it is a strict dry run', 'config-emptied', { strict: true }, { isDryRun: true }],
  ])('is refused if %s', async (_name, code, query, submission) => {
    await expect(submit([code], query, submission)).rejects.toMatchObject({ code: 'risky-change' });
  });

  it.each<[string, WarningCode, WarningsQuery, Submission]>([
    ['it accepts the risk', 'config-emptied', { accept: ['config-emptied'] }, {}],
    ['it confirms a smaller size', 'config-shrunk', {}, { confirm: true }],
    ['they are hints', 'rotation-halted', { strict: true }, {}],
    ['it is a dry run', 'config-emptied', {}, { isDryRun: true }],
    ['it is an emergency', 'config-emptied', {}, { emergency: 'Checkout is down.' }],
    ['it is a rollback, even a strict one', 'not-checked', { strict: true }, { isRollback: true }],
  ])('only reports them if %s', async (_name, code, query, submission) => {
    expect(await submit([code], query, submission)).toMatchObject({ warnings: [{ code }] });
  });

  it('counts as a rollback only if all of its items are', async () => {
    const rollbacks = writes.map((write) => ({ ...write, targetVersion: 1 }));
    await expect(submit(['config-emptied'], {}, {}, rollbacks)).resolves.toHaveProperty('warnings');
    const mixed = [...rollbacks, ...writes];
    await expect(submit(['config-emptied'], {}, {}, mixed)).rejects.toMatchObject({ code: 'risky-change' });
  });

  it('gets a refusal that names the codes to accept, and the upgrade step', async () => {
    const write = submit(['config-emptied', 'not-checked', 'secret-replaced', 'rotation-halted'], {}, {});
    await expect(write).rejects.toThrow(/accept=config-emptied,secret-replaced\. .*cg, upgrade/);
  });
});
