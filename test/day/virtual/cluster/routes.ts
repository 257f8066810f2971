// Calls the server's controllers by their route metadata, in place of Express and Nest.
import { type ArgumentMetadata, type PipeTransform, RequestMethod, type Type } from '@nestjs/common';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum';
import type { RequestContext } from '../../../../apps/server/src/common/http/request-context';
import { StrictValidationPipe } from '../../../../apps/server/src/common/http/validation/strict-validation.pipe';
import type { Headers, ServerResponse } from '../system/network';

/** Has the members of Express's request that the server uses. */
export interface RoutedRequest {
  readonly method: string;
  readonly headers: Headers;
  readonly params: Record<string, string>;
  readonly query: Readonly<Record<string, string>>;
  readonly body: unknown;
  readonly res: ServerResponse;
  readonly context: RequestContext;
  /** If false, the handler gets the body as it is. */
  readonly validatesBody: boolean;
}

export interface Route {
  readonly method: string;
  readonly pattern: RegExp;
  readonly controller: Type<object>;
  readonly status: number;
  /** Whether the handler sends the response itself. */
  readonly takesResponse: boolean;
  call(controller: object, request: RoutedRequest): unknown;
}

interface ParameterMetadata {
  readonly index: number;
  readonly data?: string;
  readonly pipes: readonly (PipeTransform | Type<PipeTransform>)[];
  readonly factory?: (data: unknown, execution: object) => unknown;
}

type Handler = (...parameters: readonly unknown[]) => unknown;

const validationPipe = new StrictValidationPipe();

export function listRoutes(controllers: readonly Type<object>[]): readonly Route[] {
  return controllers.flatMap((controller) =>
    Object.entries(Object.getOwnPropertyDescriptors(controller.prototype)).flatMap(([name, { value }]) =>
      typeof value === 'function' && Reflect.hasMetadata('method', value) ? toRoute(controller, name, value) : [],
    ),
  );
}

function toRoute(controller: Type<object>, name: string, handler: Handler): Route {
  const path = `/${Reflect.getMetadata('path', controller)}/${Reflect.getMetadata('path', handler)}`;
  const segments = path.split('/').filter(Boolean);
  const parameters = Object.entries<ParameterMetadata>(
    Reflect.getMetadata('__routeArguments__', controller, name) ?? {},
  );
  const types = Reflect.getMetadata('design:paramtypes', controller.prototype, name) as readonly Type[];
  const readers = parameters
    .toSorted(([, a], [, b]) => a.index - b.index)
    .map(([key, parameter]) => toReader(Number.parseInt(key), parameter, types[parameter.index]));
  return {
    method: RequestMethod[Reflect.getMetadata('method', handler) as RequestMethod],
    pattern: new RegExp(`^/${segments.join('/').replaceAll(/:(\w+)/g, '(?<$1>[^/]+)')}$`),
    controller,
    status: (Reflect.getMetadata('__httpCode__', handler) as number | undefined) ?? 200,
    takesResponse: parameters.some(([key]) => key.startsWith(`${RouteParamtypes.RESPONSE}:`)),
    call: (instance, request) =>
      handler.apply(
        instance,
        readers.map((read) => read(request)),
      ),
  };
}

function toReader(
  kind: RouteParamtypes,
  { data, pipes, factory }: ParameterMetadata,
  metatype: Type | undefined,
): (request: RoutedRequest) => unknown {
  if (factory) return (request) => factory(data, { switchToHttp: () => ({ getRequest: () => request }) });
  const allPipes = [validationPipe, ...pipes.map((pipe) => (typeof pipe === 'function' ? new pipe() : pipe))];
  const transform = (type: ArgumentMetadata['type'], input: unknown): unknown =>
    allPipes.reduce((value, pipe) => pipe.transform(value, { type, metatype, data }), input);
  switch (kind) {
    case RouteParamtypes.REQUEST:
      return (request) => request;
    case RouteParamtypes.RESPONSE:
      return ({ res }) => res;
    case RouteParamtypes.BODY:
      return ({ body, validatesBody }) => (validatesBody ? transform('body', body) : body);
    case RouteParamtypes.QUERY:
      return ({ query }) => transform('query', data === undefined ? query : query[data]);
    case RouteParamtypes.PARAM:
      return ({ params }) => transform('param', data === undefined ? params : params[data]);
    default:
      return () => {
        throw new Error(`the virtual node cannot pass a parameter of the kind ${RouteParamtypes[kind]}`);
      };
  }
}
