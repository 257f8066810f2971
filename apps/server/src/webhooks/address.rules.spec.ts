import { ipLiteralOf, isPublicAddress } from './address.rules';

describe('isPublicAddress', () => {
  it.each([
    ['public', ['1.1.1.1', '93.184.215.14', '172.15.0.1', '172.32.0.1', '2606:4700:4700::1111']],
    ['mapped or translated public IPv4', ['::ffff:1.1.1.1', '::ffff:101:101', '64:ff9b::1.1.1.1']],
  ])('accepts %s addresses', (_label, addresses) => {
    expect(addresses.filter((address) => !isPublicAddress(address))).toEqual([]);
  });

  it.each([
    ['loopback and unspecified', ['127.0.0.1', '127.255.0.1', '0.0.0.0', '0.1.2.3', '::1', '::']],
    ['private network', ['10.0.0.1', '172.16.0.1', '172.31.255.255', '192.168.1.1', 'fc00::1', 'fd12:3456::1']],
    ['link-local and site-local', ['169.254.0.1', 'fe80::1', 'fe80::1%eth0', 'fec0::1']],
    [
      'cloud metadata',
      ['169.254.169.254', '169.254.170.2', 'fd00:ec2::254', '100.100.100.200', '168.63.129.16', '192.0.0.192'],
    ],
    ['carrier-grade NAT', ['100.64.0.1', '100.127.255.255']],
    [
      'multicast, broadcast and reserved',
      ['224.0.0.1', '255.255.255.255', '240.0.0.1', 'ff02::1', '100::1', '5f00::1'],
    ],
    ['documentation and benchmarking', ['192.0.2.1', '198.18.0.1', '198.51.100.1', '203.0.113.1', '2001:db8::1']],
    ['IPv4-mapped private', ['::ffff:127.0.0.1', '::ffff:7f00:1', '::ffff:a9fe:a9fe', '::ffff:0:10.0.0.1']],
    ['NAT64-translated private', ['64:ff9b::127.0.0.1', '64:ff9b::a9fe:a9fe', '64:ff9b:1::a00:1']],
    ['IPv4-compatible and tunneled', ['::127.0.0.1', '::a00:1', '2002:7f00:1::', '2001:0:1::1']],
    ['malformed', ['', 'localhost', '1.2.3.4.5', ':::1', '1.1.1.1/8']],
  ])('rejects %s addresses', (_label, addresses) => {
    expect(addresses.filter(isPublicAddress)).toEqual([]);
  });

  it('recognizes an IP address in a URL in any notation', () => {
    const inUrl = (host: string) => ipLiteralOf(new URL(`https://${host}/`).hostname);
    const loopback = ['127.0.0.1', '127.1', '2130706433', '0x7f000001', '0177.0.0.1', '１２７.0.0.1'];
    expect(loopback.map(inUrl)).toEqual(loopback.map(() => '127.0.0.1'));
    expect(inUrl('[::FFFF:127.0.0.1]')).toBe('::ffff:7f00:1');
    expect([inUrl('example.com'), inUrl('127.0.0.1.example.com'), inUrl('beef.example')]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
  });
});
