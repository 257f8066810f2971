import { type ChangeOptions, opensChangeRequest } from '../../change-requests/change-options';
import type { ChangesetItem } from '../../change-requests/open-request';
import { type WritePreview, previewNewConfigs, previewWrite } from '../../change-requests/write-preview';
import { keepSecretsAdvice } from '../../secrets/kept-references';
import type { Context } from '../../shared/command';
import { withAdvice } from '../../shared/risky-changes';
import { type Part, splitIntoParts } from './changeset-parts';
import type { Comparison } from '../comparison/compare-directory';
import { mappingsFileName } from '../directory/file-mappings';
import { toOrderedPatch } from '../plan/ordered-patch';
import { type MissingSchema } from '../plan/proposed-schemas';

/** Returns the server's dry run of the steps, and of the new configs whose schemas are missing. */
export async function previewSteps(
  context: Context,
  comparison: Comparison,
  { steps, items, missingSchemas = [] }: Part & { readonly missingSchemas?: readonly MissingSchema[] },
  options: ChangeOptions & { readonly secrets?: true },
): Promise<WritePreview> {
  const { project } = comparison;
  const sentItems = items.map((item, position): ChangesetItem => {
    const step = steps[position];
    const patch = step && opensChangeRequest(options) ? toOrderedPatch(project.id, step) : undefined;
    return patch?.sendAs === 'patch' ? patch.item : item;
  });
  const previews: WritePreview[] = [];
  for (const part of splitIntoParts({ steps, items: sentItems }))
    previews.push(await previewWrite(context, part, options));
  const newConfigs = missingSchemas.map(({ key, name, step }) => ({
    key,
    content: step.local.value,
    schemaName: name,
  }));
  const warnings = withAdvice(
    [...previews.flatMap((preview) => preview.warnings), ...(await previewNewConfigs(context, project.id, newConfigs))],
    {
      'placeholder-unresolved': `To store a whole text as a template, add template: true to its entry in ${mappingsFileName}.`,
      'plain-password': options.secrets ? undefined : adviseOnPasswords(comparison),
    },
  );
  const advised = warnings.flatMap((warning) =>
    comparison.files.get(warning.key ?? '')?.isUntyped
      ? withAdvice([warning], { 'secret-replaced': keepSecretsAdvice })
      : [warning],
  );
  return { items: previews.flatMap((preview) => preview.items), warnings: advised };
}

const adviseOnPasswords = ({ directory, commitRange, targetFlags }: Comparison): string =>
  commitRange
    ? 'Change the password, because git keeps it. Store the new one with cg secret set NAME, and commit {"$secret": "NAME"} in its place.'
    : `To move passwords from the files into secrets, run: cg apply ${directory} --secrets${targetFlags}`;
