import { type Company, contentOf } from './company';
import type { GrowthCase } from './growth-case';

type Work = () => Promise<string>;

function defineCase(name: string, prepare: (company: Company) => Work | Promise<Work>): GrowthCase {
  const [subject = '', ...variant] = name.split(' ');
  return {
    subject,
    variant: variant.join(' '),
    async prepare(company) {
      const work = await prepare(company);
      return async () => {
        const countBefore = company.client.requestCount;
        const { length: amount } = await work();
        return { amount, requestCount: company.client.requestCount - countBefore };
      };
    },
  };
}

const list = (name: string, pathOf: (company: Company) => string): GrowthCase =>
  defineCase(name, (company) => () => company.client.readPages(pathOf(company)));

const listIn = (name: string, project: string, path: string): GrowthCase =>
  list(name, (company) => company.project(project).path + path);

const download = (name: string, pathOf: (company: Company) => string): GrowthCase =>
  defineCase(name, (company) => () => company.client.send('GET', pathOf(company)));

interface Proposal {
  readonly items: readonly { readonly key: string }[];
  readonly hasMore: boolean;
  readonly nextCursor?: string;
}

/** Requests a proposal and all that follow it. `continueAfter` returns the fields that select the next one. */
async function readProposals(
  { client }: Company,
  path: string,
  body: object,
  continueAfter: (proposal: Proposal) => object,
): Promise<string> {
  const texts: string[] = [];
  for (let position: object | undefined = {}; position;) {
    const text = await client.send('POST', path, { ...body, ...position });
    texts.push(text);
    const proposal = JSON.parse(text) as Proposal;
    position = proposal.hasMore ? continueAfter(proposal) : undefined;
  }
  return texts.join('\n');
}

/** The most that one request may name. */
const maxIds = 100;

/** A tenth of the IDs in the large company, so that the small one has ten times fewer too. */
const joinIds = (ids: readonly string[], { sizes }: Company): string =>
  ids.slice(0, Math.min(sizes.deletions, maxIds)).join();

