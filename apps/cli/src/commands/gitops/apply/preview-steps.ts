import { anyJsonSchemaId } from '@config-guardian/values';
import { type ChangeOptions, opensChangeRequest } from '../../change-requests/change-options';
import type { ChangesetItem } from '../../change-requests/open-request';
import { type WritePreview, previewWrite } from '../../change-requests/write-preview';
import type { Context } from '../../shared/command';
import { withAdvice } from '../../shared/risky-changes';
import { splitIntoParts } from './changeset-parts';
import { toWriteItem } from './send-changeset';
import type { Comparison } from '../comparison/compare-directory';
import { mappingsFileName } from '../directory/file-mappings';
import { toOrderedPatch } from '../plan/ordered-patch';
import type { Step } from '../plan/plan';

/**
 * Returns the server's dry run of all steps. `items` are those of the steps whose schemas exist. Risks do not depend on
 * the schema, so the other new configs are previewed with the one that allows any content.
 */
export async function previewSteps(
  context: Context,
  { project, directory, commitRange, targetFlags }: Comparison,
  { steps, items }: { readonly steps: readonly Step[]; readonly items: readonly ChangesetItem[] },
  options: ChangeOptions,
): Promise<WritePreview> {
  const itemsByKey = new Map(items.map((item) => [item.key, item]));
  const toItem = (step: Step): ChangesetItem => {
    const patch = opensChangeRequest(options) ? toOrderedPatch(project.id, step) : undefined;
    if (patch?.sendAs === 'patch') return patch.item;
    if (step.kind !== 'create') return toWriteItem(project.id, step);
    const { key, value: content } = step.local;
    return (
      itemsByKey.get(key) ?? { projectId: project.id, key, operation: 'create', schemaId: anyJsonSchemaId, content }
    );
  };
  const previews: WritePreview[] = [];
  for (const part of splitIntoParts({ steps, items: steps.map(toItem) }))
    previews.push(await previewWrite(context, part, options));
  const warnings = withAdvice(
    previews.flatMap((preview) => preview.warnings),
    {
      'placeholder-unresolved': `To store a whole text as a template, add template: true to its entry in ${mappingsFileName}.`,
      'plain-password': commitRange
        ? 'Change the password, because git keeps it. Store the new one with cg secret set NAME, and commit {"$secret": "NAME"} in its place.'
        : `To move passwords from the files into secrets, run: cg apply ${directory} --secrets${targetFlags}`,
    },
  );
  return { items: previews.flatMap((preview) => preview.items), warnings };
}
