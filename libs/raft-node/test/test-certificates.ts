import { generateKeyPairSync, type KeyObject, randomBytes, sign } from 'node:crypto';

/** Builds X.509 certificates for tests using only Node. A DER value is a tag, a length and content (ITU-T X.690). */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const length = content.length;
  const long = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...(length < 0x80 ? [length] : long)]), content]);
}

const sequence = (...parts: readonly Buffer[]): Buffer => der(0x30, ...parts);
const objectId = (hex: string): Buffer => der(0x06, Buffer.from(hex, 'hex'));
const bits = (content: Buffer): Buffer => der(0x03, Buffer.from([0]), content);
const ECDSA_WITH_SHA256 = sequence(objectId('2a8648ce3d040302'));
const [COMMON_NAME, BASIC_CONSTRAINTS, SUBJECT_ALT_NAME] = ['550403', '551d13', '551d11'];
const EXTENDED_KEY_USAGE = '551d25';
const KEY_USAGES = { serverAuth: '2b06010505070301', clientAuth: '2b06010505070302' };
const TRUE = der(0x01, Buffer.from([0xff]));

function nameOf(commonName: string): Buffer {
  return sequence(der(0x31, sequence(objectId(COMMON_NAME!), der(0x0c, Buffer.from(commonName)))));
}

function extension(id: string, critical: boolean, value: Buffer): Buffer {
  return sequence(objectId(id), ...(critical ? [TRUE] : []), der(0x04, value));
}

interface Issuer {
  readonly name: string;
  readonly key: KeyObject;
}

const farFuture = '20991231235959Z';

interface Subject {
  readonly name: string;
  readonly publicKey: KeyObject;
  readonly from?: string;
  readonly until?: string;
}

function certificate(
  { name: subject, publicKey, from = '20200101000000Z', until = farFuture }: Subject,
  issuer: Issuer,
  extensions: readonly Buffer[],
): string {
  const validity = sequence(...[from, until].map((time) => der(0x18, Buffer.from(time))));
  const serial = der(0x02, Buffer.concat([Buffer.from([1]), randomBytes(8)]));
  const version3 = der(0xa0, der(0x02, Buffer.from([2])));
  const body = sequence(
    version3,
    serial,
    ECDSA_WITH_SHA256,
    nameOf(issuer.name),
    validity,
    nameOf(subject),
    publicKey.export({ type: 'spki', format: 'der' }),
    der(0xa3, sequence(...extensions)),
  );
  const signed = sequence(body, ECDSA_WITH_SHA256, bits(sign('sha256', body, issuer.key)));
  return `-----BEGIN CERTIFICATE-----\n${signed
    .toString('base64')
    .match(/.{1,64}/g)!
    .join('\n')}\n-----END CERTIFICATE-----\n`;
}

/** The validity period, in a format such as 20201231235959Z. */
type Validity = Pick<Subject, 'from' | 'until'>;

interface IssueOptions extends Validity {
  /** The extended key usages. Without them, the certificate may be used for any purpose. */
  readonly usages?: readonly (keyof typeof KEY_USAGES)[];
}

export interface TestAuthority {
  readonly ca: string;
  /** Returns the TLS options for a transport. */
  readonly issue: (host: string, options?: IssueOptions) => { cert: string; key: string; ca: string };
  /** Creates a CA that this one has signed. */
  readonly intermediate: (name: string, validity?: Validity) => TestAuthority;
  /** Returns another certificate for this CA's name and key. */
  readonly renew: (validity?: Validity) => string;
}

/** Creates a CA, which is self-signed unless it has a parent. */
export function aCertificateAuthority(name: string, validity: Validity = {}, parent?: Issuer): TestAuthority {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const issuer = { name, key: privateKey };
  const renew = (period: Validity = {}): string =>
    certificate({ name, publicKey, ...period }, parent ?? issuer, [
      extension(BASIC_CONSTRAINTS!, true, sequence(TRUE)),
    ]);
  const ca = renew(validity);
  const issue = (host: string, { usages, ...period }: IssueOptions = {}) => {
    const keyPair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const address = host.split('.').map(Number);
    const isAddress = address.length === 4 && address.every(Number.isInteger);
    const tag = host.includes('@') ? 0x81 : 0x82;
    const alternative = isAddress ? der(0x87, Buffer.from(address)) : der(tag, Buffer.from(host));
    const extensions = [extension(SUBJECT_ALT_NAME!, false, sequence(alternative))];
    if (usages !== undefined) {
      const ids = usages.map((usage) => objectId(KEY_USAGES[usage]));
      extensions.push(extension(EXTENDED_KEY_USAGE, false, sequence(...ids)));
    }
    const subject = { name: `${host} of ${name}`, publicKey: keyPair.publicKey, ...period };
    const cert = certificate(subject, issuer, extensions);
    return { cert, key: keyPair.privateKey.export({ type: 'pkcs8', format: 'pem' }) as string, ca };
  };
  return { ca, issue, renew, intermediate: (child, period) => aCertificateAuthority(child, period, issuer) };
}
