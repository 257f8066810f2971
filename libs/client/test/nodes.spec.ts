import { seededRandom } from '../../raft-node/src/disk/seeded-random';
import { Nodes } from '../src/http/nodes';

const urls = ['http://a', 'http://b', 'http://c'].map((url) => new URL(url));

describe('Nodes', () => {
  it('shuffles the nodes, so that clients are spread evenly', () => {
    const random = seededRandom(1);
    const firsts = Array.from({ length: 3_000 }, () => new Nodes(urls, random).current.host);
    for (const { host } of urls) {
      const share = firsts.filter((first) => first === host).length;
      expect(share).toBeGreaterThan(900);
      expect(share).toBeLessThan(1_100);
    }
  });

  it('cycles through all nodes before repeating one', () => {
    const nodes = new Nodes(urls, () => 0);
    const used = Array.from({ length: 4 }, () => {
      const { host } = nodes.current;
      nodes.advance();
      return host;
    });
    expect(used).toEqual(['a', 'b', 'c', 'a']);
  });
});
