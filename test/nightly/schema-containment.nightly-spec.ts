import { type JsonValue, RawNumber } from '@config-guardian/values';
import { Rejected } from '../../apps/server/src/common/problems/rejected';
import { SchemaValidator } from '../../apps/server/src/content/schemas/validation/schema-validator';
import type { SchemaBundle, ValidationResult } from '../../apps/server/src/content/schemas/validation/validation.types';

let serial = 0;

function bundle(schema: JsonValue): SchemaBundle {
  return { root: { key: `schema-${++serial}@1`, text: JSON.stringify(schema) }, references: [] };
}

const hostilePattern = { type: 'string', pattern: '^(a+)+$' };
const hostileInput = `${'a'.repeat(50)}!`;

async function codeOf(promise: Promise<unknown>): Promise<string> {
  return promise.then(
    () => 'answered',
    (error: unknown) => (error instanceof Rejected ? error.code : String(error)),
  );
}

/** Counts event loop iterations while the promise is pending. A blocked loop has none. */
async function countTurnsWhile(promise: Promise<unknown>): Promise<number> {
  let turns = 0;
  let isPending = true;
  const settled = promise.finally(() => (isPending = false)).catch(() => undefined);
  while (isPending) {
    await new Promise((resolve) => setImmediate(resolve));
    turns++;
  }
  await settled;
  return turns;
}

/** Doubles the work at each level, so a few lines of schema need 2^40 evaluations. */
function doublingSchema(levels: number): JsonValue {
  const $defs: Record<string, JsonValue> = { d0: { type: 'integer' } };
  for (let level = 1; level <= levels; level++) {
    const $ref = `#/$defs/d${level - 1}`;
    $defs[`d${level}`] = { allOf: [{ $ref }, { $ref }] };
  }
  return { $defs, $ref: `#/$defs/d${levels}` };
}

/** Validates all contents. The size of each batch depends on how long it takes. */
async function validateAll(
  validator: SchemaValidator,
  schema: SchemaBundle,
  contents: readonly string[],
): Promise<readonly ValidationResult[]> {
  const verdicts: ValidationResult[] = [];
  while (verdicts.length < contents.length)
    verdicts.push(...(await validator.validateMany(schema, contents.slice(verdicts.length))));
  return verdicts;
}

