import { settingDefinitions } from './settings';
import type { Setting } from './setting';

const introduction = `# Configuration

<!-- Generated from the code by \`npm run generate -- configuration\`. A test fails if this file is out of date. -->

A node is configured entirely with environment variables. Every variable is optional.
[.env.example](../../.env.example) lists them all in a form that you can copy.

- To read a value from a file, such as a mounted secret, set \`NAME_FILE\` to its path instead of setting \`NAME\`.
  Setting both is an error. An empty variable counts as unset.
- An invalid value stops startup with one line that shows the variable, its value (unless it is secret) and what is expected.
  Invalid OpenTelemetry variables (\`OTEL_*\`) are ignored instead, with a warning in the log.
- Write durations as \`500ms\`, \`10s\`, \`15m\`, \`12h\` or \`30d\`, and sizes in bytes or as \`512KiB\` or \`1MiB\`. Certificates
  and keys are in PEM format, either inline or as a file path.
`;

type SettingName = keyof typeof settingDefinitions;

const sections: Readonly<Record<string, readonly SettingName[]>> = {
  Node: ['port', 'host', 'dataDir', 'nodeId', 'consensus', 'logLevel', 'readWorkers', 'changeHealth'],
  PostgreSQL: [
    'databaseUrl',
    'postgresDir',
    'databaseVolumePath',
    'databasePoolMax',
    'databaseConnectTimeoutMs',
    'databaseStatementTimeoutMs',
  ],
  Authentication: [
    'adminEmail',
    'adminPassword',
    'passwordPeppers',
    'jwtSecrets',
    'accessTokenTtlMs',
    'refreshTokenTtlMs',
    'authRules',
    'securityNoticesUrl',
  ],
  'Single sign-on (OIDC)': [
    'oidcIssuer',
    'oidcClientId',
    'oidcClientSecret',
    'oidcName',
    'oidcScopes',
    'oidcGroupsClaim',
    'oidcRequire',
    'oidcAdminGroup',
    'passwordLogin',
  ],
  Secrets: ['secretsKeys'],
  Limits: [
    'maxContentBytes',
    'maxSchemaBytes',
    'maxRequestBytes',
    'maxResponseBytes',
    'maxStateBytes',
    'maxDepth',
    'requestTimeoutMs',
    'keepAliveMs',
    'maxConnections',
    'maxConnectionsPerAddress',
    'rateLimitAdmin',
    'rateLimitRead',
    'rateLimitAddress',
  ],
  Cluster: [
    'clusterPeers',
    'clusterJoin',
    'clusterRole',
    'clusterSecrets',
    'raftListen',
    'raftAdvertise',
    'apiAdvertise',
    'raftTlsCert',
    'raftTlsKey',
    'raftTlsCa',
    'heartbeatMs',
    'electionMs',
    'removalDrainMs',
  ],
  Webhooks: ['publicUrl', 'webhookAllowedHosts'],
  'Outbound proxy': ['outboundProxy', 'noProxy'],
  Rollouts: ['prometheusUrl', 'prometheusToken', 'prometheusHeaders'],
  Redis: ['redisUrl', 'redisTlsCa', 'redisMirror'],
  'HTTPS, browsers and proxies': ['tlsCert', 'tlsKey', 'adminTlsCa', 'requireHttps', 'trustProxy', 'corsOrigins'],
  Telemetry: [
    'telemetryDisabled',
    'otlpEndpoint',
    'otlpTracesEndpoint',
    'otlpMetricsEndpoint',
    'otlpProtocol',
    'otlpHeaders',
    'otlpTracesHeaders',
    'otlpMetricsHeaders',
    'tracesExporter',
    'tracesSampler',
    'tracesSamplerArg',
    'metricsExporter',
    'metricExportIntervalMs',
    'serviceName',
    'resourceAttributes',
  ],
};

/** Renders the configuration reference as Markdown. */
export function renderConfigurationDocument(): string {
  const rendered = Object.entries(sections).map(([title, names]) => renderSection(title, names));
  return [introduction, ...rendered].join('\n');
}

function renderSection(title: string, names: readonly SettingName[]): string {
  const rows = names.map((name): readonly string[] => {
    const { name: variable, fallback, expected, description }: Setting<unknown> = settingDefinitions[name];
    return [`\`${variable}\``, fallback === null ? '' : `\`${fallback}\``, shortenFormat(expected), description].map(
      escapeBars,
    );
  });
  return `## ${title}\n\n${renderTable(['Variable', 'Default', 'Values', 'Description'], rows)}\n`;
}

/** Drops the formats of durations, sizes and certificates, which the introduction explains once. */
const shortenFormat = (expected: string): string =>
  expected
    .replace(/^(a duration|a size) .*?from /, '$1 from ')
    .replace(/ in PEM format, inline or as a file path$/, '');

const escapeBars = (text: string): string => text.replaceAll('|', '\\|');

function renderTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((title, column) =>
    Math.max(3, ...[head, ...rows].map((row) => (row[column] ?? title).length)),
  );
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`;
  return [line(head), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)].join('\n');
}
