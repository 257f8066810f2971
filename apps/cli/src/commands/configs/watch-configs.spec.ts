import type { Output } from '../shared/output';
import { WatchedConfigs } from './watch-configs.command';

describe('cg watch', () => {
  it('prints a config that has another content under the same version after a resync', () => {
    const lines: unknown[] = [];
    const out: Partial<Output> = { message: () => undefined, print: (line) => void lines.push(line) };
    const watched = new WatchedConfigs(out as Output, 'shop', []);
    for (const port of [1, 2]) {
      const items = [
        { key: 'mail', version: 1, content: {} },
        { key: 'web', version: 2, content: { port } },
      ];
      watched.handleEvent('resync', JSON.stringify({ items }));
    }
    expect(lines).toEqual(['web 2  /port 1 → 2']);
  });
});
