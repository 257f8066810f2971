import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { jsonTexts } from '../../../../test/support/common/json-texts';
import { canonicalText } from './canonical-text';
import { parseJson } from './parse-json';
import { indentJson } from './indent-json';

describe('indentJson', () => {
  it('produces the same lines as JSON.stringify', async () => {
    await fc.assert(
      fc.property(fc.json(), (json) => {
        const text = JSON.stringify(JSON.parse(json));
        expect(indentJson(text)).toBe(JSON.stringify(JSON.parse(json), null, 2));
      }),
      { numRuns: cases(100) },
    );
  });

  it('preserves every digit', async () => {
    await fc.assert(
      fc.property(jsonTexts, ({ canonical }) => {
        expect(canonicalText(parseJson(indentJson(canonical, '    '), { maxDepth: 100 }))).toBe(canonical);
      }),
      { numRuns: cases(100) },
    );
  });
});
