import { maxFileMiB } from '@config-guardian/values';

const mebibyte = 1024 ** 2;

/** The most that `cg` reads from one file or from standard input, so that a wrong input cannot fill the memory. */
export interface InputLimit {
  readonly maxBytes: number;
  /** Completes a sentence that starts with the input's name. */
  readonly problem: string;
}

const limitOf = (maxMiB: number, subject: string, advice: string): InputLimit => ({
  maxBytes: maxMiB * mebibyte,
  problem: `is larger than ${maxMiB} MiB, the limit for ${subject}. ${advice}`,
});

export const inputLimits = {
  /** A config, schema, secret or password. */
  value: limitOf(maxFileMiB, 'the input of cg', 'Check that it is the right one, or split it into several configs.'),
  /** Another system's export, which holds many configs. */
  export: limitOf(128, 'an export', 'Export and import it in parts.'),
  /** No route accepts more. */
  requestBody: limitOf(1024, 'a request body', 'Restore a larger backup with: config-guardian restore'),
} as const;

/** Returns undefined as soon as the input exceeds the limit. */
export async function readStandardInput({ maxBytes }: InputLimit): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    length += chunk.length;
    if (length > maxBytes) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
