import { defineEvent, type Published } from '../../storage/consensus/domain-event';
import type { DomainEvents } from '../../storage/consensus/domain-events';
import type { ConfigEntity } from './tables/config.entity';

export const configCreated = defineEvent('config.created')<{ readonly config: ConfigEntity }>();
export const configUpdated = defineEvent('config.updated')<{ readonly config: ConfigEntity }>();
export const configRolledBack = defineEvent('config.rolled-back')<{
  readonly config: ConfigEntity;
  readonly targetVersion: number;
}>();
/**
 * `config` is the last state before the deletion, and `version` is the version of the deletion. Deleting a project
 * emits only `project.deleted`.
 */
export const configDeleted = defineEvent('config.deleted')<{
  readonly config: ConfigEntity;
  readonly version: number;
}>();

/** Listeners that keep old contents must drop those of these versions. */
export const versionsErased = defineEvent('config.versions-erased')<{
  readonly projectId: string;
  readonly key: string;
  readonly versions: readonly number[];
}>();

export type ConfigEvent =
  | ReturnType<typeof configCreated>
  | ReturnType<typeof configUpdated>
  | ReturnType<typeof configRolledBack>
  | ReturnType<typeof configDeleted>;

/** Bundles the events of one changeset in one project, so that listeners never see a partial changeset. */
export const configsChanged = defineEvent('configs.changed')<{
  readonly projectId: string;
  readonly changes: readonly ConfigEvent[];
}>();

export interface ConfigChange {
  readonly key: string;
  readonly version: number;
  /** Canonical JSON, or null if the config was deleted. */
  readonly content: string | null;
  /** The whole config row, set only if the config references secrets, so that they can be resolved for services. */
  readonly referring?: ConfigEntity;
}

/** All changes that one log entry made in one project. */
export interface LogEntryChanges {
  readonly index: number;
  readonly changes: readonly ConfigChange[];
}

/** Calls the listener once per log entry and project, for config changes made by any command. */
export function onConfigChanges(
  events: DomainEvents,
  listener: (projectId: string, changed: LogEntryChanges, at: string) => void,
): void {
  const onSingleChange = ({ index, at, payload }: Published<ConfigEvent>): void =>
    listener(payload.config.projectId, { index, changes: [toConfigChange({ payload })] }, at);
  events.on(configCreated, onSingleChange);
  events.on(configUpdated, onSingleChange);
  events.on(configRolledBack, onSingleChange);
  events.on(configDeleted, onSingleChange);
  events.on(configsChanged, ({ index, at, payload: { projectId, changes } }) =>
    listener(projectId, { index, changes: changes.map(toConfigChange) }, at),
  );
}

function toConfigChange({ payload }: Pick<ConfigEvent, 'payload'>): ConfigChange {
  const { config } = payload;
  const { key, version, content } = config;
  if ('version' in payload) return { key, version: payload.version, content: null };
  return config.secrets ? { key, version, content, referring: config } : { key, version, content };
}

/** Follows `configUpdated` if a copy has become the project's own config. */
export const copyDetached = defineEvent('copy.detached')<{ readonly projectId: string }>();
