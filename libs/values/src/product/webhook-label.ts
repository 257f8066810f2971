import { isChatFormat } from './chat-events';

/**
 * The last characters of a URL's path are shown only if the path is at least this long, so that they reveal little of
 * it.
 */
const minLengthForHint = 24;

/**
 * A webhook's URL as `cg` and the console show it. A chat webhook's URL is a credential, so only its origin is shown,
 * plus its last characters to tell it from others.
 */
export function webhookLabel({ url, format }: { readonly url: string; readonly format?: string }): string {
  if (!isChatFormat(format)) return url;
  // The server has normalised the URL, so the origin ends at the third slash.
  const origin = url.split('/', 3).join('/');
  const secret = url.slice(origin.length);
  return `${origin}/…${secret.length < minLengthForHint ? '' : secret.slice(-4)}`;
}
