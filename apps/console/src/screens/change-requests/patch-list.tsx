import { splitLines, truncate } from '@config-guardian/values';
import type { PatchOperation } from '../../json/json-patches';
import { formatSecretReferences } from '../../json/secret-references';
import { textChangeOf } from '../../json/text-values';
import { formatPointer } from '../../ui/change-list';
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

function PatchValue({ json }: { readonly json: string }) {
  const text = textChangeOf(undefined, json)?.after;
  if (text) return `a ${text.isTemplate ? 'template' : 'text'} of ${countLines(text.text)}`;
  return <UserText isCode>{truncate(formatSecretReferences(json), maxValueLength)}</UserText>;
}

function countLines(text: string): string {
  const { length } = splitLines(text);
  return `${length} ${length === 1 ? 'line' : 'lines'}`;
}

/** Lists the operations of a JSON Patch. Unlike a diff, it includes values that are set to what they are already. */
export function PatchList({ patch }: { patch: readonly PatchOperation[] }) {
  return (
    <ul className="changes">
      {patch.map(({ op, path, value }, position) => (
        // oxlint-disable-next-line react/no-array-index-key -- A patch may name a path twice, and is never reordered.
        <li key={position}>
          {wordings[op][0]} <PatchPath path={path.replace(/\/\$template$/, '')} />
          {value && (
            <>
              {` ${wordings[op][1]} `}
              <PatchValue json={value.text} />
            </>
          )}
        </li>
      ))}
    </ul>
  );
}
