import { createParamDecorator, type ExecutionContext, SetMetadata } from '@nestjs/common';
import type { ContextRequest, RequestContext } from './request-context';

/** Injects the request context: the caller, the deadline and the IDs. */
export const Ctx = createParamDecorator(
  (_data: unknown, execution: ExecutionContext): RequestContext =>
    execution.switchToHttp().getRequest<ContextRequest>().context,
);

export const publicRoute = Symbol('public route');

/** Marks a route that needs no access token. */
export const Public = () => SetMetadata(publicRoute, true);
