import { type ContentWrite, findValueRisks, formatConfigPath, pluralize, type Warning } from '@config-guardian/values';
import { confirmOnTerminal } from '../../terminal/prompt';
import type { Context } from '../shared/command';

/** Applies the server's rule, for the decisions that come before the server can be asked. */
export const findNewPasswords = (write: Omit<ContentWrite, 'projectId'>): readonly Warning[] =>
  findValueRisks({ ...write, projectId: '' }).filter(
    ({ code, level }) => code === 'plain-password' && level === 'risk',
  );

/** On a terminal, asks whether to continue as if `--secrets` had been given. */
export async function offerSecrets({ out, risks }: Context, passwords: readonly Warning[]): Promise<boolean> {
  if (passwords.length === 0 || !risks.wouldAsk('plain-password')) return false;
  const paths = passwords.map(({ key = '', pointer = '' }) => formatConfigPath(key, pointer));
  out.message([`Found ${pluralize(paths.length, 'password')} in plain text:`, ...paths.map((path) => `  ${path}`)]);
  return confirmOnTerminal(`Store ${paths.length === 1 ? 'it as a secret' : 'them as secrets'}?`);
}
