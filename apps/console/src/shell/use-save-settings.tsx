import { type ReactNode, useState } from 'react';
import { useAction } from '../api/actions';
import { hasCode, messageOf } from '../api/problem';
import { byStage } from '../ui/environment';
import type { Project } from '../ui/project-family';
import { useChange } from '../ui/use-change';
import {
  changedLabelsOf,
  type EnvironmentPreview,
  type Review,
  type SettingsPreview,
  SettingsReview,
} from './settings-review';
import { changeEach } from './use-environments';
import { queryClient } from '../api/queries';
import type { PinnedFields } from '../ui/use-pinned';

export interface WriteMode {
  readonly tightenOnly?: true;
  readonly dryRun?: true;
}

/** The settings that a form has submitted, which can be saved in the project and in its environments. */
export interface SettingsChange {
  readonly label: string;
  readonly warning: string;
  readonly successMessage: string;
  readonly environments: readonly Project[];
  readonly preview: (projectId: string) => Promise<SettingsPreview>;
  readonly write: (projectId: string, mode: WriteMode) => Promise<unknown>;
}

/** Asks the server, which has the rule. Throws if it would reject the write. */
export async function wouldWeaken(write: (mode: WriteMode) => Promise<unknown>): Promise<boolean> {
  try {
    await write({ dryRun: true, tightenOnly: true });
    return false;
  } catch (error) {
    if (!hasCode(error, 'would-weaken')) throw error;
    await write({ dryRun: true });
    return true;
  }
}

async function loadReview(projectId: string, { preview, environments }: SettingsChange): Promise<Review> {
  const previewIn = (environment: Project): Promise<EnvironmentPreview> =>
    preview(environment.id).then(
      (result) => ({ ...result, environment }),
      (error: unknown) => ({ before: {}, after: {}, isWeakening: false, environment, error: messageOf(error) }),
    );
  return {
    own: await preview(projectId),
    environments: await Promise.all(environments.toSorted(byStage).map(previewIn)),
  };
}

type ReviewedChange = Review & { readonly change: SettingsChange };

/** The server weakens only the projects that the review has marked, even if one has become stricter since. */
async function writeReviewed(projectId: string, { change, own, environments }: ReviewedChange): Promise<void> {
  const weakened = environments.filter(({ isWeakening }) => isWeakening).map(({ environment }) => environment);
  const modeOf = (isWeakening: boolean): WriteMode => (isWeakening ? {} : { tightenOnly: true });
  if (changedLabelsOf(own).length > 0) await change.write(projectId, modeOf(own.isWeakening));
  await changeEach(
    environments.map(({ environment }) => environment),
    (environment) => change.write(environment.id, modeOf(weakened.includes(environment))),
  );
}

interface SaveSettings {
  readonly submit: (change: SettingsChange) => void;
  readonly isPending: boolean;
  readonly error: Error | null;
  readonly dialog: ReactNode;
}

/** Saves settings. A change that weakens them, or that includes environments, is first listed for confirmation. */
export function useSaveSettings(
  projectId: string,
  form: Pick<PinnedFields<object>, 'isOutdated' | 'reset'>,
): SaveSettings {
  const [review, setReview] = useState<ReviewedChange>();
  const save = useChange(
    async (reviewed: ReviewedChange) => {
      await writeReviewed(projectId, reviewed);
      // The form shows the server's values after its reset.
      await queryClient.invalidateQueries({ queryKey: ['project', projectId] });
    },
    { successMessage: (_result, { change }) => change.successMessage, onDone: form.reset, showsErrorsInline: true },
  );
  const load = useAction({
    mutationFn: async (change: SettingsChange) => ({ ...(await loadReview(projectId, change)), change }),
    onSuccess: (loaded) => {
      // The preview has fetched the latest settings, which may conflict with the form's.
      if (form.isOutdated) return;
      if (loaded.own.isWeakening || loaded.environments.length > 0) setReview(loaded);
      else save.mutate(loaded);
    },
  });
  const isPending = load.isPending || save.isPending;
  if (review && form.isOutdated && !isPending) setReview(undefined);
  const dialog = review && (
    <SettingsReview
      {...review}
      label={review.change.label}
      warning={review.change.warning}
      onConfirm={(environments) => save.mutate({ ...review, environments })}
      onClose={() => setReview(undefined)}
    />
  );
  return { submit: load.mutate, isPending, error: load.error ?? save.error, dialog };
}
