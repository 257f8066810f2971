import type { ScenarioApiKey, SeededBasics } from './basics';
import type { Seeder } from './seeder';

/** Seeds API keys with and without a list of configs, and a name that was revoked and used again. */
export async function seedNamedKeys(seeder: Seeder, { olga, anything }: SeededBasics) {
  const { id: projectId } = await seeder.project('post office');
  await seeder.grant(projectId, olga, 'viewer');
  const keys = ['parcels.limits', 'stamps', 'payroll'];
  for (const key of keys) await seeder.create(projectId, key, anything, { name: key });

  const path = `/v1/projects/${projectId}/api-keys`;
  const create = async (name: string, configs?: readonly string[]): Promise<ScenarioApiKey> => {
    const { apiKey } = await seeder.admin.call<{ apiKey: string }>('POST', path, { name, configs });
    return { apiKey, configs: keys };
  };
  const revoked = await create('counter', ['payroll']);
  await seeder.change('DELETE', `${path}/counter`);
  const limited = await create('counter', ['parcels.*', 'stamps', 'unmatched']);
  const unlimited = await create('back-office');
  return { projectId, apiKeys: [revoked, limited, unlimited] };
}
