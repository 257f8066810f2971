import {
  checkMessage,
  CommitLost,
  configuration,
  EntriesLost,
  type Entry,
  MemoryStorage,
  RaftInvariantError,
  type RaftOptions,
  RawNode,
} from '@config-guardian/raft';
import { maxTermOrIndex } from '../src/entry';
import { withDefaults } from '../src/options';

const initialConfiguration = configuration(['1', '2', '3']);
const changedTo = (voters: string[], index: number): Entry => ({
  type: 'configuration',
  index,
  term: 1,
  configuration: configuration(voters),
});

function boot(entries: readonly Entry[], options: Partial<RaftOptions> = {}, commit = 0): RawNode {
  const storage = new MemoryStorage(initialConfiguration);
  storage.append(entries);
  storage.setHardState({ term: 1, vote: null, commit });
  return new RawNode({ id: '1', storage, random: () => 0, ...options });
}

describe('a member at startup', () => {
  it('uses the latest configuration in its log, even if its commit index was lost', () => {
    const node = boot([changedTo(['1', '2'], 1), changedTo(['1', '2', '4'], 2)]);
    expect(node.status()).toMatchObject({
      commit: 0,
      configurationIndex: 2,
      configuration: { voters: ['1', '2', '4'] },
    });
    expect(node.configurationAt(1)).toEqual(configuration(['1', '2']));
    expect(node.configurationAt(0)).toEqual(initialConfiguration);
  });

  it("uses its snapshot's configuration when the earlier log has been compacted", () => {
    const storage = new MemoryStorage(initialConfiguration);
    storage.install({ index: 7, term: 1, configuration: configuration(['1', '9']), data: new Uint8Array(0) });
    storage.append([{ type: 'no-op', index: 8, term: 1 }]);
    storage.setHardState({ term: 1, vote: null, commit: 0 });
    const node = new RawNode({ id: '1', storage, random: () => 0 });
    expect(node.status()).toMatchObject({ commit: 7, applied: 7, configuration: { voters: ['1', '9'] } });
    expect(node.configurationAt(6)).toBeUndefined();
  });

  it('raises its commit index to the applied index, and hands out only later entries', () => {
    const entries: Entry[] = [1, 2, 3].map((index) => ({ type: 'no-op', index, term: 1 }));
    const node = boot(entries, { applied: 2 });
    expect(node.status()).toMatchObject({ commit: 2, applied: 2 });
    const restarted = boot(entries, { applied: 1 }, 3);
    expect(restarted.ready().committed.map((entry) => entry.index)).toEqual([2, 3]);
  });

  it('caps a stored commit index at the end of its log', () => {
    expect(boot([{ type: 'no-op', index: 1, term: 1 }], {}, 9).status().commit).toBe(1);
  });

  it('rejects a state machine that is ahead of the log', () => {
    expect(() => boot([], { applied: 5 })).toThrow(RaftInvariantError);
  });

  it('rejects a log whose last term is higher than the stored term', () => {
    expect(() => boot([{ type: 'no-op', index: 1, term: 2 }])).toThrow('the stored term is 1');
  });

  it.each<[string, Partial<RaftOptions>]>([
    ['electionTicks', { electionTicks: 1, heartbeatTicks: 1 }],
    ['heartbeatTicks', { heartbeatTicks: 0 }],
    ['maxInflightMsgs', { maxInflightMsgs: 0 }],
    ['maxInflightBytes', { maxSizePerMsg: 10, maxInflightBytes: 5 }],
    ['maxInflightBytes', { maxInflightBytes: NaN }],
    ['maxApplyingSize', { maxApplyingSize: 0 }],
    ['maxUncommittedSize', { maxUncommittedSize: -1 }],
    ['candidacyTicks', { candidacyTicks: 0 }],
  ])('rejects an invalid option: %s', (name, options) => {
    expect(() => boot([], options)).toThrow(name);
  });

  it('uses the default for an option that is set to undefined', () => {
    const options = ['applied', 'electionTicks', 'heartbeatTicks', 'candidacyTicks', 'preVote', 'checkQuorum'];
    const limits = ['maxSizePerMsg', 'maxApplyingSize', 'maxUncommittedSize', 'maxInflightMsgs', 'maxInflightBytes'];
    const required = { id: '1', storage: new MemoryStorage(initialConfiguration), random: () => 0 };
    const undefinedOptions = Object.fromEntries([...options, ...limits].map((name) => [name, undefined]));
    expect(withDefaults({ ...required, ...undefinedOptions })).toEqual(withDefaults(required));
    expect(Object.values(withDefaults({ ...required, ...undefinedOptions }))).not.toContain(undefined);
  });

  it('stops at the highest safe term, and sends no message beyond it', () => {
    const nodeAtTerm = (term: number) => {
      const storage = new MemoryStorage(initialConfiguration);
      storage.setHardState({ term, vote: null, commit: 0 });
      return { storage, node: new RawNode({ id: '1', storage, random: () => 0 }) };
    };
    const { storage, node } = nodeAtTerm(maxTermOrIndex - 1);
    node.campaign();
    const preVoteReady = node.ready();
    storage.write(preVoteReady);
    node.step({ type: 'pre-vote-response', from: '2', to: '1', term: maxTermOrIndex, reject: false });
    const voteReady = node.ready();
    storage.write(voteReady);
    node.advance(voteReady);
    const sent = [...preVoteReady.messages, ...node.ready().messages];
    expect(sent.map(({ type, term }) => [type, term])).toEqual([
      ['pre-vote', maxTermOrIndex],
      ['pre-vote', maxTermOrIndex],
      ['vote', maxTermOrIndex],
      ['vote', maxTermOrIndex],
    ]);
    for (const message of sent) expect(checkMessage(message)).toBe(message);
    expect(() => nodeAtTerm(maxTermOrIndex).node.campaign()).toThrow(RaftInvariantError);
  });
});

describe('a member that detects lost entries', () => {
  it('throws when told to commit entries that it does not have', () => {
    const node = boot([]);
    const heartbeat = { type: 'heartbeat', from: '2', to: '1', term: 1, commit: 4, context: 0 } as const;
    expect(() => node.step(heartbeat)).toThrow(EntriesLost);
  });

  it('throws when the leader has lost committed entries', () => {
    const node = boot([{ type: 'no-op', index: 1, term: 1 }], { applied: 1 });
    const entries: Entry[] = [{ type: 'no-op', index: 1, term: 2 }];
    const append = {
      type: 'append',
      from: '2',
      to: '1',
      term: 2,
      prevIndex: 0,
      prevTerm: 0,
      entries,
      commit: 0,
    } as const;
    expect(() => node.step(append)).toThrow(CommitLost);
  });
});
