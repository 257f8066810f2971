import type { Request } from 'express';
import { describeMistake } from './mistake-hints';

const request = (overrides: object): Request => ({ headers: {}, params: {}, body: undefined, ...overrides }) as Request;

it.each([
  ['unauthenticated', { headers: { authorization: 'Bearer cfg_abc' } }, /is an API key.*starts with cgt_/],
  ['invalid-api-key', { headers: { 'x-api-key': 'cgt_abc' } }, /is a user's token.*starts with cfg_/],
  ['invalid-api-key', { params: { apiKey: 'undefined' } }, /string "undefined".*variable is not set/],
  ['project-not-found', { params: { projectId: 'my shop' } }, /^projectId must be a project ID.*\?q=NAME/],
  ['schema-not-found', { params: { projectId: 'x' }, body: { schemaId: 'oven' } }, /^schemaId must be a schema ID/],
  [
    'project-not-found',
    { body: { items: [{ projectId: '0c7e2f5e-5b3a-4d57-9a0e-6f0f2b8f6d11' }, null, { projectId: 'shop' }] } },
    /^projectId must be a project ID/,
  ],
] as const)('%s: explains the mix-up', (code, input, message) => {
  expect(describeMistake(code, request(input))).toMatch(message);
});

it('does not echo a value that may be a misplaced secret', () => {
  const input = request({ params: { projectId: 'hunter2' }, headers: { authorization: 'Bearer cfg_hunter2' } });
  for (const code of ['project-not-found', 'unauthenticated'] as const)
    expect(describeMistake(code, input)).toMatch(/^(?!.*hunter2)/);
});

it.each([
  ['unauthenticated', { headers: { authorization: 'Bearer eyJabc' } }],
  ['invalid-api-key', { headers: { 'x-api-key': `cfg_${'a'.repeat(43)}` } }],
  ['schema-not-found', { body: { schemaId: '0c7e2f5e-5b3a-4d57-9a0e-6f0f2b8f6d11' } }],
  ['role-not-found', { params: { userId: 'ada' } }],
] as const)('%s: gives no hint when the request shows no mistake', (code, input) => {
  expect(describeMistake(code, request(input))).toBeUndefined();
});
