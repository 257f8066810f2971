import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type JsonObject, jsonText, parseStored } from '@config-guardian/values';

const folder = join(__dirname, '..', '..', 'interop', 'spring-repositories');

/** A config repository with the cases that are easy to import incorrectly, and the settings of its server. */
export const hardCases = {
  directory: join(folder, 'hard-cases'),
  searchPaths: 'shared,services/{application}',
  encryptKey: 'hard-cases',
  basicAuth: { user: 'config', password: 'old p@ss/word' },
  /** The plain text of its {cipher} values, by the name of the secret. */
  secrets: {
    'vault.db.password': 's3cret-db-Pa55',
    'vault.tokens.0': 'tok:en/ü"2',
    'vault-docker.db.password': 'docker-only-s3cret',
  },
} as const;

/** The responses of Spring Cloud Config Server for `hardCases`. The interop test checks and updates them. */
export interface SpringRecording {
  readonly sources: Record<string, JsonObject>;
  /** For each `APPLICATION/PROFILES`, the positions in `sources` of its property sources, separated by spaces. */
  readonly environments: Record<string, string>;
  readonly resources: Record<string, string>;
}

export const recordingPath = join(folder, 'recorded-responses.json');

export const readRecording = (): SpringRecording =>
  parseStored(readFileSync(recordingPath, 'utf8')) as unknown as SpringRecording;

/**
 * Serves a recording on a loopback port, behind Basic authentication. Later changes to the recording take effect.
 * `POST /decrypt` is disabled unless `plainTexts` has the ciphertext.
 */
export async function serveRecording(
  recording: SpringRecording,
  plainTexts: ReadonlyMap<string, string> = new Map(),
): Promise<{ readonly url: string; close(): void }> {
  const { user, password } = hardCases.basicAuth;
  const bodyOf = (path: string): string | undefined => {
    const sources = Object.entries(recording.sources).map(([name, source]) => ({ name, source }));
    const positions = recording.environments[path]?.split(' ');
    if (positions) return jsonText({ propertySources: positions.map((position) => sources[Number(position)]) });
    return recording.resources[path.replace(/^application\/default\/(?:main\/|(?=[^/]+$))/, '')];
  };
  const server = createServer((request, response) => {
    const { url = '', headers } = request;
    const body = bodyOf(decodeURIComponent(url.replace(/^\/|\?.*/g, '')));
    if (headers.authorization !== `Basic ${btoa(`${user}:${password}`)}`) response.writeHead(401).end();
    else if (url.startsWith('/decrypt/'))
      void text(request).then((cipher) =>
        response
          .writeHead(plainTexts.has(cipher) ? 200 : 404, { 'Content-Type': 'text/plain' })
          .end(plainTexts.get(cipher)),
      );
    else response.writeHead(body === undefined ? 404 : 200).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => void server.close() };
}
