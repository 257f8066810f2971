import { formatCount } from '@config-guardian/values';
import { Alert } from '@mantine/core';
import { fullNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { TextList } from '../../ui/text-list';
import type { ChangedConfig } from './pending-restarts';
import { useSharesInEffect } from './use-shares-in-effect';

const maxListedConsumers = 3;

/** Names the other projects that a change reaches through shared configs. Renders nothing if there are none. */
export function LinkedConsumers({ configs }: { readonly configs: readonly ChangedConfig[] }) {
  const projectIds = configs.map(({ projectId }) => projectId);
  const shares = useSharesInEffect(projectIds, configs);
  const names = [...new Set(shares.map(({ consumer }) => fullNameOf(consumer)))].sort();
  if (names.length === 0) return null;
  const title = `This change also reaches the services of ${formatCount(names.length, 'linked project')}`;
  return (
    <Alert color="blue" icon={<Icon name="link" />} role="status" title={title}>
      <TextList items={names} max={maxListedConsumers} />
    </Alert>
  );
}
