import type { PinoLogger } from 'nestjs-pino';
import { aConfigMachine, consensusOf, root } from '../../../../../test/support/content/config-machine';
import { secretsOf } from '../../../../../test/support/content/secret-services';
import { encryptedTokens, tokenPurpose } from '../../access/sso/encrypted-tokens';
import type { ProviderSessionEntity } from '../../access/sso/provider-session.entity';
import { kidOf, StringCipher } from '../../common/string-cipher';
import { parseSettings } from '../../common/settings/settings';
import { sharedSecrets } from '../../common/settings/shared-secrets';
import { putSecret } from '../../content/secrets/commands/put-secret.command';
import { CommandRegistry } from '../consensus/command.registry';
import type { ConsensusNode } from '../consensus/consensus-node';
import type { PeerNetwork } from '../consensus/peers/peer-network';
import { encryptedSecrets, purposeOf } from '../../content/secret-values/encrypted-secrets';
import { KeyComparison } from './key-comparison';
import { Keyring } from './keyring';

const key = (kid: string): string => `${kid}:${kid.repeat(32)}`;
const typo = (kid: string): string => `${key(kid)}x`;
const [a, b] = [key('a'), key('b')];
/** The default data directory may hold a key that `npm start` has generated. */
const variables = { CLUSTER_SECRET: 'a cluster secret of the test', DATA_DIR: '/nonexistent' };

/** A node's SECRETS_KEYS. The special value `down` means that the node does not respond. */
type MemberKeys = string;

/** Creates nodes n1, n2, ... that share one state and an in-memory network. */
function aCluster(voters = 3) {
  const machine = aConfigMachine();
  const tokens: Partial<ProviderSessionEntity>[] = [];
  const registry = new CommandRegistry({ encrypted: [encryptedSecrets, { ...encryptedTokens, rows: () => tokens }] });
  const handlers = new Map<string, () => Promise<unknown>>();
  let count = 0;

  function startNode(nodeId: string, keys: MemberKeys, members: readonly object[]) {
    const settings = parseSettings({ ...variables, ...(keys !== '' && { SECRETS_KEYS: keys }) });
    const node = { isStarted: true, barrier: { wasConfirmed: true }, log: { status: () => ({ members }) } };
    const network = {
      hasPeers: true,
      identity: { nodeId },
      on: (_method: string, handler: () => Promise<unknown>) => handlers.set(nodeId, handler),
      request: async (peer: string): Promise<unknown> => {
        const handler = handlers.get(peer);
        if (!handler) throw new Error('unreachable');
        return JSON.parse(JSON.stringify(await handler()));
      },
    };
    const log: string[] = [];
    const logAt = (level: string) => (_fields: object, message: string) => log.push(`${level} ${message}`);
    const keyring = new Keyring(settings);
    const comparison = new KeyComparison(
      { ...node, machine: machine.machine } as unknown as ConsensusNode,
      network as unknown as PeerNetwork,
      keyring,
      { info: logAt('info'), warn: logAt('warn'), error: logAt('error') } as unknown as PinoLogger,
      registry,
      settings,
    );
    comparison.onModuleInit();
    return { keyring, comparison, log, kid: () => kidOf(keyring.encrypt('value', 'test')) };
  }

  return {
    tokens,
    disconnect: (nodeId: string) => handlers.delete(nodeId),
    store(keys: string): void {
      const secret = { projectId: 'p1', name: `s${(count += 1)}`, version: 1 };
      const ciphertext = secretsOf(consensusOf(machine), machine.events, keys).keyring.encrypt(
        'value',
        purposeOf(secret),
      );
      machine.run(
        putSecret,
        { ...secret, sealed: ciphertext, expectedVersion: null, checkedIndex: machine.index },
        root,
      );
    },
    /** Restarts all nodes and returns a lookup by node number. */
    async start(...keysByNode: readonly MemberKeys[]) {
      handlers.clear();
      const members = keysByNode.map((_, n) => ({ nodeId: `n${n + 1}`, role: n < voters ? 'voter' : 'learner' }));
      const nodes = keysByNode.map((keys, n) => (keys === 'down' ? undefined : startNode(`n${n + 1}`, keys, members)));
      for (const node of nodes) await node?.comparison.compare();
      return (n: number) => nodes[n - 1]!;
    },
  };
}

