import { settings } from './env';
import type { Setting } from './setting';

const introduction = `# Configuration

<!-- Generated from the table of variables in the code by \`npm run docs:configuration\`; a test fails when it drifts. -->

A node is configured by its environment alone. Every variable has a default or may be left out.
[.env.example](../../.env.example) lists all of them for copying.

- Each can also be given as \`NAME_FILE\`, the path of a file that holds the value (for secrets that an orchestrator mounts).
  Giving both is refused. An empty variable counts as left out.
- A wrong value refuses the start with one line that names the variable, what it got (never a secret) and what it takes. Only
  those of OpenTelemetry (\`OTEL_*\`) are ignored instead, with a warning in the log.
- Durations are written as \`500ms\`, \`10s\`, \`15m\`, \`12h\` or \`30d\`, sizes in bytes or as \`512KiB\` or \`1MiB\`. Certificates
  and keys are in PEM, or the path of a file that holds them.
`;

type Name = keyof typeof settings;

const sections: Readonly<Record<string, readonly Name[]>> = {
  'The node': ['port', 'host', 'dataDir', 'nodeId', 'consensus', 'logLevel', 'readWorkers'],
  PostgreSQL: [
    ...(['databaseUrl', 'postgresDir', 'databasePoolMax'] as const),
    ...(['databaseConnectTimeoutMs', 'databaseStatementTimeoutMs'] as const),
  ],
  'Logging in': [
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
    ...(['oidcIssuer', 'oidcClientId', 'oidcClientSecret', 'oidcName', 'oidcScopes', 'oidcGroupsClaim'] as const),
    ...(['oidcRequire', 'oidcAdminGroup', 'passwordLogin', 'secretsKeys'] as const),
  ],
  Limits: [
    'maxContentBytes',
    'maxSchemaBytes',
    'maxRequestBytes',
    'maxResponseBytes',
    'maxDepth',
    'requestTimeoutMs',
    'keepAliveMs',
    'maxConnections',
    'maxConnectionsPerAddress',
    'rateLimitAdmin',
    'rateLimitRead',
    'rateLimitAddress',
  ],
  'The cluster': [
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
  ],
  Webhooks: ['publicUrl', 'webhookAllowedHosts'],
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

/** The reference of all variables as Markdown. */
export function configurationDocument(): string {
  const shown = Object.entries(sections).map(([title, names]) => section(title, names));
  return [introduction, ...shown].join('\n');
}

function section(title: string, names: readonly Name[]): string {
  const rows = names.map((name): readonly string[] => {
    const { name: variable, fallback, takes, meaning }: Setting<unknown> = settings[name];
    return [`\`${variable}\``, fallback === null ? '' : `\`${fallback}\``, briefly(takes), meaning].map(escapeBars);
  });
  return `## ${title}\n\n${table(['Variable', 'Default', 'Takes', 'Meaning'], rows)}\n`;
}

/** What every duration, size and certificate looks like is said once, above the tables. */
const briefly = (takes: string): string =>
  takes
    .replace(/^(a duration|a size) .*?from /, '$1 from ')
    .replace(/,? in PEM, or the path of a file that holds \w+$/, '');

const escapeBars = (text: string): string => text.replaceAll('|', '\\|');

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const widths = head.map((title, column) =>
    Math.max(3, ...[head, ...rows].map((row) => (row[column] ?? title).length)),
  );
  const line = (cells: readonly string[]) =>
    `| ${cells.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(' | ')} |`;
  return [line(head), line(widths.map((width) => '-'.repeat(width))), ...rows.map(line)].join('\n');
}
