import { parseSettings } from './settings';
import { metricsTarget, tracesTarget } from './otlp-target';

/** Returns the startup error, or else the warnings. */
function messagesOf(variables: Readonly<Record<string, string>>): string {
  try {
    return parseSettings(variables).warnings.join('\n');
  } catch (error) {
    return (error as Error).message;
  }
}

describe('OpenTelemetry settings', () => {
  it('disable export without an endpoint', () => {
    expect(parseSettings({})).toMatchObject({ otlpEndpoint: null, metricsExporter: 'none' });
  });

  it('follow the OpenTelemetry formats', () => {
    const settings = parseSettings({
      OTEL_EXPORTER_OTLP_ENDPOINT: 'https://collector.example:4318/otlp',
      OTEL_EXPORTER_OTLP_HEADERS: 'authorization=Bearer%20abc, x-tenant=one',
      OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
      OTEL_TRACES_SAMPLER_ARG: '0.01',
      OTEL_METRIC_EXPORT_INTERVAL: '15000',
    });
    expect(settings).toMatchObject({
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
  ])('ignore %s=%s with a warning', (name, value, expected) => {
    const settings = parseSettings({ [name]: value });
    expect(settings).toMatchObject(expected);
    expect(settings.warnings).toEqual([
      expect.stringMatching(new RegExp(`^${name}: got .* The value is ignored\\.$`, 's')),
    ]);
  });

  it.each([
    ['OTEL_TRACES_SAMPLER', 'ALWAYS_ON', { tracesSampler: 'always_on' }],
    ['OTEL_METRICS_EXPORTER', 'prometheus', { metricsExporter: 'none' }],
    ['OTEL_METRICS_EXPORTER', 'Prometheus, OTLP', { metricsExporter: 'otlp' }],
    ['OTEL_SDK_DISABLED', 'TRUE', { telemetryDisabled: true }],
  ])('accept %s=%s without a warning', (name, value, expected) => {
    expect(parseSettings({ [name]: value })).toMatchObject({ ...expected, warnings: [] });
  });

  it('send each signal to its configured endpoint', () => {
    const targetsFor = (variables: Record<string, string>) => {
      const settings = parseSettings({ OTEL_METRICS_EXPORTER: 'otlp', ...variables });
      return [tracesTarget(settings), metricsTarget(settings)];
    };
    const [commonEndpoint, traces] = ['http://collector:4318', 'http://traces:4318/in'];
    const [commonHeaders, traceHeaders] = ['a=1', 'b=2'];
    expect(targetsFor({})).toEqual([null, null]);
    expect(
      targetsFor({ OTEL_EXPORTER_OTLP_ENDPOINT: commonEndpoint, OTEL_EXPORTER_OTLP_HEADERS: commonHeaders }),
    ).toEqual([
      { url: `${commonEndpoint}/v1/traces`, headers: { a: '1' } },
      { url: `${commonEndpoint}/v1/metrics`, headers: { a: '1' } },
    ]);
    expect(
      targetsFor({
        OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: traces,
        OTEL_EXPORTER_OTLP_HEADERS: commonHeaders,
        OTEL_EXPORTER_OTLP_TRACES_HEADERS: traceHeaders,
      }),
    ).toEqual([{ url: traces, headers: { a: '1', b: '2' } }, null]);
    expect(targetsFor({ OTEL_EXPORTER_OTLP_ENDPOINT: commonEndpoint, OTEL_SDK_DISABLED: 'true' })).toEqual([
      null,
      null,
    ]);
    expect(targetsFor({ OTEL_EXPORTER_OTLP_ENDPOINT: commonEndpoint, OTEL_TRACES_EXPORTER: 'none' })[0]).toBeNull();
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
    const message = messagesOf({ [name]: value });
    expect(message).toContain(name);
    expect(message).not.toMatch(/hunter2|ter2/);
  });

  it.each([
    ['API_ADVERTISE', 'ftp://node-1:8080', '"ftp://node-1:8080"'],
    ['TLS_CERT', '/run/secrets/config-guardian/tls.crt', '"/run/secrets/config-guardian/tls.crt"'],
    ['ADMIN_EMAIL', 'ada@@example.com', '"ada@@example.com"'],
  ])('echo the harmless value in the message about %s=%s', (name, value, message) => {
    expect(() => parseSettings({ [name]: value })).toThrow(`${name}: got ${message}`);
  });

  it('do not echo headers, which may contain a credential', () => {
    for (const headers of ['secret', 'authorization=Basic%20c2Vj%0AcmV0'])
      expect(parseSettings({ OTEL_EXPORTER_OTLP_HEADERS: headers }).warnings).toEqual([
        expect.stringContaining('an invalid secret value'),
      ]);
  });
});
