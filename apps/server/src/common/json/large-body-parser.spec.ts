import * as fc from 'fast-check';
import { JsonText, jsonText, type JsonValue } from '@config-guardian/values';
import { Rejected } from '../problems/rejected';
import { stopJobThreads } from '../threads/jobs';
import { splitBody } from './body-parts';
import { readLargeBody } from './large-body-parser';
import { readBody } from './read-body';

afterAll(stopJobThreads);

const read = (text: string, maxDepth = 10) => readLargeBody({ bytes: Buffer.from(text), maxDepth });

describe('a large body', () => {
  it('parses to the same values as a small one, with contents left as JSON text', async () => {
    const bodies = fc.record(
      {
        content: fc.jsonValue({ maxDepth: 4 }),
        title: fc.string({ unit: 'binary' }).map((text) => text.toWellFormed()),
        dryRun: fc.boolean(),
        items: fc.array(
          fc.record({ key: fc.string(), content: fc.jsonValue({ maxDepth: 3 }) }, { requiredKeys: ['key'] }),
        ),
        keys: fc.array(fc.string()),
        __proto__: fc.integer(),
      },
      { requiredKeys: [] },
    );
    await fc.assert(
      fc.property(bodies, async (body) => {
        const text = JSON.stringify(body);
        const parsed = (await read(text)) as { content?: unknown; items?: { content?: unknown }[] };
        expect(jsonText(parsed)).toBe(jsonText(readBody({ bytes: Buffer.from(text), maxDepth: 10 })));
        for (const content of [parsed.content, ...(parsed.items ?? []).map((item) => item.content)])
          if (content !== undefined) expect(content).toBeInstanceOf(JsonText);
      }),
    );
  });

  it("keeps the long arrays of a change request's promotion, up to the array limit", async () => {
    const keys = Array.from({ length: 5_000 }, (_, n) => `service.number-${n}`);
    const expected = keys.map((key) => ({ key, baseVersion: 1, previousVersion: null }));
    const body = { title: 'Promote', promotion: { projectId: 'p1', keys, expected } };
    expect(await read(JSON.stringify(body))).toEqual(body);
    await expect(read(JSON.stringify({ promotion: { keys: Array(100_001).fill('a') } }))).rejects.toMatchObject({
      code: 'payload-too-large',
      detail: { errors: [{ pointer: '/promotion/keys' }] },
    });
  });

  it('preserves number formatting in contents and converts other numbers', async () => {
    const parsed = await read('{"expectedVersion": 3.0, "content": {"b": 1.50, "1": 9223372036854775807}}');
    expect(jsonText(parsed)).toBe('{"expectedVersion":3,"content":{"1":9223372036854775807,"b":1.50}}');
  });

  it.each([
    ['malformed-json', '{"content": 1,}'],
    ['value-not-representable', '{"content": {"a": 1, "a": 2}}'],
    ['value-not-representable', '{"content": [[[[]]]]}'],
    ['value-not-representable', '{"expectedVersion": 1e999}'],
  ])('is rejected like a small one: %s', async (code, text) => {
    const smallBodyError = catchRejection(() => readBody({ bytes: Buffer.from(text), maxDepth: 4 }));
    await expect(read(text, 4)).rejects.toMatchObject({ code, detail: smallBodyError.detail });
  });

  it('is shrunk before it reaches the main thread if no route would accept it', () => {
    const fields = Object.fromEntries(Array.from({ length: 10_000 }, (_, n) => [`m${n}`, n]));
    for (const body of [{ title: fields }, { items: [{ key: fields }] }] as readonly JsonValue[])
      expect(JSON.stringify(splitBody(body)).length).toBeLessThan(100_000);
    expect(splitBody([fields])).toBeNull();
  });

  it('is rejected with its field count if it has too many fields', async () => {
    const fields = Object.fromEntries(Array.from({ length: 1_001 }, (_, n) => [`m${n}`, n]));
    const errors = [{ pointer: '', message: 'has 1001 fields, but the limit is 1000' }];
    await expect(read(JSON.stringify(fields))).rejects.toMatchObject({
      code: 'validation-failed',
      detail: { errors },
    });
  });
});

function catchRejection(work: () => unknown): Rejected {
  try {
    work();
  } catch (error) {
    if (error instanceof Rejected) return error;
    throw error;
  }
  throw new Error('expected a rejection');
}
