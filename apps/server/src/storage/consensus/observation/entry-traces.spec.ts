import { encodeEnvelope } from '../envelope';
import { sampledTraceOf } from './entry-traces';

const sampled = `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`;
const envelope = (trace: string | null, requestId = 'request', payload: object = {}) =>
  encodeEnvelope({
    id: 'x',
    type: 't',
    version: 1,
    actor: null,
    requestId,
    trace,
    fingerprint: 'f',
    birthIndex: 0,
    payload,
  });

describe('sampledTraceOf', () => {
  it("returns the envelope's traceparent if it is sampled", () => {
    expect(sampledTraceOf(envelope(sampled))).toBe(sampled);
  });

  it.each([
    ['no entry', null],
    ['no trace', envelope(null)],
    ['a trace that is not sampled', envelope(sampled.replace(/1$/, '0'))],
    ['a trace only in the payload', envelope(null, 'request', { trace: sampled })],
    ['a request ID that looks like a trace', envelope(null, `","trace":"${sampled}"`)],
  ])('returns undefined for %s', (_, data) => {
    expect(sampledTraceOf(data)).toBeUndefined();
  });
});
