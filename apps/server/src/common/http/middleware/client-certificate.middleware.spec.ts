import { X509Certificate } from 'node:crypto';
import { aCertificateAuthority } from '../../../../../../libs/raft-node/test/test-certificates';
import { certificateEmails } from './request-gates.middleware';

const ca = aCertificateAuthority('people');
const issueCertificate = (name: string) => new X509Certificate(ca.issue(name).cert);

it("finds email addresses in a certificate's subject and alternative names", () => {
  expect(certificateEmails(issueCertificate('Ada@Example.com'))).toEqual(['ada@example.com']);
  expect(certificateEmails(issueCertificate('laptop'))).toEqual([]);
  const legacy = { subject: 'CN=Ada\nemailAddress=ada@example.com', subjectAltName: 'DNS:laptop, email:a@b.c' };
  expect(certificateEmails(legacy as X509Certificate)).toEqual(['a@b.c', 'ada@example.com']);
});
