import { forwardedSignals, toShellExitCode } from '../terminal/signals';
import { handlesSignal } from './process-table';
import { findInitShell } from './shell';

/**
 * This variable carries, as JSON, the variables that the init shell would drop or change. Null means that a variable
 * was not set.
 */
const savedEnvVariable = 'CG_INIT_SAVED_ENV';
const variablesChangedByShell = ['_', 'IFS', 'LINENO', 'OLDPWD', 'OPTIND', 'PPID', 'PS1', 'PS2', 'PS4', 'PWD', 'SHLVL'];

/**
 * A minimal init: it starts the command, forwards signals to it, and exits with its code. `wait` reaps every child of
 * the shell, including orphans, but returns early after a trap, so it runs in a loop. If the command exits during a
 * trap, only the final `wait` gets its status; otherwise the final `wait` may fail with 127, which is ignored. A
 * background job needs stdin passed explicitly.
 *
 * Images link their log files to `/proc/1/fd/2`. While the command runs, the shell must therefore not redirect its own
 * standard error, even for one built-in, so only subshells do.
 */
const initScript = `exec 3<&0
"$@" <&3 3<&- &
for cg_signal in ${forwardedSignals.map((signal) => signal.slice('SIG'.length)).join(' ')}; do
  trap "(kill -s $cg_signal $! 2>/dev/null)" $cg_signal
done
while wait $!; cg_code=$?; (kill -0 $! 2>/dev/null); do :; done
wait $! 2>/dev/null; cg_last=$?
[ $cg_last = 127 ] || cg_code=$cg_last
exit $cg_code`;

/**
 * PID 1 inherits every orphan in a container and must reap it, but Node can only wait for processes that it spawned. So
 * as PID 1, `cg` replaces itself with a small shell init, which starts `cg` again as its child. In that case this
 * function never returns. If the replacement is not possible, it returns; see `initWarning`.
 */
export function runUnderInit(): void {
  restoreVariables();
  if (process.pid !== 1) return;
  // A failed `execve` would abort the process.
  const shell = findInitShell();
  if (shell === undefined) return exitOnLostSignal();
  const { execPath, execArgv, argv, env } = process;
  const nonShellNames = Object.keys(env).filter((name) => !/^[A-Za-z_]\w*$/.test(name));
  const saved = Object.fromEntries(
    [...variablesChangedByShell, ...nonShellNames].map((name) => [name, env[name] ?? null]),
  );
  // In the standalone build, argv[1] repeats the executable's path instead of naming a script.
  const isStandalone = process.getBuiltinModule('node:sea').isSea();
  const command = [execPath, ...execArgv, ...argv.slice(isStandalone ? 2 : 1)];
  const shellEnv = { ...env, [savedEnvVariable]: JSON.stringify(saved) };
  exitOnLostSignal();
  process.execve!(shell, ['sh', '-c', initScript, 'cg-init', ...command], shellEnv);
}

/**
 * Exits if a stop signal has arrived while Node was loading. Node handles SIGTERM and SIGINT by removing that handler
 * and raising the signal again, which the kernel ignores for PID 1. The missing handler is the only trace of it.
 */
function exitOnLostSignal(): void {
  const [lost, ...others] = (['SIGTERM', 'SIGINT'] as const).filter((signal) => !handlesSignal(process.pid, signal));
  // If both are missing, this build of Node may have installed neither.
  if (lost !== undefined && others.length === 0) process.exit(toShellExitCode(null, lost));
}

/** Returns a warning if `cg` is still PID 1 after `runUnderInit`. */
export const initWarning = (): string | undefined =>
  process.pid === 1
    ? 'cg is running as PID 1 and cannot reap orphaned processes, which requires /bin/sh. Use an init, such as docker run --init.'
    : undefined;

function restoreVariables(): void {
  const saved = process.env[savedEnvVariable];
  if (saved === undefined) return;
  delete process.env[savedEnvVariable];
  for (const [name, value] of Object.entries(JSON.parse(saved) as Record<string, string | null>))
    if (value === null) delete process.env[name];
    else process.env[name] = value;
}
