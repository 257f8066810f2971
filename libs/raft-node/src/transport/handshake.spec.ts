import { anIdentity } from '../../test/test-transport';
import { ClusterKey } from './cluster-key';
import { FRAME, FRAME_HEADER_BYTES } from './frame';
import { AcceptorHandshake, type Agreement, DiallerHandshake, type Handshake, type HandshakeParty } from './handshake';
import type { ProtocolRange } from './hello';
import { RecordVerifier, RECORD_HEADER_BYTES, RecordSigner } from './record-tag';

interface PartyOptions {
  readonly secrets?: readonly string[];
  readonly clusterId?: string | null;
  readonly versions?: ProtocolRange;
}

function party(
  nodeId: string,
  { secrets = ['s'], clusterId = 'c', versions = [1, 1] }: PartyOptions = {},
): HandshakeParty {
  return { identity: anIdentity(nodeId, clusterId), keys: secrets.map((secret) => new ClusterKey(secret)), versions };
}

const selective = (self: HandshakeParty): HandshakeParty => ({ ...self, findIncompatibility: () => 'too old' });

const deliver = (to: Handshake, bytes: Buffer) =>
  to.receive(bytes[FRAME_HEADER_BYTES - 1]!, bytes.subarray(FRAME_HEADER_BYTES));

/** Runs a handshake and returns its four frames and its result. Throws if either side rejects it. */
function runHandshake(dialler: DiallerHandshake, acceptor: AcceptorHandshake) {
  const hello = dialler.begin();
  const reply = deliver(acceptor, hello);
  const proof = deliver(dialler, reply.send!);
  if (reply.rejection !== undefined) throw reply.rejection;
  const accepted = deliver(acceptor, proof.send!);
  const dialled = deliver(dialler, accepted.send!);
  if (accepted.rejection !== undefined) throw accepted.rejection;
  const frames = [hello, reply.send!, proof.send!, accepted.send!];
  return { frames, dialled: dialled.agreement!, accepted: accepted.agreement! };
}

const dialler = (self: HandshakeParty = party('node-1'), expected: string | null = 'node-2') =>
  new DiallerHandshake(self, 'messages', expected);
const acceptor = (self: HandshakeParty = party('node-2')) => new AcceptorHandshake(self);
const keys = ({ sendKey, receiveKey }: Agreement) => [sendKey, receiveKey].map((key) => key.export().toString('hex'));

