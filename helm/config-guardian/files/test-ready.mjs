// The chart's test. It exits with 0 once every URL is ready, which requires a leader, a database and a current state.
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const { URLS, TIMEOUT_SECONDS, CERTIFICATE_FILE } = process.env;
const requestTimeoutMs = 10_000;
const retryDelayMs = 1_000;

/** Trusts the nodes' own certificate, because the Secret may have no CA, and the certificate may cover only public names. */
function tlsOptions() {
  return { ca: readFileSync(CERTIFICATE_FILE), allowPartialTrustChain: true, checkServerIdentity: () => undefined };
}

/** Returns why the URL cannot serve, or undefined if it can. */
async function findProblem(url) {
  try {
    const options = { agent: false, signal: AbortSignal.timeout(requestTimeoutMs) };
    const request = url.startsWith('https:')
      ? https.get(`${url}/ready`, { ...options, ...tlsOptions() })
      : http.get(`${url}/ready`, options);
    const response = await new Promise((resolve, reject) => request.on('response', resolve).on('error', reject));
    const body = await text(response);
    return response.statusCode === 200 ? undefined : `${response.statusCode} ${body}`;
  } catch (error) {
    return error.cause?.message || error.message || error.code;
  }
}

const checkAll = () => Promise.all(URLS.split(',').map(async (url) => ({ url, problem: await findProblem(url) })));
const hasProblem = (results) => results.some(({ problem }) => problem !== undefined);

// Nodes may still be starting, and a NetworkPolicy takes a moment to admit a new pod.
const deadline = performance.now() + Number(TIMEOUT_SECONDS) * 1_000;
let results = await checkAll();
while (hasProblem(results) && performance.now() < deadline) {
  await sleep(retryDelayMs);
  results = await checkAll();
}
for (const { url, problem } of results)
  process.stdout.write(problem === undefined ? `${url} is ready\n` : `${url} is not ready: ${problem}\n`);
process.exitCode = hasProblem(results) ? 1 : 0;
