import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { password, prepareTarget } from './http-target';
import { printTable, quantilesOf } from './load-run';

/**
 * Measures the wall time of `cg get` against a local node, as a multiple of an empty Node process. It includes the
 * standalone executable if one is given, or if `npm run build:standalone` has built one.
 *
 * npm run bench -- cli [ROUNDS [EXECUTABLE]]
 */
const [rounds = '41', executable] = process.argv.slice(2);
const folder = createBenchDirectory();

type Command = readonly [program: string, ...args: string[]];

/** Passes no other variables, because some slow down every Node process, such as NODE_EXTRA_CA_CERTS. */
function measureMs([program, ...args]: Command, variables: NodeJS.ProcessEnv = {}, input = ''): number {
  const startedAt = performance.now();
  execFileSync(program, args, { env: { HOME: folder, ...variables }, input, stdio: 'pipe' });
  return performance.now() - startedAt;
}

function findStandalone(): string | undefined {
  if (executable !== undefined) return resolve(executable);
  const archive = `dist/standalone/cg-linux-${process.arch}.tar.gz`;
  if (!existsSync(archive)) return undefined;
  execFileSync('tar', ['-xzf', archive, '-C', folder]);
  return join(folder, 'cg');
}

async function measure(node: NodeProcess): Promise<void> {
  const { url, authorization } = await prepareTarget(node, 1);
  const token = { CG_URL: url, CG_TOKEN: authorization.replace('Bearer ', ''), CG_PROJECT: 'bench' };
  const cg: Command = [process.execPath, 'dist/apps/cli/cg.js'];
  measureMs([...cg, 'login', url, '--email', 'admin@example.com', '--password-stdin', '-p', 'bench'], {}, password);
  writeFileSync(join(folder, 'empty.js'), '');
  const standalone = findStandalone();
  const builds: Record<string, Command> = { package: cg, ...(standalone && { standalone: [standalone] }) };
  const cases = [
    { name: "node -e ''", run: () => measureMs([process.execPath, '-e', '']) },
    { name: 'node empty.js', run: () => measureMs([process.execPath, join(folder, 'empty.js')]) },
    ...Object.entries(builds).flatMap(([build, command]) => [
      { name: `cg get, ${build}, CG_TOKEN`, run: () => measureMs([...command, 'get', 'config-0'], token) },
      { name: `cg get, ${build}, session`, run: () => measureMs([...command, 'get', 'config-0']) },
    ]),
  ];
  // Each round runs every case, so that a change in load affects all of them alike.
  const times = Array.from({ length: Number(rounds) }, () => cases.map(({ run }) => run()));
  const medians = cases.map((_, n) => quantilesOf(times.map((round) => round[n] ?? 0))(0.5));
  const emptyMs = Math.min(...medians.slice(0, 2));
  printTable(
    [`Node ${process.versions.node}`, 'median ms', 'ratio'],
    medians.map((ms, n) => [cases[n]?.name ?? '', ms.toFixed(1), (ms / emptyMs).toFixed(2)]),
  );
}

async function main(): Promise<void> {
  const node = await NodeProcess.on(join(folder, 'data'), { ADMIN_PASSWORD: password });
  try {
    await node.start();
    await measure(node);
  } finally {
    await node.stop();
  }
}

void main();
