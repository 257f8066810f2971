import { summarizePatch, truncate, type ValueLocation } from '@config-guardian/values';
import type { PatchOperation } from '../../api/json-patches';
import { formatSecretReferences } from '../../json/secret-references';
import { summarizeText } from '../../json/text-values';
import { formatPointer } from '../../json/pointer-labels';
import { useIsPlainData } from '../../ui/plain-data-context';
import { useMaskedSides } from '../../ui/masked-values';
import { UserText } from '../../ui/user-text';

const wordings: Readonly<Record<PatchOperation['op'], readonly [verb: string, beforeValue: string]>> = {
  add: ['Add', 'with'],
  replace: ['Set', 'to'],
  remove: ['Remove', ''],
  test: ['Require', 'to be'],
};
const maxValueLength = 200;

const PatchPath = ({ path }: { readonly path: string }) =>
  path === '' ? formatPointer(path) : <UserText isCode>{path}</UserText>;

/** Lists the operations of a JSON Patch. Unlike a diff, it includes values that are set to what they are already. */
export function PatchList({ configKey, patch }: { configKey: string; patch: readonly PatchOperation[] }) {
  const isPlainData = useIsPlainData();
  return (
    <ul className="changes">
      {summarizePatch(patch).map(({ op, path, value }, position) => (
        // oxlint-disable-next-line react/no-array-index-key -- A patch may name a path twice, and is never reordered.
        <li key={position}>
          {wordings[op][0]} <PatchPath path={isPlainData ? path : path.replace(/\/\$template$/, '')} />
          {value && (
            <>
              {` ${wordings[op][1]} `}
              <PatchValue location={{ key: configKey, pointer: path }} json={value.text} />
            </>
          )}
        </li>
      ))}
    </ul>
  );
}

function PatchValue({ location, json }: { readonly location: ValueLocation; readonly json: string }) {
  const isPlainData = useIsPlainData();
  const { sides, revealButton } = useMaskedSides({ after: json }, location);
  return (
    summarizeText(json, isPlainData) ?? (
      <>
        <UserText isCode>{truncate(formatSecretReferences(sides.after ?? '', isPlainData), maxValueLength)}</UserText>
        {revealButton}
      </>
    )
  );
}
