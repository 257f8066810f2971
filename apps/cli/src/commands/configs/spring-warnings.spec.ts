import { describeNewCiphers } from './spring-warnings';

describe('describeNewCiphers', () => {
  it('names the {cipher} values that the previous content did not have', () => {
    const previous = { old: '{cipher}1', plain: 'a' };
    expect(describeNewCiphers('web', { ...previous, plain: 'b', keys: ['{cipher}2'] }, previous)).toEqual([
      expect.stringContaining('web#/keys/0 is a {cipher} value'),
    ]);
  });
});
