import { mayHaveDuplicateProperties } from './warning-jobs';

describe('mayHaveDuplicateProperties', () => {
  it.each(['pool.size', 'pool[0]', 'pool-size', 'pool_size', 'poolSize'])('is true only if %s is a name', (text) => {
    expect(mayHaveDuplicateProperties(JSON.stringify({ [text]: 1 }))).toBe(true);
    expect(mayHaveDuplicateProperties(JSON.stringify({ name: text, size: 1 }))).toBe(false);
  });
});
