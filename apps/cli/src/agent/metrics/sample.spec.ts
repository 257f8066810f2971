import * as fc from 'fast-check';
import { cases } from '../../../../../test/support/runner/cases';
import { metricNameOf, SampleParser } from './sample';

const labelValue = fc.string({ unit: fc.constantFrom(...'"\\\n\r\tn{},=# 1é😀\u2028') });
const samples = fc.record({
  name: fc.stringMatching(/^[a-zA-Z_:][\w:]*$/),
  labels: fc.array(fc.tuple(fc.stringMatching(/^[a-zA-Z_]\w*$/), labelValue)).map((pairs) => new Map(pairs)),
  value: fc.oneof(fc.nat(), fc.double(), fc.constantFrom(NaN, Infinity, -Infinity)).map((value) => value + 0),
});
const styles = fc.record({
  gap: fc.constantFrom('', ' ', '\t'),
  trailingComma: fc.constantFrom('', ','),
  noLabels: fc.constantFrom('', '{}'),
  exponent: fc.constantFrom('e', 'E'),
  // OpenMetrics has timestamps in fractional seconds, and exemplars.
  timestamp: fc.constantFrom('', ' 1700000000000', ' -1', ' 1700000000.25'),
  exemplar: fc.constantFrom('', ' # {} 7', ' # {trace_id="a} 9"} 0.5 1700000000.1'),
  lineEnd: fc.constantFrom('', '\r'),
});
const escape = (text: string): string => text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n');

describe('a line of a metrics page', () => {
  const parser = new SampleParser();

  it('gives back the name, labels and value that were written, in any style', async () => {
    const property = fc.property(samples, styles, ({ name, labels, value }, style) => {
      const { gap } = style;
      const pairs = [...labels].map(([label, text]) => ['', label, '=', `"${escape(text)}"`, ''].join(gap));
      const braces = pairs.length > 0 ? `{${pairs.join()}${style.trailingComma}}` : style.noLabels;
      const number = String(value).replace('e', style.exponent).replace(/^Inf/, '+Inf').replace('inity', '');
      const line = `${gap}${name}${gap}${braces} ${number}${style.timestamp}${style.exemplar}${style.lineEnd}`;
      expect([metricNameOf(line), parser.parse(line)]).toEqual([name, { labels, value }]);
      expect(parser.parse(`${name}_sum${braces} 1`)).toEqual({ labels, value: 1 });
    });
    await fc.assert(property, { numRuns: cases(300) });
  });

  it.each(['', '# EOF', '# UNIT a_seconds seconds', '# HELP a 1'])('has no metric if it is %j', (line) => {
    expect(metricNameOf(line)).toBeUndefined();
  });

  it.each(['a1', 'a{b="c"}', 'a{b="c} 1', 'a{b=c} 1', 'a{b="c" d="e"} 1', 'a 1x', 'a 1,5'])(
    'is invalid if it is %s',
    (line) => {
      expect(parser.parse(line)).toBeUndefined();
    },
  );
});
