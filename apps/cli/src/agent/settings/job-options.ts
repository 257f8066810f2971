import { abortCommand } from '../../terminal/command-error';
import type { OptionName } from './agent-options';
import type { RawOptions } from './raw-option';

/** These options supervise, measure or serve a service that keeps running. */
const serviceOptions: readonly (OptionName | 'consulKeys')[] = [
  'restart',
  'signal',
  'reload',
  'validate',
  'maxUnavailable',
  'readyListen',
  'unreadyFor',
  'health',
  'ready',
  'healthTimeout',
  'drainTimeout',
  'countRequests',
  'metrics',
  'outcome',
  'listen',
  'consul',
  'consulUpstream',
  'consulKeys',
];

/** Returns the options that apply to a job, so that it can use the config file of its app's service. */
export function selectJobOptions(input: RawOptions): RawOptions {
  // The job would replace the files of a running service, which may hold a candidate.
  const fileOption = input['write'] ?? input['writeDir'];
  if (fileOption)
    abortCommand(
      'failed',
      `${fileOption.source} cannot be used for a job, which gets only variables. ` +
        'Remove it, or write the files first: cg agent --once --write KEY=PATH && COMMAND',
    );
  const isForService = (name: string): boolean => serviceOptions.some((option) => option === name);
  return Object.fromEntries(Object.entries(input).filter(([name]) => !isForService(name)));
}
