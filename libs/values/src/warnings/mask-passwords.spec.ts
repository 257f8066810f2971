import type { JsonValue } from '../json/json-value';
import { maskChange, maskHunk, maskPasswords } from './mask-passwords';

describe('maskPasswords', () => {
  it.each<[string, JsonValue, JsonValue]>([
    ['/db/password', 'k3Jx9Qm2', '********'],
    ['/DB_PASSWORD', 480_213, '********'],
    ['/apiKey/0', 'k3Jx9Qm2', '********'],
    ['/db', { host: 'db', password: 'k3Jx9Qm2' }, { host: 'db', password: '********' }],
    ['/url', 'postgres://shop:k3Jx9Qm2@db/shop', 'postgres://shop:********@db/shop'],
    ['/url', 'jdbc:mysql://db/shop?password=k3Jx9Qm2&ssl=true', 'jdbc:mysql://db/shop?password=********&ssl=true'],
    ['', 'host = db\npassword = "k3Jx 9Qm2"\n', 'host = db\npassword = "********"\n'],
    ['', 'a = 1\npassword = new;Tail7y&qq\r\nb = 2', 'a = 1\npassword = ********\r\nb = 2'],
    ['', 'export DB_PASSWORD=;k3 Jx,9\n  - token: on,k3Jx', 'export DB_PASSWORD=********\n  - token: ********'],
    ['', 'password = "k3\\"Jx" # new', 'password = "********" # new'],
    ['', '<password>k3&amp;Jx</password>', '<password>********</password>'],
    ['', 'db = Server=db;Password=k3Jx9Qm2;Port=1', 'db = Server=db;Password=********;Port=1'],
    ['', 'token: ${TOKEN}  # from CI\n"password": null,', 'token: ${TOKEN}  # from CI\n"password": null,'],
    [
      '/pem',
      '-----BEGIN PRIVATE KEY-----\nMIIE\nvQIB\n-----END PRIVATE KEY-----\n',
      '-----BEGIN PRIVATE KEY-----\n********\n********\n-----END PRIVATE KEY-----\n',
    ],
  ])('hides only the password at "%s" in %j', (pointer, value, expected) => {
    expect(maskPasswords(value, { key: 'app', pointer })).toEqual(expected);
  });

  it.each<JsonValue>(['', '${DB_PASSWORD}', false, { $secret: 'db' }, { $template: 'password={{secret db}}' }])(
    'shows %j, which is no password',
    (value) => expect(maskPasswords(value, { key: 'app', pointer: '/password' })).toEqual(value),
  );

  it('shows the new name in a reference', () => {
    expect(maskPasswords('db', { key: 'app', pointer: '/password/$secret' })).toBe('db');
  });
});

it('masks both sides of a change, and judges a whole config by its key', () => {
  const masked = maskChange({ key: 'db-password', pointer: '', before: 'k3Jx9Qm2', after: 'p8Zt4Lw7' });
  expect(masked).toEqual({ key: 'db-password', pointer: '', before: '********', after: '********' });
});

it('keeps the markers and line breaks of a hunk', () => {
  const lines = [' host=db\n', '-password=k3Jx9Qm2\r\n', '+password=p8Zt4Lw7'];
  expect(maskHunk({ lines }, { key: 'app', pointer: '' }).lines).toEqual([
    ' host=db\n',
    '-password=********\r\n',
    '+password=********',
  ]);
});
