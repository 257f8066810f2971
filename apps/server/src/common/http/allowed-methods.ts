import type { Request } from 'express';

interface RouterLayer {
  readonly route?: { readonly methods: Readonly<Record<string, boolean>> };
  match(path: string): boolean;
}

/** The methods that controllers can declare. A layer that handles every method is middleware. */
const routeMethods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] as const;

/**
 * Returns a path's methods for the Allow header of a 405, or an empty list for an unknown path. Reads them from the
 * Express router, so there is no second route list to maintain. GET implies HEAD.
 */
export function allowedMethods(request: Request): readonly string[] {
  const { stack } = (request.app as unknown as { readonly router: { readonly stack: readonly RouterLayer[] } }).router;
  const methods = new Set<string>();
  for (const layer of stack) {
    const declared = layer.route?.methods ?? {};
    if ('options' in declared || !layer.match(request.path)) continue;
    for (const method of routeMethods) if (declared[method.toLowerCase()]) methods.add(method);
  }
  if (methods.has('GET')) methods.add('HEAD');
  return [...methods].sort();
}
