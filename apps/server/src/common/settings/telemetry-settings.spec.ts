import { parseEnvironment } from './env';
import { metricsTarget, tracesTarget } from './otlp-target';

/** Returns the startup error, or else the warnings. */
function messagesOf(variables: Readonly<Record<string, string>>): string {
  try {
    return parseEnvironment(variables).warnings.join('\n');
  } catch (error) {
    return (error as Error).message;
  }
}

describe('OpenTelemetry settings', () => {
  it('disable export without an endpoint', () => {
    expect(parseEnvironment({})).toMatchObject({ otlpEndpoint: null, metricsExporter: 'none' });
  });

  it('follow the OpenTelemetry formats', () => {
    const environment = parseEnvironment({
      OTEL_EXPORTER_OTLP_ENDPOINT: 'https://collector.example:4318/otlp',
      OTEL_EXPORTER_OTLP_HEADERS: 'authorization=Bearer%20abc, x-tenant=one',
      OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
      OTEL_TRACES_SAMPLER_ARG: '0.01',
      OTEL_METRIC_EXPORT_INTERVAL: '15000',
    });
    expect(environment).toMatchObject({
      otlpEndpoint: 'https://collector.example:4318/otlp',
      otlpHeaders: { authorization: 'Bearer abc', 'x-tenant': 'one' },
      tracesSampler: 'parentbased_traceidratio',
      tracesSamplerArg: 0.01,
      metricExportIntervalMs: 15_000,
    });
  });

  it.each([
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'collector:4318', { otlpEndpoint: null }],
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://user@collector:4318', { otlpEndpoint: null }],
    ['OTEL_TRACES_SAMPLER', 'sometimes', { tracesSampler: 'parentbased_always_on' }],
    ['OTEL_TRACES_SAMPLER_ARG', '1.5', { tracesSamplerArg: 1 }],
    ['OTEL_TRACES_EXPORTER', 'console', { tracesExporter: 'otlp' }],
    ['OTEL_EXPORTER_OTLP_PROTOCOL', 'grpc', { otlpProtocol: 'http/json' }],
    ['OTEL_METRIC_EXPORT_INTERVAL', '5', { metricExportIntervalMs: 60_000 }],
    ['OTEL_SERVICE_NAME', 'two\nlines', { serviceName: null }],
    ['OTEL_SDK_DISABLED', 'yes', { telemetryDisabled: false }],
  ])('ignore %s=%s with a warning', (name, value, taken) => {
    const environment = parseEnvironment({ [name]: value });
    expect(environment).toMatchObject(taken);
    expect(environment.warnings).toEqual([
      expect.stringMatching(new RegExp(`^${name}: got .* The value is ignored\\.$`, 's')),
    ]);
  });

  it.each([
    ['OTEL_TRACES_SAMPLER', 'ALWAYS_ON', { tracesSampler: 'always_on' }],
    ['OTEL_METRICS_EXPORTER', 'prometheus', { metricsExporter: 'none' }],
    ['OTEL_METRICS_EXPORTER', 'Prometheus, OTLP', { metricsExporter: 'otlp' }],
    ['OTEL_SDK_DISABLED', 'TRUE', { telemetryDisabled: true }],
  ])('accept %s=%s without a warning', (name, value, taken) => {
    expect(parseEnvironment({ [name]: value })).toMatchObject({ ...taken, warnings: [] });
  });

  it('send each signal to its configured endpoint', () => {
    const of = (variables: Record<string, string>) => {
      const environment = parseEnvironment({ OTEL_METRICS_EXPORTER: 'otlp', ...variables });
      return [tracesTarget(environment), metricsTarget(environment)];
    };
    const [all, traces] = ['http://collector:4318', 'http://traces:4318/in'];
    const [both, own] = ['a=1', 'b=2'];
    expect(of({})).toEqual([null, null]);
    expect(of({ OTEL_EXPORTER_OTLP_ENDPOINT: all, OTEL_EXPORTER_OTLP_HEADERS: both })).toEqual([
      { url: `${all}/v1/traces`, headers: { a: '1' } },
      { url: `${all}/v1/metrics`, headers: { a: '1' } },
    ]);
    expect(
      of({
        OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: traces,
        OTEL_EXPORTER_OTLP_HEADERS: both,
        OTEL_EXPORTER_OTLP_TRACES_HEADERS: own,
      }),
    ).toEqual([{ url: traces, headers: { a: '1', b: '2' } }, null]);
    expect(of({ OTEL_EXPORTER_OTLP_ENDPOINT: all, OTEL_SDK_DISABLED: 'true' })).toEqual([null, null]);
    expect(of({ OTEL_EXPORTER_OTLP_ENDPOINT: all, OTEL_TRACES_EXPORTER: 'none' })[0]).toBeNull();
  });

  it.each([
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://user:hunter2@collector:4318'],
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'http://collector:4318/?token=hunter2'],
    ['API_ADVERTISE', 'http://user:hun@ter2@node-1:8080/?token=hunter2'],
    ['API_ADVERTISE', 'http://user:a/hunter2@node-1:8080'],
    ['API_ADVERTISE', 'http://user:a?hunter2@node-1:8080'],
    ['API_ADVERTISE', 'http://:hunter2@node-1:8080'],
    ['API_ADVERTISE', 'user:hunter2@node-1:8080'],
    ['API_ADVERTISE', 'http://node-1:8080/#token=hunter2'],
    ['API_ADVERTISE', 'http://node-1:8080/?token=a@hunter2'],
    ['OTEL_EXPORTER_OTLP_ENDPOINT', 'https:user:hunter2@collector:99999'],
    ['TLS_CERT', `hunter2${'A'.repeat(300)}`],
    // An Ed25519 private key is this short, both as PEM without its dashes and as plain base64.
    ['TLS_CERT', `BEGIN PRIVATE KEY\n${'A'.repeat(40)}hunter2${'/+A='.repeat(4)}A\nEND PRIVATE KEY\n`],
    ['TLS_CERT', `${'A/+'.repeat(40)}hunter2${'A'.repeat(33)}`],
  ])('redact credentials in the message about %s=%s', (name, value) => {
    const told = messagesOf({ [name]: value });
    expect(told).toContain(name);
    expect(told).not.toMatch(/hunter2|ter2/);
  });

  it.each([
    ['API_ADVERTISE', 'ftp://node-1:8080', '"ftp://node-1:8080"'],
    ['TLS_CERT', '/run/secrets/config-guardian/tls.crt', '"/run/secrets/config-guardian/tls.crt"'],
    ['ADMIN_EMAIL', 'ada@@example.com', '"ada@@example.com"'],
  ])('echo the harmless value in the message about %s=%s', (name, value, told) => {
    expect(() => parseEnvironment({ [name]: value })).toThrow(`${name}: got ${told}`);
  });

  it('do not echo headers, which may contain a credential', () => {
    for (const headers of ['secret', 'authorization=Basic%20c2Vj%0AcmV0'])
      expect(parseEnvironment({ OTEL_EXPORTER_OTLP_HEADERS: headers }).warnings).toEqual([
        expect.stringContaining('an invalid secret value'),
      ]);
  });
});
