import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describeUnless } from '../../../../../test/support/runner/skip-reasons';
import type { TimeZone } from './local-zone';
import { localZone, namedZone } from './local-zone';

const hourMs = 3_600_000;

/** Lists the offset at the start of a year, and each hour at which it changes. */
function changesIn(zone: TimeZone | undefined, year: number): readonly string[] {
  const changes: string[] = [];
  let before: number | undefined;
  for (let instant = Date.UTC(year, 0, 1); instant < Date.UTC(year + 1, 0, 1); instant += hourMs) {
    const offset = zone?.offsetAt(instant);
    if (offset !== before) changes.push(`${new Date(instant).toISOString()} ${Number(offset) / hourMs}`);
    before = offset;
  }
  return changes;
}

describe('localZone', () => {
  it.each(['Europe/Berlin', ':Europe/Berlin', 'posix/Europe/Berlin', 'europe/berlin'])(
    'resolves TZ=%s to Europe/Berlin',
    (TZ) => {
      expect(localZone({ TZ })?.name).toBe('Europe/Berlin');
    },
  );

  it.each([
    ['CET-1CEST,M3.5.0,M10.5.0/3', 'Europe/Berlin'],
    ['<+1030>-10:30<+11>-11,M10.1.0,M4.1.0', 'Australia/Lord_Howe'],
    ['ABC5DEF', 'America/New_York'],
    ['UTC+3', 'Etc/GMT+3'],
  ])('evaluates the POSIX rule %s like %s', (TZ, name) => {
    expect(changesIn(localZone({ TZ }), 2025)).toEqual(changesIn(namedZone(name), 2025));
  });

  it('skips February 29 in a POSIX rule only for days prefixed with J', () => {
    expect(changesIn(localZone({ TZ: 'AAA0BBB,J60/0,100/1' }), 2028)).toEqual([
      '2028-01-01T00:00:00.000Z 0',
      '2028-03-01T00:00:00.000Z 1',
      '2028-04-10T00:00:00.000Z 0',
    ]);
  });

  it('returns UTC for an empty TZ, and undefined for an invalid one', () => {
    expect(localZone({ TZ: '' })?.name).toBe('UTC');
    for (const TZ of ['Europe/Berln', '+03:00', __filename, __dirname]) expect(localZone({ TZ })).toBeUndefined();
  });
});

const berlinFile = '/usr/share/zoneinfo/Europe/Berlin';

describeUnless(existsSync(berlinFile) ? undefined : 'tzdata is not installed', 'localZone with a path in TZ', () => {
  let folder: string;
  beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'cg-zone-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  it('uses the name of the zone that a symlink points to', () => {
    symlinkSync(berlinFile, join(folder, 'localtime'));
    expect(localZone({ TZ: `:${folder}/localtime` })?.name).toBe('Europe/Berlin');
  });

  it('uses the content of a file that was mounted over another zone', () => {
    mkdirSync(join(folder, 'zoneinfo'));
    const TZ = join(folder, 'zoneinfo', 'UTC');
    copyFileSync(berlinFile, TZ);
    // Early years are listed in the file; late ones follow from its rule.
    for (const year of [1990, 2040])
      expect(changesIn(localZone({ TZ }), year)).toEqual(changesIn(namedZone('Europe/Berlin'), year));
  });

  it('returns undefined for a truncated file', () => {
    writeFileSync(join(folder, 'localtime'), readFileSync(berlinFile).subarray(0, 100));
    expect(localZone({ TZ: join(folder, 'localtime') })).toBeUndefined();
  });
});
