/// <reference lib="es2024.string" />
import { shorten } from './shorten';

describe('shorten', () => {
  it('never splits a surrogate pair', () => {
    for (const length of [254, 255, 256, 257]) {
      const text = shorten(`${'a'.repeat(length)}${'😀'.repeat(10)}`);
      expect(text.isWellFormed()).toBe(true);
      expect(text.length).toBeLessThanOrEqual(256);
    }
  });
});
