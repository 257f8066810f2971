import { Stack, Text, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import { queries } from '../../api/queries';
import type { ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import { dropDraft, keepDraft, useKeptText } from '../../document/drafts';
import { JsonText } from '../../json/json-text';
import { shortTitle } from '../../publishing/asked';
import { PublishWays } from '../../publishing/publish-ways';
import { SecretsHere } from '../../secrets/secrets-here';
import { EnvironmentSign } from '../../shell/environment-sign';
import { TextLink } from '../../ui/links';
import { tellDone } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { useSteadyHeight } from '../../ui/steady-height';
import { useOwnerFor, useSchemaRights } from '../schemas/owners';
import type { Judgement } from './first-content';
import { FirstContent } from './first-content';
import { RulesFromValues } from './rules-from-values';
import { SchemaChoice } from './schema-choice';
import { StoreRules } from './store-rules';

export function NewConfigScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/new-config' });
  const placeOf = (field: string) => ({ projectId: `new config in ${projectId}`, key: field });
  const [key, setKey] = useKeptText(placeOf('key'));
  const [schemaId, setSchemaId] = useKeptText(placeOf('schema'));
  const [editing, setEditing] = useState<ConfigEditing>();
  const [judgement, setJudgement] = useState<Judgement>({ hindrance: undefined, isChecked: false });
  const mayMakeRules = useSchemaRights().mayChange(useOwnerFor(projectId));
  const [isMakingRules, setIsMakingRules] = useState(false);
  const navigate = useNavigate();
  const wanted = () => ({ key, schemaId, content: new JsonText(editing?.document.text ?? '') });
  const create = useMutation({
    mutationFn: (emergency?: string) => {
      const body = { ...wanted(), ...(emergency && { emergency }) };
      return persistently((header) =>
        dataOf(api.POST('/v1/projects/{projectId}/configs', { params: { path: { projectId }, header }, body })),
      );
    },
    onSuccess: (written) => {
      editing?.published(baseOf(written));
      dropDraft(placeOf('key'));
      dropDraft(placeOf('schema'));
      void queries.invalidateQueries({ queryKey: ['project', projectId, 'configs'] });
      tellDone(`Version ${written.version} published.`);
    },
  });
  // Passed to `mutate`, which skips it once the user has left this screen, so a late response cannot navigate them away
  // from another screen.
  const onSuccess = (written: { readonly key: string }): void =>
    void navigate({
      to: '/projects/$projectId/configs/$key',
      params: { projectId, key: written.key },
      replace: true,
    });
  const discard = (): void => {
    editing?.discard();
    setKey('');
    setSchemaId('');
  };
  /** Carries the draft content over to the newly generated schema. */
  const takeRules = (made: string): void => {
    keepDraft({ ...placeOf(`content by ${made}`), baseVersion: 0, text: editing?.document.text ?? '' });
    dropDraft(placeOf(`content by ${schemaId}`));
    setEditing(undefined);
    setSchemaId(made);
    setIsMakingRules(false);
  };
  const hindrance = !key ? 'Enter a key' : !schemaId ? 'Select a schema' : judgement.hindrance;
  const isChecked = !key || !schemaId || judgement.isChecked;
  const { above, buttons } = useSteadyHeight();
  const { root } = editing?.document.view.get().parsed ?? {};
  if (isMakingRules && root)
    return (
      <RulesFromValues
        projectId={projectId}
        name={key}
        place={placeOf('rules')}
        values={root}
        about="Review the generated schema and save it. Other configs can use it too."
      >
        {(rules) => <StoreRules rules={rules} onStored={takeRules} onBack={() => setIsMakingRules(false)} />}
      </RulesFromValues>
    );
  return (
    <Screen
      title="Create config"
      back={
        <TextLink to="/projects/$projectId/configs" params={{ projectId }} inherit>
          Configs
        </TextLink>
      }
    >
      <Stack maw="46rem">
        <TextInput
          label="Key"
          description="The name that services use to read the config, e.g. checkout.limits. Letters, digits, dots, dashes and underscores only."
          required
          withAsterisk={false}
          autoFocus
          maxLength={255}
          error={/[^\w.-]/.test(key) && 'Use only letters a to z, digits, dots, dashes and underscores'}
          value={key}
          onChange={(event) => setKey(event.currentTarget.value)}
        />
        <SchemaChoice
          projectId={projectId}
          value={schemaId || null}
          onChange={(chosen) => {
            // The content was written for the previous schema.
            setEditing(undefined);
            setSchemaId(chosen ?? '');
          }}
        />
        {!schemaId && mayMakeRules && (
          <Text size="sm" c="dimmed">
            Without a schema, you can enter the values first and generate a schema from them.
          </Text>
        )}
        {schemaId && (
          <div ref={above}>
            <SecretsHere projectId={projectId}>
              <FirstContent
                key={schemaId}
                schemaId={schemaId}
                place={placeOf(`content by ${schemaId}`)}
                onEditing={setEditing}
                onJudged={setJudgement}
                onMakeRules={mayMakeRules ? () => setIsMakingRules(true) : undefined}
              />
            </SecretsHere>
          </div>
        )}
        <Stack {...buttons}>
          <PublishWays
            projectId={projectId}
            label="Create config"
            onPublish={(emergency) => create.mutate(emergency, { onSuccess })}
            isPublishing={create.isPending}
            error={create.error}
            disabled={hindrance !== undefined}
            isChecked={isChecked}
            wanted={() => ({
              title: shortTitle(`Create ${key}`),
              items: [{ projectId, operation: 'create', ...wanted() }],
            })}
            onAsked={() => {
              discard();
              void navigate({ to: '/projects/$projectId/configs', params: { projectId } });
            }}
            onBack={key || schemaId ? discard : undefined}
            back="Discard"
          >
            <EnvironmentSign projectId={projectId} />
          </PublishWays>
        </Stack>
        {/* Below the buttons, so that they do not move when it disappears. */}
        {hindrance && (
          <Text size="sm" c="dimmed" ta="end">
            {hindrance}
          </Text>
        )}
      </Stack>
    </Screen>
  );
}
