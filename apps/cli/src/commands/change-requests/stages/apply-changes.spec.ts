import type { JsonValue } from '@config-guardian/values';
import fc from 'fast-check';
import { cases } from '../../../../../../test/support/runner/cases';
import { changesBetween } from '../../shared/describe-changes';
import { applyChanges } from './apply-changes';

it('rebuilds the new content from any diff', () => {
  const numbers = fc.array(fc.nat(4), { maxLength: 5 });
  const entry = fc.record({ id: fc.nat(3), ports: numbers, note: fc.constant(null) }, { requiredKeys: ['id'] });
  const content = fc.dictionary(fc.constantFrom('a', 'b/c'), fc.array(fc.oneof(entry, numbers, fc.nat(2))));
  const rebuilds = (before: JsonValue, after: JsonValue): void =>
    expect(applyChanges(before, changesBetween(before, after))).toEqual(after);
  fc.assert(fc.property(content, content, rebuilds), { numRuns: cases(200) });
});
