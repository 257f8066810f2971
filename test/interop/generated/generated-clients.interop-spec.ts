import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { freePort } from '../../support/common/free-port';
import { documentedUrl } from '../../support/docs/documented-session';
import { readGuide } from '../../support/docs/guide-reader';
import { NodeProcess } from '../../support/node/node-process';
import { Program, tryGet } from '../../support/processes/program';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { fastJvmStart } from '../tools/install';

/** The JSON text of the configs that each story reads and writes back, by key. */
const values = {
  array: '[1,"a",null,false,[],{}]',
  decimal: '0.1',
  emptyArray: '[]',
  emptyObject: '{}',
  emptyString: '""',
  exponent: '1e3',
  false: 'false',
  integer: '123456789',
  largeIntegers: '[9007199254740993,-123456789012345678901234567890]',
  longDecimal: '0.12345678901234567890123',
  null: 'null',
  nullField: '{"a":null,"b":{"c":null}}',
  numericString: '"42"',
  object: '{"a":{"at":"2026-01-31T12:00:00.000Z","on":true,"port":5432}}',
  string: '"é <😀> \\"\\n"',
  trailingZeros: '[1.0,1.50]',
  zero: '0',
};

interface Client {
  /** The heading of its section in the guide. */
  readonly name: string;
  readonly tools: readonly string[];
  readonly story: string;
  readonly run: string;
  /** The values that it does not write back exactly. The guide lists these limits. */
  readonly changedValues: Partial<typeof values>;
}

const java = {
  tools: ['javac', 'mvn'],
  story: 'Story.java',
  run: "export CLASSPATH='.:client/target/classes:client/target/dependency/*'; javac *.java; java Story",
};
const roundedDecimal = '0.12345678901234568';

const clients: readonly Client[] = [
  { name: 'Java', ...java, changedValues: { exponent: '1E+3' } },
  { name: 'Java with OkHttp', ...java, changedValues: { null: 'at version 1', nullField: '{"b":{}}' } },
  {
    name: 'Python',
    tools: ['python3'],
    story: 'story.py',
    run: '.venv/bin/python story.py',
    changedValues: { exponent: '1000.0', longDecimal: roundedDecimal, trailingZeros: '[1.0,1.5]' },
  },
  { name: 'Go', tools: ['go'], story: 'story.go', run: 'go run .', changedValues: {} },
  {
    name: 'TypeScript',
    tools: ['npm'],
    story: 'story.mts',
    run: 'npx tsc --strict --module nodenext story.mts; node story.mjs',
    changedValues: {
      exponent: '1000',
      largeIntegers: '[9007199254740992,-1.2345678901234568e+29]',
      longDecimal: roundedDecimal,
      trailingZeros: '[1,1.5]',
    },
  },
];

const expectedOutput = `created version 1
updated to version 2
conflict 409 version-conflict
rolled back to version 3
dry run changes /port
changeset wrote version 4
rollout running
rollout finished
latest activity Roll out
undo wrote version 6
read {"port":5434}
promoted db
imported db
deleted
audit log valid
`;

const buildTimeoutMs = 1_200_000;

