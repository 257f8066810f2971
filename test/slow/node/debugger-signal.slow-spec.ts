import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { waitForExit } from '../../support/cli/command-line';

const dist = join(__dirname, '..', '..', '..', 'dist', 'apps');
const signalAtBoot = join(__dirname, '..', '..', 'support', 'preloads', 'signal-at-boot.cjs');

/** The invalid PORT makes each program exit before it touches any data. */
const run = async (nodeOptions: readonly string[], program: string): Promise<string> => {
  const [entry = '', ...args] = program.split(' ');
  const child = spawn(process.execPath, [...nodeOptions, join(dist, entry), ...args], { env: { PORT: 'wrong' } });
  return (await waitForExit(child)).err;
};

describe('SIGUSR1', () => {
  const programs = [
    'cli/cg.js --version',
    'server/src/main.js',
    'server/src/node/operator/cli.js recover',
    'server/src/backup-command.js --help',
    'server/src/restore.js --help',
    'server/src/recover.js --help',
    'server/src/reset-password.js',
    'server/src/migration-command.js',
    'server/src/delivery/read/workers/read-worker.js',
  ];
  const sampled = sampleUnlessNightly(programs, (_program, index) => index < 3);

  it.each(sampled)('leaves no debugger open in %s, whether it arrives while Node boots or later', async (program) => {
    expect(await run(['--require', signalAtBoot], program)).toContain('The debugger is closed.');
  });

  it('leaves the debugger of --inspect open', async () => {
    const nodeOptions = ['--inspect=127.0.0.1:0', '--require', signalAtBoot];
    expect(await run(nodeOptions, 'cli/cg.js --version')).toContain('The debugger is open.');
  });
});
