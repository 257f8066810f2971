import type { Instances } from './wait-for-version.command';
import { missingIn } from './wait-for-version.command';

const anInstance = (instance: string, more: object = {}): Instances['items'][number] => ({
  ...{ app: 'shop', instance, appliedIndex: 10, lost: false },
  ...more,
});
const missing = (items: Instances['items'], more: Partial<Instances> = {}): readonly string[] =>
  missingIn({ items, unreachableNodes: [], startingNodes: [], ...more }, 10);

describe('listBlockers', () => {
  it('is empty only if every instance has reported the version', () => {
    expect(missing([anInstance('a'), anInstance('b', { appliedIndex: 11 })])).toEqual([]);
    expect(missing([anInstance('a'), anInstance('b', { appliedIndex: 9 })])).toEqual(['shop b has an older version']);
    expect(missing([])).toEqual(['no running instance has reported yet']);
  });

  it('lists a lost instance, whatever version it had', () => {
    expect(missing([anInstance('a'), anInstance('b', { lost: true })])).toEqual(['shop b is lost']);
  });

  it('lists an outdated instance whose API key is rejected', () => {
    const refused = missing([anInstance('a', { refused: true }), anInstance('b', { refused: true, appliedIndex: 9 })]);
    expect(refused).toEqual(['shop b is stuck on an older version: its API key was rotated, and it needs the new one']);
  });

  it('lists nodes that are unreachable or have just started', () => {
    expect(missing([anInstance('a')], { unreachableNodes: ['node-2'] })).toEqual([
      'node-2 is unreachable, so its instances are unknown',
    ]);
    expect(missing([anInstance('a')], { startingNodes: ['node-2'] })).toEqual([
      'node-2 has just started, and instances may still reconnect to it',
    ]);
  });
});
