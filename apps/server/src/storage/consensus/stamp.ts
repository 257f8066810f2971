import type { ApplyContext } from './command';

/** Returns the creation and update metadata for a new row. */
export const stampCreation = ({ index, at, actorId }: ApplyContext) => ({
  modIndex: index,
  createdAt: at,
  createdBy: actorId,
  updatedAt: at,
  updatedBy: actorId,
});

/** Returns the metadata that every update of a row refreshes. */
export const stampChange = ({ index, at, actorId }: ApplyContext) => ({
  modIndex: index,
  updatedAt: at,
  updatedBy: actorId,
});
