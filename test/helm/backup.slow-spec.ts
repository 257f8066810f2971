import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { containersIn, objectsIn, root, onlyOfKind, requestsAndLimits } from './chart';
import { validateObject } from './object-validation';

const objects = objectsIn(join(root, 'helm', 'examples', 'backup.yaml'));

describe('the nightly backup', () => {
  const folder = mkdtempSync(join(tmpdir(), 'nightly-backup-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  it('consists of valid objects', () => {
    for (const object of objects) expect(() => validateObject(object)).not.toThrow();
  });

  it('has requests and limits', () => {
    expect(containersIn(objects)).toMatchObject([{ resources: requestsAndLimits }]);
  });

  it("uses a backup token, and has no access to the nodes' Secret", () => {
    const job = JSON.stringify(onlyOfKind(objects, 'CronJob'));
    expect(job).toContain('BACKUP_TOKEN_FILE');
    expect(job.match(/(?<="secretName":")[\w-]+/g)).toEqual(['config-guardian-backup']);
  });

  it('keeps the latest 14 backups, and deletes none after a failure', () => {
    const { spec } = onlyOfKind(objects, 'CronJob') as unknown as { readonly spec: CronJobSpec };
    const { command, args } = spec.jobTemplate.spec.template.spec.containers[0]!;
    const [shell = '', ...options] = [...command, ...args];
    const backups = mkdtempSync(join(folder, 'backups-'));
    const old = Array.from({ length: 20 }, (_, n) => `2026-01-${String(n + 1).padStart(2, '0')}T031500.gz`);
    for (const name of old) writeFileSync(join(backups, name), '');
    /** Runs the job with a stub for `node`, which either writes the --out file or fails. */
    const run = (node: string) => {
      writeFileSync(join(folder, 'node'), `#!/bin/sh\n${node}\n`, { mode: 0o755 });
      const env = { PATH: `${folder}:${process.env['PATH']}`, BACKUPS: backups, URL: 'http://node' };
      return spawnSync(shell, options, { env }).status;
    };
    expect(run('exit 1')).toBe(1);
    expect(readdirSync(backups)).toHaveLength(20);
    expect(run('[ "$2 $3 $4 $6" = "--url http://node --out --no-keys-out" ] && touch "$5"')).toBe(0);
    const remaining = readdirSync(backups).sort();
    expect(remaining).toHaveLength(14);
    expect(remaining.slice(0, -1)).toEqual(old.slice(-13));
  });
});

interface CronJobSpec {
  readonly jobTemplate: {
    readonly spec: {
      readonly template: {
        readonly spec: {
          readonly containers: readonly { readonly command: readonly string[]; readonly args: readonly string[] }[];
        };
      };
    };
  };
}
