// Tells a user before a change what it will do to an app that takes turns. The nodes do not know whether an agent
// restarts or reloads its service, nor its limit on turns, so there is no estimate for the whole app.
import { formatTimeSpan } from '@config-guardian/values';
import type { ExpectedRestartDto } from '../../instances/app-restarts.dto';
import { isJavaSdk } from '../../instances/instance';
import type { InstanceDto } from '../../instances/instances.dto';
import { namesOf } from './availability.rules';
import type { Round } from './turn.rules';

/** `takers` are the app's processes that take turns and follow the config. */
export function describeExpectedRestart(
  app: string,
  takers: readonly Pick<InstanceDto, 'instance' | 'sdk'>[],
  { lastStart }: Round,
): ExpectedRestartDto {
  const instanceCount = namesOf(takers).length;
  const lastTurnSeconds =
    lastStart?.grantedAt === undefined ? undefined : Math.ceil((lastStart.at - lastStart.grantedAt) / 1_000);
  const action = takers.every(({ sdk }) => isJavaSdk(sdk))
    ? 'If a changed property needs it, this change restarts'
    : 'This change restarts or reloads';
  const instances = instanceCount === 1 ? 'its only instance' : `${instanceCount} instances in turns`;
  const duration =
    lastTurnSeconds === undefined
      ? 'No restart has been timed yet.'
      : `Last time, one instance took ${formatTimeSpan(lastTurnSeconds * 1_000)}.`;
  return { app, instanceCount, lastTurnSeconds, text: `${action} ${instances}. ${duration}` };
}
