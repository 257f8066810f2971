import { createHash } from 'node:crypto';
import { RequestFingerprinter } from './request-fingerprint';

const [old, next] = ['x'.repeat(32), 'y'.repeat(32)];
const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url');
const [requestHash, otherHash] = [
  hashOf('POST /v1/users {"password":"summer"}'),
  hashOf('POST /v1/users {"password":"winter"}'),
];

describe('the fingerprint of a request with an Idempotency-Key', () => {
  it('is the same on all nodes, and differs by request, key and secret', () => {
    const { fingerprint } = new RequestFingerprinter([old]).of('key', requestHash);
    expect(new RequestFingerprinter([old, next]).of('key', requestHash).fingerprint).toBe(fingerprint);
    const others = [
      new RequestFingerprinter([old]).of('key', otherHash),
      new RequestFingerprinter([old]).of('another key', requestHash),
      new RequestFingerprinter([next]).of('key', requestHash),
    ].map((candidate) => candidate.fingerprint);
    expect(new Set([fingerprint, ...others]).size).toBe(4);
    for (const candidate of [fingerprint, ...others]) expect(candidate).not.toContain(requestHash.slice(0, 10));
  });

  it('still matches during and after a secret rotation', () => {
    const stored = new RequestFingerprinter([old]).of('key', requestHash).fingerprint;
    for (const secrets of [[old], [old, next], [next, old], [next]])
      expect(new RequestFingerprinter(secrets).of('key', requestHash).matchesStored?.(stored)).toBe(true);
    expect(new RequestFingerprinter([next, old]).of('key', otherHash).matchesStored?.(stored)).toBe(false);
  });

  it('matches a plain hash stored by an older release, before and after it is converted', () => {
    const fingerprinter = new RequestFingerprinter([old]);
    for (const stored of [requestHash, fingerprinter.fromStoredHash(requestHash)]) {
      expect(fingerprinter.of('key', requestHash).matchesStored?.(stored)).toBe(true);
      expect(fingerprinter.of('key', otherHash).matchesStored?.(stored)).toBe(false);
    }
  });
});
