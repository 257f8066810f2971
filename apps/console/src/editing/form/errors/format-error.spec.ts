import { formatContentError, formatErrorWithPath } from './format-error';

describe('formatContentError', () => {
  const message = 'the original message';

  it.each([
    [{ types: ['integer'] }, 'must be an integer'],
    [{ types: ['string', 'array', 'null'] }, 'must be text or a list or null'],
    [{ pattern: '^[a-z.-]+$' }, 'must be lowercase letters, dots or dashes'],
    [{ pattern: '^(?!x).*$' }, message],
    [{}, message],
  ])('formats %j as: %s', (limit, expected) => {
    expect(formatContentError({ message, ...limit })).toBe(expected);
  });
});

describe('formatErrorWithPath', () => {
  it.each([
    [{ pointer: '/retry/max', keyword: 'type', types: ['integer'] }, 'retry › max must be an integer'],
    [{ pointer: '', keyword: 'required', missing: 'port' }, 'The value is missing the required field "port"'],
    [{ pointer: '/port', keyword: 'maximum' }, 'port must be <= 10'],
  ])('formats %j as: %s', (error, expected) => {
    expect(formatErrorWithPath({ message: 'must be <= 10', ...error })).toBe(expected);
  });
});
