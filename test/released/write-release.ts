import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { EmbeddedServer } from '../support/postgres/embedded-server';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { allOperations } from '../support/http/operations';
import { compress, decompress, packDirectory } from './archive';
import { currentCommands } from './current-commands';
import {
  logInAll,
  type RecordedExchange,
  type Recording,
  requestsFor,
  sendRequest,
  type Tokens,
} from './recorded-requests';
import { variablesAt } from './release';
import { runScenario, type Scenario } from './scenario';
import { erasedValue } from './scenario/retention';
import { scenarioSecretsKeys } from './scenario/secrets';

/** `npm run released -- VERSION` records this build's data and responses in `test/released/VERSION`. */
const [version = ''] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+$/.test(version)) throw new Error('Usage: npm run released -- VERSION');
const target = join(process.cwd(), 'test', 'released', version);

async function write(): Promise<void> {
  const directory = temporaryDirectory();
  const dataDir = join(directory.path, 'data');
  let node = await NodeProcess.on(dataDir);
  const nodeAt = async (daysAgo: number, variables: Readonly<Record<string, string>>): Promise<string> => {
    await node.stop();
    const time = new Date(Date.now() - daysAgo * 24 * 3_600_000).toISOString();
    node = await NodeProcess.on(dataDir, {
      ...variablesAt(time, scenarioSecretsKeys),
      ...variables,
      WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    });
    await node.start();
    return node.url;
  };
  try {
    const scenario = await runScenario(nodeAt);
    const until = new Date().toISOString();
    const tokens = await logInAll(node.url);
    const server = new EmbeddedServer(dataDir);
    await requireNoEmptyColumns(server);
    await removeDeadTuples(server);
    const backup = await fetch(`${node.url}/v1/cluster/backup`, { headers: { authorization: tokens.admin } });
    if (!backup.ok) throw new Error(`the backup returned ${backup.status}`);
    const backupFile = Buffer.from(await backup.arrayBuffer());
    await node.stop();
    mkdirSync(target, { recursive: true });
    writeFileSync(join(target, 'backup.gz'), backupFile);
    const pidFile = join(dataDir, 'postgres', 'cluster', 'postmaster.pid');
    await eventually("the node's PostgreSQL has stopped", () => !existsSync(pidFile));
    packDirectory(dataDir, join(target, 'data-directory.tar.br'));
    // Restart before recording, because every later build also starts from the stored directory.
    const askedAt = new Date().toISOString();
    node = await NodeProcess.on(dataDir, variablesAt(askedAt, scenarioSecretsKeys));
    await node.start();
    const answers = await recordResponses(node.url, scenario, until, tokens);
    const { webhooks, pendingChanges, pendingRotation, sso } = scenario;
    const secretsKeys = scenarioSecretsKeys;
    const recording: Recording = { askedAt, answers, webhooks, secretsKeys, pendingChanges, pendingRotation, sso };
    writeFileSync(join(target, 'answers.json.br'), compress(Buffer.from(JSON.stringify(recording))));
    const archive = decompress(readFileSync(join(target, 'data-directory.tar.br')));
    if ([archive, gunzipSync(backupFile), JSON.stringify(recording)].some((data) => data.includes(erasedValue)))
      throw new Error('the recording contains the erased value');
    copyFileSync(join('openapi', 'openapi.yaml'), join(target, 'openapi.yaml'));
    copyFileSync('.env.example', join(target, 'env.example'));
    writeFileSync(join(target, 'commands.json'), `${JSON.stringify(currentCommands(), null, 2)}\n`);
    process.stdout.write(`Recorded ${answers.length} responses in ${target}\n`);
  } finally {
    await node.stop();
    directory.remove();
  }
}

/** Only releases before 0.4.0 write `ending_changes`. Nodes, not users, write the rows of the other two tables. */
const alwaysEmpty = /^(ending_changes\.|(cluster_members|former_clusters)\.(created|updated)_by$)/;

/** A column without a value here would not be checked in later builds. */
async function requireNoEmptyColumns(server: EmbeddedServer): Promise<void> {
  const empty: string[] = [];
  const tables = await server.query(`SELECT table_name AS name,
    string_agg(format('count(%1$I) AS %1$I', column_name), ', ') AS counts
    FROM information_schema.columns WHERE table_schema = 'public' GROUP BY 1 ORDER BY 1`);
  for (const { name, counts } of tables as { name: string; counts: string }[]) {
    const [row = {}] = await server.query(`SELECT ${counts} FROM "${name}"`);
    empty.push(...Object.keys(row).flatMap((column) => (Number(row[column]) === 0 ? `${name}.${column}` : [])));
  }
  const unexpected = empty.filter((column) => !alwaysEmpty.test(column));
  if (unexpected.length > 0) throw new Error(`the scenario leaves ${unexpected.join(', ')} empty; extend it`);
}

/** Removes erased values from PostgreSQL's files, as docs/operate/retention.md describes. */
async function removeDeadTuples(server: EmbeddedServer): Promise<void> {
  const nextSegment = ['SELECT pg_switch_wal()', 'CHECKPOINT'];
  for (const statement of ['DELETE FROM pg_statistic', 'VACUUM FULL', 'ANALYZE', ...nextSegment])
    await server.query(statement);
  const segments = await server.query('SELECT name FROM pg_ls_waldir()');
  for (const statement of segments.flatMap(() => nextSegment)) await server.query(statement);
}

async function recordResponses(
  url: string,
  scenario: Scenario,
  until: string,
  tokens: Tokens,
): Promise<readonly RecordedExchange[]> {
  const answers: RecordedExchange[] = [];
  const errors = new Set<string>();
  for (const request of requestsFor(scenario, until)) {
    const response = await sendRequest(url, request, tokens);
    // Every test run replays each response, so an error is kept only once per caller and route. Errors that reveal
    // whether the caller can see a resource are always kept.
    const route = request.path.replace(
      /[\da-f-]{36}(?=\/(?!permissions))|[^/]+(?=\/overrides)|[^/]+\?format=text/g,
      '',
    );
    const error = JSON.stringify([request.as, request.headers, route, response.status]);
    if (!errors.has(error)) answers.push({ ...request, ...response });
    if (response.status >= 400) errors.add(error);
  }
  requireAllRoutesCovered(answers);
  return answers;
}

function requireAllRoutesCovered(answers: readonly RecordedExchange[]): void {
  const requested = answers.filter(({ status }) => status === 200).map(({ path }) => path.replace(/\?.*/s, ''));
  const uncovered = allOperations()
    .filter(({ method, query }) => method === 'get' || query.includes('consistency'))
    .filter(({ path }) => !/^\/v1\/cluster\/(backup|mirror\/rebuild)$/.test(path))
    .filter(({ path }) => {
      const pattern = new RegExp(`^${path.replace(/\{[^}]+\}/g, '[^/]+')}$`);
      return !requested.some((requestedPath) => pattern.test(requestedPath));
    });
  if (uncovered.length > 0)
    throw new Error(`no successful request was recorded for ${uncovered.map(({ path }) => path).join(', ')}; add one`);
}

void write();
