import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { InstalledPackage } from '../../../support/node/installed-package';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';

const root = join(__dirname, '..', '..', '..', '..');
const folder = 'node_modules/@config-guardian/cli';

describeUnless(withoutTools('bash', 'npm'), 'the cg package, installed into an empty directory', () => {
  const installed = new InstalledPackage();
  afterAll(() => installed.remove());

  it('works as a single file without dependencies', async () => {
    const world = await sharedWorld();
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'app', { port: 80 });
    await installed.run(`npm install --no-audit --no-fund ${world.url}/downloads/config-guardian-cli.tgz`);
    expect(await installed.run('ls node_modules node_modules/@config-guardian')).toBe(
      'node_modules:\n@config-guardian\n\nnode_modules/@config-guardian:\ncli\n',
    );
    expect(await installed.run(`ls ${folder}`)).toBe('LICENSE\nLICENSES.txt\nREADME.md\ncg.js\npackage.json\n');
    // With a recorded hash, `npm ci` would fail once the node is upgraded.
    expect(await installed.run('cat package-lock.json')).not.toContain('integrity');
    const login = `CG_URL=${world.url} CG_TOKEN=${world.admin.accessToken} CG_PROJECT=${project.name}`;
    expect(await installed.run(`${login} npx cg get 'app#/port'`)).toBe('80\n');
  });

  it("has the release's version, and includes the licenses of bundled code", async () => {
    const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };
    expect(await installed.run('npx cg --version')).toBe(`${version}\n`);
    const licenses = await installed.run(`cat ${folder}/LICENSES.txt`);
    for (const name of ['@bomb.sh/tab', 'commander', 'js-yaml', 'jsonc-parser', 'proper-lockfile', 'yaml'])
      expect(licenses).toMatch(new RegExp(`^${name.replace('/', '\\/')} \\d+\\.\\d+\\.\\d+$`, 'm'));
    expect(licenses).not.toContain('undefined');
  });
});
