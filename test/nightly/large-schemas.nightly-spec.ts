import type { JsonValue } from '@config-guardian/values';
import { Rejected } from '../../apps/server/src/common/problems/rejected';
import { SchemaValidator } from '../../apps/server/src/content/schemas/validation/schema-validator';
import type {
  SchemaBundle,
  SchemaSource,
  ValidationError,
} from '../../apps/server/src/content/schemas/validation/validation.types';

const noStoredSchemas = new Map<string, SchemaSource>();
let serial = 0;

function bundle(schema: JsonValue, references: readonly SchemaSource[] = []): SchemaBundle {
  return { root: { key: `schema-${++serial}@1`, text: JSON.stringify(schema) }, references };
}

async function rejectionOf(
  promise: Promise<unknown>,
): Promise<{ code: string; detail: string | undefined; errors: readonly Partial<ValidationError>[] }> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof Rejected)) throw new Error(`expected a rejection, got ${String(error)}`);
  return { code: error.code, detail: error.detail.detail, errors: error.detail.errors ?? [] };
}

describe('SchemaValidator.inspect', () => {
  /** For schemas that normally take about a second, and much longer on a busy machine. */
  const slowValidator = new SchemaValidator({ workers: 1, wallLimitMs: 120_000 });
  afterAll(() => slowValidator.close());

  const chainOf = (length: number, link: (next: string) => JsonValue): JsonValue => {
    const links = Array.from({ length }, (_, n) => [`link${n}`, link(`#/$defs/link${n + 1}`)] as const);
    return { $ref: '#/$defs/link0', $defs: { ...Object.fromEntries(links), [`link${length}`]: { type: 'integer' } } };
  };

  it('limits how many nested schemas can apply to one value', async () => {
    const chain = (length: number) => chainOf(length, ($ref) => ({ minimum: 1, allOf: [{ $ref }] }));
    expect(await slowValidator.inspect(chain(1_400), noStoredSchemas)).toMatchObject({ draft: '2020-12' });
    const { detail } = await rejectionOf(slowValidator.inspect(chain(1_600), noStoredSchemas));
    expect(detail).toContain('applies more than 1500 nested schemas to the same value');
  });

  it('compiles a thousand alternatives within the time limit and validates them correctly', async () => {
    const alternatives = Array.from({ length: 1_000 }, (_, n) => ({ enum: [n, n + 0.5, 'all'] }));
    for (const keyword of ['oneOf', 'anyOf']) {
      const schema = { [keyword]: alternatives };
      await slowValidator.inspect(schema, noStoredSchemas);
      const check = async (value: JsonValue) => (await slowValidator.validate(bundle(schema), value)).valid;
      expect([await check(999), await check('none'), await check('all')]).toEqual([true, false, keyword === 'anyOf']);
    }
  });
});
