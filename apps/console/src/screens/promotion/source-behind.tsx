import { truncate } from '@config-guardian/values';
import { Alert, Button, Group } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { previewPromotion } from '../../api/promotions';
import { UserText } from '../../ui/user-text';
import type { Difference, PromotionScope } from './differences';

interface SourceBehindProps {
  readonly scope: PromotionScope;
  readonly differences: readonly Difference[];
  readonly onChooseBase: () => void;
}

/** Names the configs that a promotion from base would take further than one from the chosen environment. */
export function SourceBehind({ scope, differences, onChooseBase }: SourceBehindProps) {
  const { source, target, configKey, canReadBase } = scope;
  const { data: fromBase } = useQuery({
    queryKey: ['promotion', target.id, 'from base', source.id, configKey],
    enabled: canReadBase && source.parentId !== null,
    staleTime: Infinity,
    gcTime: 0,
    queryFn: () => previewPromotion(target.id, { keepConflicts: true, ...(configKey && { keys: [configKey] }) }),
  });
  const offeredVersions = new Map(
    differences.map(({ key, item, right }) => [key, item?.baseVersion ?? right?.baseVersion]),
  );
  const keys = (fromBase?.items ?? [])
    .filter(({ key, baseVersion, changes }) => changes.length > 0 && baseVersion !== offeredVersions.get(key))
    .map(({ key }) => key);
  if (keys.length === 0) return null;
  return (
    <Alert role="status" title={`${source.environment} is behind base`}>
      It lacks the latest changes to <UserText isCode>{truncate(keys.join(', '), 200)}</UserText>. Promote them to{' '}
      {source.environment} first, or take them directly from base.
      <Group mt="xs">
        <Button variant="default" size="xs" onClick={onChooseBase}>
          Use base as the source
        </Button>
      </Group>
    </Alert>
  );
}
