import type { IgnorableSignal, Rollout } from '../../../api/rollouts';
import { spellOutApps } from '../../../ui/app-names';

export const signalDescriptions: Readonly<Record<IgnorableSignal, string>> = {
  refusals: 'redirects and 4xx responses',
  latency: 'slower responses',
  calls: 'failed outgoing calls',
  probes: 'failed health probes',
  outcomes: 'failed jobs',
  stalls: 'a blocked event loop',
  reads: 'that no instance reads it',
};

const ignoreFlag = new RegExp(String.raw` with --ignore (${Object.keys(signalDescriptions).join('|')})\b`, 'g');

/** Rewords a sentence about a rollout, which the server writes for `cg`: it has qualified app names and flags. */
export function rewordForConsole(text: string, rollout?: Rollout): string {
  const { apps = [], assessments = [], bystanders = [] } = rollout ?? {};
  return spellOutApps(text, [...apps, ...assessments, ...bystanders])
    .replace(ignoreFlag, (_match, signal: IgnorableSignal) => ` and ignore ${signalDescriptions[signal]}`)
    .replace(' with --no-require-work', ' with “Require work” set to “Never”')
    .replace(/`(cg agent[^`]*)`/g, '“$1”');
}
