import { Button, Checkbox, Group, Paper, Stack, TextInput, Title } from '@mantine/core';
import { useInputState, useWindowEvent } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import { useCallback, useReducer, useState } from 'react';
import { cacheRequest, type ChangeItem, type ChangeRequestDetail, editRequest } from '../../api/change-requests';
import { hasCode } from '../../api/problem';
import { useChange } from '../../ui/use-change';
import { editPatch, patchBetween } from '../../api/json-patches';
import { confirmLeaving } from '../../editing/document/drafts';
import { JsonText } from '../../json/json-text';
import {
  PublishOnApproval,
  ScheduleFields,
  validateTimes,
  toScheduleFields,
} from '../../editing/publishing/schedule-fields';
import { useProtection } from '../../editing/publishing/use-protection';
import { IgnoreFields } from '../../editing/publishing/stages/ignored-signals';
import { RequireWorkField } from '../../editing/publishing/stages/required-work';
import { CheckFields, StageFields } from '../../editing/publishing/stages/plan-fields';
import { type RolloutPlan, fromPlan, toPlan, validatePlan } from '../../editing/publishing/stages/rollout-plan';
import {
  isExplained,
  SafeguardNotices,
  StagesRequired,
  useSafeguardErrors,
} from '../../editing/publishing/stages/safeguard-notices';
import { ChangeButton } from '../../ui/change-button';
import { ConfigLink } from '../../ui/links';
import { toDateTimeField } from '../../ui/local-time';
import { NoteInput } from '../../ui/note-input';
import { Screen } from '../../ui/screen';
import { RequestStatus } from '../../ui/status-badge';
import { ErrorAlert } from '../../ui/error-alert';
import { useDeferredAction } from '../../ui/use-deferred-action';
import { UserText } from '../../ui/user-text';
import { canRollOut } from '../promotion/config-preview';
import type { RequestedItem } from './change-groups';
import { type EditedItem, EditItem, type EditItemProps } from './edit-item';
import { RequestProject } from '../../editing/publishing/request-project';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';
import { RequestedChanges } from './requested-changes';

const idOf = ({ projectId, key }: Pick<RequestedItem, 'projectId' | 'key'>): string => `${projectId} ${key}`;

/** With more configs than this, each editor opens on demand. */
const maxOpenEditors = 3;

const isEdited = ({ content, expectedVersion }: RequestedItem, edited: EditedItem | undefined): boolean =>
  edited !== undefined &&
  (edited.editSession.base.get().version !== expectedVersion ||
    patchBetween(content.text, edited.editSession.document.text).length > 0);

/** A patch stays a patch. Other items stay whole documents, because they may be promotions or undos. */
function patchOf(item: RequestedItem, edited: EditedItem | undefined): Pick<ChangeItem, 'patch'> {
  if (!item.patch || !edited || !isEdited(item, edited)) return { patch: item.patch };
  const { base, document } = edited.editSession;
  return { patch: [...editPatch(item.patch, base.get().text, document.text)] };
}

/** The change request's item for one config, including the author's edits. */
function toChangeItem(item: RequestedItem, edited: EditedItem | undefined): ChangeItem {
  const { projectId, key, operation, currentVersion, schema, previousSchema } = item;
  const target = { projectId, key };
  if (operation === 'delete') return { ...target, operation, expectedVersion: currentVersion };
  const content = edited ? new JsonText(edited.editSession.document.text) : item.content;
  const expectedVersion = edited?.editSession.base.get().version ?? item.expectedVersion;
  const newSchemaId = schema?.id === previousSchema?.id ? undefined : schema?.id;
  return {
    ...target,
    operation: operation === 'create' ? 'create' : 'update',
    content,
    ...(expectedVersion > 0 && { expectedVersion }),
    ...(newSchemaId && { schemaId: newSchemaId }),
    ...patchOf(item, edited),
  };
}

/** Edits a change request's content, schedule and title. Saving resets its approvals. */
export function EditRequest({ request }: { readonly request: ChangeRequestDetail }) {
  const [formKey, restart] = useReducer((key: number) => key + 1, 0);
  return <EditForm key={formKey} latest={request} onRestart={restart} />;
}

/**
 * Another user can change three things under this form: the change request's content, the configs that it deletes, and
 * its state. Each has a pin (see `usePinned`), which blocks saving until the user has acknowledged the change.
 */
