import { X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { decodeFile } from '../files/file-text';
import type { AgentLog } from './agent-log';
import type { AgentSettings, PemFile } from './settings/agent-settings';

export interface PemTexts {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
}

/**
 * Returns a function that rereads the TLS files, for each new connection. While they are unusable, as between replacing
 * a certificate and its key, it returns their previous contents.
 */
export function createTlsReader(files: AgentSettings['tls'], log: Pick<AgentLog, 'warnIfNew'>): () => PemTexts {
  const readAll = (read: (file: PemFile) => string): PemTexts =>
    Object.fromEntries(Object.entries(files).map(([name, file]) => [name, read(file)]));
  let current = readAll(({ textAtStart }) => textAtStart);
  return () => {
    try {
      const texts = readAll(reread);
      if (!isDeepStrictEqual(texts, current)) requireUsable(texts);
      current = texts;
      log.warnIfNew('tls', []);
    } catch (error) {
      const paths = Object.values(files).map(({ path }) => path);
      log.warnIfNew('tls', [
        `Cannot reload ${paths.join(', ')}: ${(error as Error).message}. Using the previous certificates until this is fixed.`,
      ]);
    }
    return current;
  };
}

/** A pipe, as in `--ca <(command)`, can be read only once. */
const reread = ({ path, textAtStart }: PemFile): string =>
  statSync(path).isFile() ? decodeFile(readFileSync(path)).text : textAtStart;

function requireUsable(texts: PemTexts): void {
  // Node ignores an empty value, and would trust its default CAs instead.
  if (Object.values(texts).includes('')) throw new Error('a file is empty');
  // `createSecureContext` accepts any text as a CA.
  if (texts.ca !== undefined) void new X509Certificate(texts.ca);
  createSecureContext(texts);
}
