import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { install } from '../tools/install';

const installLibraries = 'python3 -m venv venv; venv/bin/pip install --quiet -r requirements.txt';
const timeoutMs = 30 * 60_000;

describeUnless(
  withoutTools('flock', 'gcc', 'python3', 'redis-server'),
  'the Python SDK alongside real libraries',
  () => {
    it(
      'does no harm to servers, tracers, green threads and a thousand pools',
      async () => {
        const folder = await install('python-libraries', installLibraries, join(__dirname, 'python-libraries'));
        const python = join(folder, 'venv/bin/python');
        const options = { cwd: join(process.cwd(), 'libs/python') };
        const { stderr } = await promisify(execFile)(python, ['-m', 'unittest', 'tests.real_libraries'], options);
        expect(stderr).toMatch(/^OK/m);
      },
      timeoutMs,
    );
  },
);
