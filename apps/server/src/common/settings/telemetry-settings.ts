import { validateHeaderValue } from 'node:http';
import { duration, optional, required, type Setting, text } from './setting';

const samplers = [
  'always_on',
  'always_off',
  'traceidratio',
  'parentbased_always_on',
  'parentbased_always_off',
  'parentbased_traceidratio',
] as const;
export type TracesSampler = (typeof samplers)[number];

export type TelemetryExporter = 'otlp' | 'none';

/** The value is a list and may include `prometheus`, which is a no-op: `/metrics` is always served. */
const exporterFormat = {
  expected: 'otlp or none',
  parse: (value: string): TelemetryExporter | undefined => {
    const names = value.toLowerCase().split(',');
    if (names.some((name) => name.trim() === 'otlp')) return 'otlp';
    return names.every((name) => ['none', 'prometheus'].includes(name.trim())) ? 'none' : undefined;
  },
};

function parseEndpoint(value: string): string | undefined {
  if (!URL.canParse(value)) return undefined;
  const { protocol, username, password, search, hash } = new URL(value);
  return /^https?:$/.test(protocol) && `${username}${password}${search}${hash}` === '' ? value : undefined;
}

/** Parses OpenTelemetry's format: `name=value,name=value` with URL-encoded values. */
function parseHeaders(value: string): Readonly<Record<string, string>> | undefined {
  const headers: Record<string, string> = {};
  for (const part of value.split(',')) {
    const [, name, encoded] = /^\s*([A-Za-z0-9!#$&'*+.^_`|~-]+)\s*=\s*([\x21-\x7e]*)\s*$/.exec(part) ?? [];
    if (name === undefined || encoded === undefined) return undefined;
    try {
      headers[name] = decodeURIComponent(encoded);
      // A header with a line break would fail every export, and some exporters log its value in the error.
      validateHeaderValue(name, headers[name]);
    } catch {
      return undefined;
    }
  }
  return headers;
}

const endpointFormat = {
  expected: 'a URL such as http://collector:4318, without credentials (use OTEL_EXPORTER_OTLP_HEADERS)',
  parse: parseEndpoint,
};
export const headersFormat = {
  expected: 'a comma-separated list of name=value pairs with URL-encoded values',
  parse: parseHeaders,
  secret: true,
};

/**
 * OpenTelemetry defines these variables, and they are often set for every workload in a cluster, so invalid values are
 * ignored, as its specification requires. The tracer reads others directly (OTEL_BSP_*, OTEL_EXPORTER_OTLP_TIMEOUT).
 */
const otelSettings = {
  telemetryDisabled: required({
    name: 'OTEL_SDK_DISABLED',
    fallback: 'false',
    expected: 'true or false',
    parse: (value: string) => ({ true: true, false: false })[value.toLowerCase()],
    description: 'Disables the export of traces and metrics, regardless of the other variables.',
  }),
  otlpEndpoint: optional({
    name: 'OTEL_EXPORTER_OTLP_ENDPOINT',
    ...endpointFormat,
    description:
      'The base URL of an OTLP/HTTP receiver. Traces go to /v1/traces and metrics to /v1/metrics. Export is disabled if unset.',
  }),
  otlpTracesEndpoint: optional({
    name: 'OTEL_EXPORTER_OTLP_TRACES_ENDPOINT',
    ...endpointFormat,
    description: 'The full URL for traces. Overrides OTEL_EXPORTER_OTLP_ENDPOINT.',
  }),
  otlpMetricsEndpoint: optional({
    name: 'OTEL_EXPORTER_OTLP_METRICS_ENDPOINT',
    ...endpointFormat,
    description: 'The full URL for metrics. Overrides OTEL_EXPORTER_OTLP_ENDPOINT.',
  }),
  otlpProtocol: required({
    name: 'OTEL_EXPORTER_OTLP_PROTOCOL',
    fallback: 'http/json',
    expected: 'http/json, which collectors accept on the OTLP/HTTP port (4318)',
    parse: (value: string) => (value.toLowerCase() === 'http/json' ? ('http/json' as const) : undefined),
    description: 'The protocol for exporting traces and metrics.',
  }),
  otlpHeaders: optional({
    name: 'OTEL_EXPORTER_OTLP_HEADERS',
    ...headersFormat,
    description: 'Headers sent with every export, such as credentials.',
  }),
  otlpTracesHeaders: optional({
    name: 'OTEL_EXPORTER_OTLP_TRACES_HEADERS',
    ...headersFormat,
    description: 'Additional headers for traces.',
  }),
  otlpMetricsHeaders: optional({
    name: 'OTEL_EXPORTER_OTLP_METRICS_HEADERS',
    ...headersFormat,
    description: 'Additional headers for metrics.',
  }),
  tracesExporter: required({
    name: 'OTEL_TRACES_EXPORTER',
    fallback: 'otlp',
    ...exporterFormat,
    description: 'Whether to export traces when an endpoint is set.',
  }),
  tracesSampler: required({
    name: 'OTEL_TRACES_SAMPLER',
    fallback: 'parentbased_always_on',
    expected: samplers.join(', '),
    parse: (value: string): TracesSampler | undefined => samplers.find((sampler) => sampler === value.toLowerCase()),
    description: "The trace sampler. The parentbased samplers follow the caller's sampling decision.",
  }),
  tracesSamplerArg: required({
    name: 'OTEL_TRACES_SAMPLER_ARG',
    fallback: '1',
    expected: 'a number from 0 to 1',
    parse: (value: string) =>
      /^(?:0?\.\d{1,12}|[01](?:\.0{1,12})?|0\.\d{1,12})$/.test(value) ? Number(value) : undefined,
    description: 'The sampling ratio for the traceidratio samplers: 0.01 samples one trace in a hundred.',
  }),
  metricsExporter: required({
    name: 'OTEL_METRICS_EXPORTER',
    fallback: 'none',
    ...exporterFormat,
    description: 'Whether to also push the series of /metrics to the endpoint.',
  }),
  metricExportIntervalMs: required({
    name: 'OTEL_METRIC_EXPORT_INTERVAL',
    fallback: '60000',
    expected: 'milliseconds from 100 to 3600000, or a duration such as 30s',
    parse: (value: string) => duration(100, 3_600_000, '').parse(/^\d+$/.test(value) ? `${value}ms` : value),
    description: 'The interval between metric exports.',
  }),
  serviceName: optional({
    name: 'OTEL_SERVICE_NAME',
    ...text('1 to 255 printable ASCII characters', /^[\x20-\x7e]{1,255}$/),
    description:
      'The service name in traces and metrics. Defaults to the one in OTEL_RESOURCE_ATTRIBUTES, or to `config-guardian`.',
  }),
  resourceAttributes: optional({
    name: 'OTEL_RESOURCE_ATTRIBUTES',
    expected: headersFormat.expected,
    parse: parseHeaders,
    description: 'Additional resource attributes for traces and metrics, such as deployment.environment=production.',
  }),
} as const;

const makeLenient = <Settings extends Readonly<Record<string, Setting<unknown>>>>(definitions: Settings): Settings =>
  Object.fromEntries(
    Object.entries(definitions).map(([name, setting]) => [name, { ...setting, isLenient: true }]),
  ) as Settings;

export const telemetrySettings = makeLenient(otelSettings);
