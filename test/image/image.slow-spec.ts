import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listContextFiles, isInContext } from './context';
import { onlyStep, root, readStages } from './dockerfile';

const allStages = readStages();
const final = allStages.at(-1)!;
const [uid = '', gid = ''] = onlyStep(final, 'USER').text.split(':');

describe('the Dockerfile', () => {
  it('uses a slim Node 26 image, a micromamba image and a BusyBox image, all of which can be pinned', () => {
    const text = readFileSync(join(root, 'Dockerfile'), 'utf8');
    expect(text).toMatch(/^ARG NODE_IMAGE=node:26-\w+-slim(@sha256:[0-9a-f]{64})?$/m);
    expect(text).toMatch(/^ARG MICROMAMBA_IMAGE=mambaorg\/micromamba:2-debian12-slim(@sha256:[0-9a-f]{64})?$/m);
    expect(text).toMatch(/^ARG BUSYBOX_IMAGE=busybox:1-musl(@sha256:[0-9a-f]{64})?$/m);
    const others = allStages.filter(({ image }) => !['${NODE_IMAGE}', 'build', 'scratch'].includes(image));
    expect(others).toMatchObject([
      { name: 'agent', image: '${BUSYBOX_IMAGE}' },
      { name: 'postgresql', image: '${MICROMAMBA_IMAGE}' },
    ]);
  });

  it('runs as a numeric non-root user', () => {
    expect(Number(uid)).toBeGreaterThan(0);
    expect(Number(gid)).toBeGreaterThan(0);
  });

  it('has every imported script in its build context', () => {
    const contextFiles = listContextFiles().filter((path) => path.startsWith('scripts/'));
    const loaded = contextFiles.flatMap((path) =>
      [...readFileSync(join(root, path), 'utf8').matchAll(/'\.\/([\w-]+\.mjs)'/g)].map(
        ([, name = '']) => `scripts/${name}`,
      ),
    );
    expect(loaded).toContain('scripts/build-console.mjs');
    expect(loaded.filter((path) => !contextFiles.includes(path))).toEqual([]);
  });

  it('has no secrets, data, tests or git history in its build context', () => {
    const contextFiles = listContextFiles();
    expect(contextFiles).toContain('apps/server/src/main.ts');
    expect(contextFiles.filter((path) => /^(\.git|\.env|data|test|docs|helm)|\.spec\.ts$/.test(path))).toEqual([]);
    const denied = [
      '.env',
      '.env.production',
      'data/admin-password',
      'node_modules/pg/index.js',
      'scripts/cluster.mjs',
    ];
    expect(
      denied.filter((path) => isInContext(path, readFileSync(join(root, '.dockerignore'), 'utf8').split('\n'))),
    ).toEqual([]);
  });
});
