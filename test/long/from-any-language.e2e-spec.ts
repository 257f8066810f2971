import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { normalised, runSession, sessionOf, withOutputs } from '../support/documented-session';
import { freePort } from '../support/free-port';
import { describeUnless, withoutTools } from '../support/lacking';
import { NodeProcess } from '../support/node-process';

const root = join(__dirname, '..', '..');
const guide = join(root, 'docs', 'clients', 'agent.md');
const documentedAgent = '127.0.0.1:8016';
/** Whatever the session has started ends with it. */
const ending = { commands: "trap 'kill $(jobs -p) 2> /dev/null' EXIT\n", output: '', start: 0, end: 0 };

const languages = new Set(sessionOf(readFileSync(guide, 'utf8')).flatMap(({ needs }) => needs ?? []));
const missing = [...languages].filter((tool) => withoutTools(tool) !== undefined);
for (const tool of missing) process.stderr.write(`NOT CHECKED: the part for ${tool}: ${withoutTools(tool)}\n`);

describeUnless(withoutTools('bash', 'curl', 'mkfifo'), 'docs/clients/agent.md', () => {
  const directory = mkdtempSync(join(tmpdir(), 'from-any-language-'));
  let node: NodeProcess;

  beforeAll(async () => {
    const bin = join(directory, 'node_modules', '.bin');
    mkdirSync(bin, { recursive: true });
    symlinkSync(join(root, 'dist', 'apps', 'cli', 'cg.js'), join(bin, 'cg'));
    node = await NodeProcess.onTestServer(join(directory, 'data'));
    await node.start();
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it('has services in each language that follow the config, and prints what it shows', async () => {
    expect([...languages].sort()).toEqual(['go', 'java', 'python3']);
    const agent = `127.0.0.1:${await freePort()}`;
    const markdown = readFileSync(guide, 'utf8');
    const steps = sessionOf(markdown).filter(({ needs }) => needs === undefined || !missing.includes(needs));
    const here = steps.map((step) => ({ ...step, commands: step.commands.replaceAll(documentedAgent, agent) }));
    const [, ...outputs] = await runSession([ending, ...here], { cwd: directory, url: node.url });
    const printed = outputs.map((text) => text.replaceAll(agent, documentedAgent));
    if (process.env['UPDATE_SESSIONS'] === 'true') writeFileSync(guide, withOutputs(markdown, steps, printed));
    const shown = sessionOf(readFileSync(guide, 'utf8')).filter(({ needs = '' }) => !missing.includes(needs));
    expect(normalised(printed)).toEqual(normalised(shown.map(({ output }) => output)));
  });
});
