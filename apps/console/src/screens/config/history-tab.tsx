import { holdsPlainData, removalLabels } from '@config-guardian/values';
import { Button, Checkbox, Group, Stack } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { changeHealthQuery } from '../../api/change-health';
import type { ApiSchemas } from '../../api/client';
import { projectPermissionsQuery, revisionQuery, revisionsQuery } from '../../api/queries';
import type { DraftKey } from '../../editing/document/drafts';
import type { EditSession } from '../../editing/document/edit-session';
import { DiffView } from '../../editing/document/diff-view';
import { pretty } from '../../json/json-tree';
import { PlainDataContext } from '../../ui/plain-data-context';
import { QueryView } from '../../ui/query-view';
import { ChangeList, isSchemaChanged, SchemaChange, schemaOf, toPreviewChanges } from '../../ui/change-list';
import { InlineLink } from '../../ui/links';
import { HealthBadge } from '../../ui/health-badge';
import { PagedView } from '../../ui/load-more';
import { Person } from '../../ui/people';
import { ClockTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { EraseDialog } from '../retention/erase-dialog';
import { RollbackDialog } from './rollback-dialog';

type Revision = ApiSchemas['RevisionItemDto'];
const operationLabels: Readonly<Record<Revision['operation'], string>> = {
  create: 'created',
  update: 'changed',
  rollback: 'rolled back',
  delete: 'deleted',
};

interface HistoryTabProps {
  readonly config: DraftKey;
  /** Undefined if the config is deleted. */
  readonly editor?: { readonly current: ApiSchemas['ConfigDto']; readonly editSession: EditSession };
}

/** Lists all versions, compares any two, and offers to roll back to or erase each. */
export function HistoryTab({ config: { projectId, key }, editor }: HistoryTabProps) {
  const { from, to, selectedVersions, toggleVersion } = useVersionSelection({ projectId, key });
  const [rollbackTarget, setRollbackTarget] = useState<number>();
  const [versionToErase, setVersionToErase] = useState<number>();
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const list = useInfiniteQuery(revisionsQuery(projectId, key));
  const { data: changes } = useQuery(changeHealthQuery({ projectId, key, limit: 50 }));
  const isEditable = editor && !editor.current.source && access?.permissions.includes('config.update');
  return (
    <Stack gap="xs">
      {from !== undefined && to !== undefined ? (
        <VersionDiff projectId={projectId} configKey={key} versions={[from, to]} />
      ) : (
        <p className="hint" style={{ margin: 0 }}>
          Select two versions to compare them.{' '}
          {access?.permissions.includes('audit.read') && (
            <InlineLink to="/projects/$projectId/audit" params={{ projectId }} search={{ config: key }}>
              See the audit log for rejected changes
            </InlineLink>
          )}
        </p>
      )}
      <PagedView query={list} height={240}>
        {(items) => (
          <Table columns={['Version', 'Change', 'Author', 'When']} hasActions>
            {items.map((entry, index) => (
              <tr key={entry.version}>
                <td className="col-narrow">
                  <Checkbox
                    label={`Version ${entry.version}`}
                    checked={selectedVersions.includes(entry.version)}
                    disabled={
                      (entry.operation === 'delete' || entry.contentRemoved !== undefined) &&
                      !selectedVersions.includes(entry.version)
                    }
                    onChange={() => toggleVersion(entry.version)}
                  />
                </td>
                <td className="col-wide">
                  <RevisionSummary revision={entry} before={items[index + 1]} />{' '}
                  <HealthBadge health={changes?.find((change) => change.index === entry.modIndex)?.health} />
                </td>
                <td data-label="By">
                  <Person id={entry.createdBy} name={entry.createdByName} />
                </td>
                <td className="col-narrow">
                  <ClockTime time={entry.createdAt} />
                </td>
                <td className="col-narrow">
                  {entry.version === editor?.current.version && <span className="tag">current</span>}
                  {entry.version !== editor?.current.version && entry.operation !== 'delete' && (
                    <Group gap="xs" justify="flex-end" className="version-actions">
                      {isEditable && !entry.contentRemoved && (
                        <Button
                          size="compact-sm"
                          variant="subtle"
                          onClick={() => setRollbackTarget(entry.version)}
                          aria-label={`Roll back to version ${entry.version}`}
                        >
                          Roll back
                        </Button>
                      )}
                      {access?.isAdmin && !entry.source && entry.contentRemoved !== 'erased' && (
                        <Button
                          size="compact-sm"
                          variant="subtle"
                          color="gray"
                          onClick={() => setVersionToErase(entry.version)}
                          aria-label={`Erase version ${entry.version}`}
                        >
                          Erase
                        </Button>
                      )}
                    </Group>
                  )}
                </td>
              </tr>
            ))}
          </Table>
        )}
      </PagedView>
      {versionToErase !== undefined && (
        <EraseDialog
          config={{ projectId, key }}
          version={versionToErase}
          onClose={() => setVersionToErase(undefined)}
        />
      )}
      {editor && rollbackTarget !== undefined && (
        <RollbackDialog {...editor} version={rollbackTarget} onClose={() => setRollbackTarget(undefined)} />
      )}
    </Stack>
  );
}

/** The two versions to compare are kept in the URL. */
function useVersionSelection({ projectId, key }: DraftKey) {
  const { from, to } = useSearch({ from: '/projects/$projectId/configs/$key' });
  const navigate = useNavigate();
  const selectedVersions = [from, to].filter((version) => version !== undefined);
  const compare = (versions: readonly number[]): void => {
    const [older, newer] = versions.toSorted((a, b) => a - b);
    void navigate({
      to: '/projects/$projectId/configs/$key',
      params: { projectId, key },
      search: {
        tab: 'history',
        ...(older !== undefined && { from: older }),
        ...(newer !== undefined && { to: newer }),
      },
      replace: true,
    });
  };
  const toggleVersion = (version: number): void =>
    compare(
      selectedVersions.includes(version)
        ? selectedVersions.filter((other) => other !== version)
        : [...selectedVersions, version].slice(-2),
    );
  return { from, to, selectedVersions, toggleVersion };
}

/** The operation, note and changes of a version. `before` is the previous version. */
function RevisionSummary({ revision: entry, before }: { revision: Revision; before: Revision | undefined }) {
  const changes = toPreviewChanges(entry.changes ?? []);
  const schemas = [before ? schemaOf(before) : null, schemaOf(entry)] as const;
  // In a version without templates, a field named `$template` is plain data, and must not be shown as a template.
  const showsPlainData = (revision: Revision | undefined, side: 'before' | 'after'): boolean =>
    revision !== undefined &&
    !revision.hasTemplates &&
    changes.some((change) => change[side] !== undefined && `${change.pointer}${change[side]}`.includes('$template'));
  return (
    <PlainDataContext value={showsPlainData(entry, 'after') || showsPlainData(before, 'before')}>
      {entry.targetVersion === null
        ? operationLabels[entry.operation]
        : `rolled back to version ${entry.targetVersion}`}
      {entry.note && (
        <span className="hint">
          {' · '}
          <UserText>{entry.note}</UserText>
        </span>
      )}
      {(changes.length > 0 || isSchemaChanged(...schemas)) && (
        <ChangeList configKey={entry.key} changes={changes} schemas={schemas} />
      )}
      {entry.contentRemoved && (
        <div className="hint">Content {removalLabels[entry.contentRemoved]}. It cannot be compared or restored.</div>
      )}
      {!entry.contentRemoved && entry.operation !== 'delete' && before?.contentRemoved && (
        <div className="hint">
          Changes unavailable: version {before.version} was {removalLabels[before.contentRemoved]}.
        </div>
      )}
      {entry.hasMoreChanges && <span className="hint">and more changes</span>}
    </PlainDataContext>
  );
}

interface VersionDiffProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly versions: readonly [older: number, newer: number];
}

function VersionDiff({ projectId, configKey, versions: [older, newer] }: VersionDiffProps) {
  const before = useQuery(revisionQuery(projectId, configKey, older));
  const after = useQuery(revisionQuery(projectId, configKey, newer));
  return (
    <QueryView query={before}>
      {(oldRevision) => (
        <QueryView query={after}>
          {(newRevision) => (
            <PlainDataContext value={[oldRevision, newRevision].some(holdsPlainData)}>
              {isSchemaChanged(schemaOf(oldRevision), schemaOf(newRevision)) && (
                <div className="changes">
                  <SchemaChange before={schemaOf(oldRevision)} after={schemaOf(newRevision)} />
                </div>
              )}
              <DiffView
                configKey={configKey}
                before={pretty(oldRevision.content.text)}
                after={pretty(newRevision.content.text)}
                labels={[`Version ${older}`, `Version ${newer}`]}
              />
            </PlainDataContext>
          )}
        </QueryView>
      )}
    </QueryView>
  );
}
