/** Whether a node wrote this error. Gateways send JSON with a `code` too, but not with the matching `type`. */
export function isNodeProblem(body: unknown): boolean {
  const { type, code } = (body ?? {}) as { readonly type?: unknown; readonly code?: unknown };
  return typeof code === 'string' && type === `/problems/${code}`;
}

/** Describes a response that no node wrote, and what to do about it. */
export function describeProxyResponse(server: string, status: number, location?: string): string {
  const redirect = location === undefined ? '' : ` with a redirect to ${location}`;
  return `${server} returned HTTP ${status}${redirect}, which is not a Config Guardian response. ${adviceFor(status)}`;
}

function adviceFor(status: number): string {
  if (status === 413) return "A proxy rejected the request as too large. Raise the proxy's limit on request bodies.";
  if (status === 429) return 'A proxy is limiting requests. Try again later.';
  if (status >= 500) return 'A proxy got no response from the nodes. Check that they are running.';
  if ([401, 403, 407].includes(status)) return "A proxy denied access. Check the proxy's sign-in and access rules.";
  return 'A proxy or another application responded. Check the URL, and whether the proxy requires its own sign-in.';
}
