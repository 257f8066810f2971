import { configuration, entryOverhead, MemoryStorage, type RaftOptions, RawNode } from '@config-guardian/raft';

/** The leader of a three-member group whose followers never acknowledge, so nothing is ever committed. */
function anIsolatedLeader(options: Partial<RaftOptions> = {}): RawNode {
  const { node, work } = aMember(['1', '2', '3'], options);
  node.campaign();
  work();
  node.step({ type: 'vote-response', from: '2', to: '1', term: 1, reject: false });
  work();
  return node;
}

function aMember(voters: readonly string[], options: Partial<RaftOptions> = {}) {
  const storage = new MemoryStorage(configuration(voters));
  const node = new RawNode({ id: '1', storage, random: () => 0, preVote: false, ...options });
  const work = () => {
    while (node.hasReady()) {
      const ready = node.ready();
      storage.write(ready);
      node.advance(ready);
    }
  };
  return { node, work };
}

const emptyCommand = new Uint8Array(0);

describe('propose', () => {
  it('refuses an empty list of commands', () => {
    const leader = anIsolatedLeader();
    expect(leader.propose([])).toEqual({ ok: false, reason: 'no-commands' });
    expect(leader.status()).toMatchObject({ lastIndex: 1, uncommittedSize: 0 });
  });

  it('counts the entry overhead of empty commands against the uncommitted limit', () => {
    const leader = anIsolatedLeader({ maxUncommittedSize: 10 * entryOverhead });
    expect(leader.propose(Array(10).fill(emptyCommand))).toMatchObject({ ok: true });
    expect(leader.status().uncommittedSize).toBe(10 * entryOverhead);
    expect(leader.propose([emptyCommand])).toEqual({ ok: false, reason: 'overloaded' });
  });
});

it('counts nothing as uncommitted once everything is committed', () => {
  const { node, work } = aMember(['1']);
  node.campaign();
  work();
  node.propose([emptyCommand, new Uint8Array(7)]);
  expect(node.status().uncommittedSize).toBe(2 * entryOverhead + 7);
  work();
  expect(node.status()).toMatchObject({ applied: 3, uncommittedSize: 0 });
});
