import { describeBrowser, describeProgram } from './session-client';

describe('describeBrowser', () => {
  it.each([
    ['Firefox on Linux', 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0'],
    ['Edge on Windows', 'Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0'],
    ['Chrome on Android', 'Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0.0.0 Mobile Safari/537.36'],
    ['Safari on iOS', 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_6 like Mac OS X) Version/18.6 Safari/604.1'],
    [null, 'curl/8.5.0'],
  ])('recognizes %s', (machine, userAgent) =>
    expect(describeBrowser('sso', { 'user-agent': userAgent })).toEqual({ kind: 'sso', machine }),
  );
});

describe('describeProgram', () => {
  it.each([
    ['Zo%C3%AB%27s%20laptop', "Zoë's laptop"],
    ['a%00%0Ab', 'ab'],
    ['100%', '100%'],
    ['x'.repeat(201), 'x'.repeat(200)],
    [undefined, null],
  ])('stores a machine name that PostgreSQL accepts (%#)', (header, machine) =>
    expect(describeProgram({ 'x-machine-name': header })).toEqual({ kind: 'api', machine }),
  );
});
