import { isSameValue } from './same-value';

describe('isSameValue', () => {
  it.each([
    ['{"a":1,"b":[2,{"c":3,"d":4}]}', '{"b":[2,{"d":4,"c":3}],"a":1}', true],
    ['{"a":1,"b":2}', '{"a":2,"b":1}', false],
    ['[1,2]', '[2,1]', false],
    ['{"a":"eu-west-1"}', '{"a":"eu-west-2"}', false],
    ['{"a":1}', '{"a":1,"b":1}', false],
    ['1.0', '1.0', true],
  ])('compares %s and %s as %s', (one, other, isSame) => {
    expect(isSameValue(one, other)).toBe(isSame);
  });
});
