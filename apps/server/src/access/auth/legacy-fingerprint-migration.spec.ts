import type { PinoLogger } from 'nestjs-pino';
import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithMembers } from '../../../../../test/support/access/members';
import { RequestFingerprinter } from '../../common/http/request-fingerprint';
import type { ConsensusNode } from '../../storage/consensus/consensus-node';
import type { NodeDatabase } from '../../storage/database/node-database';
import { createWebhook } from '../../webhooks/commands/create-webhook.command';
import { webhooksFeature } from '../../webhooks/webhooks.feature';
import type { AccessTokenSecrets } from './access-token-secrets';
import { LegacyFingerprintMigration } from './legacy-fingerprint-migration';

const hashes = { mine: 'm'.repeat(43), other: 'o'.repeat(43) };

it('recognizes a retried request before and after an upgrade, and replaces its unkeyed hash', async () => {
  const machine = aMachineWithMembers(webhooksFeature);
  const { window } = machine.machine;
  const { consensus } = aConsensus(machine);
  const fingerprinter = new RequestFingerprinter(['x'.repeat(32)]);
  const webhook = {
    url: 'https://hooks.example.com/',
    description: null,
    events: ['config.changed'],
    secret: 'whsec_',
  };
  const payloadOf = (commandId: string) => ({ projectId: 'shop', webhookId: `hook of ${commandId}`, ...webhook });
  const send = (hash: keyof typeof hashes, commandId = 'once') => {
    const identity = { commandId, idempotencyKey: 'key', ...fingerprinter.of('key', hashes[hash]) };
    return consensus.execute(createWebhook, payloadOf(commandId), aContext({ actorId: 'adam', ...identity }));
  };
  const expectRecognized = async (commandId: string) => {
    expect(await send('mine', commandId)).toMatchObject({ repeated: true });
    await expect(send('other', commandId)).rejects.toMatchObject({ code: 'idempotency-mismatch' });
  };

  // An older release stored the unkeyed hash.
  machine.run(createWebhook, payloadOf('once'), { actor: 'adam', id: 'once', fingerprint: hashes.mine });
  await expectRecognized('once');
  const stored = [{ index: '1', fingerprint: hashes.mine }];
  const statements: unknown[][] = [];
  const query = (text: string, values?: unknown[]): Promise<unknown> => {
    if (values) statements.push(values);
    return Promise.resolve(text.startsWith('SELECT') ? stored : []);
  };
  const migration = new LegacyFingerprintMigration(
    { fingerprinter } as AccessTokenSecrets,
    { isStarted: true, machine: machine.machine } as unknown as ConsensusNode,
    { dataSource: { query } } as unknown as NodeDatabase,
    {} as PinoLogger,
  );
  expect(await migration.replace()).toBe(2);
  expect(window.find('once')?.fingerprint).toBe(fingerprinter.fromStoredHash(hashes.mine));
  expect(statements).toEqual([[['1'], [fingerprinter.fromStoredHash(hashes.mine)]]]);
  await expectRecognized('once');

  expect(await send('mine', 'later')).toMatchObject({ repeated: false });
  expect(window.find('later')?.fingerprint).not.toContain(hashes.mine);
  await expectRecognized('later');
});
