import { copyFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EmbeddedServer } from '../support/embedded-server';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';
import { allOperations } from '../support/operations';
import { compress, packDirectory } from './archive';
import { ownCommands } from './own-commands';
import type { Answered, KeptAnswers, Tokens } from './questions';
import { ask, logInAll, questionsAbout } from './questions';
import { variablesAt } from './release';
import { tellStory } from './story';
import type { Story } from './story';
import { storySecretsKeys } from './story/secrets';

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
      ...variablesAt(time, storySecretsKeys),
      ...variables,
      WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
    });
    await node.start();
    return node.url;
  };
  try {
    const story = await tellStory(nodeAt);
    const until = new Date().toISOString();
    const tokens = await logInAll(node.url);
    await refuseEmptyTables(dataDir);
    const backup = await fetch(`${node.url}/v1/cluster/backup`, { headers: { authorization: tokens.admin } });
    if (!backup.ok) throw new Error(`the backup returned ${backup.status}`);
    const backupFile = Buffer.from(await backup.arrayBuffer());
    await node.stop();
    mkdirSync(target, { recursive: true });
    writeFileSync(join(target, 'backup.gz'), backupFile);
    const pidFile = join(dataDir, 'postgres', 'cluster', 'postmaster.pid');
    await eventually('its PostgreSQL has stopped too', () => !existsSync(pidFile));
    packDirectory(dataDir, join(target, 'data-directory.tar.br'));
    // Restart before recording, because every later build also starts from the stored directory.
    const askedAt = new Date().toISOString();
    node = await NodeProcess.on(dataDir, variablesAt(askedAt, storySecretsKeys));
    await node.start();
    const answers = await allAnswers(node.url, story, until, tokens);
    const { webhooks, pendingChanges, sso } = story;
    const secretsKeys = storySecretsKeys;
    const kept: KeptAnswers = { askedAt, answers, webhooks, secretsKeys, pendingChanges, sso };
    writeFileSync(join(target, 'answers.json.br'), compress(Buffer.from(JSON.stringify(kept))));
    copyFileSync(join('openapi', 'openapi.yaml'), join(target, 'openapi.yaml'));
    copyFileSync('.env.example', join(target, 'env.example'));
    writeFileSync(join(target, 'commands.json'), `${JSON.stringify(ownCommands(), null, 2)}\n`);
    process.stdout.write(`Recorded ${answers.length} responses in ${target}\n`);
  } finally {
    await node.stop();
    directory.remove();
  }
}

/** A table that is empty here would not be checked in later builds. */
async function refuseEmptyTables(dataDir: string): Promise<void> {
  const server = new EmbeddedServer(dataDir);
  const tables = await server.query(`SELECT tablename AS name FROM pg_tables WHERE schemaname = 'public' ORDER BY 1`);
  for (const { name } of tables) {
    const rows = await server.query(`SELECT 1 FROM "${String(name)}" LIMIT 1`);
    if (rows.length === 0)
      throw new Error(`the scenario leaves the table ${String(name)} empty; extend it to create a row there`);
  }
}

async function allAnswers(url: string, story: Story, until: string, tokens: Tokens): Promise<readonly Answered[]> {
  const answers: Answered[] = [];
  for (const question of questionsAbout(story, until))
    answers.push({ ...question, ...(await ask(url, question, tokens)) });
  refuseUnasked(answers);
  return answers;
}

function refuseUnasked(answers: readonly Answered[]): void {
  const asked = answers.filter(({ status }) => status === 200).map(({ path }) => path.replace(/\?.*/s, ''));
  const unasked = allOperations()
    .filter(({ method, query }) => method === 'get' || query.includes('consistency'))
    .filter(({ path }) => !/^\/v1\/cluster\/(backup|mirror\/rebuild)$/.test(path))
    .filter(({ path }) => {
      const pattern = new RegExp(`^${path.replace(/\{[^}]+\}/g, '[^/]+')}$`);
      return !asked.some((each) => pattern.test(each));
    });
  if (unasked.length > 0)
    throw new Error(`no successful request was recorded for ${unasked.map(({ path }) => path).join(', ')}; add one`);
}

void write();
