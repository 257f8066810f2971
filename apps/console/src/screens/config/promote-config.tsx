import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { Project } from '../../ui/project-family';
import { useProjectFamily } from '../../ui/project-family';
import { PromoteDialog } from '../promotion/promote-dialog';
import { usePromotionTargets } from '../promotion/use-promotion-targets';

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
  const [isOpen, dialog] = useDisclosure();
  if (!family || targets.length === 0) return null;
  return (
    <>
      <Button variant="default" size={isSmall ? 'compact-sm' : undefined} onClick={dialog.open}>
        Promote
      </Button>
      {isOpen && <PromoteDialog {...{ family, configKey, onPromoted }} onClose={dialog.close} />}
    </>
  );
}
