import { execFile } from 'node:child_process';

export interface GitResult {
  /** The exit code, or else the name of the signal or system error. `ENOENT` means that git is not installed. */
  readonly code: number | string;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/**
 * `cg` inherits these when it runs in a git hook. They are removed, because with `GIT_DIR` git treats the current
 * directory as the root of the work tree, unless `GIT_WORK_TREE` names the root.
 */
const hookVariables: ReadonlySet<string> = new Set(['GIT_DIR', 'GIT_INDEX_FILE', 'GIT_PREFIX']);

/** Removes the variables that change which files a path selects, and turns off translated messages. */
function gitEnvironment(): NodeJS.ProcessEnv {
  const hasExplicitWorkTree = Boolean(process.env['GIT_WORK_TREE']);
  const variables = Object.entries(process.env)
    .filter(([name]) => hasExplicitWorkTree || !hookVariables.has(name))
    .filter(([name]) => !/^GIT_\w+_PATHSPECS$/.test(name));
  return { ...Object.fromEntries(variables), LC_ALL: 'C' };
}

/** Use plumbing commands only: the user's settings change the output of `git log`, `show` and `diff`. */
export const runGit = (directory: string, args: readonly string[], input: string | Buffer = ''): Promise<GitResult> =>
  new Promise((resolve) => {
    const options = { cwd: directory, env: gitEnvironment(), encoding: 'buffer', maxBuffer: 1024 ** 3 } as const;
    const child = execFile('git', args, options, (error, stdout, stderr) => {
      const code = error ? (error.code ?? error.signal ?? error.message) : 0;
      resolve({ code, stdout, stderr: stderr.toString() });
    });
    // git may exit before it has read all input.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(input);
  });

/** Exit code 1 usually means "no" or "none". Some commands use it for errors too, so their stderr decides. */
export const hasFailed = ({ code, stderr }: GitResult): boolean =>
  code === 1 ? /^(?:error|fatal): /m.test(stderr) : code !== 0;

export const describeGitFailure = ({ code, stderr }: GitResult): string =>
  `git failed: ${stderr.trim().replace(/\s+/g, ' ') || `it ended with ${code}`}`;
