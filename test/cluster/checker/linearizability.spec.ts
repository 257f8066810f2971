import { checkConfig, checkHistory } from './check-history';
import { parseHistory } from './history-notation';

const goodHistories = {
  'the full lifecycle of one config': `
    p 0-1 create a -> done 1
    p 1-2 write b @1 -> done 2
    p 2-3 read -> found 2 b
    p 3-4 delete @2 -> done
    p 4-5 read -> missing
    p 5-6 create c -> done 4
    p 6-7 read -> found 4 c`,
  'an unknown write that surfaces late': `
    p 0-1 create a -> done 1
    p 2-? write b @1 -> unknown
    q 3-4 read -> found 1 a
    q 5-6 read -> found 1 a
    q 7-8 read -> found 2 b
    q 9-10 read -> found 2 b`,
  'an unknown write that never took effect': `
    p 0-1 create a -> done 1
    p 2-? write b @1 -> unknown
    q 3-4 write c @1 -> done 2
    q 5-6 read -> found 2 c`,
  'six overlapping operations': `
    p 0-9 create a -> done 1
    q 0-9 write b @1 -> done 2
    r 0-9 delete @2 -> done
    s 0-9 create d -> done 4
    t 0-9 read -> found 2 b
    u 0-9 read -> missing`,
};

const badHistories = {
  'stale read: a deposed leader serves its own state': `
    p@node-1 0-1 create a -> done 1
    p@node-2 2-3 write b @1 -> done 2
    q@node-1 4-5 read -> found 1 a`,
  'non-monotonic read: new, then old, within one write': `
    p 0-1 create a -> done 1
    p 2-9 write b @1 -> done 2
    q 3-4 read -> found 2 b
    q 5-6 read -> found 1 a`,
  'lost update: both writers got the same version': `
    p 0-1 create a -> done 1
    p 2-5 write b @1 -> done 2
    q 2-5 write c @1 -> done 2`,
  'lost write: acknowledged, then gone': `
    p 0-1 create a -> done 1
    p 2-3 write b @1 -> done 2
    q 4-5 write c @1 -> conflict 1`,
  'split brain: two sides diverge': `
    p@node-1 0-1 create a -> done 1
    p@node-1 2-3 write b @1 -> done 2
    q@node-3 2-4 write c @1 -> done 2
    p@node-1 5-6 read -> found 2 b
    q@node-3 5-6 read -> found 2 c`,
  'an unknown write that surfaces and then disappears': `
    p 0-1 create a -> done 1
    p 2-? write b @1 -> unknown
    q 3-4 read -> found 2 b
    q 5-6 write c @1 -> done 2`,
  'duplicated write: a retry was applied twice': `
    p 0-1 create a -> done 1
    p 2-5 write b @* -> done 2
    q 6-7 read -> found 3 b`,
  'a rejected write took effect': `
    p 0-1 create a -> done 1
    p 2-3 write b @1 -> done 2
    q 4-5 write c @1 -> conflict 2
    q 6-7 read -> found 3 c`,
  'a deleted config reappears': `
    p 0-1 create a -> done 1
    p 2-3 delete @1 -> done
    q 4-5 read -> found 1 a`,
  'one key of many is wrong': `
    p 0-1 x:create a -> done 1
    q 0-1 y:create a -> done 1
    p 2-3 x:write b @1 -> done 2
    q 4-5 x:read -> found 1 a
    q 6-7 y:read -> found 1 a`,
};

describe('the linearizability checker', () => {
  it.each(Object.entries(goodHistories))('accepts %s', (_name, text) => {
    expect(checkHistory(parseHistory(text)).failures).toEqual([]);
  });

  it.each(Object.entries(badHistories))('rejects %s', (_name, text) => {
    const { failures } = checkHistory(parseHistory(text));
    expect(failures).toHaveLength(1);
    expect(failures[0]).toContain('is not linearizable');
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
});