function EditForm({ latest, onRestart }: { readonly latest: ChangeRequestDetail; readonly onRestart: () => void }) {
  const pin = { ...usePinned(latest), takeLatest: onRestart };
  const request = pin.record;
  const { items, approvalsNeeded } = request;
  const navigate = useNavigate();
  const [title, setTitle] = useInputState(request.title);
  const [note, setNote] = useState(request.note ?? '');
  const [times, setTimes] = useState({
    publishAt: toDateTimeField(request.publishAt),
    until: toDateTimeField(request.until),
  });
  const [publishOnApproval, setPublishOnApproval] = useState(request.publishOnApproval || request.publishAt !== null);
  const waitsOnlyForApproval = approvalsNeeded > 0 && times.publishAt === '';
  const [projectId = ''] = request.projectIds;
  const [plan, setPlan] = useState(request.stages && toPlan(request.stages, request));
  const { edits, onEdited, buildItems } = useEditedItems(items);
  const fields = JSON.stringify([title, note, times, publishOnApproval, plan]);
  const [initialFields] = useState(fields);
  useWindowEvent('beforeunload', (event) => void (fields !== initialFields && confirmLeaving(event)));
  // Saving moves each deletion to its config's current version, which the change request's hash does not cover.
  const deletions = items.filter(({ operation }) => operation === 'delete');
  const deletionsPin = usePinned({ hash: deletions.map(({ currentVersion }) => currentVersion).join() });
  // The hash does not cover an approval or rejection either. Both of these pins use a string of their own as the hash.
  const statePin = usePinned({ hash: latest.state });
  const isOutdated = pin.isOutdated || deletionsPin.isOutdated || statePin.isOutdated;
  const close = (): void => void navigate({ to: '.', search: {} });
  const save = useChange(
    (isConfirmed: boolean, header, query) => {
      const { changeItems, hasEdits } = buildItems();
      // An undo whose content was edited is no longer the server's undo plan, but an ordinary change.
      const reverts = hasEdits ? null : request.reverts;
      const isStillConfirmed = request.confirm && !hasEdits;
      const options = {
        ...toScheduleFields(times, request),
        ...(waitsOnlyForApproval && publishOnApproval && { publishOnApproval }),
        ...(reverts && { reverts }),
        // The server keeps `requireWork` unless the edit resets or sets it.
        ...(request.requireWork !== undefined && { requireWork: null }),
        ...(plan && fromPlan(plan)),
        ...((isConfirmed || isStillConfirmed) && { confirm: true }),
      };
      return editRequest(request, { title, note: note || null, items: changeItems, ...options }, header, query);
    },
    {
      showsErrorsInline: true,
      successMessage: () =>
        approvalsNeeded > 0 ? 'Saved. The change request needs to be approved again.' : 'Saved. It is not live yet.',
      onDone: (saved) => {
        cacheRequest(saved);
        close();
      },
    },
  );
  const safeguardErrors = useSafeguardErrors(save.error);
  const itemError = edits.find(({ disabledReason }) => disabledReason !== undefined)?.disabledReason;
  const closedError = latest.actions.includes('edit') ? undefined : 'This change request can no longer be edited';
  const titleError = title.trim() === '' ? 'Enter a title' : undefined;
  const planError = plan && validatePlan(plan);
  const disabledReason =
    closedError ??
    titleError ??
    validateTimes(times, request) ??
    planError ??
    itemError ??
    safeguardErrors.disabledReason;
  const isValidated = edits.every((edit) => edit.isValidated);
  const { trigger, isWaiting } = useDeferredAction(isValidated, () => {
    if (disabledReason === undefined && !isOutdated) save.mutate(safeguardErrors.isConfirmed);
  });
  return (
    <Screen title={`Edit ${request.title}`} isUserText>
      <TextInput label="Title" maxLength={200} value={title} onChange={setTitle} />
      <NoteInput value={note} onChange={setNote} />
      <ScheduleFields
        isStaged={plan !== undefined}
        times={times}
        saved={request}
        onChange={setTimes}
        needsApproval={approvalsNeeded > 0}
      />
      {waitsOnlyForApproval && (
        <PublishOnApproval
          isStaged={plan !== undefined}
          isChecked={publishOnApproval}
          onChange={setPublishOnApproval}
        />
      )}
      {items.map((item) => (
        <ItemCard key={idOf(item)} request={request} item={item} onEdited={onEdited} />
      ))}
      <RolloutChoice request={request} plan={plan} onChange={setPlan} error={save.error} />
      <ChangedElsewhere pin={pin} mutation={save}>
        <p>
          This change request was edited after you opened this form. If you keep your input, saving replaces all of that
          edit. Its title is now “<UserText>{latest.title}</UserText>”.
        </p>
        <RequestedChanges items={latest.items} isPending />
      </ChangedElsewhere>
      <ChangedElsewhere pin={deletionsPin} mutation={save}>
        The configs to delete have changed since you opened this form.
        {deletions.map((item) => (
          <div key={idOf(item)}>
            <ConfigLink config={item} /> is at version {item.currentVersion}.
          </div>
        ))}
      </ChangedElsewhere>
      <ChangedElsewhere pin={statePin} mutation={save}>
        This change request is now <RequestStatus request={latest} />, without your edits.
      </ChangedElsewhere>
      <div className="below">
        {hasCode(save.error, 'stages-required') && <StagesRequired projectId={projectId} isRejected />}
        <SafeguardNotices state={safeguardErrors} />
        {save.error && !isExplained(save.error) && <ErrorAlert error={save.error} />}
        <div className="edit-bar">
          <Button variant="default" onClick={close}>
            Back
          </Button>
          <span className="rest" />
          <ChangeButton
            onClick={trigger}
            loading={save.isPending || isWaiting}
            disabled={isOutdated}
            disabledReason={disabledReason}
            isValidated={isValidated}
          >
            Save
          </ChangeButton>
        </div>
      </div>
    </Screen>
  );
}

