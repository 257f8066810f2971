import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'yaml';
import { withoutCondaTools } from '../support/runner/conda-tools';
import { itUnless } from '../support/runner/skip-reasons';
import { kindOf, testFiles } from '../support/runner/test-files.cjs';

interface Job {
  /** A reusable workflow that the job calls instead of running steps. */
  readonly uses?: string;
  readonly needs?: string | readonly string[];
  readonly environment?: string;
  readonly 'timeout-minutes'?: number;
  readonly strategy?: { readonly matrix: Readonly<Record<string, unknown>> };
  readonly permissions?: Readonly<Record<string, string>>;
  readonly steps?: readonly { readonly uses?: string; readonly run?: string }[];
}

interface Workflow {
  readonly permissions?: Readonly<Record<string, string>>;
  readonly jobs: Readonly<Record<string, Job>>;
}

const directory = join('.github', 'workflows');
/** The example's workflow must follow the same rules. */
const exampleWorkflowPath = 'examples/gitops/.github/workflows/configs.yml';
const files = [...readdirSync(directory).map((name) => join(directory, name)), exampleWorkflowPath];
const readWorkflow = (file: string): Workflow => parse(readFileSync(file, 'utf8')) as Workflow;
const jobsOf = (file: string): readonly (readonly [string, Job])[] => Object.entries(readWorkflow(file).jobs);
const readReleaseJobs = () => readWorkflow(join(directory, 'release.yml')).jobs as Readonly<Record<string, Job>>;

const withoutActionlint = withoutCondaTools('deploy', 'actionlint');

describe.each(files)('%s', (file) => {
  itUnless(withoutActionlint, 'passes actionlint', () => {
    // Its optional linters for scripts are installed on some machines only.
    const args = ['-shellcheck=', '-pyflakes=', file];
    const { status, stdout } = spawnSync('actionlint', args, { encoding: 'utf8', env: process.env });
    expect([status, stdout]).toEqual([0, '']);
  });

  it('has read-only default permissions', () => {
    expect(readWorkflow(file).permissions).toEqual({ contents: 'read' });
  });

  it('sets a timeout on every job, and pins the version of every action', () => {
    for (const [name, { steps, uses: called, ...job }] of jobsOf(file)) {
      if (called !== undefined) {
        expect([called, existsSync(called)]).toEqual([called, true]);
        continue;
      }
      expect([name, job['timeout-minutes']]).toEqual([name, expect.any(Number)]);
      for (const { uses } of steps ?? []) expect(uses ?? 'x/y@v0').toMatch(/^[\w.-]+\/[\w./-]+@v\d+/);
    }
  });

  it('runs only scripts that exist', () => {
    const scripts = (JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }).scripts;
    for (const [, { steps }] of jobsOf(file))
      for (const { run = '' } of steps ?? []) {
        for (const [, script = ''] of run.matchAll(/npm run (?:--silent )?([\w:]+)/g))
          expect(scripts).toHaveProperty([script]);
        for (const [path] of run.matchAll(/\.(?:ci|github)\/[\w./-]+/g)) {
          expect([path, existsSync(path)]).toEqual([path, true]);
          expect(statSync(path).mode & 0o111).not.toBe(0);
        }
      }
  });
});

it('installs the required tools before the cluster and deployment tests', () => {
  const runs = files.flatMap((file) => jobsOf(file).flatMap(([, { steps = [] }]) => steps.map(({ run = '' }) => run)));
  const withClusters = runs.filter((run) => /npm run test:(cluster|nightly)/.test(run));
  expect(withClusters.length).toBeGreaterThan(1);
  for (const run of withClusters) expect(run).toMatch(/^\.ci\/install( deploy)? && npm ci/);
  expect(readFileSync(join('.ci', 'run'), 'utf8')).toContain('.ci/install deploy');
});

it('runs every part of the nightly tests, with a timeout', () => {
  const { jobs } = readWorkflow(join(directory, 'nightly.yml'));
  const [, parts = ''] = /^all=\((.*)\)$/m.exec(readFileSync(join('.ci', 'nightly'), 'utf8')) ?? [];
  expect(jobs['part']?.strategy?.matrix['part']).toEqual(parts.split(' '));
  expect(jobs['part']?.['timeout-minutes']).toBeLessThanOrEqual(130);
});

it('sets each number of kills in the nightly part that runs its test', () => {
  const parts = readFileSync(join('.ci', 'nightly'), 'utf8').split(/^(?=\w+\(\))/m);
  const uses = testFiles(['test']).flatMap((file) => {
    const variables = readFileSync(file, 'utf8').match(/\b[A-Z]+_ROUNDS\b/g) ?? [];
    return variables.map((variable) => ({ variable, kind: kindOf(file) }));
  });
  expect(uses).not.toEqual([]);
  for (const { variable, kind } of uses)
    expect(parts.find((part) => part.startsWith(`${kind}()`))).toContain(`${variable}=`);
});

