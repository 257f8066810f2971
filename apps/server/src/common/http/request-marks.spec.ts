import { createHash } from 'node:crypto';
import { RequestMarks } from './request-marks';

const [old, next] = ['x'.repeat(32), 'y'.repeat(32)];
const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url');
const [request, other] = [
  hashOf('POST /v1/users {"password":"summer"}'),
  hashOf('POST /v1/users {"password":"winter"}'),
];

describe('the fingerprint of a request with an Idempotency-Key', () => {
  it('is the same on all nodes, and differs by request, key and secret', () => {
    const { fingerprint } = new RequestMarks([old]).of('key', request);
    expect(new RequestMarks([old, next]).of('key', request).fingerprint).toBe(fingerprint);
    const others = [
      new RequestMarks([old]).of('key', other),
      new RequestMarks([old]).of('another key', request),
      new RequestMarks([next]).of('key', request),
    ].map((mark) => mark.fingerprint);
    expect(new Set([fingerprint, ...others]).size).toBe(4);
    for (const mark of [fingerprint, ...others]) expect(mark).not.toContain(request.slice(0, 10));
  });

  it('still matches during and after a secret rotation', () => {
    const kept = new RequestMarks([old]).of('key', request).fingerprint;
    for (const secrets of [[old], [old, next], [next, old], [next]])
      expect(new RequestMarks(secrets).of('key', request).isOfThisRequest?.(kept)).toBe(true);
    expect(new RequestMarks([next, old]).of('key', other).isOfThisRequest?.(kept)).toBe(false);
  });

  it('matches a plain hash stored by an older release, before and after it is converted', () => {
    const marks = new RequestMarks([old]);
    for (const kept of [request, marks.ofStored(request)]) {
      expect(marks.of('key', request).isOfThisRequest?.(kept)).toBe(true);
      expect(marks.of('key', other).isOfThisRequest?.(kept)).toBe(false);
    }
  });
});
