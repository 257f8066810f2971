import { useState } from 'react';
import { formatCount } from '@config-guardian/values';
import { isActive, type Rollout } from '../../api/rollouts';
import { describeApp } from '../../ui/app-names';
import { revealBidiControls, UserText } from '../../ui/user-text';
import { type AppInstances, isInTrouble } from './rollout-apps';

type InstanceState = AppInstances['instances'][number]['state'];

/** Each state has its own shape, so that it does not depend on color. The paths are on a 16-pixel grid. */
const states: Readonly<Record<InstanceState, { label: string; meaning: string; path: string }>> = {
  rejected: { label: 'rejected', meaning: 'rejected the change', path: 'M5 5l6 6M11 5l-6 6' },
  silent: { label: 'silent', meaning: 'has crashed, hangs or is cut off', path: 'M8 4v5M8 12h.01' },
  candidate: {
    label: 'unconfirmed',
    meaning: 'has the change, but is starting or under suspicion',
    path: 'M4.5 8h.01M8 8h.01M11.5 8h.01',
  },
  healthy: { label: 'running', meaning: 'is running with the change', path: 'M6.5 5.5v5l4-2.5z' },
  former: { label: 'had the change', meaning: 'had the change', path: 'M5 8h6' },
  value: { label: 'on the published value', meaning: 'uses the published value', path: 'M8 8h.01' },
};

const Mark = ({ state }: { readonly state: InstanceState }) => (
  <svg className="instance-mark" data-state={state} viewBox="0 0 16 16" aria-hidden="true">
    <path d={states[state].path} />
  </svg>
);

/** Larger apps are shown as marks only, until the user asks for the names. */
const maxNamed = 12;
const names = new Intl.Collator('en', { numeric: true });

const InstanceList = ({
  instances,
  isCompact = false,
}: Pick<AppInstances, 'instances'> & { readonly isCompact?: boolean }) => (
  <ul
    className="instances"
    data-long-names={instances.some(({ instance }) => instance.length > 15) || undefined}
    data-compact={isCompact || undefined}
    aria-hidden={isCompact || undefined}
  >
    {instances
      .toSorted((a, b) => names.compare(a.instance, b.instance))
      .map(({ instance, state }) => (
        <li key={instance} data-state={state} title={`${revealBidiControls(instance)} ${states[state].meaning}`}>
          <Mark state={state} />
          {!isCompact && (
            <>
              <UserText>{instance}</UserText>
              <span className="sr-only"> {states[state].meaning}</span>
            </>
          )}
        </li>
      ))}
  </ul>
);

/** The instances of an app. After a halt, these are the former holders. */
export function InstancesOfApp({ rollout, app }: { readonly rollout: Rollout; readonly app: AppInstances }) {
  const { total, holders, instances } = app;
  const [showsNames, setShowsNames] = useState(false);
  const isLarge = instances.length > maxNamed;
  const isCompact = isLarge && !showsNames;
  const inTrouble = instances.filter(isInTrouble);
  const counts = (Object.keys(states) as InstanceState[])
    .map((state) => ({ state, count: instances.filter((instance) => instance.state === state).length }))
    .filter(({ count }) => count > 0);
  return (
    <div className="app-instances" role="group" aria-label={`Instances of ${describeApp(app)}`}>
      <ul className="legend">
        {isActive(rollout) && (
          <li className="hint">
            {holders} of {total} picked
          </li>
        )}
        {counts.map(({ state, count }) => (
          <li key={state} title={`An instance that ${states[state].meaning}`}>
            <Mark state={state} /> {count} {states[state].label}
          </li>
        ))}
        {total > instances.length && <li>{total - instances.length} not shown</li>}
      </ul>
      <InstanceList instances={instances} isCompact={isCompact} />
      {isCompact && inTrouble.length > 0 && <InstanceList instances={inTrouble.slice(0, maxNamed)} />}
      {isLarge && (
        <button type="button" className="link" onClick={() => setShowsNames(!showsNames)}>
          {showsNames ? 'Hide names' : 'Show all names'}
        </button>
      )}
    </div>
  );
}

/** The connected instances that cannot take part. */
export function Bystanders({ rollout }: { readonly rollout: Rollout }) {
  const { state, bystanders, bystanderCount } = rollout;
  if (state === 'finished' || bystanderCount === 0) return null;
  return (
    <details className="bystanders">
      <summary>{formatCount(bystanderCount, 'instance')} cannot take part</summary>
      <p className="hint">
        Clients that poll or have rollouts turned off, and agents without a child process or a health check keep the
        published values. They switch together when the rollout finishes.
      </p>
      <InstanceList
        instances={bystanders.map((each) => ({ instance: `${each.instance} of ${describeApp(each)}`, state: 'value' }))}
      />
      {bystanderCount > bystanders.length && <p className="hint">and {bystanderCount - bystanders.length} more</p>}
    </details>
  );
}
