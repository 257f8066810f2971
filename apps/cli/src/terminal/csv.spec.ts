import { formatCsv } from './csv';

it('quotes text, and leaves numbers and missing values bare', () => {
  expect(formatCsv([['a,b', 'say "hi"', -1, null, '']])).toBe('"a,b","say ""hi""",-1,,\r\n');
});

it.each(['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', ' =1', '＝1'])('keeps %j from becoming a formula', (text) => {
  expect(formatCsv([[text]])).toBe(`"'${text}"\r\n`);
});

it('starts no formula in a spreadsheet that splits at semicolons', () => {
  expect(formatCsv([['shop', 'a;=1+1; @b;"=2;c']])).toBe(`"shop","a;'=1+1;' @b;'""=2;c"\r\n`);
});

it('keeps a cell on one line, and away from the terminal', () => {
  expect(formatCsv([['a\n=1\u001b[2J']])).toBe('"a\\n=1\\u001b[2J"\r\n');
});
