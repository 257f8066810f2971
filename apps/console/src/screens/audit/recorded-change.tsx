import { holdsPlainData } from '@config-guardian/values';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { changesetQuery, revisionQuery, schemaVersionQuery } from '../../api/queries';
import { changesBetween } from '../../json/json-changes';
import type { JsonText } from '../../json/json-text';
import { compact, parseJson } from '../../json/json-tree';
import { QueryView, combineQueries } from '../../ui/query-view';
import { ChangeList, schemaOf, toChanges } from '../../ui/change-list';
import { TextLink, ConfigLink } from '../../ui/links';
import { MissingChanges } from '../../ui/removed-content';
import { UserText } from '../../ui/user-text';

type AuditRecord = ApiSchemas['AuditDto'];

/** Whether the console can show what a record changed. It cannot once the project or schema has been deleted. */
export function canShowChanges({ outcome, subject, versionBefore, versionAfter }: AuditRecord): boolean {
  if (outcome !== 'applied') return false;
  if (subject.type === 'changeset') return true;
  if ((versionBefore ?? versionAfter) === null) return false;
  if (subject.type === 'config') return subject.projectName !== null;
  return subject.type === 'schema' && subject.name !== null;
}

/** Shows the values that a record changed. */
export function RecordedChange({ record }: { record: AuditRecord }) {
  const { subject, command, versionBefore: before, versionAfter } = record;
  const { type, id, projectId } = subject;
  const after = command.startsWith('config.delete') ? null : versionAfter;
  if (type === 'changeset') return <ChangesetChanges changesetId={id} />;
  if (type === 'schema') return <SchemaChanges schemaId={id} before={before} after={after} />;
  return <ConfigChanges projectId={projectId ?? ''} configKey={id} before={before} after={after} />;
}

/** The versions before and after a change. `before` is null for a creation, and `after` is null for a deletion. */
interface Versions {
  readonly before: number | null;
  readonly after: number | null;
}

const existingVersions = ({ before, after }: Versions): readonly number[] =>
  [before, after].filter((version) => version !== null);

interface ConfigChangesProps extends Versions {
  readonly projectId: string;
  readonly configKey: string;
}

function ConfigChanges({ projectId, configKey: key, before, after }: ConfigChangesProps) {
  const queries = existingVersions({ before, after }).map((version) => revisionQuery(projectId, key, version));
  return (
    <QueryView query={combineQueries(useQueries({ queries }))} height={40}>
      {(items) => {
        const revisionBefore = before === null ? undefined : items[0];
        const revisionAfter = after === null ? undefined : items.at(-1);
        return (
          <>
            <ChangeList
              configKey={key}
              changes={diffContents(revisionBefore?.content, revisionAfter?.content)}
              isPlainData={items.some(holdsPlainData)}
              schemas={[
                revisionBefore ? schemaOf(revisionBefore) : null,
                revisionAfter ? schemaOf(revisionAfter) : null,
              ]}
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
    </QueryView>
  );
}

function SchemaChanges({ schemaId, before, after }: Versions & { readonly schemaId: string }) {
  const queries = existingVersions({ before, after }).map((version) => schemaVersionQuery(schemaId, version));
  return (
    <QueryView query={combineQueries(useQueries({ queries }))} height={40}>
      {(items) => (
        <ChangeList
          configKey={undefined}
          changes={diffContents(before === null ? undefined : items[0]?.content, items.at(-1)?.content)}
        />
      )}
    </QueryView>
  );
}

const pageSize = 20;

interface ChangesetChangesProps {
  readonly changesetId: string;
  /** Labels by project ID, which tell apart configs with the same key. */
  readonly placeLabels?: ReadonlyMap<string, string>;
}

export function ChangesetChanges({ changesetId, placeLabels }: ChangesetChangesProps) {
  const [visibleCount, setVisibleCount] = useState(pageSize);
  return (
    <QueryView query={useQuery(changesetQuery(changesetId))} height={40}>
      {({ items }) => (
        <>
          {items
            .slice(0, visibleCount)
            .map(({ projectId, key, version, changes, previousSchema, schema, contentRemoved, isPlainData }) => (
              <div key={`${projectId} ${key}`}>
                <ConfigLink
                  config={{ projectId, key }}
                  search={{ tab: 'history', ...(version > 1 && !contentRemoved && { from: version - 1, to: version }) }}
                  underline="always"
                />{' '}
                <span className="hint">
                  <UserText>{placeLabels?.get(projectId)}</UserText>
                </span>
                <ChangeList
                  configKey={key}
                  changes={toChanges(changes)}
                  schemas={[previousSchema, schema]}
                  isPlainData={isPlainData}
                />
                {contentRemoved && <MissingChanges reason={contentRemoved} />}
              </div>
            ))}
          {items.length > visibleCount && (
            <button type="button" className="link" onClick={() => setVisibleCount(visibleCount + pageSize)}>
              and {items.length - visibleCount} more
            </button>
          )}
        </>
      )}
    </QueryView>
  );
}

/** Lists the differences. Creating or deleting a document counts as one change. */
function diffContents(before: JsonText | undefined, after: JsonText | undefined) {
  const [rootBefore, rootAfter] = [before, after].map((content) => content && parseJson(content.text).root);
  if (rootBefore && rootAfter) return changesBetween(rootBefore, rootAfter);
  return [{ pointer: '', before: before && compact(before.text), after: after && compact(after.text) }];
}
