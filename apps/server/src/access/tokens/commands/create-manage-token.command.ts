import { defineCommand } from '../../../storage/consensus/command';
import { self } from '../../users/users.permissions';
import { requireToken, tokenSubject, type TokenView, toTokenView } from '../token.rules';
import { tokens } from '../tokens.table';
import { type CreateToken, createToken } from './create-token.command';

export type CreateManageToken = Omit<CreateToken, 'role'>;

/** The role limit keeps the token from ever having the rights of a system administrator. See `requireActor`. */
export const createManageToken = defineCommand<CreateManageToken, TokenView>({
  type: 'token.create-manage',
  version: 1,
  since: 8,
  requires: self,
  apply(state, payload, context) {
    const { userId, id } = createToken.apply(state, { ...payload, role: 'admin' }, context);
    return toTokenView(state.of(tokens).put({ ...requireToken(state, userId, id), scope: 'manage' }));
  },
  audit: (payload) => {
    const limit = payload.projectId === null ? '' : ` for project ${payload.projectId}`;
    return { subject: tokenSubject(payload), summary: `create manage token ${JSON.stringify(payload.name)}${limit}` };
  },
});
