import * as fc from 'fast-check';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import { compileWithAjv } from '../../apps/server/src/content/schemas/validation/ajv-engine';
import { dialectOf } from '../../apps/server/src/content/schemas/validation/dialect';
import { compileWithHyperjump } from '../../apps/server/src/content/schemas/validation/hyperjump-engine';
import { linkSchema } from '../../apps/server/src/content/schemas/validation/schema-compiler';
import { cases } from '../support/runner/cases';

type DynamicDraft = '2019-09' | '2020-12';

/** One schema resource in a chain. Each references only later ones, so evaluation always terminates. */
interface Link {
  /** The types that its dynamic anchor allows, if it has one. */
  readonly anchorTypes: readonly string[] | undefined;
  /** Whether references to it point at its root or into its `$defs`. */
  readonly isEnteredAtRoot: boolean;
  readonly shape: 'alias' | 'alias of alias' | 'allOf' | 'with sibling' | 'either';
}

const aLink: fc.Arbitrary<Link> = fc.record({
  anchorTypes: fc.option(fc.subarray(['string', 'number', 'boolean', 'null'], { minLength: 1 }), {
    nil: undefined,
    freq: 3,
  }),
  isEnteredAtRoot: fc.boolean(),
  shape: fc.constantFrom('alias', 'alias', 'alias of alias', 'allOf', 'with sibling', 'either'),
});

const scalars: readonly JsonValue[] = ['a', 1, true, null];
const contents: readonly JsonValue[] = [...scalars, ...scalars.flatMap((value) => [[value], [[value]]])];

/** The last resource applies a dynamic reference to array items, so the result depends on the resources that were entered. */
function schemaOf(draft: DynamicDraft, links: readonly Link[], lastType: string): JsonObject {
  const all: readonly Link[] = [...links, { anchorTypes: [lastType], isEnteredAtRoot: false, shape: 'alias' }];
  const refTo = (index: number): JsonObject => {
    const target = Math.min(index, links.length);
    return { $ref: `r${target}${all[target]?.isEnteredAtRoot ? '' : '#/$defs/entry'}` };
  };
  const last: JsonObject = { items: draft === '2020-12' ? { $dynamicRef: '#item' } : { $recursiveRef: '#' } };
  const resources = all.map(({ anchorTypes, isEnteredAtRoot, shape }, index): readonly [string, JsonObject] => {
    const next = refTo(index + 1);
    const shapes = {
      alias: next,
      'alias of alias': { $ref: '#/$defs/next' },
      allOf: { allOf: [next] },
      'with sibling': { ...next, minItems: 1 },
      either: { anyOf: [next, refTo(index + 2)] },
    };
    const entry = index === links.length ? last : shapes[shape];
    const allowed = anchorTypes && { type: [...anchorTypes, 'array'] };
    const $defs = {
      entry,
      ...(index < links.length && { next }),
      ...(allowed && draft === '2020-12' && { item: { $dynamicAnchor: 'item', ...allowed } }),
    };
    const recursive = allowed && draft === '2019-09' && { $recursiveAnchor: true, ...allowed };
    return [`r${index}`, { $id: `r${index}`, $defs, ...recursive, ...(isEnteredAtRoot && entry) }];
  });
  return {
    $schema: dialectOf(draft).uri,
    $id: 'https://example.com/root',
    ...refTo(0),
    $defs: Object.fromEntries(resources),
  };
}

describe('a linked schema', () => {
  it.each(['2019-09', '2020-12'] as const)('accepts the same values as the original %s schema', async (draft) => {
    const engines = new Set<string>();
    const links = fc.array(aLink, { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(links, fc.constantFrom('string', 'number'), async (chain, lastType) => {
        const schema = schemaOf(draft, chain, lastType);
        const { engine, resources } = linkSchema({ text: JSON.stringify(schema), sources: [], isTrusted: false });
        engines.add(engine);
        const linked = engine === 'ajv' ? compileWithAjv(resources, true) : await compileWithHyperjump(resources);
        // As the reference, let the library resolve all references itself.
        const plain = await compileWithHyperjump([{ uri: 'https://example.com/root', draft, schema }]);
        expect(contents.filter((value) => linked(value, 0).valid)).toEqual(
          contents.filter((value) => plain(value, 0).valid),
        );
      }),
      { numRuns: cases(33) },
    );
    expect(engines).toEqual(new Set(['ajv', 'hyperjump']));
  });
});
