import type { UseQueryResult } from '@tanstack/react-query';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { changeset, revision, schemaVersion } from '../../api/queries';
import { changesBetween } from '../../json/json-changes';
import type { JsonText } from '../../json/json-text';
import { compact, parseJson } from '../../json/json-tree';
import { Awaited } from '../../ui/awaited';
import { ChangeList, schemaOf, toChanges } from '../../ui/change-list';
import { TextLink } from '../../ui/links';
import { Written } from '../../ui/written-text';

type Audited = Shapes['AuditDto'];

/** Whether the values that a record changed are still available. */
export const hasValues = ({ outcome, subject, versionBefore, versionAfter }: Audited): boolean =>
  outcome === 'applied' &&
  (subject.type === 'changeset' ||
    ((versionBefore ?? versionAfter) !== null &&
      ((subject.type === 'config' && subject.projectName !== null) ||
        (subject.type === 'schema' && subject.name !== null))));

/** Shows the values that a record changed. */
export function RecordedChange({ record }: { record: Audited }) {
  const { subject, command, versionBefore: before, versionAfter } = record;
  const { type, id, projectId } = subject;
  const after = command.startsWith('config.delete') ? null : versionAfter;
  if (type === 'changeset') return <OfChangeset changesetId={id} />;
  if (type === 'schema') return <OfSchema schemaId={id} before={before} after={after} />;
  return <OfConfig projectId={projectId ?? ''} configKey={id} before={before} after={after} />;
}

/** Null if there is no such version. */
interface Versions {
  readonly before: number | null;
  readonly after: number | null;
}

const present = ({ before, after }: Versions): readonly number[] =>
  [before, after].filter((version) => version !== null);

/** Combines several queries. `data` is defined only once all of them have loaded. */
const together = <Data,>(answers: readonly UseQueryResult<Data>[]) => {
  const data = answers.flatMap((answer) => answer.data ?? []);
  return {
    data: data.length === answers.length ? data : undefined,
    error: answers.find(({ error }) => error)?.error,
    refetch: () => answers.forEach(({ refetch }) => void refetch()),
  };
};

interface OfConfigProps extends Versions {
  readonly projectId: string;
  readonly configKey: string;
}

function OfConfig({ projectId, configKey: key, before, after }: OfConfigProps) {
  const queries = present({ before, after }).map((version) => revision(projectId, key, version));
  return (
    <Awaited answer={useQueries({ queries, combine: together })} height={40}>
      {(found) => {
        const was = before === null ? undefined : found[0];
        const is = after === null ? undefined : found.at(-1);
        return (
          <>
            <ChangeList
              changes={changesOf(was?.content, is?.content)}
              schemas={[was ? schemaOf(was) : null, is ? schemaOf(is) : null]}
            />
            {before !== null && after !== null && (
              <TextLink
                to="/projects/$projectId/configs/$key"
                params={{ projectId, key }}
                search={{ tab: 'history', from: before, to: after }}
                underline="always"
              >
                View diff
              </TextLink>
            )}
          </>
        );
      }}
    </Awaited>
  );
}

function OfSchema({ schemaId, before, after }: Versions & { readonly schemaId: string }) {
  const queries = present({ before, after }).map((version) => schemaVersion(schemaId, version));
  return (
    <Awaited answer={useQueries({ queries, combine: together })} height={40}>
      {(found) => (
        <ChangeList changes={changesOf(before === null ? undefined : found[0]?.content, found.at(-1)?.content)} />
      )}
    </Awaited>
  );
}

const atOnce = 20;

function OfChangeset({ changesetId }: { changesetId: string }) {
  const [shown, setShown] = useState(atOnce);
  return (
    <Awaited answer={useQuery(changeset(changesetId))} height={40}>
      {({ items }) => (
        <>
          {items.slice(0, shown).map(({ projectId, key, version, changes, previousSchema, schema }) => (
            <div key={`${projectId} ${key}`}>
              <TextLink
                to="/projects/$projectId/configs/$key"
                params={{ projectId, key }}
                search={{ tab: 'history', ...(version > 1 && { from: version - 1, to: version }) }}
                underline="always"
              >
                <Written isCode>{key}</Written>
              </TextLink>
              <ChangeList changes={toChanges(changes)} schemas={[previousSchema, schema]} />
            </div>
          ))}
          {items.length > shown && (
            <button type="button" className="link" onClick={() => setShown(shown + atOnce)}>
              and {items.length - shown} more
            </button>
          )}
        </>
      )}
    </Awaited>
  );
}

/** Lists the differences. Creating or deleting a document counts as one change. */
function changesOf(before: JsonText | undefined, after: JsonText | undefined) {
  const [was, is] = [before, after].map((content) => content && parseJson(content.text).root);
  if (was && is) return changesBetween(was, is);
  return [{ pointer: '', before: before && compact(before.text), after: after && compact(after.text) }];
}
