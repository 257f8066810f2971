import {
  closeValidator,
  integerSchemaUpTo,
  createServices,
} from '../../../../../../test/support/content/schema-services';
import { aConfigMachine, aContext, noPrecondition, root } from '../../../../../../test/support/content/config-machine';
import type { JsonValue } from '@config-guardian/values';
import { newestClusterVersion } from '../../../common/release';
import { createConfig } from '../commands/create-config.command';
import { deleteSchema } from '../commands/delete-schema.command';
import { putSecret } from '../../secrets/commands/put-secret.command';
import { impactVisibilityFor } from './impact-visibility.rules';

afterAll(closeValidator);

const asAdmin = () => aContext('admin', { ifMatch: '*' });

/** Creates a schema owned by p1 and used by a config in both p1 and p2. The admin of p1 cannot see p2. */
async function aSharedSchema() {
  const machine = aConfigMachine();
  machine.state.clusterVersion = newestClusterVersion;
  const { schemas, configs, changes } = createServices(machine);
  const { id } = await schemas.create({ name: 's', content: integerSchemaUpTo(10), projectId: 'p1' }, asAdmin());
  await configs.create('p1', { key: 'own', schemaId: id, content: 5 }, aContext());
  await configs.create('p2', { key: 'hidden', schemaId: id, content: 7 }, aContext());
  return {
    machine,
    id,
    impact: (content: JsonValue, actor = 'admin') => changes.impact(id, content, aContext(actor)),
    update: (content: JsonValue) => changes.update(id, { content }, {}, asAdmin()),
  };
}

describe('a project admin who changes a schema that other projects use', () => {
  it('gets the same response whether or not their configs would break', async () => {
    const { impact, update } = await aSharedSchema();
    const expected = { breaks: [], checked: 1, hidden: 1, warnings: [] };
    expect([await impact(integerSchemaUpTo(6)), await impact(integerSchemaUpTo(8))]).toEqual([expected, expected]);
    const results = await Promise.allSettled([update(integerSchemaUpTo(6)), update(integerSchemaUpTo(8))]);
    const reasons = results.map((result) => (result.status === 'rejected' ? result.reason : 'done'));
    const detail = {
      breaks: [],
      hidden: 1,
      detail: expect.stringContaining('1 config whose values you cannot read'),
    };
    expect(reasons).toMatchObject([
      { code: 'schema-breaks-configs', detail },
      { code: 'schema-breaks-configs', detail },
    ]);
  });

  it('sees which configs in their own project would break', async () => {
    const { impact } = await aSharedSchema();
    expect(await impact(integerSchemaUpTo(4))).toMatchObject({ breaks: [{ projectId: 'p1', key: 'own' }], hidden: 1 });
  });

  it('can relax the schema', async () => {
    const { impact, update } = await aSharedSchema();
    expect(await impact(integerSchemaUpTo(20))).toEqual({ breaks: [], checked: 2, hidden: 0, warnings: [] });
    expect(await update(integerSchemaUpTo(20))).toMatchObject({ version: 2, projectId: 'p1' });
  });

  it('sees all broken configs if they are also a system administrator', async () => {
    const { impact } = await aSharedSchema();
    expect(await impact(integerSchemaUpTo(6), 'root')).toMatchObject({
      breaks: [{ projectId: 'p2', key: 'hidden' }],
      checked: 2,
      hidden: 0,
    });
  });

  it('sees the number of configs that block a deletion, but only the visible keys', async () => {
    const { machine, id } = await aSharedSchema();
    const tryDelete = (actor: string) => machine.attempt(deleteSchema, { schemaId: id, ...noPrecondition }, { actor });
    const detail = 'Configs use it: own in p1, and 1 in projects that you do not see.';
    expect(tryDelete('admin')).toMatchObject({ code: 'schema-in-use', detail: { detail } });
    expect(tryDelete('root')).toMatchObject({ detail: { detail: 'Configs use it: own in p1, hidden in p2.' } });
  });
});

it('validates a config with secrets only for admins of its project', async () => {
  const { machine, id } = await aSharedSchema();
  const secret = { projectId: 'p1', name: 'db', version: 1, sealed: 'x', expectedVersion: null, checkedIndex: 1_000 };
  machine.run(putSecret, secret, root);
  const content = { content: '{"password":{"$secret":"db"}}', secrets: '{"db":1}' };
  const validated = { schemaId: id, closure: [{ schemaId: id, version: 1 }] };
  machine.run(createConfig, { projectId: 'p1', key: 'login', ...validated, ...content }, root);
  const hiddenFrom = (actorId: string) => impactVisibilityFor(machine.state, { actorId }, [id], () => false).hidden;
  expect(['root', 'admin', 'editor', 'viewer'].map(hiddenFrom)).toEqual([0, 1, 2, 2]);
});
