import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizeOutputs, runSession, parseSessionSteps } from '../support/docs/documented-session';
import { InstalledPackage } from '../support/node/installed-package';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';

const root = join(__dirname, '..', '..');

describeUnless(withoutTools('bash', 'curl', 'git', 'jq', 'npm'), 'the package, installed from a git URL', () => {
  const installed = new InstalledPackage();
  afterAll(async () => {
    await installed.stop();
    installed.remove();
  });

  it('is built by npm, and starts a node on which the HTTP tutorial works', async () => {
    // Clone the committed state: npm cannot install from a worktree or a shallow clone.
    const repository = join(installed.folder, 'repository');
    execFileSync('git', ['clone', '--quiet', '--bare', root, repository]);
    // npm also applies its fetch timeout to `git clone`, which can exceed 30 seconds on a busy machine.
    await installed.run(`npm install --fetch-timeout=180000 git+file://${repository}`);
    await installed.start('npx --no -- config-guardian start');
    const steps = parseSessionSteps(readFileSync(join(root, 'docs', 'clients', 'http-tutorial.md'), 'utf8'));
    const outputs = await runSession(steps, { cwd: installed.folder, url: installed.url });
    expect(normalizeOutputs(outputs)).toEqual(normalizeOutputs(steps.map(({ output }) => output)));
  }, 1_800_000);
});
