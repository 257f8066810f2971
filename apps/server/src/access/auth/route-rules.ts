import type { ExecutionContext } from '@nestjs/common';
import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum';
import { Reflector } from '@nestjs/core';
import type { AllowedTokens } from '../../common/caller';
import {
  checkedAgainOnApply,
  allowsApiTokens,
  proposesCommand,
  publicRoute,
  requiredPermission,
} from '../../storage/consensus/access.decorators';
import type { Permission } from '../../storage/consensus/command';

/** The access rules of a route, read from its decorators. */
export interface RouteRules {
  readonly isPublic: boolean;
  readonly permission: Permission | undefined;
  readonly isWrite: boolean;
  readonly isCheckedAgainOnApply: boolean;
  readonly allowsApiTokens: AllowedTokens | undefined;
  /** Whether the handler has a `@Query()` or `@Body()` parameter. If so, its DTO defines the accepted input. */
  readonly takesQuery: boolean;
  readonly takesBody: boolean;
}

type Route = Pick<ExecutionContext, 'getHandler' | 'getClass'>;

/** Caches the rules of each handler, because every request needs them. */
export class RouteRulesCache {
  readonly #cache = new Map<unknown, Map<unknown, RouteRules>>();

  constructor(private readonly reflector: Reflector) {}

  of(route: Route): RouteRules {
    const [controller, handler] = [route.getClass(), route.getHandler()];
    let handlers = this.#cache.get(controller);
    if (!handlers) this.#cache.set(controller, (handlers = new Map()));
    let rules = handlers.get(handler);
    if (!rules) handlers.set(handler, (rules = this.#read(route)));
    return rules;
  }

  #read(route: Route): RouteRules {
    const targets = [route.getHandler(), route.getClass()];
    const metadataOf = <T>(key: string | symbol): T | undefined =>
      this.reflector.getAllAndOverride<T | undefined>(key, targets);
    return {
      isPublic: metadataOf<boolean>(publicRoute) ?? false,
      permission: metadataOf<Permission>(requiredPermission),
      isWrite: metadataOf<boolean>(proposesCommand) ?? false,
      isCheckedAgainOnApply: metadataOf<boolean>(checkedAgainOnApply) ?? false,
      allowsApiTokens: metadataOf<AllowedTokens>(allowsApiTokens),
      takesQuery: hasParameter(RouteParamtypes.QUERY, route),
      takesBody: hasParameter(RouteParamtypes.BODY, route),
    };
  }
}

function hasParameter(kind: RouteParamtypes, route: Route): boolean {
  const parameters: unknown = Reflect.getMetadata(ROUTE_ARGS_METADATA, route.getClass(), route.getHandler().name);
  return Object.keys(parameters ?? {}).some((name) => name.startsWith(`${kind}:`));
}
