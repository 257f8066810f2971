import { hasSetAllFields } from './repeated-values';

const original = { workers: 2, debug: false, title: 'Shop' };
const halted = (candidate: object, current: object | null) => ({
  original: JSON.stringify(original),
  candidate: JSON.stringify({ ...original, ...candidate }),
  current: current && JSON.stringify({ ...original, ...current }),
});

it.each([
  ['its field has another value', [halted({ workers: 0 }, { workers: 4 })], true],
  ['the field that it adds exists', [halted({ extra: 1 }, { extra: 2 })], true],
  ['its config is deleted', [halted({ workers: 0 }, null)], true],
  ['only another field has changed', [halted({ workers: 0 }, { title: 'Store' })], false],
  ['one of its fields is unchanged', [halted({ workers: 0, debug: true }, { workers: 4 })], false],
  ['one of its configs is unchanged', [halted({ workers: 0 }, { workers: 4 }), halted({ debug: true }, {})], false],
])('decides whether a halted change is superseded if %s', (_name, configs, expected) => {
  expect(hasSetAllFields(configs)).toBe(expected);
});
