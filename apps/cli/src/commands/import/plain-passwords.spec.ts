import type { JsonValue } from '@config-guardian/values';
import { findPlainPasswords } from './plain-passwords';

const find = (value: JsonValue): readonly string[] => [...findPlainPasswords(value, 'app')];

describe('findPlainPasswords', () => {
  it.each<[string, JsonValue]>([
    ['spring.datasource.password', 'hunter2'],
    ['DB_PASS', 123456],
    ['clientSecret', '${SECRET:fallback}'],
    ['url', 'postgres://app:hunter2@db/shop'],
    ['url', 'jdbc:mysql://db/shop?user=a&password=b'],
    ['tls', '-----BEGIN RSA PRIVATE KEY-----\n'],
    ['ini', '[db]\npassword = "hunter2"\n'],
    ['xml', '<db><password>hunter2</password></db>'],
  ])('finds %s with %j', (name, value) => expect(find({ [name]: value })).toEqual([`/${name}`]));

  it.each<[string, JsonValue]>([
    ['password', ''],
    ['password', '${DB_PASSWORD}'],
    ['password', { $secret: 'db' }],
    ['allow-credentials', true],
    ['token-uri', 'https://id.example.com:8443/token'],
    ['bypass', 'cache'],
    ['ini', 'password = ${DB_PASSWORD}\n'],
  ])('ignores %s with %j', (name, value) => expect(find({ [name]: value })).toEqual([]));
});
