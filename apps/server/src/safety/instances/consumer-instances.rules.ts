// A consumer is a project that links another project's shared configs. This file decides what the owner of those
// configs sees of a consumer's instances: names, states and counts, but neither free text nor the consumer's own
// configs.
import { type Consumer, qualifyApp } from './consumers.rules';
import type { InstanceDto, InstancesDto } from './instances.dto';

/** Replaces the free text with which a consumer's instance describes a problem. */
export const withheldFromOwner = "See the instance's log. A consumer's reason is not shown here.";

/**
 * `items` are the instances. The other fields are about apps: those that need a restart to use a config
 * (`pendingRestarts`), that are restarting in turns (`restarts`), and whose work goes well (`workingApps`).
 * instances.dto.ts describes every field.
 */
export type ConsumerInstances = Required<
  Pick<InstancesDto, 'items' | 'pendingRestarts' | 'restarts' | 'expectedRestarts' | 'workingApps'>
>;

/**
 * `list` has the consumer's instances that watch its linked configs (`keys`). The result leaves out the consumer's
 * other configs, and the working apps that have no instance in the list. Each entry names the consumer.
 */
export function toOwnerView(consumer: Consumer, list: ConsumerInstances): ConsumerInstances {
  const { projectId, name, keys } = consumer;
  const apps = new Set(list.items.map(({ app }) => app));
  return {
    items: list.items.map((item) => toOwnerItem(consumer, item)),
    pendingRestarts: list.pendingRestarts
      .filter(({ key }) => keys.includes(key))
      .map((restart) => ({ ...restart, projectId, consumer: name })),
    restarts: list.restarts.map((appRestarts) => ({
      ...appRestarts,
      keys: appRestarts.keys.filter((key) => keys.includes(key)),
      projectId,
      consumer: name,
    })),
    expectedRestarts: list.expectedRestarts.map((restart) => ({ ...restart, projectId, consumer: name })),
    workingApps: list.workingApps.filter((app) => apps.has(app)).map((app) => qualifyApp(name, app)),
  };
}

/** Copies only the fields that the owner may see, so that a new field is hidden by default. */
function toOwnerItem({ projectId, name, keys }: Consumer, item: InstanceDto): InstanceDto {
  const { app, instance, node, connectedSince, appliedIndex, lost, refused, problem, takesTurns, handlesSigterm } =
    item;
  const failures = item.failures?.filter(({ key }) => keys.includes(key)) ?? [];
  const unreadKeys = item.unreadKeys?.filter((key) => keys.includes(key)) ?? [];
  return {
    projectId,
    consumer: name,
    app,
    instance,
    // The SDK's name comes from the User-Agent header, which is free text.
    sdk: '',
    node,
    connectedSince,
    appliedIndex,
    lost,
    ...(refused && { refused }),
    ...(problem !== undefined && { problem: withheldFromOwner }),
    ...(failures.length > 0 && { failures }),
    ...(unreadKeys.length > 0 && { unreadKeys }),
    ...(takesTurns && { takesTurns }),
    ...(item.unready && { unready: true }),
    ...(handlesSigterm && { handlesSigterm }),
  };
}
