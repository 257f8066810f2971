import { type Project, useProjectFamily } from '../../ui/project-family';
import { PromoteDialog } from '../promotion/promote-dialog';
import { usePromotionTargets } from '../promotion/use-promotion-targets';
import { OpenButton } from '../../ui/dialog-buttons';

interface PromoteConfigProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly onPromoted?: (target: Project) => void;
  /** Compact size, for use inside a notice. */
  readonly isSmall?: boolean;
}

/** Promotes this one config to an environment. */
export function PromoteConfig({ projectId, configKey, onPromoted, isSmall = false }: PromoteConfigProps) {
  const family = useProjectFamily(projectId);
  const targets = usePromotionTargets(family).filter(({ id }) => id !== projectId);
  if (!family || targets.length === 0) return null;
  return (
    <OpenButton label="Promote" size={isSmall ? 'compact-sm' : undefined}>
      {(onClose) => <PromoteDialog {...{ family, configKey, onPromoted }} onClose={onClose} />}
    </OpenButton>
  );
}
