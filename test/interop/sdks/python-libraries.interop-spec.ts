import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { install, installFromCondaForge } from '../tools/install';

const installLibraries = 'python3 -m venv venv; venv/bin/pip install --quiet -r requirements.txt';
const timeoutMs = 30 * 60_000;

/** Runs libs/python/tests/real_libraries.py, or one of its classes, and returns the summary. It rejects if a test fails. */
async function runTests(name: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
  const folder = await install('python-libraries', installLibraries, join(__dirname, 'python-libraries'));
  const options = { cwd: join(process.cwd(), 'libs/python'), env: { ...process.env, ...env } };
  const { stderr } = await promisify(execFile)(join(folder, 'venv/bin/python'), ['-m', 'unittest', name], options);
  return stderr;
}

const tools = ['flock', 'gcc', 'python3'];

describeUnless(withoutTools(...tools, 'redis-server'), 'the Python SDK alongside real libraries', () => {
  it(
    'does no harm to servers, tracers, green threads and a thousand pools',
    async () => {
      expect(await runTests('tests.real_libraries')).toMatch(/^OK/m);
    },
    timeoutMs,
  );
});

describeUnless(withoutTools(...tools, 'micromamba'), 'the Python SDK on Python 3.12.1', () => {
  it(
    'logs why reports stop once the main thread has returned',
    async () => {
      const env = { PYTHON_3_12_1: await installFromCondaForge('python', '3.12.1') };
      expect(await runTests('tests.real_libraries.EarlyPython312Test', env)).toMatch(/^OK$/m);
    },
    timeoutMs,
  );
});
