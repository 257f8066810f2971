import { deleteSchema } from '../../apps/server/src/content/configs/commands/delete-schema.command';
import { updateSchema } from '../../apps/server/src/content/configs/commands/update-schema.command';
import { createProject } from '../../apps/server/src/access/projects/commands/create-project.command';
import { grantRole } from '../../apps/server/src/access/roles/commands/grant-role.command';
import { createSchema } from '../../apps/server/src/content/schemas/commands/create-schema.command';
import { createSchemaCycle } from '../../apps/server/src/content/schemas/commands/create-schema-cycle.command';
import { restoreSchema } from '../../apps/server/src/content/schemas/commands/restore-schema.command';
import { createUser } from '../../apps/server/src/access/users/commands/create-user.command';
import { type GoldenStep, step } from './golden-step';

const project = { projectId: 'bakery', name: 'bakery', description: null, apiKeyHash: 'dough', apiKeyHint: 'Hint' };
const baker = {
  userId: 'baker',
  email: 'baker@example.com',
  name: null,
  passwordHash: 'hash of baker',
  isAdmin: false,
};
const inspection = { schemaUri: null, references: [], closure: [] };
const validated = { content: '{}', draft: '2020-12', ...inspection };
const schema = (schemaId: string) => ({ schemaId, name: `schema ${schemaId}`, description: null, ...validated });
const owner = { projectId: 'bakery' };
const anyVersion = { expectedVersion: null, ifMatch: null };
/** `checkedIndex` is beyond the end of the log, so the validation is never stale. */
const change = { schemaId: 'bread', ...validated, checkedIndex: 1_000_000, ...anyVersion };

/** The baker is an admin of the project `bakery`, which owns the schema `bread`. */
export const schemaOwnerSteps: readonly GoldenStep[] = [
  step('bakery', createProject, project, 'root'),
  step('baker', createUser, baker, 'root'),
  step('baker-role', grantRole, { ...owner, userId: 'baker', role: 'admin' }, 'root'),
  step('bread', createSchema, { ...schema('bread'), ...owner }, 'baker'),
  step('bread-of-nobody', createSchema, schema('toast'), 'baker'),
  step('bread-circle', createSchemaCycle, { schemas: [schema('flour'), schema('water')], ...owner }, 'baker'),
  step('bread-update', updateSchema, change, 'baker'),
  step('bread-leave', updateSchema, { ...change, projectId: null }, 'baker'),
  step('bread-delete', deleteSchema, { schemaId: 'bread', ...anyVersion }, 'baker'),
  step('bread-restore', restoreSchema, { schemaId: 'bread', version: 2, ...inspection }, 'baker'),
  step('bread-taken', updateSchema, { ...change, projectId: null }, 'root'),
  step('bread-update-late', updateSchema, change, 'baker'),
];
