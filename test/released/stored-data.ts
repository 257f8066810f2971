import { sampleUnlessNightly } from '../support/runner/cases';
import { EventStream, type StreamEvent } from '../support/delivery/event-stream';
import { chatWebhookPattern } from './compare-responses';
import { logInAll, sendRequest } from './recorded-requests';
import type { Release } from './release';

/** Checks that a node on the release's data directory returns the recorded responses, and accepts its clients' ETags and indexes. */
export async function expectStoredDataServed(
  release: Release,
  url: string,
  exchanges = release.answers,
): Promise<void> {
  const tokens = await logInAll(url);
  expect(await release.changedResponses(url, exchanges, tokens)).toEqual({});

  // Encrypting the URL of a chat webhook changes its ETag.
  const tagged = release.answers.filter(
    ({ etag, body, text }) => etag !== null && body === undefined && !chatWebhookPattern.test(text),
  );
  const configReads = tagged.filter(({ path }) => /\/(read|configs)\b/.test(path));
  expect(configReads.length).toBeGreaterThan(50);
  expect(tagged.length - configReads.length).toBeGreaterThan(5);
  for (const exchange of sampleUnlessNightly(tagged, (_exchange, index) => index % 7 === 0)) {
    const { path, headers, etag, text } = exchange;
    const { status, text: currentText } = await sendRequest(
      url,
      { ...exchange, headers: { ...headers, 'if-none-match': String(etag) } },
      tokens,
    );
    // In release 0.1.0, ETags did not reflect the caller's role or schema references, so those responses are sent in
    // full once.
    const hasLooseEtag =
      release.name === '0.1.0' && !configReads.includes(exchange) && /"myRole":"|"references":\[\{/.test(text);
    // Since 0.10.0, a webhook has a further field while its previous secret is valid, or its receiver holds deliveries.
    const hasNewField = /"(previousSecretUntil|retryAfter)":"/.test(currentText);
    expect({ path, status }).toEqual({ path, status: hasLooseEtag || hasNewField ? 200 : 304 });
  }

  const read = configReads.find(({ path }) => path.endsWith('/web') && path.startsWith('/v1/read/'));
  const [index] = /\d+/.exec(read?.etag ?? '') ?? [];
  for (const [query, status] of [
    [`minIndex=${index}`, 200],
    [`waitIndex=${index}&wait=100ms`, 304],
  ])
    expect({ query, status: (await fetch(`${url}${read?.path}?${query}`)).status }).toEqual({ query, status });
  const config = configReads.find(({ path }) => path.endsWith('/configs/web'));
  const changed = await fetch(`${url}${config?.path}`, {
    method: 'PUT',
    headers: { authorization: tokens.admin, 'content-type': 'application/json', 'if-match': String(config?.etag) },
    body: JSON.stringify({ content: { name: 'changed' } }),
  });
  expect(await changed.json()).toMatchObject({ version: 5, content: { name: 'changed' } });

  const watched = `${url}${read?.path.replace('/read/', '/watch/').replace(/\/web$/, '')}`;
  const stream = await EventStream.open(watched, { lastEventId: String(release.lastIndex) });
  const isChange = ({ data }: StreamEvent): boolean => (data as { version?: number }).version === 5;
  await stream.until('the change', () => stream.events.some(isChange));
  stream.close();
  expect(stream.events.filter(({ event, id }) => event === 'resync' || Number(id) <= release.lastIndex)).toEqual([]);
}