describe('a release', () => {
  it('pushes the server image and the agent image with an SBOM and provenance when a release is merged', () => {
    const { image } = readReleaseJobs();
    expect(image).toMatchObject({ needs: 'version', if: "needs.version.outputs.released == 'true'" });
    const builds = image?.steps?.filter(({ uses }) => uses?.startsWith('docker/build-push-action@'));
    const push = { push: true, sbom: true, provenance: 'mode=max' };
    expect(builds).toMatchObject([
      { with: push },
      { with: { target: 'archives' } },
      { with: { ...push, target: 'agent' } },
    ]);
  });

  it('uploads the npm package under its documented name, and only documented files', () => {
    const runs = readReleaseJobs()['image']?.steps?.map(({ run = '' }) => run) ?? [];
    const attached = runs.filter((run) => run.includes('gh release upload')).join('\n');
    expect(attached).toMatch(
      /npm pack && mv \S+ config-guardian\.tgz\n(?:.*\n)*gh release upload .* config-guardian\.tgz /,
    );
    const [readme, installation] = ['README.md', join('docs', 'operate', 'install.md')].map((path) =>
      readFileSync(path, 'utf8'),
    );
    for (const guide of [readme, installation]) expect(guide).toContain('npm install ./config-guardian.tgz');
    const files = [
      ...attached.matchAll(/(?<=gh release upload .*)[\w.$+-]+\.(?:tgz|whl|json|gz|sha256)(?= |"|$)/gm),
    ].map(([name]) => name);
    expect(files.length).toBeGreaterThan(10);
    const documentedNames = files.map((file) =>
      file.replace('$VERSION', 'VERSION').replace(/^cg-.*(?=\.tar\.gz\.sha256)/, 'cg-*'),
    );
    for (const name of documentedNames) expect(installation).toContain(`\`${name}\``);
  });

  it('lets release-please open and label its pull request', () => {
    const permissions = { contents: 'write', issues: 'write', 'pull-requests': 'write' };
    expect(readReleaseJobs()['version']).toMatchObject({ permissions });
  });

  it.each(['staging', 'production'])('lets %s pull the image from a private registry', (environment) => {
    const values: unknown = parse(readFileSync(join('helm', 'config-guardian', 'ci', `${environment}.yaml`), 'utf8'));
    expect(values).toMatchObject({ imagePullSecrets: [{ name: 'registry' }] });
  });

  it('runs the pull request checks first', () => {
    const { test, version } = readReleaseJobs();
    expect([test?.uses, version?.needs]).toEqual(['./.github/workflows/ci.yml', 'test']);
    const { on } = parse(readFileSync(join(directory, 'ci.yml'), 'utf8')) as { on: Readonly<Record<string, unknown>> };
    expect(Object.keys(on)).toEqual(['pull_request', 'workflow_call']);
  });

  it('does not deploy to production unless the environment requires reviewers', () => {
    const [first] = readReleaseJobs()['production']?.steps?.filter(({ run }) => run !== undefined) ?? [];
    expect(first?.run).toMatch(/environments\/production.*\n(?:.*\n)*.*== \*required_reviewers\*/);
  });

  it('deploys to staging before production, each as a GitHub environment', () => {
    const { staging, production } = readReleaseJobs();
    expect(staging).toMatchObject({ environment: 'staging', needs: expect.arrayContaining(['image']) as unknown });
    expect(production).toMatchObject({
      environment: 'production',
      needs: expect.arrayContaining(['staging']) as unknown,
    });
    for (const environment of ['staging', 'production'])
      expect(existsSync(join('helm', 'config-guardian', 'ci', `${environment}.yaml`))).toBe(true);
  });

  it('deploys the image under the lowercase name that it was pushed with', () => {
    const folder = mkdtempSync(join(tmpdir(), 'deploy-'));
    writeFileSync(join(folder, 'helm'), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });
    const env = { PATH: `${folder}:${process.env['PATH']}`, KUBECONFIG_TEXT: 'a cluster' };
    const args = ['staging', 'ghcr.io/Our-Company/Config-Guardian', 'sha256:0'];
    const { stdout } = spawnSync(join('.github', 'deploy.sh'), args, { env, encoding: 'utf8' });
    rmSync(folder, { recursive: true });
    expect(stdout).toMatch(
      /^upgrade .*image\.repository=ghcr\.io\/our-company\/config-guardian .*image\.digest=sha256:0 /,
    );
  });
});
