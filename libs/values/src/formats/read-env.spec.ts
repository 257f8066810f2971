import { readEnv, UndecidedReferenceError } from './read-env';

it.each(['postgres://${HOST}/x', '"${HOST:-db}"', '$HOST', '${URL}'])('needs a decision for URL=%s', (value) => {
  const text = `HOST=db\nURL=${value}\n`;
  expect(() => readEnv(text)).toThrow(UndecidedReferenceError);
  expect(readEnv(text, false)).toEqual({ HOST: 'db', URL: value.replaceAll('"', '') });
});

it("needs no decision in single quotes, or for a name that is not the file's", () => {
  expect(readEnv("HOST=db\nA='${HOST}'\nB=${HOSTNAME}\n")).toEqual({ HOST: 'db', A: '${HOST}', B: '${HOSTNAME}' });
});

it.each([
  ['postgres://${HOST}/x', 'postgres://db/x'],
  ['"$HOST ${ADDRESS}"', 'db db:80'],
  ['${EMPTY:-a}${EMPTY-b}${OTHER-c}${HOST:-d}', 'acdb'],
  ['${URL:-own}', 'own'],
  ["'${HOST}'", '${HOST}'],
  ['${LITERAL}', '$HOST'],
  ['5$', '5$'],
])('expands %s to %s', (value, expected) => {
  const text = `HOST=db\nEMPTY=\nADDRESS=$HOST:80\nLITERAL='$HOST'\nURL=${value}\n`;
  expect(readEnv(text, true)['URL']).toBe(expected);
});

it.each(['${PATH}', 'pa$word', '${LATER:-a}', '${HOST:+a}', '${A:-${HOST}}', '\\$HOST', '$$HOST', '$(date)'])(
  'refuses to expand %s',
  (value) => {
    expect(() => readEnv(`HOST=db\nURL=${value}\nLATER=1\n`, true)).toThrow(expect.objectContaining({ line: 2 }));
  },
);

it('refuses values that double on every line', () => {
  const lines = Array.from({ length: 40 }, (_, index) => `V${index + 1}=$V${index}$V${index}`);
  expect(() => readEnv(['V0=x', ...lines].join('\n'), true)).toThrow(/1 MiB/);
});
