import type { ChangeButtonProps } from '../ui/change-button';
import { ChangeButton } from '../ui/change-button';
import { useDecision } from '../ui/use-decision';
import { useIsAudienceKnown } from './audience';

interface PublishButtonProps extends Omit<ChangeButtonProps, 'onClick' | 'loading'> {
  readonly projectId: string;
  readonly loading: boolean;
  readonly onClick: () => void;
}

/**
 * A publish button that waits until the project's connected instances are known, and is disabled if they cannot be
 * loaded.
 */
export function PublishButton({ projectId, loading, onClick, disabled = false, ...props }: PublishButtonProps) {
  const isKnown = useIsAudienceKnown(projectId);
  const { decide, isWaiting } = useDecision(isKnown !== undefined, () => void (isKnown && onClick()));
  return (
    <ChangeButton {...props} loading={loading || isWaiting} disabled={disabled || isKnown === false} onClick={decide} />
  );
}
