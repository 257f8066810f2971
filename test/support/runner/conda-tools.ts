import { delimiter } from 'node:path';
import { type SkipReason, withoutTools } from './skip-reasons';

/**
 * Puts the tools that `.ci/install PART` gets from conda-forge first on the PATH, and returns a skip reason if any is
 * missing. Jest copies `process.env`, so pass it to child processes explicitly.
 */
export function withoutCondaTools(part: 'deploy' | 'kubernetes', ...tools: readonly string[]): SkipReason {
  process.env['PATH'] = [`/opt/config-guardian-tests/${part}/bin`, process.env['PATH']].join(delimiter);
  const reason = withoutTools(...tools);
  return reason && `${reason} (install micromamba, and run .ci/install ${part})`;
}
