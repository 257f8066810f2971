import { Anchor, Tabs, Text } from '@mantine/core';
import { useDisclosure, useHotkeys } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { lazy, Suspense } from 'react';
import type { Shapes } from '../../api/client';
import { permissions } from '../../api/queries';
import type { ConfigEditing } from '../../document/config-editing';
import { JsonEditor } from '../../document/json-editor';
import { hasNoRules, schemaBundle } from '../../document/schema-bundle';
import { undoKeys } from '../../document/undo-keys';
import { ConfigForm } from '../../form/config-form';
import { goToFirstError } from '../../form/first-error';
import '../../form/form.css';
import { SecretsHere } from '../../secrets/secrets-here';
import { useProtection } from '../../publishing/use-protection';
import { useIsAudienceKnown } from '../../shell/audience';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { Screen } from '../../ui/screen';
import { When } from '../../ui/when';
import { useDecision } from '../../ui/use-decision';
import { Written } from '../../ui/written-text';
import { useOwnerFor, useSchemaRights } from '../schemas/owners';
import { ChangeSchema } from './change-schema';
import type { ConfigTab } from './config-search';
import './config.css';
import { DeleteConfig } from './delete-config';
import { EditBar } from './edit-bar';
import { EndingValues } from './ending-values';
import { NewerVersion } from './newer-version';
import { NoRules } from './no-rules';
import { PromoteConfig } from './promote-config';
import { PublishedVersion } from './published-version';
import { ReviewDialog } from './review-dialog';
import { useEditing } from './use-editing';
import { useHindrance } from './use-hindrance';

const History = lazy(() => import('./history-tab').then(({ HistoryTab }) => ({ default: HistoryTab })));
const UsedBy = lazy(() => import('./used-by-tab').then(({ UsedByTab }) => ({ default: UsedByTab })));

interface ConfigEditorProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
  readonly onMakeRules: () => void;
}

export function ConfigEditor({ current, editing, onMakeRules }: ConfigEditorProps) {
  const { projectId, key } = current;
  const { tab = 'form' } = useSearch({ from: '/projects/$projectId/configs/$key' });
  const navigate = useNavigate();
  const { data: bundle, isPending: isReadingSchema } = useQuery(schemaBundle(current.schemaId));
  const { data: may } = useQuery(permissions(projectId));
  const mayCreateRules = useSchemaRights().mayChange(useOwnerFor(projectId));
  const state = useEditing(current, editing);
  // Prefetch these, so that the publish dialog does not have to wait for them.
  useIsAudienceKnown(projectId);
  useProtection(projectId);
  const [isReviewing, review] = useDisclosure();
  const isReadOnly = may !== undefined && !may.permissions.includes('config.update');
  const mayMakeRules = mayCreateRules && may?.permissions.includes('config.change-schema') === true;
  const hindrance = useHindrance(editing, state);
  const goToError = (): void => {
    if (tab === 'form' && state.root) return goToFirstError();
    editing.document.show(state.errors[0]?.from ?? 0);
    if (tab !== 'json') show('json');
  };
  const { decide, isWaiting } = useDecision(state.isChecked || hindrance === undefined, () => {
    if (hindrance === undefined) review.open();
    else if (state.errors.length > 0) goToError();
  });
  useHotkeys([['mod+S', decide]], [], true);
  const show = (next: string | null): void =>
    void navigate({
      to: '/projects/$projectId/configs/$key',
      params: { projectId, key },
      search: next === 'form' ? {} : { tab: next as ConfigTab },
    });
  const isEdited = tab === 'form' || tab === 'json';
  return (
    <Screen
      title={key}
      isWritten
      back={
        <TextLink to="/projects/$projectId/configs" params={{ projectId }} inherit>
          Configs
        </TextLink>
      }
      about={<About current={current} />}
      actions={
        <>
          <PromoteConfig projectId={projectId} configKey={key} />
          {may?.permissions.includes('config.change-schema') && <ChangeSchema current={current} editing={editing} />}
          {may?.permissions.includes('config.delete') && <DeleteConfig current={current} editing={editing} />}
        </>
      }
    >
      <EndingValues current={current} />
      {state.isOutdated && (
        <NewerVersion current={current} editing={editing} state={state}>
          By <Person id={current.updatedBy} name={current.updatedByName} />
        </NewerVersion>
      )}
      <Tabs value={tab} onChange={show} keepMounted={false}>
        <Tabs.List mb="md">
          <Tabs.Tab value="form">Form</Tabs.Tab>
          <Tabs.Tab value="json">JSON</Tabs.Tab>
          <Tabs.Tab value="history">History</Tabs.Tab>
          <Tabs.Tab value="used-by">Used by</Tabs.Tab>
        </Tabs.List>
        <Tabs.Panel value="form" onKeyDown={isReadOnly ? undefined : undoKeys(editing.document)}>
          {!state.root ? (
            <Text>
              Invalid JSON: {state.errors[0]?.message}.{' '}
              <Anchor component="button" type="button" onClick={goToError}>
                Go to error
              </Anchor>
            </Text>
          ) : (
            !isReadingSchema && (
              <SecretsHere projectId={projectId}>
                {bundle && hasNoRules(bundle) && (
                  <NoRules editing={editing} onMakeRules={mayMakeRules ? onMakeRules : undefined} />
                )}
                <ConfigForm
                  document={editing.document}
                  root={state.root}
                  schema={bundle}
                  errors={state.places}
                  isReadOnly={isReadOnly}
                />
              </SecretsHere>
            )
          )}
        </Tabs.Panel>
        <Tabs.Panel value="json">
          <JsonEditor
            document={editing.document}
            label={`${key} as JSON`}
            mistakes={state.errors}
            schema={bundle}
            isReadOnly={isReadOnly}
          />
        </Tabs.Panel>
        <Suspense>
          <Tabs.Panel value="history">
            <History current={current} editing={editing} />
          </Tabs.Panel>
          <Tabs.Panel value="used-by">
            <UsedBy current={current} />
          </Tabs.Panel>
        </Suspense>
      </Tabs>
      <div className="below">
        <PublishedVersion current={current} editing={editing} />
        {isEdited && (
          <EditBar {...{ editing, state, isReadOnly, hindrance, isWaiting }} onReview={decide} onError={goToError} />
        )}
      </div>
      {isReviewing && <ReviewDialog current={current} editing={editing} onClose={review.close} />}
    </Screen>
  );
}

function About({ current }: { current: Shapes['ConfigDto'] }) {
  const { schemaId, schemaName, version, updatedAt, updatedBy, updatedByName } = current;
  return (
    <>
      Version {version} by <Person id={updatedBy} name={updatedByName} />, <When time={updatedAt} />
      {' · '}schema{' '}
      <TextLink to="/schemas/$schemaId" params={{ schemaId }} underline="always" inherit>
        <Written>{schemaName}</Written>
      </TextLink>
    </>
  );
}
