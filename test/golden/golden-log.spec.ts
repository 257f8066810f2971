import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Feature } from '../../apps/server/src/storage/consensus/command.registry';
import { commandName } from '../../apps/server/src/storage/consensus/command';
import { encodeEnvelope } from '../../apps/server/src/storage/consensus/envelope';
import { Rejected, type RejectionDetail } from '../../apps/server/src/common/problems/rejected';
import { createRegistry } from '../support/node/every-feature';
import {
  bytesOf,
  envelopeOf,
  type GoldenEntry,
  goldenLines,
  isEntry,
  replayGolden,
  rewordableSince,
} from './golden-log';
import { goldenSteps } from './golden-steps';

/** These commands cannot be rejected: for them, a missing row is not an error. */
const neverRejected = new Set([
  'rollout.store-evidence@1',
  'health.record-window@1',
  'restarts.record-turns@1',
  'session.end@1',
  'session.purge-expired@1',
  'api-key.expire@1',
  'user.create-first-admin@1',
  'user.create-first-admin@2',
  'cluster.raise-version@1',
  'cluster.succeed@1',
  'cluster.succeed@2',
  'webhook.note-progress@1',
  'webhook.note-progress@2',
  'token.note-use@1',
  'api-key.record-use@1',
  'project.remove-part@1',
  'retention.prune@1',
  'account.name@1',
  'account.set-groups-problem@1',
  'account.renew@1',
  'account.change-groups@1',
  'account.refuse@1',
  'account.note-failed-check@1',
  'account.suspend@1',
  'account.resume@1',
  'user.unlink@1',
  'secret.reseal@1',
  'secret.reseal@2',
  'secret.reseal@3',
  'secret.purge-kept@1',
  'webhook.encrypt-urls@1',
]);

const neverApplied = new Set(['outcome.reject@1']);

/** Where the golden log ended in the newest release, and that release's cluster version. */
const released = { lastIndex: 727, clusterVersion: 9 };

const lines = goldenLines();
const entries = lines.filter(isEntry);

/** Returns the outcomes that the log contains for each `type@version`. */
function outcomes(): ReadonlyMap<string, ReadonlySet<string>> {
  const statusesByCommand = new Map<string, Set<string>>();
  for (const entry of entries) {
    const envelope = envelopeOf(entry);
    if (!envelope || !entry.outcome || entry.duplicate) continue;
    const name = commandName(envelope.type, envelope.version);
    statusesByCommand.set(name, (statusesByCommand.get(name) ?? new Set()).add(entry.outcome.status));
  }
  return statusesByCommand;
}

