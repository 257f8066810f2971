import { getNumberFromEnv } from '@opentelemetry/core';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { resourceFromAttributes } from '@opentelemetry/resources';
import { BatchSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { setTimeout as wait } from 'node:timers/promises';
import type { Settings } from '../../../common/settings/settings';
import { release } from '../../../common/release';
import type { Circuits } from '../../../common/resilience/circuits';
import type { Tracer } from '../../../common/tracing';
import { otlpCircuit } from '../otlp-circuit';
import type { OtlpTarget } from '../../../common/settings/otlp-target';
import { resourceOf, type ResourceSettings } from '../resource';
import { OtlpTracer } from './otlp-tracer';
import { tracePostgres } from './postgres-spans';
import { samplingOf } from './sampling';
import { type ExportLog, GuardedExporter } from './guarded-exporter';

export type TracingSettings = Pick<Settings, 'tracesSampler' | 'tracesSamplerArg'> & ResourceSettings;

/** Short, because the whole shutdown must finish within 10 s. */
const flushTimeoutMs = 1_000;
/** A safety net: the SDK has its own timeout and retries for batches. */
const batchTimeoutMs = 30_000;

/**
 * Loaded only if tracing is enabled. The exporter reads other variables, such as OTEL_EXPORTER_OTLP_TIMEOUT, directly.
 * The queue is bounded, and excess spans are dropped.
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
  const processor = new BatchSpanProcessor({
    exporter: new GuardedExporter(exporter, circuit, logger),
    scheduledDelayMillis: getNumberFromEnv('OTEL_BSP_SCHEDULE_DELAY'),
    exportTimeoutMillis: getNumberFromEnv('OTEL_BSP_EXPORT_TIMEOUT'),
    maxQueueSize: getNumberFromEnv('OTEL_BSP_MAX_QUEUE_SIZE'),
    maxExportBatchSize: getNumberFromEnv('OTEL_BSP_MAX_EXPORT_BATCH_SIZE'),
  });
  const provider = new TracerProvider({
    sampler,
    resource: resourceFromAttributes(resourceOf(settings)),
    spanProcessors: [processor],
  });
  const stopTracingPostgres = tracePostgres();
  return new OtlpTracer(provider.getTracer('config-guardian', release), shouldSample, async () => {
    stopTracingPostgres();
    const ended = provider.shutdown().catch(() => undefined);
    await Promise.race([ended, wait(flushTimeoutMs, undefined, { ref: false })]);
  });
}
