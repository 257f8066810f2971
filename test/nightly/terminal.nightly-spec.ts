import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';
import { freePort } from '../support/common/free-port';
import { temporaryDirectory } from '../support/postgres/postgres-directory';

const entry = join(process.cwd(), 'dist', 'apps', 'server', 'src', 'main.js');

describeUnless(withoutTools('script'), 'a node on a terminal', () => {
  const directory = temporaryDirectory();
  afterAll(() => directory.remove());

  it('logs human-readable lines, shows a generated password once, and exits with 0 on Ctrl-C', async () => {
    const port = String(await freePort());
    const { PATH, HOME } = process.env;
    // `script` gives the node its own terminal, and exits with its exit code.
    const child = spawn('script', ['-qec', `exec ${process.execPath} ${entry}`, '/dev/null'], {
      env: { PATH, HOME, SHELL: '/bin/sh', DATA_DIR: join(directory.path, 'data'), PORT: port, LOG_LEVEL: 'info' },
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const exited = once(child, 'exit') as Promise<[number | null, NodeJS.Signals | null]>;
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    try {
      await eventually('the node is ready', async () => {
        const isReady = (await fetch(`http://127.0.0.1:${port}/ready`).catch(() => undefined))?.ok;
        return isReady === true && output.includes('node is ready to serve');
      });
      expect((await fetch(`http://127.0.0.1:${port}/v1/projects`)).status).toBe(401);
      await eventually('the request is logged', () => output.includes('request completed'));
      await eventually('the welcome message is printed', () => output.includes('Log in as'));
      // Ctrl-C.
      child.stdin.write('\x03');
      expect(await exited).toEqual([0, null]);
    } finally {
      child.kill('SIGKILL');
    }
    const data = join(directory.path, 'data');
    expect(output).toContain(`Starting the node in ${data}\r\n`);
    expect(output).toContain(`\nData in          ${data} (new)\r\n`);
    expect(output).toMatch(/INFO.*node is ready to serve/);
    expect(output).toMatch(/INFO.*request completed.*"status":401/);
    expect(output).not.toMatch(/^\{"level"/m);
    const password = readFileSync(join(directory.path, 'data', 'admin-password'), 'utf8').trim();
    expect(output.split(password)).toHaveLength(2);
  });
});
