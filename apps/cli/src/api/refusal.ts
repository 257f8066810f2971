import type { Answer } from './send-request';

/** A validation error, located by a JSON Pointer into the request or by a parameter name. */
export interface InputError {
  readonly pointer?: string;
  readonly parameter?: string;
  /** The JSON Schema keyword that failed, such as `maximum`. */
  readonly keyword?: string;
  readonly message: string;
  /** The name of a missing field or secret. */
  readonly missing?: string;
}

/** A config that would be invalid under a new schema. */
export interface BrokenConfig {
  readonly projectId: string;
  readonly key: string;
  readonly errors: readonly InputError[];
}

interface Problem {
  readonly code?: string;
  readonly title?: string;
  readonly detail?: string;
  readonly errors?: readonly InputError[];
  readonly currentVersion?: number;
  readonly breaks?: readonly BrokenConfig[];
}

/** Problems with the content or with its base version. Retrying does not help. */
const ofContent: ReadonlySet<string> = new Set([
  ...['content-invalid', 'value-not-representable', 'malformed-json', 'version-conflict', 'key-taken'],
  ...['validation-cut-off', 'schema-breaks-configs', 'import-differs'],
]);

/** These persist until an operator intervenes. */
const lasting: ReadonlySet<string> = new Set(['cluster-upgrading', 'secrets-key-missing']);

/** Hints specific to `cg`, which the server cannot give. */
const waysOn: Readonly<Record<string, string>> = {
  'revision-not-found': 'Run `cg history KEY` to list the versions.',
  'client-certificate-required': 'Set CG_CERT and CG_CERT_KEY to the PEM files of your client certificate.',
};

/** An error response from the server. */
export class Refusal extends Error {
  readonly status: number;
  readonly code: string;
  readonly errors: readonly InputError[];
  readonly currentVersion: number | undefined;
  readonly breaks: readonly BrokenConfig[];
  /** Hints that a command adds for this error. */
  advice: readonly string[] = [];

  constructor({ status, headers, text }: Answer, url: string) {
    const problem = problemIn(text);
    const elsewhere = headers.location === undefined ? '' : `with a redirect to ${headers.location}`;
    const strange = `${url} returned HTTP ${status}${elsewhere}, which is not a Config Guardian response. Check the URL.`;
    super(problem === undefined ? strange : (problem.detail ?? problem.title ?? `The server returned HTTP ${status}.`));
    this.status = status;
    this.code = problem?.code ?? '';
    this.errors = problem?.errors ?? [];
    this.currentVersion = problem?.currentVersion;
    this.breaks = problem?.breaks ?? [];
  }

  get isOfContent(): boolean {
    return ofContent.has(this.code);
  }

  /** Whether a retry is safe and may succeed: either nothing was written, or the retry returns the first outcome. */
  get isTemporary(): boolean {
    return [429, 503, 504].includes(this.status) && !lasting.has(this.code);
  }

  /** All errors, one per line. */
  get lines(): readonly string[] {
    const more = this.errors.slice(1).map(({ pointer, parameter, message }) => {
      const place = pointer === '/content' ? 'The content' : withinContent(pointer ?? parameter ?? '');
      return `${place} ${message}`;
    });
    const wayOn = waysOn[this.code];
    return [this.message, ...more.map((line) => line.trim()), ...(wayOn === undefined ? [] : [wayOn]), ...this.advice];
  }
}

/** Converts a pointer into the request body to a pointer into the config or schema. */
export const withinContent = (pointer: string): string => pointer.replace(/^\/content(?=\/|$)/, '');

function problemIn(text: string): Problem | undefined {
  try {
    const problem = JSON.parse(text) as Problem | null;
    return typeof problem?.code === 'string' ? problem : undefined;
  } catch {
    return undefined;
  }
}
