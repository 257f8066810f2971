import { ChangeButton, type ChangeButtonProps } from '../../ui/change-button';
import { useDeferredAction } from '../../ui/use-deferred-action';
import { type PublishTargetProps, useAreInstancesLoaded } from './connected-instances';

interface PublishButtonProps extends Omit<ChangeButtonProps, 'onClick' | 'loading'>, PublishTargetProps {
  readonly loading: boolean;
  readonly onClick: () => void;
}

/**
 * A publish button that waits until the targets' connected instances are known, and is disabled if they cannot be
 * loaded.
 */
export function PublishButton({
  projectId,
  targetIds,
  loading,
  onClick,
  disabled = false,
  ...props
}: PublishButtonProps) {
  const areInstancesLoaded = useAreInstancesLoaded(...(targetIds ?? [projectId]));
  const { trigger, isWaiting } = useDeferredAction(
    areInstancesLoaded !== undefined,
    () => void (areInstancesLoaded && onClick()),
  );
  return (
    <ChangeButton
      {...props}
      loading={loading || isWaiting}
      disabled={disabled || areInstancesLoaded === false}
      onClick={trigger}
    />
  );
}