const keyMissingError = (text: string): Error =>
  expect.objectContaining({ code: 'secrets-key-missing', message: expect.stringContaining(text) }) as Error;

describe('a node with a mistyped key', () => {
  it.each([
    ['before the first secret is stored', false, 'mismatch'],
    ['after secrets are stored', true, 'cannot-decrypt'],
  ])('is excluded and cannot encrypt %s, while the others keep working', async (_name, hasSecrets, status) => {
    const cluster = aCluster();
    if (hasSecrets) cluster.store(a);
    const node = await cluster.start(a, a, typo('a'));
    expect(node(3).comparison.ownStatus).toMatchObject({ status, isExcluded: true });
    expect(node(3).kid).toThrow(keyMissingError('n1, n2'));
    expect(node(3).log).toEqual([expect.stringMatching(/^error .*ey "a" has a different value/)]);
    expect(node(1).kid()).toBe('a');
    expect(node(1).comparison.ownStatus).toMatchObject({ status: 'ok', isExcluded: false });
    expect(node(1).comparison.statusOf('n3').status).toBe(status);
    expect(node(1).comparison.hasMismatch).toBe(true);
  });

  it('is excluded even in the majority, because it cannot decrypt the stored secrets', async () => {
    const cluster = aCluster();
    cluster.store(a);
    const node = await cluster.start(a, typo('a'), typo('a'));
    expect([1, 2, 3].map((n) => node(n).comparison.ownStatus.isExcluded)).toEqual([false, true, true]);
    expect(node(1).kid()).toBe('a');
  });

  it('is the only one excluded if it stored a secret under an older release', async () => {
    const cluster = aCluster();
    for (const keys of [a, typo('a')]) cluster.store(keys);
    const node = await cluster.start(a, a, typo('a'));
    expect([1, 2, 3].map((n) => node(n).comparison.ownStatus.isExcluded)).toEqual([false, false, true]);
    expect(node(1).comparison.ownStatus.status).toBe('cannot-decrypt');
    expect(node(1).kid()).toBe('a');
    expect(node(3).kid).toThrow(keyMissingError('different value'));
  });

  it('blocks the first secret if it is unclear which value is correct', async () => {
    const node = await aCluster().start(a, 'down', typo('a'));
    expect(node(1).kid).toThrow(keyMissingError('Key "a" has a different value on n3'));
    expect(node(3).kid).toThrow(keyMissingError('Key "a" has a different value on n1'));
    expect(node(1).comparison.ownStatus).toMatchObject({ status: 'mismatch', isExcluded: false });
  });

  it('cannot encrypt while it cannot reach any other node', async () => {
    const node = await aCluster().start('down', 'down', typo('a'));
    expect(node(3).kid).toThrow(keyMissingError('not confirmed by n1, n2'));
  });

  it('is also excluded if it is a read replica', async () => {
    const node = await aCluster().start(a, a, a, typo('a'), typo('a'), typo('a'), typo('a'));
    expect([1, 4].map((n) => node(n).comparison.ownStatus.isExcluded)).toEqual([false, true]);
  });

  it('stays excluded when another node briefly stops responding', async () => {
    const cluster = aCluster();
    cluster.store(a);
    const node = await cluster.start(a, 'down', typo('a'));
    cluster.disconnect('n1');
    await node(3).comparison.compare();
    expect(node(3).comparison.ownStatus.isExcluded).toBe(true);
  });
});

describe('a node that is down', () => {
  it('blocks neither the first secret nor later ones', async () => {
    const cluster = aCluster();
    expect((await cluster.start(a, a, 'down', 'down', 'down'))(1).kid()).toBe('a');
    cluster.store(a);
    expect((await cluster.start(a, a, 'down'))(1).kid()).toBe('a');
  });

  it('postpones a rotation, which the status reports', async () => {
    const cluster = aCluster();
    cluster.store(a);
    const node = await cluster.start(`${b},${a}`, `${b},${a}`, 'down');
    expect([node(1).kid(), node(1).keyring.rotationTarget]).toEqual(['a', undefined]);
    expect(node(1).comparison.ownStatus.detail).toContain('Key "b" is not confirmed by n3');
    expect(node(1).comparison.statusOf('n3').status).toBe('unknown');
  });
});