describe('the golden log', () => {
  it('replays with the same outcomes and state hashes as when it was released', () => {
    expect(replayGolden(lines).differences).toEqual([]);
    expect(lines.at(-1)).toHaveProperty('stateHash');
  });

  it('covers every registered command, both applied and rejected where possible', () => {
    const recorded = outcomes();
    const registered = createRegistry().commands.map(({ type, version }) => commandName(type, version));
    for (const name of registered) {
      const expected = [
        ...(neverApplied.has(name) ? [] : ['applied']),
        ...(neverRejected.has(name) ? [] : ['rejected']),
      ];
      expect({ name, outcomes: [...(recorded.get(name) ?? [])].sort() }).toEqual({ name, outcomes: expected });
    }
    expect([...recorded.keys()].sort()).toEqual(registered.sort());
  });

  it('has no unreleased command that could be proposed at a released cluster version', () => {
    const envelopes = entries
      .filter(({ index }) => index <= released.lastIndex)
      .flatMap((entry) => envelopeOf(entry) ?? []);
    const releasedNames = new Set(envelopes.map(({ type, version }) => commandName(type, version)));
    const proposable = createRegistry().commands.filter(({ since = 1 }) => since <= released.clusterVersion);
    expect(new Set(proposable.map(({ type, version }) => commandName(type, version)))).toEqual(releasedNames);
  });

  it('uses a registry that contains the commands of every feature folder', async () => {
    const sources = join(__dirname, '..', '..', 'apps', 'server', 'src');
    const registry = createRegistry();
    const files = readdirSync(sources, { recursive: true, encoding: 'utf8' });
    let commandCount = 0;
    for (const file of files.filter((name) => name.endsWith('.feature.ts'))) {
      const features = Object.values((await import(join(sources, file))) as Record<string, Feature>);
      for (const { type, version } of features.flatMap(
        ({ commands = [] }) => commands as { type: string; version: number }[],
      )) {
        commandCount += 1;
        expect(registry.command(type, version)).toBeDefined();
      }
    }
    expect(commandCount).toBe(registry.commands.length);
  });

  it('is encoded to identical bytes by this build', () => {
    for (const entry of entries) {
      const envelope = envelopeOf(entry);
      if (envelope) expect(Buffer.from(encodeEnvelope(envelope)).toString()).toBe(bytesOf(entry)?.toString());
    }
  });

  it('contains every defined step', () => {
    const recorded = new Set(entries.map((entry) => envelopeOf(entry)?.requestId));
    expect(goldenSteps.filter(({ name, command }) => command && !recorded.has(`step ${name}`))).toEqual([]);
  });

  it('detects a changed encoding, rule or row', () => {
    const position = entries.findIndex((entry) => envelopeOf(entry)?.requestId === 'step user');
    const replayWithChange = (change: (entry: GoldenEntry) => Partial<GoldenEntry>) =>
      replayGolden(
        lines.map((line) => (line === entries[position] ? { ...line, ...change(line as GoldenEntry) } : line)),
      );
    const replaceInData = (from: string, to: string) => (entry: GoldenEntry) => ({
      data: Buffer.from(String(bytesOf(entry)).replace(from, to)).toString('base64'),
    });
    expect(replayWithChange(replaceInData('"name":"The ada"', '"name":"The eve"')).differences).not.toEqual([]);
    expect(
      replayWithChange(replaceInData('"passwordHash":"hash of ada"', '"passwordHash":"other"')).differences,
    ).not.toEqual([]);
    expect(
      replayWithChange(() => ({ outcome: { status: 'rejected', code: 'email-taken', detail: {} } })).differences,
    ).toHaveLength(1);
    expect(() => replayWithChange(replaceInData('"version":1', '"version":99'))).toThrow(
      'which this build does not support',
    );
  });
});

describe('a changed rejection', () => {
  /** Replays the log as if every command had this `since`, and changes the rejections of all rules and permissions. */
  function differencesAfter(change: (detail: RejectionDetail) => RejectionDetail, since: number): readonly string[] {
    function withChange<Result>(run: () => Result): Result {
      try {
        return run();
      } catch (error) {
        throw error instanceof Rejected ? new Rejected(error.code, change(error.detail)) : error;
      }
    }
    const [original, registry] = [createRegistry(), createRegistry()];
    registry.checkPermission = (...input) => withChange(() => original.checkPermission(...input));
    registry.command = (type, version) => {
      const command = original.command(type, version);
      return command && { ...command, since, apply: (...input) => withChange(() => command.apply(...input)) };
    };
    return replayGolden(lines, registry).differences;
  }

  const reword = (detail: RejectionDetail): RejectionDetail => ({
    ...detail,
    detail: 'Reworded.',
    errors: detail.errors?.map((error) => ({ ...error, message: 'reworded' })),
  });

  it('keeps every state hash and passes if a new command only rewords it', () => {
    expect(differencesAfter(reword, rewordableSince)).toEqual([]);
  });

  it('is detected if a parameter differs, or an older command rewords it', () => {
    expect(differencesAfter((detail) => ({ ...detail, currentVersion: 99 }), rewordableSince)).not.toEqual([]);
    expect(differencesAfter(reword, rewordableSince - 1)).not.toEqual([]);
  });
});
