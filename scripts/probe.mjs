// The health check for the container image, which has no curl. Exits with 0 if this node responds with 200, and prints
// the response for `docker inspect` and `kubectl exec`.
// Usage: node scripts/probe.mjs [/health | /ready]
import { get } from 'node:http';
import { get as getOverTls } from 'node:https';

const { PORT = '8080', HOST = '127.0.0.1', TLS_CERT, TLS_CERT_FILE } = process.env;
const wildcardAddresses = new Set(['', '0.0.0.0', '::']);
const host = wildcardAddresses.has(HOST) ? '127.0.0.1' : HOST;
const path = process.argv[2] ?? '/health';

try {
  const scheme = TLS_CERT || TLS_CERT_FILE ? 'https' : 'http';
  const url = `${scheme}://${host.includes(':') ? `[${host}]` : host}:${PORT || '8080'}${path}`;
  const { status, text } = await fetchText(url);
  console.log(status, text);
  process.exitCode = status === 200 ? 0 : 1;
} catch (error) {
  console.log(`no response: ${error.message}`);
  process.exitCode = 1;
}

/** Skips certificate verification: this calls the local machine, at an address that the certificate may not cover. */
function fetchText(url) {
  const options = { signal: AbortSignal.timeout(3_000), agent: false, rejectUnauthorized: false };
  return new Promise((resolve, reject) => {
    const request = (url.startsWith('https:') ? getOverTls : get)(url, options, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk) => (text += chunk));
      response.on('end', () => resolve({ status: response.statusCode, text }));
      response.on('error', reject);
    });
    request.on('error', reject);
  });
}
