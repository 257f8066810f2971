export const databaseUrlFormat =
  'a URL such as postgres://user:password@host:port/database, with a single host and percent-encoded special ' +
  'characters (% as %25)';

/**
 * Returns the URL unchanged if the driver can parse it. The host may be omitted when the query names a socket
 * directory.
 */
export function parseDatabaseUrl(value: string): string | undefined {
  const [, authority = '', rest = ''] = /^postgres(?:ql)?:\/\/([^/?#\s]*)([^\s]*)$/.exec(value) ?? [];
  if (authority === '' && rest.length <= 1) return undefined;
  try {
    decodeURIComponent(authority + rest);
    // Validate the host and port, substituting localhost for a missing host.
    const hostStart = authority.lastIndexOf('@') + 1;
    const hostAndPort = authority.slice(hostStart);
    // libpq supports a list of hosts, but the driver would treat it as one host name.
    if (hostAndPort.includes(',')) return undefined;
    new URL(`http://${hostAndPort === '' ? 'localhost' : hostAndPort.replace(/^:/, 'localhost:')}`);
    return value;
  } catch {
    return undefined;
  }
}
