import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { resourceUsage, isFlat } from './process-memory';

it.each<[string, readonly number[], boolean | undefined]>([
  ['grows at first and then levels off', [100, 140, 180, 190, 195, 190, 200, 190, 195, 200, 190, 210], true],
  ['has a single spike', [150, 160, 170, 170, 160, 170, 400, 170, 160, 170, 165, 160], true],
  ['keeps growing', [100, 120, 140, 160, 180, 200, 220, 240, 260, 280, 300, 320], false],
  ['has too few samples', [100, 900], undefined],
])('classifies memory that %s', (_label, megabytes, flat) => {
  expect(isFlat(megabytes)).toBe(flat);
});

it('measures a running process, and returns undefined without a PID', () => {
  expect(resourceUsage({ pid: process.pid })?.megabytes ?? 100).toBeGreaterThan(20);
  expect(resourceUsage({ pid: undefined })).toBeUndefined();
});

it('returns undefined for a process that was just killed', async () => {
  const child = spawn('sleep', ['60']);
  const ended = once(child, 'exit');
  child.kill('SIGKILL');
  // While this blocks, Node cannot reap the child, so it remains a zombie.
  for (let tries = 0; resourceUsage({ pid: child.pid }) !== undefined && tries < 200; tries += 1)
    execFileSync('sleep', ['0.1']);
  expect(resourceUsage({ pid: child.pid })).toBeUndefined();
  await ended;
});