describe('handshake', () => {
  it('derives matching send and receive keys on both sides, and new keys for each session', () => {
    const first = runHandshake(dialler(), acceptor());
    const second = runHandshake(dialler(), acceptor());
    expect(keys(first.dialled)).toEqual(keys(first.accepted).reverse());
    expect(new Set([first, second].flatMap(({ dialled }) => keys(dialled))).size).toBe(4);
    expect(first.accepted).toMatchObject({
      peer: anIdentity('node-1', 'c'),
      lane: 'messages',
      version: 1,
    });
    expect(first.accepted.isSameCluster).toBe(true);
  });

  it.each([
    ['another secret', [dialler(), acceptor(party('node-2', { secrets: ['t'] }))], 'secret'],
    ['another cluster', [dialler(), acceptor(party('node-2', { clusterId: 'd' }))], 'cluster'],
    ['an unexpected node ID', [dialler(party('node-1'), 'node-3'), acceptor()], 'identity'],
    ["a peer with this node's own ID", [dialler(party('node-2'), null), acceptor()], 'identity'],
    ['an incompatible acceptor', [dialler(selective(party('node-1'))), acceptor()], 'protocol'],
    ['an incompatible dialler', [dialler(), acceptor(selective(party('node-2')))], 'protocol'],
    ['only newer versions', [dialler(), acceptor(party('node-2', { versions: [2, 3] }))], 'protocol'],
  ] as const)('rejects %s', (_, [one, other], reason) => {
    expect(() => runHandshake(one, other)).toThrow(expect.objectContaining({ reason }));
  });

  it('negotiates the highest version that both sides support', () => {
    const { dialled } = runHandshake(
      dialler(party('node-1', { versions: [1, 4] })),
      acceptor(party('node-2', { versions: [2, 3] })),
    );
    expect(dialled.version).toBe(3);
  });

  it('reports the same cluster only if both sides belong to it', () => {
    const { dialled } = runHandshake(dialler(party('node-1', { clusterId: null })), acceptor());
    expect(dialled.isSameCluster).toBe(false);
  });

  it('allows secrets to be rotated one node at a time', () => {
    const [before, between, after] = [['old'], ['old', 'new'], ['new', 'old']].map((secrets) => [
      party('node-1', { secrets }),
      party('node-2', { secrets }),
    ]) as [HandshakeParty[], HandshakeParty[], HandshakeParty[]];
    const pairs = [
      [before, between],
      [between, before],
      [between, after],
      [after, between],
    ];
    for (const [one, other] of pairs)
      expect(runHandshake(dialler(one![0]), acceptor(other![1])).dialled.isSameCluster).toBe(true);
    expect(() => runHandshake(dialler(after[0]), acceptor(before[1]))).toThrow(
      "does not know this node's cluster secret",
    );
  });

  it('rejects a proof replayed from another session', () => {
    const { frames } = runHandshake(dialler(), acceptor());
    const [hello, reply, proof, last] = frames as [Buffer, Buffer, Buffer, Buffer];
    const victim = acceptor();
    deliver(victim, hello);
    expect(() => deliver(victim, proof)).toThrow(expect.objectContaining({ reason: 'secret' }));
    const caller = dialler();
    deliver(caller, reply);
    expect(() => deliver(caller, last)).toThrow(expect.objectContaining({ reason: 'secret' }));
  });

  it('accepts no claim that its cluster was replaced from a recorded session', () => {
    const successor = { ...party('node-2'), identity: { ...anIdentity('node-2', 'd'), replacedClusterIds: ['c'] } };
    const [first, other] = [dialler(), acceptor(successor)];
    const reply = deliver(other, first.begin()).send!;
    const proof = deliver(other, deliver(first, reply).send!).send!;
    expect(() => deliver(first, proof)).toThrow(expect.objectContaining({ reason: 'replaced' }));
    const second = dialler();
    deliver(second, reply);
    expect(() => deliver(second, proof)).toThrow(expect.objectContaining({ reason: 'secret' }));
  });

  it.each([{ replacedClusterIds: 'c' }, { replacedClusterIds: [1] }, { successorId: 'd\nwarn' }])(
    'rejects an identity with %j',
    (fields) => {
      const invalid = { ...party('node-1'), identity: { ...anIdentity('node-1'), ...fields } } as HandshakeParty;
      expect(() => deliver(acceptor(), dialler(invalid).begin())).toThrow(
        expect.objectContaining({ reason: 'malformed' }),
      );
    },
  );

  it('rejects its own frames reflected back to it', () => {
    const caller = dialler(party('node-1'), null);
    const { send } = deliver(caller, caller.begin());
    expect(() => deliver(caller, send!)).toThrow(expect.objectContaining({ reason: 'secret' }));
  });

  it('does not authenticate itself through a man in the middle', () => {
    // Relay the proof that the node creates as a dialler back to the same node as an acceptor.
    const node = party('node-1');
    expect(() => runHandshake(dialler(node, 'node-2'), acceptor(node))).toThrow(
      expect.objectContaining({ reason: 'identity' }),
    );
    const crossed = acceptor(node);
    const caller = dialler(node, null);
    const other = deliver(acceptor(node), caller.begin());
    const proof = deliver(caller, other.send!);
    deliver(crossed, other.send!);
    expect(() => deliver(crossed, proof.send!)).toThrow(expect.objectContaining({ reason: 'secret' }));
  });

  it.each([
    ['invalid JSON', 'hello'],
    ['a non-object body', 'null'],
    ['another protocol', '{"protocol":"http"}'],
    ['no version', '{"protocol":"config-guardian-raft"}'],
    ['a short nonce', '{"protocol":"config-guardian-raft","versions":[1,1],"nonce":"AAAA"}'],
  ])('rejects a hello with %s', (_, text) => {
    expect(() => acceptor().receive(FRAME.hello, Buffer.from(text))).toThrow(
      expect.objectContaining({ name: 'ConnectionRejection' }),
    );
  });

  it('rejects node IDs that could inject a log line or forge a member ID', () => {
    for (const nodeId of ['node-1\nwarn', 'node-1#x', '', 'n'.repeat(600)]) {
      const invalid = { ...party('node-1'), identity: anIdentity(nodeId) };
      expect(() => deliver(acceptor(), dialler(invalid).begin())).toThrow(
        expect.objectContaining({ reason: 'malformed' }),
      );
    }
  });
});

describe('record authentication', () => {
  const { dialled, accepted } = runHandshake(dialler(), acceptor());
  const signed = (signer: RecordSigner, text: string): Buffer => {
    const record = Buffer.concat([Buffer.alloc(RECORD_HEADER_BYTES), Buffer.from(text)]);
    signer.sign(record);
    return record.subarray(FRAME_HEADER_BYTES);
  };

  it('verifies records in order, and each only once', () => {
    const [signer, verifier] = [new RecordSigner(dialled.sendKey), new RecordVerifier(accepted.receiveKey)];
    const [first, second] = [signed(signer, 'first'), signed(signer, 'second')];
    expect(String(verifier.verify(first))).toBe('first');
    expect(String(verifier.verify(second))).toBe('second');
    expect(() => verifier.verify(second)).toThrow(expect.objectContaining({ reason: 'tampered' }));
  });

  it.each([
    ['a modified payload', (record: Buffer) => (record[record.length - 1]! ^= 1)],
    ['a modified tag', (record: Buffer) => (record[0]! ^= 1)],
  ])('rejects a record with %s', (_, change) => {
    const record = signed(new RecordSigner(dialled.sendKey), 'text');
    change(record);
    expect(() => new RecordVerifier(accepted.receiveKey).verify(record)).toThrow(
      expect.objectContaining({ reason: 'tampered' }),
    );
  });

  it('rejects a record that is out of sequence, reflected or truncated', () => {
    const signer = new RecordSigner(dialled.sendKey);
    const records = [signed(signer, 'first'), signed(signer, 'second')];
    expect(() => new RecordVerifier(accepted.receiveKey).verify(records[1]!)).toThrow('tag');
    expect(() => new RecordVerifier(dialled.receiveKey).verify(records[0]!)).toThrow('tag');
    expect(() => new RecordVerifier(accepted.receiveKey).verify(records[0]!.subarray(0, 10))).toThrow('tag');
  });
});
