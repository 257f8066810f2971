import { SetMetadata, applyDecorators } from '@nestjs/common';
import type { CommandDefinition, Permission } from './command';

export const requiredPermission = Symbol('required permission');

/**
 * Declares the permission that the route requires. Its subject is the path parameters, plus the `projectId` query
 * parameter.
 */
export const Requires = (permission: Permission) => SetMetadata(requiredPermission, permission);

export const proposesCommand = Symbol('proposes a command');

/** Declares that the route proposes this command and requires its permission, which `apply` checks again. */
export const Executes = (command: Pick<CommandDefinition, 'requires'>) =>
  applyDecorators(Requires(command.requires), SetMetadata(proposesCommand, true));

export const checkedAgainOnApply = Symbol('checked again on apply');

/**
 * Declares that `apply` repeats all of the route's checks, so the route can validate against a slightly stale state
 * and skip the read barrier. A request that fails validation never reaches `apply`, so `validateAndPropose` waits for
 * the barrier before it reports a rejection.
 */
export const CheckedAgainOnApply = () => SetMetadata(checkedAgainOnApply, true);

export const allowsApiTokens = Symbol('allows API tokens');

/** Allows API tokens on this route; other routes require a session. `apply` makes the same check for the command. */
export const AllowApiTokens = () => SetMetadata(allowsApiTokens, true);

/** Like `AllowApiTokens`, but only for manage tokens. */
export const AllowManageTokens = () => SetMetadata(allowsApiTokens, 'manage');

export { Public, publicRoute } from '../../common/http/decorators';
