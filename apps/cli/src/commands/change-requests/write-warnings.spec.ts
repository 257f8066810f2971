import type { Warning } from '@config-guardian/values';
import type { Context } from '../shared/command';
import { printHints, withLocalFallback } from './write-warnings';

const context = { out: { message: () => undefined } } as unknown as Context;
const warningOf = (code: string, level: Warning['level']): Warning => ({
  code,
  level,
  projectId: 'shop',
  message: 'M.',
});

it('follows the level of a code that it does not know, and the policy for a released one', () => {
  const warnings = [warningOf('new-risk', 'risk'), warningOf('new-hint', 'hint'), warningOf('config-emptied', 'risk')];
  expect(printHints(context, warnings, {})).toEqual(['Warning: M. [new-risk]']);
});

it('keeps an unknown risk if the server could not run another check', async () => {
  const reported = [warningOf('not-checked', 'risk'), warningOf('new-risk', 'risk')];
  expect(await withLocalFallback(context, reported, [], {})).toMatchObject([{ code: 'new-risk' }]);
});
