import type { Command } from 'commander';
import { formatLastUse } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { qualifiedName } from '../../api/find-project';
import { describeUnreachableNode } from '../deletions/deletion-preview';
import { defineCommand, defineGroup, withContext } from '../shared/command';
import { showOnce } from '../shared/new-secret';
import { withRiskOptions, yesOption } from '../shared/risky-changes';

export const apiKeyCommand = (): Command =>
  defineGroup('api-key', 'Manage the API keys that services read with', [
    listCommand(),
    createCommand(),
    revokeCommand(),
  ]);

type KeyRow = ApiSchemas['ListedApiKeyDto'] & { readonly expiresAt?: string };

const withReplacedKeys = (key: KeyRow): readonly KeyRow[] => [
  key,
  ...(key.replacedKeys ?? []).map((replaced) => ({ ...key, ...replaced, name: `${key.name} (replaced)` })),
];

const listCommand = (): Command =>
  defineCommand('list', 'List the API keys of a project', ['cg api-key list -p shop/production']).action(
    withContext(async ({ api, out, currentProject }) => {
      const { id } = await currentProject();
      const { items, unreachableNodes } = await api.get<ApiSchemas['ApiKeysDto']>(`/v1/projects/${id}/api-keys`);
      const isNested = out.format === 'json' || out.format === 'yaml';
      out.list<KeyRow>(isNested ? items : items.flatMap(withReplacedKeys), {
        NAME: ({ name }) => name,
        CONFIGS: ({ configs }) => configs?.join() ?? '(all)',
        KEY: ({ hint }) => `…${hint}`,
        INSTANCES: ({ instanceCount }) => instanceCount,
        'LAST USED': (key) => (key.recentlyUsed ? key.lastUsedAt : formatLastUse(key)),
        EXPIRES: ({ expiresAt }) => expiresAt ?? null,
      });
      for (const node of unreachableNodes) out.message(describeUnreachableNode(node));
    }),
  );

const addPatterns = (list: string, earlier: readonly string[] = []): readonly string[] =>
  earlier.concat(list.split(',').map((pattern) => pattern.trim()));

const createCommand = (): Command =>
  defineCommand('create', 'Create an API key and print it. It is shown only once', [
    "cg api-key create orders --configs 'orders,orders-*' -p shop/production > orders.key",
  ])
    .argument('<name>', 'Name of the key, such as the service that uses it')
    .option('--configs <list>', 'Comma-separated config keys, or prefixes followed by *; defaults to all', addPatterns)
    .action(
      withContext(
        async (
          { api, out, currentProject, targetFlags },
          name: string,
          { configs }: { readonly configs?: string[] },
        ) => {
          const project = await currentProject();
          const projectLabel = await qualifiedName(api, project);
          const path = `/v1/projects/${project.id}/api-keys`;
          const created = await api.change<ApiSchemas['CreatedApiKeyDto']>('POST', path, { name, configs });
          await showOnce(out, created, {
            secret: created.apiKey,
            name: `the API key ${name}`,
            recoveryHint: `Revoke it and create it again: cg api-key revoke ${name}${targetFlags}`,
          });
          const permitted = created.configs?.join(', ') ?? 'all configs';
          out.message(`Created API key ${name}, which can read ${permitted} in ${projectLabel}.`);
          const listed = await api.get<ApiSchemas['ApiKeysDto']>(path).catch(() => undefined);
          const unmatched = listed?.items.find((key) => key.name === name)?.unmatched.join(', ');
          if (unmatched) out.message(`Warning: no config matches ${unmatched} yet. Check the spelling.`);
        },
      ),
    );

const revokeCommand = (): Command =>
  withRiskOptions(
    defineCommand('revoke', 'Revoke a named API key permanently', ['cg api-key revoke orders -p shop/production']),
  )
    .argument('<name>', 'Name of the key')
    .addOption(yesOption('Revoke the key even if it is in use'))
    .action(
      withContext(async ({ api, out, risks, currentProject }, name: string) => {
        const project = await currentProject();
        const projectLabel = await qualifiedName(api, project);
        const path = `/v1/projects/${project.id}/api-keys/${encodeURIComponent(name)}`;
        const advice = { 'key-in-use': 'Give the services another key first.' };
        await risks.send((query) => api.change<void>('DELETE', path, undefined, query), advice);
        out.message(`Revoked API key ${name} of ${projectLabel}.`);
      }),
    );
