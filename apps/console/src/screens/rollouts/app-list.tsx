import { Title } from '@mantine/core';
import { useState } from 'react';
import { formatCount } from '@config-guardian/values';
import type { Rollout } from '../../api/rollouts';
import { Icon } from '../../ui/icons';
import { StatusBadge } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { AppEvidence, describeFailures } from './app-evidence';
import { InstancesOfApp } from './instance-list';
import type { RolloutApp } from './rollout-apps';

interface AppProps {
  readonly rollout: Rollout;
  readonly app: RolloutApp;
}

const AppStatus = ({ app: { status } }: Pick<AppProps, 'app'>) => (
  <StatusBadge tone={status[1]}>{status[0]}</StatusBadge>
);

const AppDetails = ({ rollout, app }: AppProps) => (
  <>
    <AppEvidence rollout={rollout} app={app} />
    {app.instances && rollout.state !== 'finished' && <InstancesOfApp rollout={rollout} app={app.instances} />}
  </>
);

export const AppCard = ({ rollout, app }: AppProps) => (
  <section className="rollout-card evidence" data-tone={app.status[1]} aria-label={`Evidence for ${app.name}`}>
    <header>
      <h2>
        <UserText>{app.name}</UserText>
      </h2>
      <AppStatus app={app} />
    </header>
    <AppDetails rollout={rollout} app={app} />
  </section>
);

/** One row for each app, which opens to show its evidence and instances. */
export const AppRows = ({ rollout, apps }: { readonly rollout: Rollout; readonly apps: readonly RolloutApp[] }) => (
  <section aria-label="Other apps">
    <Title order={2}>{formatCount(apps.length, 'other app')}</Title>
    <ul className="app-rows">
      {apps.map((app) => (
        <AppRow key={app.id} rollout={rollout} app={app} />
      ))}
    </ul>
  </section>
);

function AppRow({ rollout, app }: AppProps) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <li>
      <button type="button" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        <Icon name="down" size={14} />
        <span className="clipped">
          <UserText>{app.name}</UserText>
        </span>
        <span className="hint">{describeFailures(app)}</span>
        <AppStatus app={app} />
      </button>
      {isOpen && (
        <div className="rollout-card evidence" data-tone={app.status[1]}>
          <AppDetails rollout={rollout} app={app} />
        </div>
      )}
    </li>
  );
}
