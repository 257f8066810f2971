import { Button, Checkbox, Group, Stack } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { permissions, revision, revisions } from '../../api/queries';
import type { ConfigEditing } from '../../document/config-editing';
import { Difference } from '../../document/difference';
import { pretty } from '../../json/json-tree';
import { Awaited } from '../../ui/awaited';
import { ChangeList, isOtherSchema, SchemaChange, schemaOf, toFirstChanges } from '../../ui/change-list';
import { TextLink } from '../../ui/links';
import { More } from '../../ui/more';
import { Person } from '../../ui/people';
import { ClockTime } from '../../ui/when';
import { Written } from '../../ui/written-text';
import { BringBack } from './bring-back';

type Revision = Shapes['RevisionItemDto'];
const done: Readonly<Record<Revision['operation'], string>> = {
  ...{ create: 'created', update: 'changed', rollback: 'rolled back', delete: 'deleted' },
};

interface HistoryTabProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
}

/** Lists all versions, compares any two, and offers a rollback to each. */
export function HistoryTab({ current, editing }: HistoryTabProps) {
  const { projectId, key } = current;
  const { from, to } = useSearch({ from: '/projects/$projectId/configs/$key' });
  const navigate = useNavigate();
  const [wanted, setWanted] = useState<number>();
  const { data: may } = useQuery(permissions(projectId));
  const list = useInfiniteQuery(revisions(projectId, key));
  const chosen = [from, to].filter((version) => version !== undefined);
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
  const choose = (version: number): void =>
    compare(chosen.includes(version) ? chosen.filter((other) => other !== version) : [...chosen, version].slice(-2));
  return (
    <Stack>
      {from !== undefined && to !== undefined ? (
        <Compared projectId={projectId} configKey={key} versions={[from, to]} />
      ) : (
        <p>
          Select two versions to compare them.{' '}
          {may?.permissions.includes('audit.read') && (
            <TextLink
              to="/projects/$projectId/audit"
              params={{ projectId }}
              search={{ config: key }}
              underline="always"
              inherit
            >
              See the audit log for rejected changes
            </TextLink>
          )}
        </p>
      )}
      <Awaited answer={list} height={240}>
        {(found) => (
          <table className="rows">
            <thead>
              <tr>
                <th>Version</th>
                <th>Change</th>
                <th>Author</th>
                <th>When</th>
                <th>
                  <span className="sr-only">Actions</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {found.map((each, place) => (
                <tr key={each.version}>
                  <td className="col-narrow">
                    <Checkbox
                      label={`Version ${each.version}`}
                      checked={chosen.includes(each.version)}
                      disabled={each.operation === 'delete'}
                      onChange={() => choose(each.version)}
                    />
                  </td>
                  <td className="col-wide">
                    <What revision={each} before={found[place + 1]} />
                  </td>
                  <td data-label="By">
                    <Person id={each.createdBy} name={each.createdByName} />
                  </td>
                  <td className="col-narrow">
                    <ClockTime time={each.createdAt} />
                  </td>
                  <td className="col-narrow">
                    {each.version !== current.version &&
                      each.operation !== 'delete' &&
                      may?.permissions.includes('config.update') && (
                        <Group gap="xs" justify="flex-end">
                          <Button
                            size="compact-sm"
                            variant="default"
                            onClick={() => setWanted(each.version)}
                            aria-label={`Roll back to version ${each.version}`}
                          >
                            Roll back
                          </Button>
                        </Group>
                      )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </Awaited>
      <More {...list} />
      {wanted !== undefined && (
        <BringBack current={current} editing={editing} version={wanted} onClose={() => setWanted(undefined)} />
      )}
    </Stack>
  );
}

/** The operation, note and changes of a version. `before` is the previous version. */
function What({ revision: each, before }: { revision: Revision; before: Revision | undefined }) {
  const changes = toFirstChanges(each.changes ?? []);
  const schemas = [before ? schemaOf(before) : null, schemaOf(each)] as const;
  return (
    <>
      {each.targetVersion === null ? done[each.operation] : `rolled back to version ${each.targetVersion}`}
      {each.note && (
        <div className="aside">
          <Written>{each.note}</Written>
        </div>
      )}
      {(changes.length > 0 || isOtherSchema(...schemas)) && <ChangeList changes={changes} schemas={schemas} />}
      {each.hasMoreChanges && <span className="hint">and more changes</span>}
    </>
  );
}

interface ComparedProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly versions: readonly [older: number, newer: number];
}

function Compared({ projectId, configKey, versions: [older, newer] }: ComparedProps) {
  const before = useQuery(revision(projectId, configKey, older));
  const after = useQuery(revision(projectId, configKey, newer));
  return (
    <Awaited answer={before}>
      {(was) => (
        <Awaited answer={after}>
          {(is) => (
            <>
              {isOtherSchema(schemaOf(was), schemaOf(is)) && (
                <div className="changes">
                  <SchemaChange before={schemaOf(was)} after={schemaOf(is)} />
                </div>
              )}
              <Difference
                before={pretty(was.content.text)}
                after={pretty(is.content.text)}
                labels={[`Version ${older}`, `Version ${newer}`]}
              />
            </>
          )}
        </Awaited>
      )}
    </Awaited>
  );
}
