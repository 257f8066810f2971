import { requestIdOf } from './request-id';

const uuid = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const idOf = (input: string | undefined): string => requestIdOf({ headers: { 'x-request-id': input } });

it.each(['abc', 'a/b:c.d_e-f+g=h@i', 'x'.repeat(128), 'b7ad6b71-6920-3331'])('keeps the request ID %s', (input) => {
  expect(idOf(input)).toBe(input);
});

it.each([
  undefined,
  '',
  'two words',
  'x'.repeat(129),
  `cfg_${'aB3-_'.repeat(8)}xyz`,
  `for-cfg_${'aB3-_'.repeat(8)}xyz`,
  'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2ln',
  `${'a'.repeat(22)}.${'b'.repeat(43)}`,
])('replaces the request ID %s, which is missing or unsafe to log', (input) => {
  expect(idOf(input)).toMatch(uuid);
});
