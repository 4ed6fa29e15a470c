import { expect, test } from 'vitest';
import { createProfilePki } from '#cluster/profiles/index.ts';
import { rememberSigners } from '#cluster/profiles/signers.ts';
import { isSignedByCa, parseCertificate } from '#lib/pki/x509.ts';

const { files } = createProfilePki('signers', Date.parse('2026-05-01T00:00:00Z'), 'kubeadm');
const certificates = Object.keys(files).filter((path) => path.startsWith('/etc/kubernetes/') && path.endsWith('.crt'));
const authorities = certificates.filter((path) => parseCertificate(files[path] as string).isCA);

test("the cached signers of a new cluster's certificates match cryptographic verification", () => {
  const signed = (): boolean[] =>
    certificates.flatMap((path) =>
      authorities.map((authority) => isSignedByCa(files[path] as string, files[authority] as string)),
    );
  const computed = signed();
  rememberSigners(files);
  expect(signed()).toEqual(computed);
  expect(computed.filter(Boolean)).toHaveLength(certificates.length);
});
