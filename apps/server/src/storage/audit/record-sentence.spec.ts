import { appendSummaryHash } from '../../changes/changesets/changeset.rules';
import { updateConfig } from '../../content/configs/commands/update-config.command';
import { regenerateApiKey } from '../../access/projects/commands/regenerate-api-key.command';
import { formatSentence } from './record-sentence';

const project = { subjectType: 'project', subjectId: 'p1' };

describe('formatSentence', () => {
  it('rewords a stored summary, but not the same words in a name', () => {
    const summary = 'remove deleted project for good for good';
    expect(formatSentence({ ...project, summary }, null).beforeName).toBe('permanently delete project for good');
  });

  it.each([
    [3_600, '1 hour'],
    [604_800, '7 days'],
    [5_400, '90 minutes'],
    [61, '61 seconds'],
  ])('formats an API key grace period of %s s as %s', (seconds, formatted) => {
    const payload = { projectId: 'p1', apiKeyHash: '', apiKeyHint: '', graceMs: seconds * 1_000, ifMatch: null };
    const { summary } = regenerateApiKey.audit(payload as never, null);
    const expected = `replace the API key, the old one works ${formatted} more`;
    expect(formatSentence({ ...project, summary }, null)).toEqual({ beforeName: expected, afterName: '' });
    expect(formatSentence({ ...project, summary }, 'shop')).toEqual({ beforeName: `${expected} `, afterName: '' });
  });

  it("strips a changeset's hash and leaves its title unchanged", () => {
    const titled = 'apply changeset "replace the API key, the old one works 3600 s more"';
    const summary = appendSummaryHash(titled, '0a'.repeat(32));
    const changeset = { subjectType: 'changeset', subjectId: 'c1' };
    expect(formatSentence({ ...changeset, summary }, null)).toEqual({ beforeName: titled, afterName: '' });
  });

  it("splits at the subject's name, even if the name equals the subject's type", () => {
    const { summary } = updateConfig.audit({ projectId: 'p1', key: 'config' } as never, null);
    const config = { subjectType: 'config', subjectId: 'config', summary };
    expect(formatSentence(config, 'config')).toEqual({ beforeName: 'update config ', afterName: '' });
  });

  it('replaces the ID with the name', () => {
    const user = { subjectType: 'user', subjectId: 'u1', summary: 'change the role of user u1 to viewer' };
    const sentence = { beforeName: 'change the role of user ', afterName: ' to viewer' };
    expect(formatSentence(user, 'ada@example.com')).toEqual(sentence);
    expect(formatSentence(user, '$&')).toEqual(sentence);
  });
});
