import { formatAddress, parseListenAddress } from './listen-address';

describe('listen address', () => {
  it.each([
    ['127.0.0.1:8016', { host: '127.0.0.1', port: 8016 }],
    ['127.3.2.1:1', { host: '127.3.2.1', port: 1 }],
    ['[::1]:65535', { host: '::1', port: 65_535 }],
    ['unix:/run/cg/agent.sock', { path: '/run/cg/agent.sock' }],
    ['unix:agent.sock', { path: 'agent.sock' }],
  ])('accepts %s', (text, address) => {
    expect(parseListenAddress(text, false)).toEqual(address);
    expect(formatAddress(parseListenAddress(text, false))).toBe(text);
  });

  it('maps localhost to 127.0.0.1', () => {
    expect(parseListenAddress('localhost:8016', false)).toEqual({ host: '127.0.0.1', port: 8016 });
  });

  it.each(['0.0.0.0:8016', '[::]:8016', '10.0.0.3:8016', '[::ffff:10.0.0.3]:8016', '[fe80::1]:80'])(
    'accepts %s only with --allow-remote',
    (text) => {
      expect(() => parseListenAddress(text, false)).toThrow('--allow-remote');
      expect(formatAddress(parseListenAddress(text, true))).toBe(text);
    },
  );

  it.each([
    '',
    '8016',
    ':8016',
    '127.0.0.1',
    '127.0.0.1:',
    '127.0.0.1:65536',
    '127.0.0.1:http',
    '127.0.0.1:8016/',
    '::1:8016',
    '[127.0.0.1]:8016',
    'agent.example.com:8016',
    'http://127.0.0.1:8016',
    '/run/cg/agent.sock',
  ])('rejects %j and lists the accepted forms', (text) => {
    expect(() => parseListenAddress(text, true)).toThrow(
      '--listen must look like 127.0.0.1:8016, [::1]:8016 or unix:/run/cg/agent.sock, not ',
    );
  });

  it('rejects a socket path that is empty or that the system would truncate', () => {
    expect(() => parseListenAddress('unix:', false)).toThrow('needs a socket path');
    expect(() => parseListenAddress(`unix:/run/${'é'.repeat(52)}`, false)).toThrow('at most 10');
  });
});
