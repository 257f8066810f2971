import { consoleUrl, nodeUrl } from '../../api/urls';
import { Subject } from '../../api/subject';

/** The outcome of an SSO sign-in that failed (`refused`) or needs another step (`unlinked`). */
export type SsoResult =
  | { readonly status: 'refused'; readonly code: string; readonly reason: string }
  /** A user with a password already has the SSO identity's email address. */
  | { readonly status: 'unlinked'; readonly email: string };

const maxReasonLength = 300;

/** Resolves a return path such as `/console/projects/x`. Anything outside the console resolves to its start page. */
export function resolveReturnPath(path: string): string {
  const url = path.startsWith('/console/') && URL.canParse(nodeUrl + path) ? new URL(nodeUrl + path) : consoleUrl;
  return url.href.startsWith(consoleUrl.href) ? url.href : consoleUrl.href;
}

/** Parses the node's redirect after SSO. Anyone can craft such a URL, so nothing in it is trusted. */
export function readSsoResult({ pathname, search }: Pick<Location, 'pathname' | 'search'>): SsoResult | undefined {
  if (pathname !== consoleUrl.pathname) return undefined;
  const params = new URLSearchParams(search);
  const [code, email] = [params.get('refused'), params.get('link') ?? ''];
  if (code !== null) return { status: 'refused', code, reason: (params.get('why') ?? '').slice(0, maxReasonLength) };
  return /^[^\s@]{1,64}@[^\s@]{1,189}$/.test(email) ? { status: 'unlinked', email } : undefined;
}

export const ssoResult = new Subject(readSsoResult(location));

// After SSO, the server redirects to the start page with the requested page in `to`. Restore that page's URL, so that
// it is shown after sign-in.
const returnPath = location.pathname === consoleUrl.pathname ? new URLSearchParams(location.search).get('to') : null;
if (returnPath !== null) history.replaceState({}, '', resolveReturnPath(returnPath));

/** The URL that starts SSO and then returns to `to`, by default the current page. */
export const ssoUrl = (to = location.href.slice(nodeUrl.length), path = '/console/session/provider'): string =>
  `${nodeUrl}${path}?to=${encodeURIComponent(to)}`;
