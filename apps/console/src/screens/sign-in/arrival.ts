import { consoleUrl, nodeUrl } from '../../address';
import { Subject } from '../../api/subject';

/** The outcome of an SSO sign-in that did not succeed outright. */
export type Arrival =
  | { readonly is: 'refused'; readonly code: string; readonly why: string }
  /** A user with a password already has the SSO identity's email address. */
  | { readonly is: 'unlinked'; readonly email: string };

const mostOfReason = 300;

/** Resolves a return path such as `/console/projects/x`. Anything outside the console resolves to its start page. */
export function placeIn(text: string): string {
  const url = text.startsWith('/console/') && URL.canParse(nodeUrl + text) ? new URL(nodeUrl + text) : consoleUrl;
  return url.href.startsWith(consoleUrl.href) ? url.href : consoleUrl.href;
}

/** Parses the node's redirect after SSO. Anyone can craft such a URL, so nothing in it is trusted. */
export function readArrival({ pathname, search }: Pick<Location, 'pathname' | 'search'>): Arrival | undefined {
  if (pathname !== consoleUrl.pathname) return undefined;
  const told = new URLSearchParams(search);
  const [code, email] = [told.get('refused'), told.get('link') ?? ''];
  if (code !== null) return { is: 'refused', code, why: (told.get('why') ?? '').slice(0, mostOfReason) };
  return /^[^\s@]{1,64}@[^\s@]{1,189}$/.test(email) ? { is: 'unlinked', email } : undefined;
}

export const arrival = new Subject(readArrival(location));

// Replace the URL with that of the requested page, which is shown after sign-in.
const wanted = location.pathname === consoleUrl.pathname ? new URLSearchParams(location.search).get('to') : null;
if (wanted !== null) history.replaceState({}, '', placeIn(wanted));

/** The URL that starts SSO and then returns to `to`, by default the current page. */
export const providerLink = (to = location.href.slice(nodeUrl.length), path = '/console/session/provider'): string =>
  `${nodeUrl}${path}?to=${encodeURIComponent(to)}`;
