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

/**
 * Warns if the environment that the user promotes from lacks changes of the base project. For example, base has version
 * 7 of a config and staging only version 5, so a promotion from staging leaves production two versions behind.
 */
export function SourceBehind({ scope, differences, onChooseBase }: SourceBehindProps) {
  const { source, target, configKey, canReadBase } = scope;
  const isSourceAnEnvironment = source.parentId !== null;
  // This previews a promotion directly from base, to compare it with the one that the user chose. Without
  // `keepConflicts`, it would omit base's edits to a multiline string that the target has edited too.
  const { data: fromBase } = useQuery({
    queryKey: ['promotion', target.id, 'from base', source.id, configKey],
    enabled: canReadBase && isSourceAnEnvironment,
    staleTime: Infinity,
    gcTime: 0,
    queryFn: () => previewPromotion(target.id, { keepConflicts: true, ...(configKey && { keys: [configKey] }) }),
  });
  // Start with the configs in which the target is behind base, and keep those in which the source is behind too.
  const outdatedInTarget = (fromBase?.items ?? []).filter(({ changes }) => changes.length > 0);
  const differencesByKey = new Map(differences.map((difference) => [difference.key, difference]));
  const outdatedInBoth = outdatedInTarget.filter(({ key, baseVersion: latestBaseVersion }) => {
    const difference = differencesByKey.get(key);
    const isSourceSameAsTarget = difference === undefined;
    return isSourceSameAsTarget || baseVersionInSource(difference) !== latestBaseVersion;
  });
  const outdatedKeys = outdatedInBoth.map(({ key }) => key);
  if (outdatedKeys.length === 0) return null;
  return (
    <Alert role="status" title={`${source.environment} is behind base`}>
      It lacks the latest changes to <UserText isCode>{truncate(outdatedKeys.join(', '), 200)}</UserText>. Promote them
      to {source.environment} first, or take them directly from base.
      <Group mt="xs">
        <Button variant="default" size="xs" onClick={onChooseBase}>
          Use base as the source
        </Button>
      </Group>
    </Alert>
  );
}

/** Returns the version of the base project's config that the source environment has received. */
function baseVersionInSource({ item: previewFromSource, right: sourceConfig }: Difference): number | undefined {
  // There is no preview for a config that a promotion would leave alone.
  return previewFromSource?.baseVersion ?? sourceConfig?.baseVersion;
}
