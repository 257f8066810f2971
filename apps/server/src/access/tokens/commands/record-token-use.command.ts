import { defineCommand, theSystem } from '../../../storage/consensus/command';
import { tokens } from '../tokens.table';

export interface RecordTokenUse {
  readonly tokenIds: readonly string[];
}

/**
 * Sets each token's last-used date to the entry's date. Proposed by any node that sees a token for the first time that
 * day.
 */
export const recordTokenUse = defineCommand<RecordTokenUse, null>({
  type: 'token.note-use',
  version: 1,
  since: 2,
  requires: theSystem,
  isAudited: false,
  apply(state, { tokenIds }, { at, index }) {
    const lastUsedOn = dayOf(at);
    for (const tokenId of tokenIds) {
      const token = state.of(tokens).get(tokenId);
      if (token && token.lastUsedOn !== lastUsedOn) state.of(tokens).put({ ...token, lastUsedOn, modIndex: index });
    }
    return null;
  },
  audit: () => ({ subject: { type: 'token', id: 'used' }, summary: 'note which tokens were used' }),
});

/** Returns the UTC date of a timestamp. */
export const dayOf = (at: string): string => at.slice(0, 10);
