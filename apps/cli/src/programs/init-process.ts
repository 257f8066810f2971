import { accessSync, constants } from 'node:fs';
import { forwardedSignals } from '../command-line/signals';

/** Holds the variables that the shell would drop or change, as JSON. Null stands for a variable that was not set. */
const savedVariable = 'CG_INIT_SAVED_ENV';
const changedByShell = ['_', 'IFS', 'LINENO', 'OLDPWD', 'OPTIND', 'PPID', 'PS1', 'PS2', 'PS4', 'PWD', 'SHLVL'];

/**
 * `wait` reaps every child of the shell, including orphans, and returns early after a trap. If the child exits just then,
 * only the last `wait` has its status; otherwise that one may fail with 127. A background job needs stdin passed explicitly.
 */
const initScript = `exec 3<&0
"$@" <&3 3<&- &
for cg_signal in ${forwardedSignals.map((signal) => signal.slice('SIG'.length)).join(' ')}; do
  trap "kill -s $cg_signal $! 2>/dev/null" $cg_signal
done
exec 2>/dev/null
while wait $!; cg_code=$?; kill -0 $!; do :; done
wait $!; cg_last=$?
[ $cg_last = 127 ] || cg_code=$cg_last
exit $cg_code`;

type Execve = (file: string, args: readonly string[], env: NodeJS.ProcessEnv) => never;

/**
 * PID 1 inherits every orphan of a container and has to reap it, but Node can wait only for processes that it has spawned.
 * So as PID 1, `cg` replaces itself with a small init in /bin/sh, which starts `cg` again as its child. This function then
 * does not return. It does where that is impossible: see `initWarning`.
 */
export function runUnderInit(): void {
  restoreVariables();
  const { execve } = process as { execve?: Execve };
  if (process.pid !== 1 || !execve || !hasShell()) return;
  const { execPath, execArgv, argv, env } = process;
  const unportable = Object.keys(env).filter((name) => !/^[A-Za-z_]\w*$/.test(name));
  const saved = Object.fromEntries([...changedByShell, ...unportable].map((name) => [name, env[name] ?? null]));
  // The standalone build has its own path in place of a script's.
  const isStandalone = process.getBuiltinModule('node:sea').isSea();
  const command = [execPath, ...execArgv, ...argv.slice(isStandalone ? 2 : 1)];
  execve('/bin/sh', ['sh', '-c', initScript, 'cg-init', ...command], {
    ...env,
    [savedVariable]: JSON.stringify(saved),
  });
}

/** Set if `cg` is still PID 1 after `runUnderInit`. */
export const initWarning = (): string | undefined =>
  process.pid === 1
    ? 'cg runs as PID 1 and cannot reap orphaned processes, which needs /bin/sh and Node 22.15 or later. Use an init, such as docker run --init.'
    : undefined;

function restoreVariables(): void {
  const saved = process.env[savedVariable];
  if (saved === undefined) return;
  delete process.env[savedVariable];
  for (const [name, value] of Object.entries(JSON.parse(saved) as Record<string, string | null>))
    if (value === null) delete process.env[name];
    else process.env[name] = value;
}

/** Checked first, because a failed `execve` aborts the process. */
function hasShell(): boolean {
  try {
    accessSync('/bin/sh', constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
