import type { Settings } from './settings';

export type OtlpSettings = Pick<
  Settings,
  | 'telemetryDisabled'
  | 'otlpEndpoint'
  | 'otlpTracesEndpoint'
  | 'otlpMetricsEndpoint'
  | 'otlpHeaders'
  | 'otlpTracesHeaders'
  | 'otlpMetricsHeaders'
  | 'tracesExporter'
  | 'metricsExporter'
>;

export interface OtlpTarget {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** Returns the export target for traces, or null if they are disabled. */
export function tracesTarget(settings: OtlpSettings): OtlpTarget | null {
  if (settings.telemetryDisabled || settings.tracesExporter === 'none') return null;
  return targetOf(settings, 'traces', settings.otlpTracesEndpoint, settings.otlpTracesHeaders);
}

/** Returns the export target for metrics, or null if they are disabled. */
export function metricsTarget(settings: OtlpSettings): OtlpTarget | null {
  if (settings.telemetryDisabled || settings.metricsExporter === 'none') return null;
  return targetOf(settings, 'metrics', settings.otlpMetricsEndpoint, settings.otlpMetricsHeaders);
}

function targetOf(
  { otlpEndpoint, otlpHeaders }: OtlpSettings,
  signal: 'traces' | 'metrics',
  signalEndpoint: string | null,
  signalHeaders: OtlpTarget['headers'] | null,
): OtlpTarget | null {
  const url = signalEndpoint ?? (otlpEndpoint && new URL(`v1/${signal}`, `${otlpEndpoint.replace(/\/*$/, '')}/`).href);
  return url === null ? null : { url, headers: { ...otlpHeaders, ...signalHeaders } };
}
