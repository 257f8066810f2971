import { isSameJsonValue } from './json-equality';
import { parseStored } from './parse-json';

describe('isSameJsonValue', () => {
  it.each([
    ['ignores the order of members', '{"a":1,"b":[{"c":2,"d":3}]}', '{"b":[{"d":3,"c":2}],"a":1}', true],
    ['finds long numbers with the same digits equal', '9223372036854775807', '9223372036854775807', true],
    ['compares digits that JavaScript would round', '9223372036854775807', '9223372036854775806', false],
    ['minds how a number is written', '1.0', '1', false],
    ['minds the order of items', '[1,2]', '[2,1]', false],
    ['tells a missing item from null', '[1]', '[1,null]', false],
    ['tells a missing member from null', '{"a":null}', '{"b":null}', false],
    ['notices a further member', '{"a":1}', '{"a":1,"b":2}', false],
    ['takes no inherited member for an own one', '{"__proto__":{}}', '{"a":{}}', false],
    ['tells a list from an object', '[]', '{}', false],
    ['tells a number from a string', '1', '"1"', false],
  ])('%s', (_name, oneText, otherText, isSame) => {
    const [one, other] = [parseStored(oneText), parseStored(otherText)];
    expect([isSameJsonValue(one, other), isSameJsonValue(other, one)]).toEqual([isSame, isSame]);
  });
});
