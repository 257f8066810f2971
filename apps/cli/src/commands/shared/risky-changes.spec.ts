import type { Query } from '../../api/api';
import { ApiError } from '../../api/api-error';
import { type Finding, type RiskOptions, Risks, createRisk } from './risky-changes';

const risk = (code: string): Finding => ({ code, level: 'risk', message: 'It is risky.' });
const risksFor = (options: RiskOptions, env = {}) => new Risks(options, env, () => Promise.resolve([]));

let printed: string;
beforeEach(() => {
  printed = '';
  // With CI set, cg never asks.
  jest.replaceProperty(process, 'env', { ...process.env, CI: '1' });
  jest.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((printed += String(text))));
});
afterEach(() => void jest.restoreAllMocks());

/** Behaves like a route whose write has these risks. */
function routeWith(...warnings: readonly Finding[]) {
  return jest.fn(({ accept = '' }: Query) => {
    if (warnings.every(({ code }) => String(accept).split(',').includes(code))) return Promise.resolve({ warnings });
    const text = JSON.stringify({ type: '/problems/risky-change', code: 'risky-change', warnings });
    return Promise.reject(new ApiError({ status: 409, headers: {}, text }, 'http://127.0.0.1'));
  });
}

it('refuses risks, and names the flag for those that are not accepted', async () => {
  const review = risksFor({ accept: ['a'] }).review([risk('a'), risk('b'), risk('c')]);
  await expect(review).rejects.toMatchObject({ reason: 'failed', message: expect.stringMatching(/--accept b,c$/) });
});

it('refuses a risk that it has only reported before', async () => {
  const risks = risksFor({});
  await risks.report([risk('a')]);
  await expect(risks.review([risk('a')])).rejects.toThrow('--accept a');
});

it('prints a hint, even if its code can be a risk', async () => {
  await risksFor({ strict: true }).review([{ ...risk('plain-password'), level: 'hint' }]);
  expect(printed).toBe('Warning: It is risky. [plain-password]\n');
});

it.each<[string, RiskOptions]>([
  ['config-shrunk', { confirm: true }],
  ['secret-replaced', { plain: true }],
  ['config-emptied', { accept: ['config-emptied'] }],
])('accepts only %s with %j', async (code, options) => {
  await risksFor(options).review([risk(code)]);
  await expect(risksFor(options).review([risk('other')])).rejects.toThrow('--accept other');
});

it.each<RiskOptions>([{ acceptsAll: true }, { emergency: 'Outage' }, { isRecovery: true }])(
  'only reports the risks of a write with %j',
  async (options) => {
    await risksFor({ ...options, strict: true }).send(routeWith(risk('code-of-a-newer-server'), risk('not-checked')));
    expect(printed.match(/\[.*\]/g)).toEqual(['[code-of-a-newer-server]', '[not-checked]']);
  },
);

it('refuses what could not be checked only with --strict or CG_STRICT', async () => {
  const findings = [risk('not-checked')];
  await risksFor({}).review(findings);
  await risksFor({}, { CG_STRICT: '0' }).review(findings);
  await expect(risksFor({ strict: true }).review(findings)).rejects.toThrow('--accept not-checked');
  await expect(risksFor({}, { CG_STRICT: '1' }).review(findings)).rejects.toThrow('--accept not-checked');
});

it("passes on the server's refusal with its own flag, and does not send the write again", async () => {
  const route = routeWith(risk('config-emptied'));
  await expect(risksFor({}).send(route)).rejects.toThrow('--accept config-emptied');
  expect(route).toHaveBeenCalledTimes(1);
});

it('sends only the accepted codes that the server knows', async () => {
  const [risks, route] = [risksFor({ accept: ['file-skipped', 'key-in-use', 'typo'] }), routeWith(risk('key-in-use'))];
  await risks.review([createRisk('file-skipped', 'It is skipped.')]);
  await risks.send(route);
  expect(route.mock.calls).toEqual([[{ accept: 'key-in-use' }]]);
});

it('fails a dry run only at its end, after the diff', async () => {
  const risks = risksFor({ dryRun: true });
  await risks.review([risk('a')]);
  expect(() => risks.finishDryRun()).toThrow(/would be refused.*--accept a$/);
});
