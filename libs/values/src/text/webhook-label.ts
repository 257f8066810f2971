/** A shorter path has too few characters to give any away. */
const minLengthForHint = 24;

/**
 * The URL of a webhook as `cg` and the console show it. A chat's URL is its credential, so only its origin is shown, and its last
 * characters to tell it from others.
 */
export function webhookLabel({ url, format }: { readonly url: string; readonly format?: string }): string {
  if (format !== 'slack') return url;
  // The server has normalised the URL, so the origin ends at the third slash.
  const origin = url.split('/', 3).join('/');
  const secret = url.slice(origin.length);
  return `${origin}/…${secret.length < minLengthForHint ? '' : secret.slice(-4)}`;
}
