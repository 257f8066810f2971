import { type SpanContext, TraceFlags } from '@opentelemetry/api';
import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  ParentBasedSampler,
  type Sampler,
  TraceIdRatioBasedSampler,
} from '@opentelemetry/sdk-trace';
import type { Settings } from '../../../common/settings/settings';

export type SamplingSettings = Pick<Settings, 'tracesSampler' | 'tracesSamplerArg'>;

export interface Sampling {
  /** Whether to create a span for a request with this parent, if any. */
  readonly shouldSample: (parent: SpanContext | undefined) => boolean;
  /** The SDK's sampler, for the spans that are created. */
  readonly sampler: Sampler;
}

const parentBasedPrefix = 'parentbased_';

/**
 * Builds the configured sampler. Most requests are not sampled, and even a non-recording span costs more than
 * recording all metrics of a read. The `parentbased_` samplers therefore decide before a span is created. The other
 * samplers decide by trace ID, which requires a span, so the SDK runs them.
 */
export function samplingOf({ tracesSampler, tracesSamplerArg }: SamplingSettings): Sampling {
  const root = rootSampler(tracesSampler, tracesSamplerArg);
  if (!tracesSampler.startsWith(parentBasedPrefix)) return { shouldSample: () => true, sampler: root.sampler };
  return {
    shouldSample: (parent) => (parent ? (parent.traceFlags & TraceFlags.SAMPLED) !== 0 : Math.random() < root.share),
    sampler: new ParentBasedSampler({ root: new AlwaysOnSampler() }),
  };
}

/** `share` is the fraction of traces that are sampled, from 0 to 1. */
function rootSampler(name: string, ratio: number): { readonly share: number; readonly sampler: Sampler } {
  if (name.endsWith('always_on')) return { share: 1, sampler: new AlwaysOnSampler() };
  if (name.endsWith('always_off')) return { share: 0, sampler: new AlwaysOffSampler() };
  return { share: ratio, sampler: new TraceIdRatioBasedSampler(ratio) };
}
