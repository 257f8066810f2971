import { Injectable } from '@nestjs/common';
import { createWarning, formatCount, type Warning } from '@config-guardian/values';
import { defaultKeyName } from '../../access/projects/api-key-grant';
import { keysNamed, lastUsedOnOf, trackingStartOf } from '../../access/projects/api-key-use.rules';
import type { RegenerateApiKeyDto, RegeneratedApiKeyDto } from '../../access/projects/projects.dto';
import { ProjectsService } from '../../access/projects/projects.service';
import type { RequestContext } from '../../common/http/request-context';
import { WarningReport } from '../../common/http/warning-report';
import type { WarningsQuery } from '../../common/http/warnings.dto';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { isSameKey, lastUseOf, mayHaveForgottenRecentUse, type TrackedApiKey } from './connections.rules';
import type { ApiKeysDto, UsedApiKeyDto } from './instances.dto';
import { countDistinctInstances } from './instance';
import { InstancesService } from './instances.service';

type Clients = Awaited<ReturnType<InstancesService['findApiKeyClients']>>;
type KeyUse = Omit<UsedApiKeyDto, 'hint'>;

/** Lists API keys with their use on all nodes, and refuses to revoke one in use unless the request accepts that. */
@Injectable()
export class ApiKeysService {
  constructor(
    private readonly instances: InstancesService,
    private readonly projects: ProjectsService,
    private readonly consensus: ConsensusService,
  ) {}

  async list(projectId: string): Promise<ApiKeysDto> {
    const clients = await this.instances.findApiKeyClients(projectId);
    const items = this.projects.listApiKeys(projectId).map((listed) => {
      const keys = this.#findKeys(projectId, listed.name);
      const currentKeys = keys.filter(({ expiresAt }) => expiresAt === null);
      const replacedKeys = keys.flatMap((key) =>
        key.expiresAt === null
          ? []
          : { hint: key.hint, expiresAt: key.expiresAt, ...this.#describeUse([key], clients) },
      );
      return {
        ...listed,
        ...this.#describeUse(currentKeys, clients),
        ...(replacedKeys.length > 0 && { replacedKeys }),
        unmatched: listed.configs?.filter((pattern) => !this.#matchesConfig(projectId, pattern)) ?? [],
      };
    });
    return { items, unreachableNodes: clients.unreachableNodes, startingNodes: clients.startingNodes };
  }

  async regenerate(
    projectId: string,
    dto: RegenerateApiKeyDto,
    query: WarningsQuery,
    context: RequestContext,
  ): Promise<RegeneratedApiKeyDto> {
    if (!dto.gracePeriodSeconds) await this.#checkRevocation(projectId, defaultKeyName, query, context);
    return this.projects.regenerateApiKey(projectId, dto, context);
  }

  async revoke(projectId: string, name: string, query: WarningsQuery, context: RequestContext): Promise<void> {
    // Revoking the default key is an error, which accepting a risk would not solve.
    if (name !== defaultKeyName) await this.#checkRevocation(projectId, name, query, context);
    await this.projects.revokeApiKey(projectId, name, context);
  }

  async #checkRevocation(
    projectId: string,
    name: string,
    query: WarningsQuery,
    context: RequestContext,
  ): Promise<void> {
    // A leaked key is revoked without waiting for other nodes, and a retry gets its first outcome.
    if (query.accept?.includes('key-in-use') || this.consensus.findStoredOutcome(context)) return;
    const clients = await this.instances.findApiKeyClients(projectId);
    // A rotation without a grace period also revokes the replaced keys.
    const keys = this.#findKeys(projectId, name);
    if (keys.length === 0) return;
    new WarningReport(query).record(findRevocationRisks(projectId, name, this.#describeUse(keys, clients), clients));
  }

  #findKeys(projectId: string, name: string) {
    const { state } = this.consensus;
    return keysNamed(state, projectId, name).map((key) => ({ ...key, name, storedDay: lastUsedOnOf(state, key.hash) }));
  }

  #describeUse(keys: readonly TrackedApiKey[], { connected, apiKeyUses }: Clients): KeyUse {
    const instances = connected.filter(({ apiKeyName = defaultKeyName, apiKeyHash }) =>
      keys.some((key) => isSameKey(key, apiKeyName, apiKeyHash)),
    );
    return {
      instanceCount: countDistinctInstances(instances),
      ...lastUseOf(keys, apiKeyUses, Date.now()),
      useRecordedSince: trackingStartOf(this.consensus.state) ?? null,
    };
  }

  #matchesConfig(projectId: string, pattern: string): boolean {
    const table = this.consensus.state.of(configs);
    if (!pattern.endsWith('*')) return table.get(projectId, pattern) !== undefined;
    const [first] = table.list('byProject', [projectId], { prefix: pattern.slice(0, -1) });
    return first !== undefined;
  }
}

/** Only the node that serves a client knows about it, so a key counts as in use while a node cannot be asked. */
function findRevocationRisks(
  projectId: string,
  name: string,
  key: KeyUse,
  { unreachableNodes, apiKeyUsesSinceMs: lastStartMs }: Clients,
): readonly Warning[] {
  const risk = (message: string): readonly Warning[] => [createWarning('key-in-use', { projectId }, message)];
  if (key.instanceCount > 0)
    return risk(`This locks out ${formatCount(key.instanceCount, 'instance')} with the API key ${name}.`);
  if (key.recentlyUsed)
    return risk(`This locks out a client that used the API key ${name} within the last hour (${key.lastUsedAt}).`);
  if (mayHaveForgottenRecentUse(key.lastUsedOn, lastStartMs, Date.now()))
    return risk(
      `A client used the API key ${name} on ${key.lastUsedOn}. That may have been within the last hour, ` +
        'because nodes forget the time when they restart.',
    );
  if (unreachableNodes.length > 0)
    return risk(`Clients of the unreachable node ${unreachableNodes.join(', ')} may use the API key ${name}.`);
  return [];
}
