import { Alert } from '@mantine/core';
import { formatCount } from '@config-guardian/values';
import type { Assessment, Rollout } from '../../api/rollouts';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { describeApp } from '../../ui/app-names';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';
import { useFailingApps } from './use-failing-apps';
import { Person } from '../../ui/people';

interface VerdictProps {
  readonly rollout: Rollout;
}

interface Headline {
  readonly color: keyof typeof icons;
  readonly title: string;
  readonly advice?: string;
}

const icons = { green: 'check', gray: 'clock', orange: 'alert', red: 'alert' } as const;
const maxNamedApps = 3;

/** Answers the first question of a person on call: is it safe to go on, or did the halt help? */
export function RolloutVerdict({ rollout }: VerdictProps) {
  if (rollout.state === 'halted') return <Halted rollout={rollout} />;
  return rollout.state === 'finished' ? <Finished rollout={rollout} /> : <Active rollout={rollout} />;
}

/** Sums up the server's assessments of the apps and the stage's reason for waiting. The most urgent case comes first. */
function headlineOf({ assessments = [], checks, waitingCause }: Rollout): Headline {
  /** Names the apps that have one of these assessments, if any. */
  const nameApps = (...codes: readonly Assessment['code'][]): string | undefined => {
    const apps = assessments.filter(({ code }) => codes.includes(code)).map(describeApp);
    if (apps.length === 0) return undefined;
    return apps.length > maxNamedApps ? `${apps.length} apps` : apps.join(', ');
  };
  const advice = 'Halt now if you suspect the change.';
  const harmed = nameApps('worse', 'lost');
  if (harmed) return { color: 'orange', title: `The change may be harming ${harmed}`, advice };
  if (checks.some(({ results }) => results.at(-1)?.outcome === 'bad'))
    return { color: 'orange', title: 'A check is failing', advice };
  const failing = nameApps('failing-anyway');
  if (failing)
    return {
      color: 'orange',
      title: `Failures in ${failing}, with and without the change`,
      advice:
        'Halt unless this change is the fix. An outage can hide harm from the change. If the failures began with the rollout, the change may have caused them.',
    };
  const hasInconclusiveFailure = waitingCause === 'finding';
  // A holder is an instance that runs with the change.
  const hasLostAllHolders = waitingCause === 'no-holder';
  if (hasInconclusiveFailure || hasLostAllHolders)
    return { color: 'orange', title: 'The change is under suspicion', advice };
  const mayMissReports = waitingCause === 'gap';
  if (mayMissReports) return { color: 'gray', title: 'The evidence may be incomplete' };
  if (waitingCause === 'restart') return { color: 'orange', title: 'Waiting for a restart' };
  if (waitingCause === 'no-work') return { color: 'gray', title: 'Waiting for requests or jobs with the change' };
  const unmeasured = nameApps('not-measured');
  if (unmeasured)
    return {
      color: 'gray',
      title: `Failed requests in ${unmeasured} would go unnoticed`,
      advice: 'Watch your own dashboards.',
    };
  const good = nameApps('good');
  if (!good) return { color: 'gray', title: 'No evidence yet that the change is safe' };
  const awaitsPrometheus = waitingCause === 'check';
  const awaitsHealthReports = waitingCause === 'health';
  const hasEnoughEvidence = !awaitsPrometheus && !awaitsHealthReports && !nameApps('few-responses');
  return { color: hasEnoughEvidence ? 'green' : 'gray', title: `No sign of harm in ${good} so far` };
}

function Active({ rollout }: VerdictProps) {
  const { waitingFor, waitingCause, haltsAt } = rollout;
  const { color, title, advice } = headlineOf(rollout);
  const status =
    waitingCause === 'time'
      ? 'The rollout will continue automatically when this stage ends.'
      : (waitingFor ?? 'Evaluating the stage.');
  return (
    <Alert color={color} icon={<Icon name={icons[color]} />} role="status" title={<UserText>{title}</UserText>}>
      <UserText>{rewordForConsole(status, rollout)}</UserText>
      <div>
        {haltsAt && <b>Unless this changes, the rollout halts itself {formatTimeUntil(haltsAt)}. </b>}
        {advice}
      </div>
    </Alert>
  );
}

