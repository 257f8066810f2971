import { checkConfig, checkHistory, shortestFailingPrefix } from './check-history';
import { parseHistory } from './history-notation';
import { badHistories, goodHistories } from './known-histories';

describe('the linearizability checker', () => {
  it.each(Object.entries(goodHistories))('accepts %s', (_name, text) => {
    expect(checkHistory(parseHistory(text)).failures).toEqual([]);
  });

  it.each(Object.entries(badHistories))('rejects %s', (_name, text) => {
    const { failures } = checkHistory(parseHistory(text));
    expect(failures).toHaveLength(1);
    expect(failures[0]).toContain('is not linearizable');
  });

  it('returns a linearization that explains every response', () => {
    const verdict = checkConfig(parseHistory(goodHistories['six overlapping operations'] ?? ''));
    expect(verdict).toMatchObject({
      type: 'linearizable',
      order: ['u', 'p', 'q', 't', 'r', 's'].map((client) => ({ client })),
    });
  });

  it('explains the shortest failing prefix', () => {
    const text = `
      p@node-1 0-1 create a -> done 1
      q@node-2 2-3 read -> found 1 a
      p@node-1 4-20 write b @1 -> done 2
      q@node-2 5-6 read -> found 2 b
      r@node-3 7-8 read -> found 1 a
      q@node-2 9-10 read -> found 1 a
      s@node-1 21-22 delete @2 -> done`;
    const prefix = shortestFailingPrefix(parseHistory(text));
    expect(prefix.last).toMatchObject({ client: 'r', calledMs: 7 });
    expect(prefix.operations.map(({ client, calledMs }) => `${client}${calledMs}`)).toEqual([
      'p0',
      'q2',
      'p4',
      'q5',
      'r7',
    ]);
    expect(checkHistory(parseHistory(text)).failures).toEqual([
      [
        'config "k" is not linearizable; the shortest failing prefix has 5 operations:',
        '  0.000s-0.001s     p@node-1: create a -> done as version 1',
        '  0.002s-0.003s     q@node-2: read -> version 1, a',
        '  0.004s-...        p@node-1: write b over version 1 -> outcome unknown',
        '  0.005s-0.006s     q@node-2: read -> version 2, b',
        '> 0.007s-0.008s     r@node-3: read -> version 1, a',
        'The last response (>) fits no order. The longest valid order ends with',
        '    0.000s-0.001s     p@node-1: create a -> done as version 1',
        '    0.002s-0.003s     q@node-2: read -> version 1, a',
        '    0.004s-...        p@node-1: write b over version 1 -> outcome unknown',
        '    0.005s-0.006s     q@node-2: read -> version 2, b',
        '  which leaves version 2, content b; it cannot place',
        '    0.007s-0.008s     r@node-3: read -> version 1, a',
      ].join('\n'),
    ]);
  });

  it('shows only the latest operations of a long history', () => {
    const reads = Array.from({ length: 100 }, (_, n) => `q ${10 + 2 * n}-${11 + 2 * n} read -> found 1 a`);
    const [explanation] = checkHistory(
      parseHistory(['p 0-1 create a -> done 1', ...reads, 'q 500-501 read -> missing'].join('\n')),
    ).failures;
    expect(explanation).toContain('has 102 operations');
    expect(explanation).toContain('(62 earlier operations omitted)');
    expect(explanation?.split('\n').length).toBeLessThan(60);
  });

  it('reports undecided at its limit, and counts that as a failure', () => {
    // Twenty writes with unknown outcomes, and a response that only one specific subset of them could explain.
    const changes = Array.from({ length: 20 }, (_, n) => `c${n} 2-? write ${n} @* -> unknown`);
    const text = ['p 0-1 create a -> done 1', ...changes, 'q 3-4 read -> found 30 z'].join('\n');
    expect(checkConfig(parseHistory(text), 2_000).type).toBe('undecided');
    expect(checkHistory(parseHistory(text), 2_000).failures).toEqual([
      'config "k": undecided after 2001 configurations',
    ]);
  });

  it('decides a history of ten thousand operations with a hundred unknown outcomes', () => {
    const lines = ['p 0-1 create v1 -> done 1', 'p 1-2 write v2 @1 -> done 2'];
    for (let version = 2; version < 2_500; version++) {
      const at = version * 10;
      const next = `write v${version + 1} @${version}`;
      lines.push(`r ${at}-${at + 9} read -> found ${version} v${version}`);
      lines.push(`s ${at + 1}-${at + 3} write x @${version - 1} -> conflict ${version}`);
      lines.push(
        version % 25 === 0 ? `u ${at}-? ${next} -> unknown` : `p ${at}-${at + 8} ${next} -> done ${version + 1}`,
      );
      lines.push(`t ${at + 7}-${at + 9} read -> found ${version + 1} v${version + 1}`);
    }
    const verdict = checkConfig(parseHistory(lines.join('\n')));
    expect(verdict.type).toBe('linearizable');
    expect(verdict.configurations).toBeLessThan(10_000);
  });
});
