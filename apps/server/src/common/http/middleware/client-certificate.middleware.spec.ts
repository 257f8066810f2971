import { X509Certificate } from 'node:crypto';
import { anAuthority } from '../../../../../../libs/raft-node/test/a-certificate';
import { emailsIn } from './refusals.middleware';

const people = anAuthority('people');
const issued = (name: string) => new X509Certificate(people.issue(name).cert);

it("finds email addresses in a certificate's subject and alternative names", () => {
  expect(emailsIn(issued('Ada@Example.com'))).toEqual(['ada@example.com']);
  expect(emailsIn(issued('laptop'))).toEqual([]);
  const older = { subject: 'CN=Ada\nemailAddress=ada@example.com', subjectAltName: 'DNS:laptop, email:a@b.c' };
  expect(emailsIn(older as X509Certificate)).toEqual(['a@b.c', 'ada@example.com']);
});
