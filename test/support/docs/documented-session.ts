import { execFile } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

/** A block of commands in a document, and the output block that follows it, if any. */
export interface DocumentedStep {
  readonly commands: string;
  readonly output: string;
  /** The word after `sh session`: `setup` or `background`. */
  readonly mode?: string;
  /** The range of the output block in the document. */
  readonly start: number;
  readonly end: number;
}

/** The URL used in the documents. Tests replace it with their own node's. */
export const documentedUrl = 'http://127.0.0.1:8080';

const stepPattern = /^```sh session(?: (\w+))?\n(.*?)^```\n(?:(\n```(?:json|text)\n)(.*?)^```\n)?/gms;

/** Parses the blocks marked `sh session` in a document. They are meant to run in order, in one shell. */
export function parseSessionSteps(markdown: string): readonly DocumentedStep[] {
  return [...markdown.matchAll(stepPattern)].map((match) => {
    const [whole, mode, commands = '', opening, output = ''] = match;
    const end = match.index + whole.length - (opening === undefined ? 0 : '```\n'.length);
    return {
      commands,
      output,
      ...(mode !== undefined && { mode }),
      start: end - output.length,
      end,
    };
  });
}

/** Runs the commands verbatim in one bash, and returns each step's combined stdout and stderr. */
export async function runSession(
  steps: readonly DocumentedStep[],
  { cwd, url }: { readonly cwd: string; readonly url: string },
): Promise<readonly string[]> {
  const separator = '\x1e';
  const script = ['exec 2>&1\n', ...steps.map(({ commands }) => `${commands}printf '${separator}'\n`)].join('');
  const { HOME } = process.env;
  // Makes `cg` available as if it were installed, with its own credentials.
  const PATH = `${join(cwd, 'node_modules', '.bin')}${delimiter}${process.env['PATH']}`;
  const { stdout } = await promisify(execFile)('bash', ['-c', script.replaceAll(documentedUrl, url)], {
    cwd,
    // The documents' time zone, because `cg` prints local times.
    env: { PATH, HOME, XDG_CONFIG_HOME: join(cwd, '.config'), TZ: 'Europe/Berlin' },
    timeout: 280_000,
  });
  return stdout
    .replaceAll(url, documentedUrl)
    .replaceAll('\r\n', '\n')
    .split(separator)
    .slice(0, -1)
    .map((text) => (text === '' || text.endsWith('\n') ? text : `${text}\n`));
}

const volatilePatterns: Readonly<Record<string, RegExp>> = {
  time: /\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z|\b[A-Z][a-z]{2} \d{4}-\d\d-\d\d \d\d:\d\d\b/g,
  token: /\beyJ[\w.-]+/g,
  key: /\bcfg_[\w-]{43}/g,
  id: /\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g,
  // Log indexes, which start at a different number in every cluster.
  index: /\b[2-4]\d{12}\b/g,
  secret: /\bwhsec_[\w+/=]+/g,
  hash: /\b[0-9a-f]{64}\b/g,
  hint: /(?<="apiKeyHint": ?")[\w-]{4}/g,
  // The ID prefix that identifies a change request.
  idBeginning: /\b[0-9a-f]{8}\b(?!-)/g,
  refresh: /(?<="refreshToken": ?")[\w.-]+/g,
};

/** An event stream's heartbeat, which a busy machine may be slow enough to receive. */
const heartbeat = /^: still here\nage: \d+\nid: \d+\n\n/gm;

/** Replaces values that vary between runs with numbered placeholders, so that equal IDs stay equal. */
export function normalizeOutputs(outputs: readonly string[]): readonly string[] {
  const names = new Map<string, string>();
  const counts = new Map<string, number>();
  const nameOf = (kind: string, value: string): string => {
    if (kind === 'time') return '<time>';
    const existingName = names.get(value);
    if (existingName !== undefined) return existingName;
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    names.set(value, `<${kind} ${count}>`);
    return `<${kind} ${count}>`;
  };
  return outputs.map((output) =>
    Object.entries(volatilePatterns).reduce(
      (text, [kind, pattern]) => text.replace(pattern, (value) => nameOf(kind, value)),
      output.replace(heartbeat, ''),
    ),
  );
}

/** Returns the document with the new output in place of the old one. */
export function withOutputs(markdown: string, steps: readonly DocumentedStep[], printed: readonly string[]): string {
  return steps
    .map((documentedStep, index) => ({ ...documentedStep, text: printed[index] ?? '' }))
    .reverse()
    .reduce((text, { start, end, text: output, output: documentedOutput }) => {
      const hasBlock =
        documentedOutput !== '' ||
        text.slice(0, start).endsWith('```json\n') ||
        text.slice(0, start).endsWith('```text\n');
      return hasBlock ? text.slice(0, start) + output + text.slice(end) : text;
    }, markdown);
}