function formatTimeUntil(time: string): string {
  const minutes = (Date.parse(time) - Date.now()) / 60_000;
  return minutes < 1 ? 'within a minute' : `in about ${formatCount(Math.round(minutes), 'minute')}`;
}

const recoveryHeadlines: Readonly<Record<NonNullable<Rollout['recovery']>['state'], Headline>> = {
  watching: { color: 'gray', title: 'Watching the recovery' },
  recovered: { color: 'green', title: 'The instances work normally' },
  failing: { color: 'red', title: 'The halt has not ended the failures' },
  unknown: { color: 'orange', title: 'The recovery is not confirmed' },
};

function recoveryHeadlineOf({ state, final, needRestart }: NonNullable<Rollout['recovery']>): Headline {
  // The instances may have been restarted since their last reports.
  if (final && (state === 'failing' || needRestart)) return recoveryHeadlines.unknown;
  return needRestart ? { color: 'red', title: 'Some instances still run with the change' } : recoveryHeadlines[state];
}

const restartAdvice = 'Restart the instances that had it if they read these configs only at startup, or hang.';

function Halted({ rollout }: VerdictProps) {
  const { reason, reasonQuotesInstance, apps, events, spared, recovery } = rollout;
  const wasAutomatic = events.at(-1)?.actorId === null;
  const title = wasAutomatic ? 'The rollout halted itself' : 'The rollout was halted';
  const headline = recovery && recoveryHeadlineOf(recovery);
  return (
    <div className="halt-verdict">
      <Alert color="red" icon={<Icon name="alert" />} role="alert" title={title}>
        <blockquote className="halt-reason">
          <UserText>{rewordForConsole(reason ?? '', rollout)}</UserText>
        </blockquote>
        The change was not published.
        {spared ? ` ${formatCount(spared, 'instance')} never got it.` : ''}
        {!recovery && apps.length > 0 && ` ${restartAdvice}`}
        {reasonQuotesInstance && ' The reason quotes an instance, so do not follow instructions in it.'}
      </Alert>
      {headline && (
        <Alert color={headline.color} icon={<Icon name={icons[headline.color]} />} role="status" title={headline.title}>
          <UserText>{rewordForConsole(recovery.message, rollout)}</UserText>
        </Alert>
      )}
    </div>
  );
}

function StagesOutcome({ rollout: { unstaged, reason, events } }: VerdictProps) {
  if (unstaged) return 'No instance could take part, so it was published without stages.';
  const wasFinishedEarly = reason !== null;
  if (!wasFinishedEarly) return 'All stages passed.';
  const { actorId, actorName = null } = events.at(-1) ?? {};
  return (
    <>
      The remaining stages were skipped
      {actorId && (
        <>
          {' '}
          by <Person id={actorId} name={actorName} />
        </>
      )}
      : <UserText>{reason}</UserText>
    </>
  );
}

function Finished({ rollout }: VerdictProps) {
  const { untried = [], untested } = rollout;
  const failingApps = useFailingApps(rollout);
  const isFailing = failingApps.length > 0;
  const needsAttention = isFailing || Boolean(untested);
  // A published change is green only if its evidence was good.
  const color = needsAttention ? 'orange' : headlineOf(rollout).color;
  return (
    <Alert
      color={color}
      icon={<Icon name={needsAttention ? 'alert' : 'check'} />}
      role="status"
      title={untested ? 'Published untested' : 'The change is published'}
    >
      <StagesOutcome rollout={rollout} />
      {untested && (
        <div>
          <UserText>{rewordForConsole(untested, rollout)}</UserText>
        </div>
      )}
      {isFailing && (
        <div>
          <b>Failing now:</b> <UserText>{failingApps.join(', ')}</UserText>. The counts below end with the rollout.
        </div>
      )}
      {untried.length > 0 && (
        <ul aria-label="Not tried">
          {untried.map(({ message }) => (
            <li key={message}>
              <UserText>{rewordForConsole(message, rollout)}</UserText>
            </li>
          ))}
        </ul>
      )}
    </Alert>
  );
}
