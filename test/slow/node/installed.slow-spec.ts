import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { logIn } from '../../../apps/server/src/node/demo/api-session';
import type { RequestDto } from '../../../apps/server/src/changes/change-requests/input/change-request.dto';
import type { RolloutSummaryDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { fetchConsoleStatuses } from '../../support/console/console-files';
import { normalizeOutputs, runSession, parseSessionSteps } from '../../support/docs/documented-session';
import { eventually } from '../../support/common/eventually';
import { expectDownloads } from '../../support/node/downloads';
import { freePort } from '../../support/common/free-port';
import { InstalledPackage } from '../../support/node/installed-package';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';

const root = join(__dirname, '..', '..', '..');
const readme = readFileSync(join(root, 'README.md'), 'utf8');
const [, install = '', start = ''] =
  /^```sh\n(npm install .*)\n(npx --no -- config-guardian start)\n```$/m.exec(readme) ?? [];

const parseEngineWarnings = (installOutput: string): readonly string[] =>
  [...installOutput.matchAll(/EBADENGINE +package: '(.*)@/g)].map(([, name = '']) => name).sort();

interface Packed {
  readonly filename: string;
  readonly files: readonly { readonly path: string }[];
}

describeUnless(withoutTools('bash', 'curl', 'jq', 'npm'), 'the package', () => {
  const installed = new InstalledPackage();
  let packed: Packed;

  beforeAll(async () => {
    const listed = await installed.run(`npm pack --silent --json --pack-destination . ${root}`);
    [packed] = JSON.parse(listed) as [Packed];
  });
  afterAll(() => installed.remove());

  it('contains the build, licences and documentation, and no test code', () => {
    const paths = packed.files.map(({ path }) => path);
    const required = ['LICENSE', 'NOTICE', 'README.md', 'openapi/openapi.yaml'];
    required.push('dist/apps/server/src/main.js', 'dist/libs/client/src/index.d.ts', 'dist/console/index.html');
    expect(paths).toEqual(expect.arrayContaining(required));
    const allowedPaths =
      /^(LICENSE|NOTICE|\.env\.example|package\.json|(.*\/)?[A-Z]+\.md|deploy\/systemd\/.*|deploy\/(alertmanager\.yml|haproxy\.cfg)|docs\/.*|examples\/.*|helm\/.*|openapi\/.*|dist\/.*\.js|dist\/(console|downloads)\/.*|dist\/(libs\/client|apps\/cli)\/.*)$/;
    // `helm test` runs the chart's own tests for users.
    const isTestCode = (path: string): boolean =>
      !/\.md$|^helm\/config-guardian\/templates\//.test(path) && /\bspec\b|\btest(ing|s)?[/.]|simulated/.test(path);
    expect(paths.filter((path) => !allowedPaths.test(path) || isTestCode(path))).toEqual([]);
  });

  it('contains every file that its documentation links to', () => {
    const paths = packed.files.map(({ path }) => path);
    const isPacked = (target: string): boolean =>
      paths.some((path) => path === target || path.startsWith(`${target}/`));
    const links = paths
      .filter((path) => path.endsWith('.md'))
      .flatMap((guide) =>
        [
          ...readFileSync(join(root, guide), 'utf8')
            .replace(/^ *```[^]*?^ *```$/gm, '')
            .replace(/`[^`\n]*`/g, '')
            .matchAll(/\]\((?![a-z]+:|#)([^)\s#]+)/g),
        ].map(([, target = '']) => ({ guide, target: join(dirname(guide), target) })),
      );
    expect(links.length).toBeGreaterThan(100);
    expect(links.filter(({ target }) => !isPacked(target))).toEqual([]);
  });

  describe('installed in an empty folder', () => {
    let installOutput = '';
    beforeAll(async () => {
      installOutput = await installed.run(`mv ${packed.filename} config-guardian.tgz\n${install}`);
    });
    afterAll(() => installed.stop());

    it('installs without engine or deprecation warnings', () => {
      expect(parseEngineWarnings(installOutput)).toEqual([]);
      expect(installOutput).not.toMatch(/deprecated|config-guardian@/);
    });

    it('starts a node on which the HTTP tutorial works', async () => {
      await installed.start(start);
      const steps = parseSessionSteps(readFileSync(join(root, 'docs', 'clients', 'http-tutorial.md'), 'utf8'));
      const outputs = await runSession(steps, { cwd: installed.folder, url: installed.url });
      expect(normalizeOutputs(outputs)).toEqual(normalizeOutputs(steps.map(({ output }) => output)));
    });

    it('exports the SDK as config-guardian/client', async () => {
      const program = "import { connect } from 'config-guardian/client'; console.log(typeof connect);";
      expect(await installed.run(`node --input-type=module -e "${program}"`)).toBe('function\n');
    });

    it('serves the web console', async () => {
      const served = await fetchConsoleStatuses(installed.url);
      expect([served.length > 2, ...new Set(served)]).toEqual([true, 200]);
    });

    it('serves the client packages', () => expectDownloads(installed.url));

    it('shuts down gracefully when npx gets SIGTERM', async () => {
      await installed.stop();
      expect(installed.output).toMatch(/shutdown completed in/);
      expect(await installed.isReady()).toBe(false);
    });

    it('runs the command from the upgrade guide that reverts a migration', async () => {
      const guide = readFileSync(join(root, 'docs', 'operate', 'upgrade.md'), 'utf8');
      const [, command = ''] = /`(node node_modules\/config-guardian\/[^`]* revert)`/.exec(guide) ?? [];
      // The newest migration adds a column that signing in has filled.
      await expect(installed.run(command)).rejects.toThrow(/Reverting \w+ would delete the data in refresh_families/);
    });

    it('runs a demo that ignores settings, halts the bad change, publishes a good one and leaves nothing', async () => {
      const temporary = join(installed.folder, 'tmp');
      mkdirSync(temporary);
      const port = await freePort();
      const settings = `TMPDIR=${temporary} DATA_DIR=${temporary}/mine DATABASE_URL=invalid CG_OVERRIDES=missing.json`;
      const [, url = '', email = '', password = ''] = await installed.startUntil(
        `env ${settings} npx --no -- config-guardian demo --port ${port}`,
        /Open +(http:\/\/127\.0\.0\.1:\d+)\s+Email +(\S+)\s+Password +(\S+)\n/,
      );
      expect(url).toBe(`http://127.0.0.1:${port}`);
      const visitor = await logIn(url, email, password);
      const waitForEnd = (id: string): Promise<RolloutSummaryDto> =>
        eventually('the rollout ends', async (seen) => {
          const { items } = seen(await visitor<{ items: RolloutSummaryDto[] }>('GET', '/rollouts'));
          return items.find(({ requestId, endedAt }) => requestId === id && endedAt !== null);
        });

      const [bad] = (await visitor<{ items: [RequestDto] }>('GET', '/requests?waitingFor=me')).items;
      await visitor('POST', `/requests/${bad.id}/approve`, { hash: bad.hash });
      const { state, stage, reason, projectId } = await waitForEnd(bad.id);
      expect([state, stage]).toEqual(['halted', 1]);
      expect(reason).toMatch(/^storefront: (\d+) of \1 responses failed with the change, 0 of [\d,]+ without/);
      expect(installed.output.match(/responds with 500 \(RangeError/g)).toHaveLength(1);
      await eventually('the demo invites a fix', (seen) =>
        /Recovered within \d+ s\.\s+Now fix it/.test(seen(installed.output)),
      );

      // The demo's own stages would take half a minute.
      const stages = [{ percent: 100, seconds: 1 }];
      await visitor('PUT', `/projects/${projectId}/safeguards`, { stages });
      const patch = [{ op: 'replace', path: '/pageSize', value: 30 }];
      const items = [{ projectId, key: 'search', operation: 'patch', patch }];
      const good = await visitor('POST', '/requests', { title: 'Show more', items, stages, publishOnApproval: true });
      expect((await waitForEnd(good.id)).state).toBe('finished');
      await eventually('the demo invites a direct change', () => installed.output.includes('without stages'));

      expect(await installed.run('ps -A -ww -o args')).toContain(temporary);
      await installed.stop();
      expect(await installed.run('ps -A -ww -o args')).not.toContain(temporary);
      // npm keeps its own cache there.
      expect(readdirSync(temporary).filter((name) => name !== 'node-compile-cache')).toEqual([]);
    });

    it('includes cg', async () => {
      const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };
      expect(await installed.run('npx cg --version')).toBe(`${version}\n`);
    });
  });
});

describeUnless(withoutTools('bash', 'npm'), 'npm ci in a checkout', () => {
  const checkout = new InstalledPackage();
  afterAll(() => checkout.remove());

  it('gives no engine warnings, including for dev dependencies', async () => {
    const installOutput = await checkout.run(`cp ${root}/package.json ${root}/package-lock.json .\nnpm ci --dry-run`);
    expect(installOutput).toMatch(/^add(ed)? /m);
    expect(parseEngineWarnings(installOutput)).toEqual([]);
  });
});