export const restLists: readonly GrowthCase[] = [
  list('listProjects', () => '/v1/projects?include=environments'),
  list('listProjects by name', () => '/v1/projects?include=environments&sort=name'),
  list('listProjects deleted', () => '/v1/projects?deleted=true'),
  list('getOverview', () => '/v1/overview'),
  list('getLastChanges', (company) => `/v1/configs/last-changes?projectIds=${joinIds(company.serviceIds, company)}`),
  listIn('listEnvironments', 'regions', '/environments'),
  listIn('listConfigs', 'shop', '/configs?include=content'),
  listIn('listConfigs searched', 'shop', '/configs?q=internal'),
  listIn('listConfigs deleted', 'emptied', '/configs?deleted=true'),
  list(
    'listConfigs earlier',
    (company) => `${company.project('shop').path}/configs?include=content&at=${company.earlier}`,
  ),
  list('findConfigs', () => '/v1/configs?q=internal'),
  listIn('listValues', 'shop', '/values'),
  listIn('listOverrides', 'shop/production', '/configs/limits/overrides'),
  listIn('listRevisions', 'versions', '/configs/app/revisions?changes=true'),
  list(
    'compareConfigs',
    (company) => `/v1/compare?left=${company.project('shop').id}&right=${company.project('shop/production').id}`,
  ),
  defineCase(
    'readSnapshot',
    (company) => () =>
      company.client.send('GET', '/v1/read', undefined, { 'x-api-key': company.project('shop').apiKey }),
  ),
  download('readConfigOrSnapshot', (company) => `/v1/read/${company.project('shop').apiKey}`),
  download('exportConfigs JSON', (company) => `${company.project('shop').path}/export?format=json`),
  download('exportConfigs YAML', (company) => `${company.project('shop').path}/export?format=yaml`),
  list('listSchemas', () => '/v1/schemas'),
  list('listSchemaVersions', ({ changedSchemaId }) => `/v1/schemas/${changedSchemaId}/versions`),
  listIn('listSecrets', 'vault', '/secrets'),
  listIn('listShares', 'platform', '/shares'),
  listIn('listLinks', 'consumer', '/links'),
  list('listChangesets', () => '/v1/changesets'),
  list('listActivity', () => '/v1/activity'),
  list('listActivity of production', () => '/v1/activity?production=true&rollouts=true'),
  {
    ...download('listActivity page of rotations', (company) => `/v1/activity?projectId=${company.project('vault').id}`),
    isConstant: true,
  },
  list('listRequests', () => '/v1/requests'),
  list('listComments', ({ requestId }) => `/v1/requests/${requestId}/comments`),
  list('listRollouts', () => '/v1/rollouts'),
  listIn('listInstances', 'fleet', '/instances'),
  list('listUsers', () => '/v1/users'),
  list('listUsers by name', () => '/v1/users?sort=name'),
  list('getDeletedUsers', (company) => `/v1/deleted-users?ids=${joinIds(company.deletedUserIds, company)}`),
  list('listSessions', () => '/v1/auth/sessions'),
  list('listTokens', ({ userIds }) => `/v1/users/${userIds[1]}/tokens`),
  list('listTeams', () => '/v1/teams'),
  list('listTeamsOfUser', ({ adminId }) => `/v1/users/${adminId}/teams`),
  list('listRolesOfUser', ({ userIds }) => `/v1/users/${userIds[0]}/roles`),
  list('getUserLeftovers', ({ adminId }) => `/v1/users/${adminId}/leftovers`),
  listIn('listRoles', 'access', '/roles'),
  listIn('listTeamRoles', 'access', '/team-roles'),
  listIn('listGroupRoles', 'access', '/group-roles'),
  listIn('listApiKeys', 'access', '/api-keys'),
  listIn('listWebhooks', 'access', '/webhooks'),
  list(
    'listWebhookDeliveries',
    (company) => `${company.project('access').path}/webhooks/${company.webhookId}/deliveries`,
  ),
  list('getAccessReview', () => '/v1/access-review'),
  list('listAuditRecords', () => '/v1/audit?limit=200'),
  list('listAuditRecords of production', () => '/v1/audit?production=true'),
  {
    subject: 'verifyAudit',
    prepare:
      async ({ client }) =>
      async () => {
        const { checked } = await client.get<{ checked: number }>('/v1/audit/verify');
        return { amount: checked, requestCount: 1 };
      },
  },
  download('takeBackup', () => '/v1/cluster/backup'),
  {
    ...defineCase('proposeUndo', async (company) => {
      const { modIndex } = await company.client.get<{ modIndex: number }>(
        `${company.project('versions').path}/configs/app`,
      );
      return () => company.client.send('POST', `/v1/activity/${modIndex}/undo`, {});
    }),
    isConstant: true,
  },
  defineCase('proposeRestoration', (company) => () => {
    const path = `${company.project('shop').path}/restorations`;
    return readProposals(company, path, { at: company.earlier }, ({ items }) => ({ after: items.at(-1)?.key }));
  }),
  defineCase('proposeReplacement', (company) => () => {
    const body = { find: 'db-1.internal', replace: 'db-2.internal' };
    return readProposals(company, '/v1/replacements', body, ({ nextCursor }) => ({ cursor: nextCursor }));
  }),
  {
    subject: 'assessSchemaImpact',
    prepare:
      async ({ client, schemaId }) =>
      async () => {
        const { checked } = await client.post<{ checked: number }>(`/v1/schemas/${schemaId}/impact`, {
          content: { type: 'object' },
        });
        return { amount: checked, requestCount: 1 };
      },
  },
];

/** Each measurement writes to a new project. */
export const restWrites: readonly GrowthCase[] = [
  defineCase('importConfigs', async (company) => {
    const { path } = await company.addProject();
    const file = company.fileOf(company.sizes.configs);
    return () => company.client.send('POST', `${path}/import`, file);
  }),
  defineCase('importConfigs dry run', (company) => {
    const file = company.fileOf(company.sizes.configs, (n) => contentOf(n, 'db-2.internal'));
    return () =>
      company.client.send('POST', `${company.project('shop').path}/import?dryRun=true&onConflict=replace`, file);
  }),
  defineCase('promote', async (company) => {
    const base = await company.addProject();
    const { path } = await company.addEnvironment(base, 'staging');
    await company.writeConfigs(base);
    return () => company.client.send('POST', `${path}/promotions`, {});
  }),
  defineCase('createChangeset', async (company) => {
    const { id: projectId } = await company.addProject();
    const common = { projectId, operation: 'create', schemaId: company.schemaId };
    const items = Array.from({ length: company.sizes.services }, (_, n) => ({
      ...common,
      key: `new-${n}`,
      content: contentOf(n),
    }));
    return () => company.client.send('POST', '/v1/changesets', { title: 'Create', items });
  }),
];
