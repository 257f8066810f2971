import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { install } from '../tools/install';

const installLibraries = 'venv/bin/pip install --quiet -r requirements.txt';
const timeoutMs = 30 * 60_000;

/** Runs libs/python/tests/real_libraries.py, or one of its classes, and returns the summary. It rejects if a test fails. */
async function runTests(name: string, fixture: string, createVenv: string): Promise<string> {
  const folder = await install(fixture, `${createVenv}; ${installLibraries}`, join(__dirname, fixture));
  const options = { cwd: join(process.cwd(), 'libs/python') };
  const { stderr } = await promisify(execFile)(join(folder, 'venv/bin/python'), ['-m', 'unittest', name], options);
  return stderr;
}

describeUnless(withoutTools('flock', 'python3', 'redis-server'), 'the Python SDK alongside real libraries', () => {
  it(
    'does no harm to servers, tracers, green threads and a thousand pools',
    async () => {
      expect(await runTests('tests.real_libraries', 'python-libraries', 'python3 -m venv venv')).toMatch(/^OK/m);
    },
    timeoutMs,
  );
});

describeUnless(withoutTools('flock', 'gcc', 'micromamba'), 'the Python SDK under uWSGI', () => {
  it(
    'connects from lazy workers, and logs the fix otherwise',
    async () => {
      // uWSGI links against libpython, which conda-forge does not have for Python 3.15 yet.
      const version = readFileSync(join(__dirname, 'python-uwsgi/.python-version'), 'utf8').trim();
      const createVenv = [
        `micromamba create --yes --quiet --prefix "$PWD/env" --override-channels --channel conda-forge python=${version} libpython=${version}`,
        'env/bin/python -m venv venv',
      ].join('; ');
      expect(await runTests('tests.real_libraries.UwsgiTest', 'python-uwsgi', createVenv)).toMatch(/^OK$/m);
    },
    timeoutMs,
  );
});
