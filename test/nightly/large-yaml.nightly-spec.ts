import { readYaml } from '../../libs/values/src/yaml/read-yaml';

describe('YAML', () => {
  it('reads a very large number of multi-line flow collections', () => {
    const many = Array.from({ length: 150_000 }, (_, n) => `k${n}: [1,\t2,\n3]\n`).join('');
    expect(Object.keys(readYaml(many).value as object)).toHaveLength(150_000);
  });
});