/** Returns the commands and the source file that the guide gives for a client. */
function instructionsFor(name: string): { commands: string; fileName: string; source: string } {
  const [introduction = '', ...sections] = readGuide('docs/clients/generated.md').split(/^## /m);
  const section = sections.find((text) => text.startsWith(`${name}\n`)) ?? '';
  const blocks = [...(introduction + section).matchAll(/^```sh\n(.*?)^```$/gms)];
  const [, fileName, source] = /^```\w+ (\w+\.\w+)\n(.*?)^```$/ms.exec(section) ?? [];
  if (!fileName || !source) throw new Error(`The guide has no section "${name}" with a source file`);
  return { commands: blocks.map(([, commands]) => commands).join(''), fileName, source };
}

/** Returns the script's standard output. An error includes it too, because Maven and tsc report failures there. */
function runScript(script: string, cwd: string, variables: Readonly<Record<string, string>> = {}): Promise<string> {
  const env = { ...process.env, JDK_JAVA_OPTIONS: fastJvmStart.join(' '), ...variables };
  return new Promise((resolve, reject) => {
    execFile('bash', ['-ec', script], { cwd, env, timeout: buildTimeoutMs, maxBuffer: 2 ** 26 }, (error, stdout) =>
      error ? reject(new Error(`${error.message}\n${stdout.slice(-4_000)}`)) : resolve(stdout),
    );
  });
}

for (const { name, tools, story, run, changedValues } of clients)
  describeUnless(withoutTools('bash', 'curl', ...tools), `the client generated for ${name}`, () => {
    const admin = new Administrator(() => [node.url]);
    let directory: string;
    let node: NodeProcess;
    let valuesProject: Readonly<Record<string, unknown>>;
    let protectedId: string;
    let output: string;

    async function createValues(): Promise<void> {
      valuesProject = await admin.do('POST', '/v1/projects', { name: 'values' });
      const schema = await admin.do('POST', '/v1/schemas', { name: 'any', content: true });
      for (const [key, text] of Object.entries(values)) {
        const response = await fetch(`${node.url}/v1/projects/${String(valuesProject['id'])}/configs`, {
          method: 'POST',
          headers: { ...admin.authorization, 'Content-Type': 'application/json' },
          body: `{"key":"${key}","schemaId":"${String(schema['id'])}","content":${text}}`,
        });
        if (!response.ok) throw new Error(`Could not create ${key}: ${await response.text()}`);
      }
    }

    async function createProtectedProject(): Promise<void> {
      const project = await admin.do('POST', '/v1/projects', { name: 'protected', description: 'Keep this' });
      protectedId = String(project['id']);
      await admin.do('PUT', `/v1/projects/${protectedId}/protection`, { approvals: 1, approvers: [adminEmail] });
    }

    /** A rollout needs an instance that takes part. An agent does so if it has a health check, of any healthy URL. */
    async function startAgent(apiKey: string): Promise<void> {
      const keyFile = join(directory, 'api-key');
      writeFileSync(keyFile, apiKey);
      const address = `127.0.0.1:${await freePort()}`;
      const options = ['--url', node.url, '--api-key-file', keyFile, '--app', 'orders', '--listen', address];
      const healthCheck = ['--health', `${node.url}/ready`];
      const agent = new Program(process.execPath, ['dist/apps/cli/cg.js', 'agent', ...options, ...healthCheck]);
      await agent.until('the agent is connected', () => tryGet(`http://${address}/health`));
    }

    async function readWrittenValue(key: string): Promise<string> {
      const url = `${node.url}/v1/read/${String(valuesProject['apiKey'])}/${key}`;
      const response = await fetch(url);
      if (!response.ok) throw new Error(`Could not read ${key}: ${await response.text()}`);
      const { version } = (await response.json()) as { version: number };
      // A story writes each value with PUT, and then in a changeset, which adds a version only if the value differs.
      return version === 2 ? (await fetch(`${url}?raw=true`)).text() : `at version ${version}`;
    }

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), 'generated-client-'));
      const settings = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
      node = await NodeProcess.onTestServer(join(directory, 'data'), settings);
      await node.start();

      const { commands, fileName, source } = instructionsFor(name);
      await runScript(commands.replaceAll(documentedUrl, node.url), directory);
      writeFileSync(join(directory, fileName), source);
      copyFileSync(join(__dirname, 'stories', story), join(directory, story));

      await admin.logIn();
      const shop = await admin.do('POST', '/v1/projects', { name: 'shop' });
      await startAgent(String(shop['apiKey']));
      await createValues();
      await createProtectedProject();
      output = await runScript(run, directory, {
        CG_URL: node.url,
        CG_TOKEN: (await admin.newTokens()).accessToken,
        PROJECT_ID: String(shop['id']),
        API_KEY: String(shop['apiKey']),
        VALUES_PROJECT_ID: String(valuesProject['id']),
        PROTECTED_PROJECT_ID: protectedId,
      });
    }, buildTimeoutMs);
    afterAll(async () => {
      await Program.stopAll();
      await node.stop();
      rmSync(directory, { recursive: true, force: true });
    });

    it('gets from a new schema to an undone rollout', () => {
      expect(output).toBe(expectedOutput);
    });

    it('writes back every kind of JSON value unchanged, except as the guide says', async () => {
      const written: Record<string, string> = {};
      for (const key of Object.keys(values)) written[key] = await readWrittenValue(key);
      expect(written).toEqual({ ...values, ...changedValues });
    });

    it('keeps the settings that the caller did not set', async () => {
      const path = `/v1/projects/${protectedId}`;
      expect(await admin.do('GET', path)).toMatchObject({ name: 'renamed', description: 'Keep this' });
      expect(await admin.do('GET', `${path}/protection`)).toMatchObject({
        undoHours: 1,
        approvers: [expect.any(String)],
      });
    });
  });
