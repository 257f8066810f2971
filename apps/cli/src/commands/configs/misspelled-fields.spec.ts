import { describeMisspelledFields } from './misspelled-fields';

const http = { timeoutSeconds: 5, minSize: 1, host1: 'a', eu: true };
const add = (name: string) => describeMisspelledFields('app', { http }, { http: { ...http, [name]: 30 } });

it.each(['timeoutSecnds', 'timeuotSeconds', 'timeout_seconds'])('suggests the sibling of %s', (name) => {
  expect(add(name)).toEqual([`app#/http/${name} is a new field. Did you mean timeoutSeconds?`]);
});

it.each(['timeoutSeconds', 'maxSize', 'host2', 'es'])('accepts %s', (name) => {
  expect(add(name)).toEqual([]);
});

it('accepts a renamed field', () => {
  expect(describeMisspelledFields('app', { timout: 1, a: 1 }, { timeout: 1, a: 1 })).toEqual([]);
});