function useEditedItems(items: readonly RequestedItem[]) {
  const [editedItems, setEditedItems] = useState<ReadonlyMap<string, EditedItem>>(new Map());
  const onEdited = useCallback(
    (item: RequestedItem, next: EditedItem) => setEditedItems((previous) => new Map(previous).set(idOf(item), next)),
    [],
  );
  const buildItems = () => ({
    changeItems: items.map((item) => toChangeItem(item, editedItems.get(idOf(item)))),
    hasEdits: items.some((item) => isEdited(item, editedItems.get(idOf(item)))),
  });
  return { edits: [...editedItems.values()], onEdited, buildItems };
}

interface ItemCardProps extends Pick<EditItemProps, 'item' | 'onEdited'> {
  readonly request: ChangeRequestDetail;
}

function ItemCard({ request: { items }, item, onEdited }: ItemCardProps) {
  const [wasOpened, setWasOpened] = useState(false);
  const needsMerge = item.expectedVersion !== item.currentVersion;
  const isOpen = items.length <= maxOpenEditors || needsMerge || wasOpened;
  return (
    <Paper withBorder p="md">
      <Stack>
        <Group gap="xs">
          <Title order={2}>
            <UserText isCode>{item.key}</UserText>
          </Title>
          <RequestProject projectId={item.projectId} />
        </Group>
        {item.operation === 'delete' ? (
          'This config will be deleted.'
        ) : isOpen ? (
          <EditItem item={item} onEdited={onEdited} />
        ) : (
          <Button variant="default" me="auto" aria-label={`Edit ${item.key}`} onClick={() => setWasOpened(true)}>
            Edit
          </Button>
        )}
      </Stack>
    </Paper>
  );
}

interface RolloutChoiceProps {
  readonly request: ChangeRequestDetail;
  readonly plan: RolloutPlan | undefined;
  readonly onChange: (plan: RolloutPlan | undefined) => void;
  readonly error: unknown;
}

function RolloutChoice({ request, plan, onChange, error }: RolloutChoiceProps) {
  const { safeguards } = useProtection(request.projectIds[0] ?? '');
  return (
    <>
      {safeguards && canRollOut(request.items) && (
        <Checkbox
          label="Roll out in stages"
          checked={plan !== undefined}
          onChange={({ currentTarget }) =>
            onChange(currentTarget.checked ? toPlan(request.stages ?? safeguards.defaultStages, request) : undefined)
          }
        />
      )}
      {plan && (
        <>
          <StageFields plan={plan} onChange={onChange} error={error} />
          <CheckFields plan={plan} onChange={onChange} error={error} required={safeguards?.checks} />
          <RequireWorkField plan={plan} onChange={onChange} isEnforced={safeguards?.requireWork} />
          <IgnoreFields plan={plan} onChange={onChange} />
        </>
      )}
    </>
  );
}
