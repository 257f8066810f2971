import type { AgentValues } from '../agent-values';
import { RenderError } from './output';

const newFileMode = 0o600;
const worldReadable = 0o004;

/** Without `--mode`, a file keeps its mode, because its service may read it as another user. */
export const chooseMode = (requestedMode: number | undefined, existingMode: number | undefined): number =>
  requestedMode ?? (existingMode === undefined ? newFileMode : existingMode & 0o777);

/** Throws if a mode that nobody asked for would let every user of the machine read the config's secrets. */
export function requirePrivateSecrets(key: string, path: string, keptMode: number, values: AgentValues): void {
  if ((keptMode & worldReadable) === 0 || !values.get(key)?.hasSecrets) return;
  throw new RenderError(
    key,
    `Cannot write ${key} to ${path}: the config holds secrets, and every user can read the file. Add --mode 0600 or ` +
      `--mode 0640 to restrict it, or --mode ${keptMode.toString(8).padStart(4, '0')} to accept that.`,
  );
}
