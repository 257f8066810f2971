import { ROOT_CONTEXT, type SpanContext, SpanKind, trace } from '@opentelemetry/api';
import { SamplingDecision } from '@opentelemetry/sdk-trace';
import { samplingOf } from './sampling';

const parent = (traceFlags: 0 | 1): SpanContext => ({
  traceId: '0af7651916cd43dd8448eb211c80319c',
  spanId: 'b7ad6b7169203331',
  traceFlags,
  isRemote: true,
});
const rootRequestCount = 10_000;
const countSampled = (shouldSample: () => boolean): number =>
  Array.from({ length: rootRequestCount }, shouldSample).filter(Boolean).length;

describe('samplingOf', () => {
  it.each([
    ['parentbased_always_on', 1, rootRequestCount],
    ['parentbased_always_off', 1, 0],
    ['parentbased_traceidratio', 1, rootRequestCount],
    ['parentbased_traceidratio', 0, 0],
  ] as const)('%s with ratio %d samples %d of 10,000 root requests', (tracesSampler, tracesSamplerArg, expected) => {
    const { shouldSample } = samplingOf({ tracesSampler, tracesSamplerArg });
    expect(countSampled(() => shouldSample(undefined))).toBe(expected);
  });

  it('samples approximately the configured ratio', () => {
    const { shouldSample } = samplingOf({ tracesSampler: 'parentbased_traceidratio', tracesSamplerArg: 0.1 });
    const sampled = countSampled(() => shouldSample(undefined));
    // Ten standard deviations on either side.
    expect(sampled).toBeGreaterThan(700);
    expect(sampled).toBeLessThan(1_300);
  });

  it.each(['parentbased_always_on', 'parentbased_always_off', 'parentbased_traceidratio'] as const)(
    '%s follows the parent, both in the early check and in the SDK',
    (tracesSampler) => {
      const { shouldSample, sampler } = samplingOf({ tracesSampler, tracesSamplerArg: 0.5 });
      for (const flags of [0, 1] as const) {
        expect(shouldSample(parent(flags))).toBe(flags === 1);
        const parentContext = trace.setSpanContext(ROOT_CONTEXT, parent(flags));
        const { decision } = sampler.shouldSample(parentContext, parent(flags).traceId, 'PUT', SpanKind.SERVER, {}, []);
        expect(decision).toBe(flags === 1 ? SamplingDecision.RECORD_AND_SAMPLED : SamplingDecision.NOT_RECORD);
      }
    },
  );

  it.each([
    ['always_on', SamplingDecision.RECORD_AND_SAMPLED],
    ['always_off', SamplingDecision.NOT_RECORD],
  ] as const)('%s defers to the SDK, regardless of the parent', (tracesSampler, expected) => {
    const { shouldSample, sampler } = samplingOf({ tracesSampler, tracesSamplerArg: 1 });
    for (const flags of [0, 1] as const) {
      expect(shouldSample(parent(flags))).toBe(true);
      const parentContext = trace.setSpanContext(ROOT_CONTEXT, parent(flags));
      const { decision } = sampler.shouldSample(parentContext, parent(flags).traceId, 'PUT', SpanKind.SERVER, {}, []);
      expect(decision).toBe(expected);
    }
  });
});
