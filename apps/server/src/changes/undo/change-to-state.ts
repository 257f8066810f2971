import { type ConfigState, JsonText, jsonText } from '@config-guardian/values';
import { isDeepStrictEqual } from 'node:util';
import type { ConfigName } from '../../common/config-name';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import { configs } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';
import type { ChangeInput } from '../changesets/change-input';
import { lastVersionOf } from '../changesets/changeset.rules';

export interface VersionedConfigState extends ConfigState {
  /** The last version, or 0 if the key never existed. If it is a deletion, `content` and `schemaId` are null. */
  readonly version: number;
}

export function currentStateOf(state: StateView, name: ConfigName): VersionedConfigState {
  const { content = null, schemaId = null } = state.of(configs).get(name.projectId, name.key) ?? {};
  return { content, schemaId, baseVersion: baseVersionOf(state, name), version: lastVersionOf(state, name) };
}

export const isSameState = (one: ConfigState, other: ConfigState): boolean =>
  one.content === other.content &&
  (one.content === null || (one.schemaId === other.schemaId && one.baseVersion === other.baseVersion));

/** Returns whether a client's item has the same effect as the one that the server planned. */
export function isSameChange(state: StateView, item: ChangeInput, planned: ChangeInput): boolean {
  const current = currentStateOf(state, planned);
  const [one, other] = [item, planned].map((change) => ({
    operation: change.operation,
    content: 'content' in change ? jsonText(change.content) : null,
    schemaId: ('schemaId' in change ? change.schemaId : undefined) ?? current.schemaId,
    baseVersion: change.baseVersion === undefined ? current.baseVersion : change.baseVersion,
  }));
  return isDeepStrictEqual(one, other);
}

/** Builds the item that takes a config from its current state to another one. Every undo and rollback uses it. */
export function changeToState(
  { projectId, key }: ConfigName,
  current: VersionedConfigState,
  target: ConfigState,
): ChangeInput {
  const { schemaId, baseVersion } = target;
  const common = {
    projectId,
    key,
    expectedVersion: current.version,
    ...(baseVersion !== current.baseVersion && { baseVersion }),
  };
  if (target.content === null || schemaId === null) return { ...common, operation: 'delete' };
  const content = new JsonText(target.content);
  if (current.content === null) return { ...common, operation: 'create', schemaId, content };
  return { ...common, operation: 'update', ...(schemaId !== current.schemaId && { schemaId }), content };
}
