import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { resourceFromAttributes } from '@opentelemetry/resources';
import { BasicTracerProvider, BatchSpanProcessor } from '@opentelemetry/sdk-trace-base';
import { setTimeout as wait } from 'node:timers/promises';
import type { Settings } from '../../../common/settings/settings';
import { release } from '../../../common/release';
import type { Circuits } from '../../../common/resilience/circuits';
import type { Tracer } from '../../../common/tracing';
import { otlpCircuit } from '../otlp-circuit';
import type { OtlpTarget } from '../../../common/settings/otlp-target';
import type { ResourceSettings } from '../resource';
import { resourceOf } from '../resource';
import { OtlpTracer } from './otlp-tracer';
import { tracePostgres } from './postgres-spans';
import { samplingOf } from './sampling';
import type { ExportLog } from './guarded-exporter';
import { GuardedExporter } from './guarded-exporter';

export type TracingSettings = Pick<Settings, 'tracesSampler' | 'tracesSamplerArg'> & ResourceSettings;

/** Short, because the whole shutdown must finish within 10 s. */
const flushTimeoutMs = 1_000;
/** A safety net: the SDK has its own timeout and retries for batches. */
const batchTimeoutMs = 30_000;

/**
 * Loaded only if tracing is enabled. The SDK reads other variables (OTEL_BSP_*, OTEL_EXPORTER_OTLP_TIMEOUT, ...)
 * directly. Its queue is bounded, and excess spans are dropped.
 */
export function startTracing(
  target: OtlpTarget,
  settings: TracingSettings,
  circuits: Circuits,
  logger: ExportLog,
): Tracer {
  const exporter = new OTLPTraceExporter({ url: target.url, headers: { ...target.headers } });
  const circuit = otlpCircuit(circuits, 'traces', batchTimeoutMs);
  const { sampler, shouldSample } = samplingOf(settings);
  const provider = new BasicTracerProvider({
    sampler,
    resource: resourceFromAttributes(resourceOf(settings)),
    spanProcessors: [new BatchSpanProcessor(new GuardedExporter(exporter, circuit, logger))],
  });
  const stopTracingPostgres = tracePostgres();
  return new OtlpTracer(provider.getTracer('config-guardian', release), shouldSample, async () => {
    stopTracingPostgres();
    const ended = provider.shutdown().catch(() => undefined);
    await Promise.race([ended, wait(flushTimeoutMs, undefined, { ref: false })]);
  });
}