describe('containment of hostile schemas', () => {
  const validator = new SchemaValidator({ checkLimitMs: 200, wallLimitMs: 60_000 });
  afterAll(() => validator.close());

  it.each<[string, JsonValue, JsonValue]>([
    ['an exponential-time pattern', hostilePattern, hostileInput],
    [
      'an exponential-time pattern for field names',
      { patternProperties: { '^(a+)+$': { type: 'integer' } } },
      { [hostileInput]: 1 },
    ],
    ['an exponential-time pattern under Hyperjump', { ...hostilePattern, unevaluatedItems: false }, hostileInput],
    ['references that double at each level', doublingSchema(40), 1],
    ['a number with a huge exponent', { multipleOf: 7 }, new RawNumber(`1e${'9'.repeat(400_000)}`)],
  ])('aborts %s without blocking the event loop', async (_name, schema, content) => {
    const checking = validator.validate(bundle(schema), content);
    expect(await countTurnsWhile(checking)).toBeGreaterThan(50);
    expect(await codeOf(checking)).toBe('validation-cut-off');
  });

  it('still validates harmless content against a schema that was aborted before', async () => {
    const schema = bundle(hostilePattern);
    expect(await codeOf(validator.validate(schema, hostileInput))).toBe('validation-cut-off');
    expect(await validator.validate(schema, 'aaa')).toEqual({ valid: true, errors: [] });
    expect((await validator.validate(schema, 'b')).valid).toBe(false);
  });

  it('completes the jobs queued behind an aborted one', async () => {
    const single = new SchemaValidator({ checkLimitMs: 200, wallLimitMs: 60_000, workers: 1 });
    const hostile = codeOf(single.validate(bundle(hostilePattern), hostileInput));
    const others = Array.from({ length: 20 }, (_, index) =>
      single.validate(bundle({ pattern: `^x${index}$` }), `x${index}`),
    );
    expect(await hostile).toBe('validation-cut-off');
    expect((await Promise.all(others)).every(({ valid }) => valid)).toBe(true);
    await single.close();
  });

  it('aborts a schema that uses too much memory', async () => {
    const small = new SchemaValidator({ compileLimitMs: 60_000, wallLimitMs: 60_000, maxHeapMb: 24 });
    const properties = Object.fromEntries(
      Array.from({ length: 60_000 }, (_, index) => [`p${index}`, { pattern: `^x${index}`, minLength: index }]),
    );
    expect(await codeOf(small.inspect({ properties }, new Map(), { isStored: true }))).toBe('schema-invalid');
    expect((await small.validate(bundle({ pattern: 'x' }), 'x')).valid).toBe(true);
    await small.close();
  });

  it('rejects a schema that takes too long to compile and reports why', async () => {
    const strictValidator = new SchemaValidator({ compileLimitMs: 20 });
    const properties = Object.fromEntries(
      Array.from({ length: 20_000 }, (_, index) => [`p${index}`, { type: 'object', required: ['a', 'b'] }]),
    );
    const error = await strictValidator
      .inspect({ properties }, new Map(), { isStored: true })
      .catch((reason: unknown) => reason);
    expect(error).toMatchObject({
      code: 'schema-invalid',
      detail: { detail: 'Schema compilation was aborted: it exceeded 20 ms of CPU time.' },
    });
    await strictValidator.close();
  });

  it('reports overload instead of blaming the content if only the wall-clock limit is exceeded', async () => {
    const wallLimited = new SchemaValidator({ checkLimitMs: 60_000, wallLimitMs: 1000, workers: 1 });
    // The CPU time limit is far from reached; only the wall-clock limit is exceeded.
    const error = await wallLimited.validate(bundle(hostilePattern), hostileInput).catch((reason: unknown) => reason);
    expect(error).toMatchObject({ code: 'overloaded', detail: { retryAfterSeconds: 1 } });
    let code = 'overloaded';
    // On a busy machine, even a harmless job can exceed the wall-clock limit.
    for (let tries = 0; tries < 20 && code === 'overloaded'; tries++)
      code = await codeOf(wallLimited.validate(bundle({ pattern: '^x$' }), 'x'));
    expect(code).toBe('answered');
    await wallLimited.close();
  });

  it('validates recursive schemas at the maximum content depth', async () => {
    let content: JsonValue = 1;
    for (let level = 0; level < 1000; level++) content = [content];
    for (const keywords of [{}, { unevaluatedProperties: false }] as Record<string, JsonValue>[]) {
      const schema = bundle({ anyOf: [{ type: 'integer' }, { type: 'array', items: { $ref: '#' } }], ...keywords });
      expect((await validator.validate(schema, content)).valid).toBe(true);
    }
  });

  it('aborts a batch because of one hostile content and validates it without that content', async () => {
    const schema = bundle(hostilePattern);
    const harmless = Array.from({ length: 20 }, (_, index) => JSON.stringify(index % 2 ? 'aaa' : 'b'));
    const checking = validateAll(validator, schema, [...harmless, JSON.stringify(hostileInput), '"a"']);
    expect(await codeOf(checking)).toBe('validation-cut-off');
    const verdicts = await validateAll(validator, schema, harmless);
    expect(verdicts.map(({ valid }) => valid)).toEqual(harmless.map((_, index) => index % 2 === 1));
  });

  it('returns the results before a too deeply nested content, then fails on that content', async () => {
    const schema = bundle({ anyOf: [{ type: 'integer' }, { type: 'array', items: { $ref: '#' } }] });
    const deep = `${'['.repeat(200_000)}1${']'.repeat(200_000)}`;
    const contents = ['1', '[[2]]', deep, '3'];
    const slowValidator = new SchemaValidator({ checkLimitMs: 30_000, wallLimitMs: 60_000 });
    const verdicts = await validateAll(slowValidator, schema, contents.slice(0, 2));
    expect(verdicts.map(({ valid }) => valid)).toEqual([true, true]);
    expect((await slowValidator.validateMany(schema, contents)).length).toBeLessThanOrEqual(2);
    expect(await codeOf(validateAll(slowValidator, schema, contents))).toBe('validation-cut-off');
    await slowValidator.close();
  });

  it('splits a slow batch by its time budget and continues with the rest', async () => {
    // Each content takes almost a millisecond.
    const contents = Array.from({ length: 1000 }, () => JSON.stringify(`${'a'.repeat(16)}!`));
    const slowValidator = new SchemaValidator({ checkLimitMs: 30_000, wallLimitMs: 60_000 });
    const validateMany = jest.spyOn(slowValidator, 'validateMany');
    const verdicts = await validateAll(slowValidator, bundle(hostilePattern), contents);
    expect(validateMany.mock.calls.length).toBeGreaterThan(1);
    await slowValidator.close();
    expect([verdicts.length, verdicts.some(({ valid }) => valid)]).toEqual([1000, false]);
  });

  it('rejects jobs when the queue is full and accepts them again afterwards', async () => {
    const smallQueue = new SchemaValidator({ checkLimitMs: 200, wallLimitMs: 60_000, workers: 1, maxWaiting: 2 });
    const schema = bundle({ pattern: '^x$' });
    const codes = await Promise.all(Array.from({ length: 6 }, () => codeOf(smallQueue.validate(schema, 'x'))));
    expect(codes.filter((code) => code === 'overloaded').length).toBeGreaterThan(0);
    expect(codes.filter((code) => code === 'answered').length).toBeGreaterThan(0);
    expect(await codeOf(smallQueue.validate(schema, 'x'))).toBe('answered');
    await smallQueue.close();
  });

  it('rejects pending and new jobs after it is closed', async () => {
    const closing = new SchemaValidator({ workers: 1 });
    const pending = [
      codeOf(closing.validate(bundle(hostilePattern), hostileInput)),
      codeOf(closing.validate(bundle(hostilePattern), 'a')),
    ];
    await closing.close();
    expect(await Promise.all(pending)).toEqual(['not-ready', 'not-ready']);
    expect(await codeOf(closing.inspect({}, new Map()))).toBe('not-ready');
  });
});
