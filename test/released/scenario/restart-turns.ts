import { eventually } from '../../support/common/eventually';
import type { Seeder } from './seeder';
import type { Receivers, SeededWebhook } from './webhooks';

export interface SeededRestartTurns {
  readonly projectId: string;
  readonly webhook: SeededWebhook;
}

/**
 * Seeds two apps that restart in turns, each for the config with its name. In both, one restart succeeds and the next
 * one fails. The turn of `lamp` stays stopped, and a fix releases that of `horn`. The instances open no stream, because
 * their failures would keep a health window open, which depends on the clock and could not be replayed.
 */
export async function seedRestartTurns(seeder: Seeder, { accepting }: Receivers): Promise<SeededRestartTurns> {
  const { admin } = seeder;
  const { id: projectId, apiKey } = await seeder.project('lighthouse');
  const project = `/v1/projects/${projectId}`;
  const { id: schemaId } = await seeder.schema('lighthouse settings', { type: 'string' });
  const { id: webhookId, secret } = await admin.call<{ id: string; secret: string }>('POST', `${project}/webhooks`, {
    url: accepting.url,
    events: ['restarts.stopped'],
  });
  const listDeliveries = async (): Promise<readonly { id: string }[]> =>
    (await admin.call<{ items: readonly { id: string }[] }>('GET', `${project}/webhooks/${webhookId}/deliveries`))
      .items;
  const publish = async (key: string, content: string): Promise<number> =>
    (await seeder.change<{ modIndex: number }>('PUT', `${project}/configs/${key}`, { content })).modIndex;

  const stopRestarts = async (app: string): Promise<void> => {
    await seeder.create(projectId, app, schemaId, 'first');
    const index = await publish(app, 'harmful');
    const restart = async (instance: string, result: object): Promise<void> => {
      const post = (route: string, fields: object) =>
        admin.send(
          'POST',
          `/v1/watch/${route}`,
          { app, instance, client: instance, command: app, index, ...fields },
          { 'x-api-key': apiKey },
        );
      const { body } = await post('turns', { keys: [app], maxUnavailable: '25%' });
      if (body['status'] !== 'granted') throw new Error(`${app} got no turn: ${JSON.stringify(body)}`);
      await post('turns/results', result);
    };
    await restart('a', { result: 'healthy' });
    await restart('b', { result: 'failed', failure: { kind: 'exit', exitCode: 1 } });
  };
  await stopRestarts('lamp');
  await stopRestarts('horn');
  await eventually('both stops are announced', async () => (await listDeliveries()).length === 2);
  await publish('horn', 'fixed');

  type Instances = { restarts: readonly { app: string; state: string }[] };
  const { restarts } = await admin.call<Instances>('GET', `${project}/instances`);
  const states = restarts.map(({ app, state }) => `${app} ${state}`).join(', ');
  if (states !== 'lamp stopped') throw new Error(`the restarts are ${states}`);

  const [delivery] = await listDeliveries();
  return { projectId, webhook: { id: webhookId, projectId, secrets: [secret], deliveryId: delivery?.id } };
}
