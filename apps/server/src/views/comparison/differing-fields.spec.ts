import { applyPatch, type PatchStep, toPromotionItem } from '@config-guardian/values';
import type { ComparedFieldDto } from './comparison.dto';
import { type FieldSide, listFields } from './differing-fields';

function aSide(value: unknown, fields: Partial<FieldSide> = {}): FieldSide {
  const content = JSON.stringify(value);
  return {
    content,
    base: content,
    baseVersion: 1,
    hasTemplates: false,
    temporary: { content, inverses: [] },
    ...fields,
  };
}
const compare = (left: FieldSide, right: FieldSide): ComparedFieldDto[] =>
  JSON.parse(listFields({ left, right, maxBytes: Infinity }).text);

it('lists fields whose patch turns the target into the source, without splitting arrays or references', () => {
  const target = { a: { 'b/c': 1, same: 1 }, list: [1, 2], key: { $secret: 'x' }, gone: null };
  const source = { a: { 'b/c': null, same: 1 }, list: [1, 3], key: { $secret: 'y' }, added: { d: 1 } };
  const fields = compare(aSide(target), aSide(source));
  expect(fields.map(({ pointer }) => pointer)).toEqual(['/a/b~1c', '/list', '/key', '/gone', '/added']);
  const { patch } = toPromotionItem({ projectId: 'p', key: 'k', expectedVersion: 1 }, fields);
  expect(applyPatch(target, patch as PatchStep[]).document).toEqual(source);
});

it.each([
  [1, ['/plain', '/left']],
  [2, []],
])('with base version %i against 2, marks %j as older', (baseVersion, older) => {
  const fields = compare(
    aSide({ plain: 2, left: 9, right: 2 }, { base: '{"plain":2,"left":2,"right":2}', baseVersion: 2 }),
    aSide({ plain: 1, left: 1, right: 9 }, { base: '{"plain":1,"left":1,"right":1}', baseVersion }),
  );
  expect(fields.filter(({ isOlder }) => isOlder).map(({ pointer }) => pointer)).toEqual(older);
});

it.each([
  ['a value that neither side overrides', aSide(false), aSide(true, { baseVersion: 2 }), 'stops-following'],
  ['a value of the base project itself', aSide(false), aSide(true, { baseVersion: null }), 'stops-following'],
  ['a list that only the source overrides', aSide([1]), aSide([2], { base: '[1]' }), undefined],
  ['over an overridden number', aSide(2, { base: '1' }), aSide(1), undefined],
  ['over an overridden list', aSide([2], { base: '[1]' }), aSide([3], { base: '[1]' }), 'replaces-override'],
  ['over an edited text', aSide('a\nb', { base: '"a"' }), aSide('a'), 'replaces-override'],
  ['within one hidden base version', aSide(1, { isBaseHidden: true }), aSide(2), undefined],
  ['across hidden base versions', aSide(1, { isBaseHidden: true }), aSide(2, { baseVersion: 2 }), 'unknown-overrides'],
])('rates the risk of copying %s', (_name, target, source, risk) => {
  expect(compare(target, source).map((field) => field.risk)).toEqual([risk]);
});

it('blocks a temporary removal, but not the other fields of its config', () => {
  const temporary = { content: '{"b":2}', inverses: ['{"fields":{"a":{"value":1}}}'] };
  const fields = compare(aSide({ a: 1, b: 1 }), aSide({ b: 2 }, { temporary }));
  expect(fields.map(({ obstacle }) => obstacle)).toEqual(['temporary', undefined]);
});

it('blocks plain data that its copy would turn into a template', () => {
  const obstacleOf = (hasTemplates: boolean) =>
    compare(aSide({}), aSide({ url: { $template: '{{secret db}}' } }, { hasTemplates }))[0]?.obstacle;
  expect([obstacleOf(false), obstacleOf(true)]).toEqual(['template', undefined]);
});

it('counts the fields that exceed the limit', () => {
  const { text, omitted } = listFields({ left: aSide({}), right: aSide({ a: 1, b: 1, c: 1 }), maxBytes: 200 });
  expect([JSON.parse(text).length, omitted]).toEqual([1, 2]);
});
