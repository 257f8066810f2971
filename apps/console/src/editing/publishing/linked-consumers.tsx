import { formatCount } from '@config-guardian/values';
import { Alert } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import { isInEffect, sharesQuery } from '../../api/shares';
import { fullNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { TextList } from '../../ui/text-list';
import type { ChangedConfig } from './pending-restarts';

const maxListedConsumers = 3;

/** Names the other projects that a change reaches through shared configs. Renders nothing if there are none. */
export function LinkedConsumers({ configs }: { readonly configs: readonly ChangedConfig[] }) {
  const projectIds = [...new Set(configs.map(({ projectId }) => projectId))];
  const results = useQueries({ queries: projectIds.map((projectId) => sharesQuery(projectId)) });
  const shares = configs.flatMap(({ projectId, key }) =>
    (results[projectIds.indexOf(projectId)]?.data ?? []).filter((share) => share.key === key && isInEffect(share)),
  );
  const names = [...new Set(shares.map(({ consumer }) => fullNameOf(consumer)))].sort();
  if (names.length === 0) return null;
  const title = `This change also reaches the services of ${formatCount(names.length, 'linked project')}`;
  return (
    <Alert color="blue" icon={<Icon name="link" />} role="status" title={title}>
      <TextList items={names} max={maxListedConsumers} />
    </Alert>
  );
}
