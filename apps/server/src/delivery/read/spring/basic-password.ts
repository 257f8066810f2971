/** Returns the password of HTTP Basic authentication (RFC 7617), or undefined if the header has none. */
export function basicPassword(authorization: string | undefined): string | undefined {
  const [, encoded = ''] = /^basic +([\w+/=-]+)$/i.exec(authorization ?? '') ?? [];
  const credentials = Buffer.from(encoded, 'base64').toString();
  const colon = credentials.indexOf(':');
  return colon < 0 || colon === credentials.length - 1 ? undefined : credentials.slice(colon + 1);
}
