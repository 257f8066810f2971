import { isSameJsonValue } from './json-equality';
import { parseStored } from './parse-json';

describe('isSameJsonValue', () => {
  it.each([
    ['ignores field order', '{"a":1,"b":[{"c":2,"d":3}]}', '{"b":[{"d":3,"c":2}],"a":1}', true],
    ['treats long numbers with the same digits as equal', '9223372036854775807', '9223372036854775807', true],
    ['compares digits that JavaScript would round', '9223372036854775807', '9223372036854775806', false],
    ['distinguishes number notations', '1.0', '1', false],
    ['respects item order', '[1,2]', '[2,1]', false],
    ['distinguishes a missing item from null', '[1]', '[1,null]', false],
    ['distinguishes a missing field from null', '{"a":null}', '{"b":null}', false],
    ['detects an extra field', '{"a":1}', '{"a":1,"b":2}', false],
    ['does not mistake an inherited property for a field', '{"__proto__":{}}', '{"a":{}}', false],
    ['distinguishes an array from an object', '[]', '{}', false],
    ['distinguishes a number from a string', '1', '"1"', false],
  ])('%s', (_name, oneText, otherText, isSame) => {
    const [one, other] = [parseStored(oneText), parseStored(otherText)];
    expect([isSameJsonValue(one, other), isSameJsonValue(other, one)]).toEqual([isSame, isSame]);
  });
});
