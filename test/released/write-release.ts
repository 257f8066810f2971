import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EmbeddedServer } from '../support/embedded-server';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';
import { allOperations } from '../support/operations';
import { compress, packDirectory } from './archive';
import { currentCommands } from './current-commands';
import type { RecordedExchange, Recording, Tokens } from './recorded-requests';
import { sendRequest, logInAll, requestsFor } from './recorded-requests';
import { variablesAt } from './release';
import { runScenario } from './scenario';
import type { Scenario } from './scenario';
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
    await requireNoEmptyTables(dataDir);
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
    const { webhooks, pendingChanges, sso } = scenario;
    const secretsKeys = scenarioSecretsKeys;
    const recording: Recording = { askedAt, answers, webhooks, secretsKeys, pendingChanges, sso };
    writeFileSync(join(target, 'answers.json.br'), compress(Buffer.from(JSON.stringify(recording))));
    copyFileSync(join('openapi', 'openapi.yaml'), join(target, 'openapi.yaml'));
    copyFileSync('.env.example', join(target, 'env.example'));
    writeFileSync(join(target, 'commands.json'), `${JSON.stringify(currentCommands(), null, 2)}\n`);
    process.stdout.write(`Recorded ${answers.length} responses in ${target}\n`);
  } finally {
    await node.stop();
    directory.remove();
  }
}

/** A table that is empty here would not be checked in later builds. */
async function requireNoEmptyTables(dataDir: string): Promise<void> {
  const server = new EmbeddedServer(dataDir);
  const tables = await server.query(`SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public' ORDER BY 1`);
  for (const { name } of tables) {
    const rows = await server.query(`SELECT 1 FROM "${String(name)}" LIMIT 1`);
    if (rows.length === 0)
      throw new Error(`the scenario leaves the table ${String(name)} empty; extend it to create a row there`);
  }
}

async function recordResponses(
  url: string,
  scenario: Scenario,
  until: string,
  tokens: Tokens,
): Promise<readonly RecordedExchange[]> {
  const answers: RecordedExchange[] = [];
  for (const request of requestsFor(scenario, until))
    answers.push({ ...request, ...(await sendRequest(url, request, tokens)) });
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
