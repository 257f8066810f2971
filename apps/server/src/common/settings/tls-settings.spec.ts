import { aCertificateAuthority } from '../../../../../libs/raft-node/test/test-certificates';
import { parseSettings } from './settings';

const { issue, ca } = aCertificateAuthority('clients');
const [{ cert, key }, other] = [issue('127.0.0.1'), issue('127.0.0.1')];
const corruptCa = ca.replace(/\n.*\n/, '\nAAAA\n');

describe('HTTPS settings', () => {
  it.each<[Record<string, string>, RegExp]>([
    [{ TLS_CERT: cert }, /^TLS_KEY: got no value, but TLS_CERT is set/],
    [{ TLS_KEY: key }, /^TLS_CERT: got no value, but TLS_KEY is set/],
    [{ TLS_CERT: cert, TLS_KEY: other.key }, /^TLS_CERT: got an unusable value/],
    [{ TLS_CERT: '/nowhere/cert.pem', TLS_KEY: key }, /^TLS_CERT: got /],
    [{ ADMIN_TLS_CA: ca }, /^ADMIN_TLS_CA: got a value without TLS_CERT/],
    [
      { TLS_CERT: cert, TLS_KEY: key, ADMIN_TLS_CA: ca, READ_WORKERS: '2' },
      /^ADMIN_TLS_CA: got a value, but READ_WORKERS is set/,
    ],
    [{ TLS_CERT: cert, TLS_KEY: key, ADMIN_TLS_CA: corruptCa }, /^ADMIN_TLS_CA: got an unusable value/],
    [{ REQUIRE_HTTPS: 'true' }, /^REQUIRE_HTTPS: got "true" without TLS_CERT or TRUST_PROXY/],
  ])('reject invalid combination %#', (variables, message) => {
    expect(() => parseSettings(variables)).toThrow(message);
    try {
      parseSettings(variables);
    } catch (error) {
      expect((error as Error).message).not.toContain('PRIVATE');
    }
  });

  it('accept a matching certificate and key', () => {
    expect(parseSettings({ TLS_CERT: cert, TLS_KEY: key, REQUIRE_HTTPS: 'true' }).tlsCert?.text).toBe(cert);
  });
});

describe('TRUST_PROXY', () => {
  it.each<[string, unknown]>([
    ['false', false],
    ['0', false],
    ['true', 1],
    ['2', 2],
    ['10.0.0.0/8, loopback,::1', ['10.0.0.0/8', 'loopback', '::1']],
  ])('accepts %s', (value, expected) => {
    expect(parseSettings({ TRUST_PROXY: value }).trustProxy).toEqual(expected);
  });

  it.each(['yes', '-1', '10.0.0.0/33', 'proxy.example.com', '10.0.0.1/', '10.0.0.1,,'])('rejects %s', (value) => {
    expect(() => parseSettings({ TRUST_PROXY: value })).toThrow(/^TRUST_PROXY: got /);
  });
});
