import {
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  jsonText,
  type JsonValue,
  type MaybeJson,
} from '@config-guardian/values';
import { lazy, Suspense, useRef, useState } from 'react';
import { exactValueOf } from '../../json/json-changes';
import { Dialog } from '../../ui/dialog';
import { pretty } from '../../json/json-tree';
import { PlainDataContext, useIsPlainData } from '../../ui/plain-data-context';
import { UserText } from '../../ui/user-text';
import { describeValue, type OtherEnvironment, useAnnotations, valueAtPath } from './annotations';
import type { AnnotatedFieldProps } from './fields/field-marks';

const DiffView = lazy(async () => ({ default: (await import('../document/diff-view')).DiffView }));

export const statusLabels = { loading: 'loading…', missing: 'config missing', failed: 'could not load' } as const;
const maxCellLength = 14;

const fitsCell = (value: JsonValue): boolean =>
  typeof value === 'string'
    ? value.length <= maxCellLength - 2 && !value.includes('\n')
    : !isJsonArray(value) && !isJsonObject(value) && jsonText(value).length <= maxCellLength;

/** The values of a field in the other environments. Those that differ from the draft stand out. */
export function OtherValues({ path, label, json, isGroup = false }: AnnotatedFieldProps) {
  const { environments = [] } = useAnnotations(path) ?? {};
  if (environments.length === 0) return null;
  const own = json && exactValueOf(json);
  const fieldName = path.findLast((token) => typeof token === 'string');
  return (
    <div className="other-values">
      {environments.map((environment) => {
        const { id, name, status, content, isPlainData } = environment;
        const value = valueAtPath(content, path);
        if (isGroup && (status !== 'loaded' || isJsonObject(value))) return <span key={id} />;
        const differs = status === 'loaded' && !isSameJsonValue(own, value);
        const text = status === 'loaded' ? describeValue(value, isPlainData) : statusLabels[status];
        return (
          <span key={id} data-environment={name} data-differs={differs || undefined} title={text}>
            {value === undefined ? (
              <i>{text}</i>
            ) : differs && !fitsCell(value) ? (
              <CompareButton {...{ environment, label, text, value, own, fieldName }} />
            ) : (
              <UserText isCode>{text}</UserText>
            )}
          </span>
        );
      })}
    </div>
  );
}

interface CompareButtonProps {
  readonly environment: OtherEnvironment;
  readonly label: string;
  readonly text: string;
  readonly value: JsonValue;
  readonly own: MaybeJson;
  readonly fieldName: string | undefined;
}

/** Opens a value that is too long for its cell as a diff against the draft. */
function CompareButton({ environment, label, text, value, own, fieldName }: CompareButtonProps) {
  const [isOpen, setIsOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setIsOpen(false);
    button.current?.focus();
  };
  const isPlainData = useIsPlainData() || environment.isPlainData;
  return (
    <>
      <button
        ref={button}
        type="button"
        className="link"
        aria-label={`${text}: compare with ${environment.name}`}
        onClick={() => setIsOpen(true)}
      >
        <UserText isCode>{text}</UserText>
      </button>
      {isOpen && (
        <Dialog onClose={close} size="xl" title={<UserText>{`${label} in ${environment.name}`}</UserText>}>
          <Suspense>
            <PlainDataContext value={isPlainData}>
              <DiffView
                configKey={fieldName}
                before={pretty(jsonText(value))}
                after={own === undefined ? '' : pretty(jsonText(own))}
                labels={[environment.name, 'This editor']}
              />
            </PlainDataContext>
          </Suspense>
        </Dialog>
      )}
    </>
  );
}
