import { parseTemplate } from './templates';

describe('parseTemplate', () => {
  it('finds placeholders, their filters and the escape', () => {
    expect([...parseTemplate('a{{secret db.x | url}}{{"{{secret"}} b}}{{secret c}}')]).toEqual([
      { kind: 'literal', source: 'a' },
      { kind: 'secret', source: '{{secret db.x | url}}', name: 'db.x', filter: 'url' },
      { kind: 'escape', source: '{{"{{secret"}}' },
      { kind: 'literal', source: ' b}}' },
      { kind: 'secret', source: '{{secret c}}', name: 'c' },
    ]);
  });

  it.each(['{{ .Values.secret }}', '{{secretName}}', '{{ secret "kv/db" }}'])('treats %s as literal text', (source) => {
    expect([...parseTemplate(source)]).toEqual([{ kind: 'literal', source }]);
  });

  it.each(['{{secret}}', '{{secret a | upper}}', '{{secret a', '{{secret "a"}}'])('marks %s as malformed', (source) => {
    expect([...parseTemplate(source)][0]?.kind).toBe('malformed');
  });
});
