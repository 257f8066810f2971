import { createHash } from 'node:crypto';
import { RequestFingerprinter } from './request-fingerprint';

const [old, next] = ['x'.repeat(32), 'y'.repeat(32)];
const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url');
const [request, other] = [
  hashOf('POST /v1/users {"password":"summer"}'),
  hashOf('POST /v1/users {"password":"winter"}'),
];

describe('the fingerprint of a request with an Idempotency-Key', () => {
  it('is the same on all nodes, and differs by request, key and secret', () => {
    const { fingerprint } = new RequestFingerprinter([old]).of('key', request);
    expect(new RequestFingerprinter([old, next]).of('key', request).fingerprint).toBe(fingerprint);
    const others = [
      new RequestFingerprinter([old]).of('key', other),
      new RequestFingerprinter([old]).of('another key', request),
      new RequestFingerprinter([next]).of('key', request),
    ].map((candidate) => candidate.fingerprint);
    expect(new Set([fingerprint, ...others]).size).toBe(4);
    for (const candidate of [fingerprint, ...others]) expect(candidate).not.toContain(request.slice(0, 10));
  });

  it('still matches during and after a secret rotation', () => {
    const stored = new RequestFingerprinter([old]).of('key', request).fingerprint;
    for (const secrets of [[old], [old, next], [next, old], [next]])
      expect(new RequestFingerprinter(secrets).of('key', request).matchesStored?.(stored)).toBe(true);
    expect(new RequestFingerprinter([next, old]).of('key', other).matchesStored?.(stored)).toBe(false);
  });

  it('matches a plain hash stored by an older release, before and after it is converted', () => {
    const fingerprinter = new RequestFingerprinter([old]);
    for (const stored of [request, fingerprinter.fromStoredHash(request)]) {
      expect(fingerprinter.of('key', request).matchesStored?.(stored)).toBe(true);
      expect(fingerprinter.of('key', other).matchesStored?.(stored)).toBe(false);
    }
  });
});
