import { limitErrors } from './input-errors';

describe('limitErrors', () => {
  it('keeps the first hundred errors and counts the rest', () => {
    const errors = Array.from({ length: 190_000 }, (_, n) => ({ pointer: `/${n}`, message: 'is not recognized' }));
    const limited = limitErrors(errors);
    expect(limited).toHaveLength(101);
    expect(limited[99]).toEqual(errors[99]);
    expect(limited[100]).toEqual({ message: 'and 189900 more' });
    expect(limitErrors(errors.slice(0, 100))).toEqual(errors.slice(0, 100));
  });

  it('truncates long pointers and messages', () => {
    const [limited] = limitErrors([
      { pointer: `/${'k'.repeat(2_000_000)}`, keyword: 'type', message: 'y'.repeat(500) },
    ]);
    expect(limited).toEqual({ pointer: `/${'k'.repeat(254)}…`, keyword: 'type', message: `${'y'.repeat(255)}…` });
  });
});
