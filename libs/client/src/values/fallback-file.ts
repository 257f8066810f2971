import { readFile, stat } from 'node:fs/promises';
// Jest's jsdom has no global TextDecoder.
import { TextDecoder } from 'node:util';
import { listKeys } from '../common/list-keys';
import { parseProject, parseUnavailable, type ReceivedConfig } from './received-config';

/** The nodes learn only this code, because the file holds secrets. */
type FallbackProblem = 'missing' | 'unreadable' | 'invalid' | 'incomplete';

const stringOrWhitespace = /("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g;

class UnusableFileError extends Error {
  constructor(
    readonly problem: FallbackProblem,
    reason: string,
  ) {
    super(reason);
  }
}

/**
 * A saved response of `GET /v1/read`, from which a service without a cache starts while no node responds. It is checked
 * at every start, so that an unusable file is noticed before an outage. No message quotes it.
 */
export class FallbackFile {
  #problem: FallbackProblem | undefined;
  #isReading = false;

  constructor(
    private readonly path: string,
    private readonly logError: (message: string) => void,
  ) {}

  /** The headers to send with the watch request. */
  get headers(): Readonly<Record<string, string>> {
    return this.#problem === undefined ? {} : { 'X-Config-Fallback': this.#problem };
  }

  /** Returns undefined unless the file is complete, because a service must not start without some of its values. */
  async read(requiredKeys: readonly string[]): Promise<readonly ReceivedConfig[] | undefined> {
    // A variable that refers to a Kubernetes Secret gets the content, which must not be logged as a path.
    if (this.path.includes('"')) {
      this.#problem = 'missing';
      this.logError('Ignoring the fallback: it must be the path of a file, not its content.');
      return undefined;
    }
    this.#isReading = true;
    try {
      const configs = parseResponse(await readRegularFile(this.path));
      requireKeys(configs, requiredKeys);
      return configs;
    } catch (error) {
      this.#report(error as UnusableFileError);
      return undefined;
    } finally {
      this.#isReading = false;
    }
  }

  /** Called when the start stops waiting for `read`. */
  reportIfStillReading(): void {
    if (this.#isReading) this.#report(new UnusableFileError('unreadable', 'reading it takes too long'));
  }

  /** Only a node knows which configs exist, so a file can pass `read` and still lack some that the service uses. */
  checkAgainstNode(configs: readonly ReceivedConfig[], servedKeys: readonly string[]): void {
    try {
      requireKeys(configs, servedKeys);
    } catch (error) {
      this.#report(error as UnusableFileError);
    }
  }

  #report({ problem, message }: UnusableFileError): void {
    this.#problem = problem;
    this.logError(
      `The fallback file ${this.path} is not ready for an outage: ${message}. Save a response of GET /v1/read there.`,
    );
  }
}

async function readRegularFile(path: string): Promise<Buffer> {
  try {
    // Reading a pipe or a device could block the start forever.
    if ((await stat(path)).isFile()) return await readFile(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new UnusableFileError('missing', 'it does not exist');
    throw new UnusableFileError('unreadable', `it cannot be read (${code})`);
  }
  throw new UnusableFileError('unreadable', 'it is not a regular file');
}

function parseResponse(bytes: Buffer): readonly ReceivedConfig[] {
  let configs: readonly ReceivedConfig[];
  let unavailable: readonly string[];
  try {
    const text = new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes);
    configs = parseProject(text).flatMap(compact);
    unavailable = parseUnavailable(text);
  } catch {
    // The parser's message would quote the file.
    throw new UnusableFileError('invalid', 'it is damaged, or has another format');
  }
  if (unavailable.length > 0) throw new UnusableFileError('incomplete', 'it is a partial response');
  if (configs.length === 0) throw new UnusableFileError('incomplete', 'it has no configs');
  return configs;
}

/** Windows PowerShell saves a command's output as UTF-16 with a byte-order mark. */
function encodingOf([first, second]: Buffer): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return 'utf-8';
}

/** Values are compared as text, so an indented file would otherwise differ from the same values of a node. */
const compact = ({ text, ...config }: ReceivedConfig): readonly ReceivedConfig[] =>
  text === null ? [] : [{ ...config, text: text.replace(stringOrWhitespace, '$1') }];

function requireKeys(configs: readonly ReceivedConfig[], keys: readonly string[]): void {
  const includedKeys = new Set(configs.map(({ key }) => key));
  const missingKeys = keys.filter((key) => !includedKeys.has(key));
  if (missingKeys.length > 0) throw new UnusableFileError('incomplete', `it does not include ${listKeys(missingKeys)}`);
}