describe('key rotation', () => {
  it.each([
    ['lacks it', a, 'is missing on n4'],
    ['has a typo in it', `${a},${typo('b')}`, 'has a different value on n4'],
  ])('does not use a new key while a read replica %s', async (_name, keys, problem) => {
    const cluster = aCluster();
    cluster.store(a);
    const node = await cluster.start(`${b},${a}`, `${b},${a}`, `${a},${b}`, keys);
    expect([node(1).kid(), node(1).keyring.rotationTarget]).toEqual(['a', undefined]);
    expect(node(1).log).toEqual([expect.stringMatching(new RegExp(`^warn .*Key "b" ${problem}`))]);
    expect([node(4).kid(), node(4).comparison.ownStatus.isExcluded]).toEqual(['a', false]);
  });

  it('reports no mismatch during the documented steps, and uses the new key once all nodes have it', async () => {
    const cluster = aCluster();
    cluster.store(a);
    const first = await cluster.start(`${a},${b}`, a, a);
    const second = await cluster.start(`${b},${a}`, `${a},${b}`, `${a},${b}`);
    expect([first(1), first(2), second(1), second(2)].filter((node) => node.comparison.hasMismatch)).toEqual([]);
    expect([first(1).keyring.rotationTarget, second(1).keyring.rotationTarget]).toEqual(['a', 'b']);
  });

  it('excludes a node that drops the old key too early', async () => {
    const cluster = aCluster();
    for (const keys of [a, b]) cluster.store(keys);
    const node = await cluster.start(b, `${b},${a}`, `${b},${a}`);
    expect(node(1).comparison.ownStatus).toMatchObject({
      isExcluded: true,
      detail: expect.stringContaining('Cannot decrypt 1 secret (key "a" is missing)'),
    });
    expect(node(2).comparison.ownStatus.detail).toBe('Keys in use: "a", "b".');
  });
});

describe('the first key of a cluster', () => {
  it('is not used while a running node lacks it', async () => {
    const node = await aCluster().start(a, a, '');
    expect(node(1).kid).toThrow(keyMissingError('Key "a" is missing on n3'));
    expect(node(3).kid).toThrow(keyMissingError('Set SECRETS_KEYS'));
    expect(node(3).comparison.ownStatus).toMatchObject({ status: 'ok', isExcluded: false });
  });

  it('is not used before the first comparison', () => {
    const keyring = new Keyring(parseSettings({ ...variables, SECRETS_KEYS: a }));
    expect(() => keyring.encrypt('value', 'test')).toThrow(keyMissingError('has not compared'));
  });
});

it('keeps all nodes ready and writable when all have lost a key', async () => {
  const cluster = aCluster();
  cluster.store(key('lost'));
  const node = await cluster.start(a, a, a);
  expect(node(1).comparison.ownStatus).toMatchObject({ status: 'cannot-decrypt', isExcluded: false });
  expect(node(1).kid()).toBe('a');
});

describe('SSO refresh tokens', () => {
  const fallback = new StringCipher(sharedSecrets(parseSettings(variables)));

  it('are checked like secrets, unless they are encrypted with the fallback key', async () => {
    const cluster = aCluster();
    const ciphertext = new Keyring(parseSettings({ SECRETS_KEYS: a })).encrypt('token', tokenPurpose);
    cluster.tokens.push({ token: ciphertext }, { token: fallback.encrypt('token', tokenPurpose) }, { token: '' });
    const node = await cluster.start(a, a, b);
    expect(node(1).comparison.usage?.undecryptable).toEqual([]);
    expect(node(3).comparison.ownStatus.detail).toContain('Cannot decrypt 1 SSO refresh token (key "a" is missing)');
  });

  it('stay readable on other nodes after a sign-in through a node with a mistyped key', async () => {
    const node = await aCluster().start(a, a, typo('a'));
    const ciphertext = node(3).keyring.withFallback(fallback).encrypt('token', tokenPurpose);
    expect(node(1).keyring.withFallback(fallback).decrypt(ciphertext, tokenPurpose)).toBe('token');
  });
});
