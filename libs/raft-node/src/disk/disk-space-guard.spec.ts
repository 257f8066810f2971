import fs from 'node:fs/promises';
import type { StatsFs } from 'node:fs';
import { DiskSpaceLow, DiskSpaceGuard } from './disk-space-guard';

const MiB = 2 ** 20;

describe('DiskSpaceGuard', () => {
  const mockFreeSpace = (free: number): void =>
    void jest.spyOn(fs, 'statfs').mockResolvedValue({ bavail: free / 4096, bsize: 4096 } as StatsFs);
  afterEach(() => jest.restoreAllMocks());

  it('rejects a write that would use the space reserved for the log', async () => {
    const guard = new DiskSpaceGuard('/data');
    mockFreeSpace(80 * MiB);
    await guard.reserve(10 * MiB);
    mockFreeSpace(70 * MiB);
    await expect(guard.reserve(10 * MiB)).rejects.toThrow(DiskSpaceLow);
    await expect(guard.reserve(10 * MiB)).rejects.toThrow('has 70 MiB free, and 64 MiB are reserved for the log');
  });

  it('allows a few small writes even on a nearly full disk', async () => {
    mockFreeSpace(MiB);
    const guard = new DiskSpaceGuard('/data');
    for (let n = 0; n < 3; n += 1) await guard.reserve(MiB);
    await expect(guard.reserve(MiB)).rejects.toThrow(DiskSpaceLow);
  });
});
