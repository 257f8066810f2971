import { formatCsv } from './csv';

const formatRows: typeof formatCsv = (rows) => formatCsv(rows).replace(/^\uFEFF/, '');

it('starts with one UTF-8 byte order mark, so that Excel reads other scripts correctly', () => {
  expect(Buffer.from(formatCsv([['é'], ['…']])).toString('hex')).toBe('efbbbf22c3a9220d0a22e280a6220d0a');
});

it('quotes text, and leaves numbers and missing values bare', () => {
  expect(formatRows([['a,b', 'say "hi"', -1, null, '']])).toBe('"a,b","say ""hi""",-1,,\r\n');
});

it.each(['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', ' =1', '＝1'])('keeps %j from becoming a formula', (text) => {
  expect(formatRows([[text]])).toBe(`"'${text}"\r\n`);
});

it('starts no formula in a spreadsheet that splits at semicolons', () => {
  expect(formatRows([['shop', 'a;=1+1; @b;"=2;c']])).toBe(`"shop","a;'=1+1;' @b;'""=2;c"\r\n`);
});

it('keeps a cell on one line, and away from the terminal', () => {
  expect(formatRows([['a\n=1\u001b[2J']])).toBe('"a\\n=1\\u001b[2J"\r\n');
});
