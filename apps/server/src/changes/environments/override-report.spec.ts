import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { mergeTexts } from './merge/merge-texts';
import { OverrideReport } from './override-report';

const content = (value: number): string =>
  JSON.stringify(Object.fromEntries(Array.from({ length: 10_001 }, (_, n) => [`f${n}`, value])));

it('lists more than 10,000 overrides if they fit, and combines them otherwise', () => {
  const texts = { ancestor: content(1), current: content(2) };
  expect(mergeTexts({ ...texts, maxBytes: 1024 ** 2 }).keptOverrides).toHaveLength(10_001);
  expect(mergeTexts({ ...texts, maxBytes: 1024 }).keptOverrides).toMatchObject([{ pointer: '', combines: 10_001 }]);
});

it('handles more overrides than the argument limit of a function call', async () => {
  const report = new OverrideReport(new ResponseBudget(Infinity));
  const overrides = Array.from({ length: 150_000 }, () => ({ pointer: '/a' }));
  await report.add('app', { keptOverrides: overrides, removedOverrides: [] });
  expect(report.keptOverrides.length).toBe(150_000);
});
