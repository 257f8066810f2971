import type { StateView } from '../../../storage/consensus/state/state';
import { parseRequireWork } from './stages.dto';

const atVersion = (clusterVersion: number): StateView => ({ clusterVersion }) as StateView;

describe('requireWork during an upgrade', () => {
  it('is rejected with the release that it needs, until cluster version 8', () => {
    expect(() => parseRequireWork(atVersion(7), true)).toThrow(
      expect.objectContaining({
        code: 'cluster-upgrading',
        detail: expect.objectContaining({ detail: expect.stringContaining('0.8.0') }),
      }),
    );
    expect(parseRequireWork(atVersion(8), true)).toBe(true);
  });

  it('can be false at any version', () => {
    expect(parseRequireWork(atVersion(7), false)).toBe(false);
  });
});
