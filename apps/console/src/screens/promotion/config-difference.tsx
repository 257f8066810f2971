import { fieldObstacles, fieldRisks, formatCount } from '@config-guardian/values';
import { Alert, Button, Checkbox, Paper, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { revisionQuery } from '../../api/queries';
import { formatPointer } from '../../json/pointer-labels';
import { ChangeLine, isSchemaChanged } from '../../ui/change-list';
import { environmentNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { StatusBadge } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { ItemChanges, operationLabels } from './config-preview';
import { type Choice, type Difference, isOverriddenInBoth, type PromotionScope } from './differences';

interface ConfigDifferenceProps {
  readonly scope: PromotionScope;
  readonly difference: Difference;
  readonly choice: Choice | undefined;
  /** The effect of the choice on the target, once it is known. */
  readonly preview: ApiSchemas['DryRunItemDto'] | undefined;
  readonly onChange: (choice: Choice | undefined) => void;
  /** Offered for a text with conflicting lines. */
  readonly conflictRemedy: ReactNode;
}

type Field = ApiSchemas['ComparedFieldDto'];

const pageSize = 50;

/** One config in the promotion dialog, with a checkbox for each field that differs and one for the whole config. */
export function ConfigDifference({ scope, difference, choice, preview, onChange, ...props }: ConfigDifferenceProps) {
  // `left` is the config in the target, `right` the one in the source, and `item` the effect of promoting all of it.
  const { key, left, right, item, unmerged, isPlainData = false, fields = [], omittedFields, shared } = difference;
  const [from, to] = [environmentNameOf(scope.source), environmentNameOf(scope.target)];
  const [showsOverrides, setShowsOverrides] = useState(false);
  const isWhole = choice?.type === 'whole';
  const isOnlyInSource = scope.canReadBase && scope.source.parentId !== null && !left && right && !right.baseVersion;
  const overrides = fields.filter(({ isLeftOverride, isRightOverride }) => isLeftOverride || isRightOverride);
  const isMergedText = isWhole && fields[0]?.pointer === '' && Boolean(preview?.changes.length);
  const wholeDescription = (): string | false => {
    if (isOnlyInSource) return `Exists only in ${from}, so it is added to base too`;
    if (isMergedText) return false;
    if (isWhole && unmerged && preview) return `Keeps the text of ${to}, and marks it as up to date`;
    return describeWhole(difference, scope);
  };
  /** A `fields` choice lists the fields to copy to the target, and a `whole` choice the overrides to move into base. */
  const checkboxProps = (type: Choice['type'], pointer: string) => {
    const current = choice?.type === type ? choice.pointers : [];
    const checked = current.includes(pointer);
    const pointers = checked ? current.filter((each) => each !== pointer) : [...current, pointer];
    return { checked, onChange: () => onChange(pointers.length > 0 ? { type, pointers } : undefined) };
  };
  const changeLine = ({ pointer, before, after }: Omit<ApiSchemas['ChangeDto'], 'kind'>) => (
    <ChangeLine
      configKey={difference.key}
      pointer={pointer}
      before={before?.text}
      after={after?.text}
      isPlainData={isPlainData}
    />
  );
  const olderBadge = <StatusBadge tone="orange">Older than in {to}</StatusBadge>;
  const overriddenInBoth = fields.filter(isOverriddenInBoth);
  const isChosen = ({ pointer }: Field): boolean => choice?.pointers.includes(pointer) === true;
  const fieldCheckbox = (field: Field) => (
    <Fragment key={field.pointer}>
      <Checkbox
        {...checkboxProps('fields', field.pointer)}
        disabled={field.obstacle !== undefined}
        description={field.obstacle && fieldObstacles[field.obstacle]}
        label={
          <span className="changes">
            {field.pointer === '' && 'Copy without merging: '}
            {changeLine(field)} {field.isOlder && olderBadge}{' '}
            {field.isRightOverride && <StatusBadge tone="gray">Override in {from}</StatusBadge>}{' '}
            {field.isLeftOverride && <StatusBadge tone="violet">Override in {to}</StatusBadge>}
          </span>
        }
      />
      {isChosen(field) && <FieldWarning field={field} from={from} to={to} />}
    </Fragment>
  );
  return (
    <Paper component="section" aria-label={key} withBorder p="sm">
      <Stack gap="xs">
        <Heading scope={scope} difference={difference} />
        <Checkbox
          label={<>Whole config {difference.isOlder && olderBadge}</>}
          description={wholeDescription()}
          disabled={!item && !unmerged && !isOnlyInSource}
          checked={isWhole}
          onChange={() => onChange(isWhole ? undefined : { type: 'whole', pointers: isOnlyInSource ? [''] : [] })}
        />
        {isWhole ? (
          <div className="chosen">
            {unmerged && unmerged.reason !== 'temporary' && props.conflictRemedy}
            {preview && <ItemChanges item={preview} isSelected={false} />}
            {overrides.length > 0 && !isMergedText && (
              <div className="aside">
                Overrides stay where they are:{' '}
                <UserText>{overrides.map(({ pointer }) => formatPointer(pointer)).join(', ')}</UserText>
              </div>
            )}
          </div>
        ) : (
          <>
            <FieldList fields={fields.filter((field) => !isOverriddenInBoth(field))}>{fieldCheckbox}</FieldList>
            {overriddenInBoth.length > 0 && (
              <Button
                variant="subtle"
                color="gray"
                size="compact-sm"
                me="auto"
                leftSection={<Icon name={showsOverrides ? 'up' : 'down'} size={14} />}
                aria-expanded={showsOverrides}
                onClick={() => setShowsOverrides(!showsOverrides)}
              >
                {formatCount(overriddenInBoth.length, 'value')} that both override
              </Button>
            )}
            {/* A selected field stays visible, so that nothing is promoted unseen. */}
            <FieldList fields={overriddenInBoth.filter((field) => showsOverrides || isChosen(field))}>
              {fieldCheckbox}
            </FieldList>
          </>
        )}
        {omittedFields && <span className="error">{formatCount(omittedFields, 'more field')} did not fit here.</span>}
        {shared?.map(({ pointer, parentValue: before, value: after }) => (
          <Checkbox
            key={pointer}
            {...checkboxProps('whole', pointer)}
            label={<span className="changes">Make it the default: {changeLine({ pointer, before, after })}</span>}
            description="All environments override this with the same value. Moves it into base, and promotes the whole config."
          />
        ))}
      </Stack>
    </Paper>
  );
}

interface FieldListProps {
  readonly fields: readonly Field[];
  readonly children: (field: Field) => ReactNode;
}

function FieldList({ fields, children: renderField }: FieldListProps) {
  const [visibleCount, setVisibleCount] = useState(pageSize);
  return (
    <>
      {fields.slice(0, visibleCount).map(renderField)}
      {visibleCount < fields.length && (
        <Button variant="subtle" onClick={() => setVisibleCount(visibleCount + pageSize)}>
          Show more fields
        </Button>
      )}
    </>
  );
}

function FieldWarning({ field, from, to }: { readonly field: Field; readonly from: string; readonly to: string }) {
  if (!field.risk && !isOverriddenInBoth(field)) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status">
      {field.risk
        ? fieldRisks[field.risk]
        : `This replaces the override in ${to} with the one in ${from}. Check that the value is not meant only for ${from}, as an address would be.`}
    </Alert>
  );
}

function Heading({ scope, difference: { key, right } }: Pick<ConfigDifferenceProps, 'scope' | 'difference'>) {
  const { data: revision } = useQuery({
    ...revisionQuery(scope.source.id, key, right?.version ?? 0),
    enabled: !!right,
  });
  return (
    <div>
      <b>
        <UserText isCode>{key}</UserText>
      </b>
      {right && (
        <div className="aside">
          Changed in {environmentNameOf(scope.source)} by <Person id={right.updatedBy} name={right.updatedByName} />,{' '}
          <RelativeTime time={right.updatedAt} />
          {revision?.note && <UserText>{`: ${revision.note}`}</UserText>}
        </div>
      )}
    </div>
  );
}

function describeWhole({ item, unmerged, isTemporary, left, right }: Difference, scope: PromotionScope): string {
  const [from, to] = [environmentNameOf(scope.source), environmentNameOf(scope.target)];
  if (!scope.canReadBase) return 'Requires a role in base';
  if (unmerged) return unmerged.message;
  if (isTemporary) return `Holds a temporary value in ${from}, whose copy would never expire`;
  if (!item && left === null) return `Deleted in ${to}. To create it again, promote this config alone`;
  if (!item && right?.isOlder) return `Has no changes to promote, because ${from} is behind base`;
  if (!item) return right === null ? `Does not exist in ${from}` : 'Has no changes from base to promote';
  if (item.operation !== 'update') return `It ${operationLabels[item.operation]} in ${to}`;
  if (isSchemaChanged(item.previousSchema, item.schema)) return 'Promotes the changes from base, with the schema';
  return item.changes.length > 0 ? 'Promotes the changes from base' : 'Updates the base version, and changes no value';
}
