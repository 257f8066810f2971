import { Rejected } from '../../common/problems/rejected';
import { findTarget, findWatchTarget, type ReadTarget, requireTarget } from './read-target.rules';

const apiKey = `cfg_${'a'.repeat(43)}`;
const other = `cfg_${'b'.repeat(43)}`;

const readTarget = (header: string | undefined, [first, second]: readonly string[]): ReadTarget =>
  requireTarget(findTarget(header, first, second));

function codeOf(read: () => ReadTarget): string {
  try {
    read();
  } catch (error) {
    if (error instanceof Rejected) return error.code;
    throw error;
  }
  throw new Error('accepted');
}

describe('findTarget', () => {
  it.each([
    [undefined, [apiKey, 'app'], { apiKey, key: 'app' }],
    [undefined, [apiKey], { apiKey, key: null }],
    [apiKey, ['app'], { apiKey, key: 'app' }],
    [apiKey, [], { apiKey, key: null }],
    // One character too long for an API key, so it can only be a config key.
    [apiKey, [`${other}x`], { apiKey, key: `${other}x` }],
    [undefined, [apiKey, other], { apiKey, key: other }],
    // This function does not validate the API key.
    ['nonsense', ['app'], { apiKey: 'nonsense', key: 'app' }],
    [undefined, ['cfg_cut-off'], { apiKey: 'cfg_cut-off', key: null }],
  ])('parses header %s and path %j', (header, path, expected) => expect(readTarget(header, path)).toEqual(expected));

  it.each([
    [apiKey, [apiKey]],
    [apiKey, [other]],
    [apiKey, [apiKey, 'app']],
    [apiKey, ['app', 'db']],
    ['', [apiKey]],
  ])('rejects two API keys: header %j, path %j', (header, path) =>
    expect(codeOf(() => readTarget(header, path))).toBe('validation-failed'),
  );

  it.each([[[]], [['app']]])('rejects a missing API key and explains where to send it: path %j', (path) =>
    expect(() => readTarget(undefined, path)).toThrow(/Send it in the X-API-Key header/),
  );
});

describe('findWatchTarget', () => {
  it('takes the API key from the header or the path', () => {
    expect(findWatchTarget(apiKey)).toEqual({ apiKey, key: null });
    expect(findWatchTarget(undefined, apiKey)).toEqual({ apiKey, key: null });
  });

  it.each([
    [apiKey, apiKey, 'validation-failed'],
    [apiKey, 'app', 'validation-failed'],
    [undefined, undefined, 'invalid-api-key'],
  ])('rejects header %s and path %s with %s', (header, inPath, code) =>
    expect(codeOf(() => requireTarget(findWatchTarget(header, inPath)))).toBe(code),
  );
});
