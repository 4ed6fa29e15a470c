// PodCertificateRequest: a kubelet's request that a signer issue a certificate for a Pod.
import type { Json } from '#lib/json.ts';
import { parseCertificateRequest } from '#lib/pki/x509.ts';
import { type FieldError, FieldPath, invalidValue, omittedValue, tooLong } from '../../../apimachinery/fieldErrors.ts';
import type { Kind } from '../../kind.ts';
import { validateDns1123Subdomain, validateImmutableField } from '../../support/checks.ts';
import type { PodCertificateRequest } from '../../types.ts';
import { sortedEntries } from '../../validation/labels.ts';
import { validateSignerName } from '../../validation/signers.ts';

const specPath = FieldPath.root('spec');
const [hour, day] = [3600, 86_400];
const finalStates = ['Issued', 'Denied', 'Failed'];

function validateIdentity(spec: Json, object: string): FieldError[] {
  const uidPath = specPath.child(`${object}UID`);
  const uid: string = spec[`${object}UID`] ?? '';
  return [
    ...validateDns1123Subdomain(specPath.child(`${object}Name`), spec[`${object}Name`] ?? ''),
    ...(uid === '' ? [invalidValue(uidPath, uid, 'must not be empty')] : []),
    ...(uid.length > 128 ? [tooLong(uidPath, 128)] : []),
  ];
}

function validateExpiration({ signerName = '', maxExpirationSeconds: seconds }: Json): FieldError[] {
  const longest = /^([^/]+\.)?kubernetes\.io\//.test(signerName) ? day : 91 * day;
  return seconds >= hour && seconds <= longest
    ? []
    : [invalidValue(specPath.child('maxExpirationSeconds'), seconds, `must be in the range [${hour}, ${longest}]`)];
}

function validateStubRequest(der: string | undefined): FieldError[] {
  const missing = 'exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set';
  if (!der) return [invalidValue(specPath, omittedValue, missing)];
  try {
    parseCertificateRequest(`-----BEGIN CERTIFICATE REQUEST-----\n${der}\n-----END CERTIFICATE REQUEST-----\n`);
    return [];
  } catch {
    return [invalidValue(specPath.child('stubPKCS10Request'), omittedValue, 'must be a valid PKCS#10 CSR')];
  }
}

export const podCertificateRequest: Kind<PodCertificateRequest> = {
  resource: 'podcertificaterequests.certificates.k8s.io',
  requiresResourceVersion: true,
  validate: ({ spec }) => [
    ...validateSignerName(specPath.child('signerName'), spec.signerName),
    ...['pod', 'serviceAccount', 'node'].flatMap((object) => validateIdentity(spec, object)),
    ...validateExpiration(spec),
    ...validateStubRequest(spec.stubPKCS10Request),
  ],
  validateUpdate: (object, old) => validateImmutableField(specPath, object.spec, old.spec),
  validateUpdateOnly: true,
  selectableFields: {
    'spec.signerName': ({ spec }) => spec.signerName,
    'spec.podName': ({ spec }) => spec.podName,
    'spec.nodeName': ({ spec }) => spec.nodeName,
  },
  row: ({ metadata, spec, status }) => [
    metadata.name,
    spec.podName,
    spec.serviceAccountName,
    spec.nodeName,
    spec.signerName,
    status?.conditions?.findLast(({ type }) => finalStates.includes(type))?.type ?? 'Pending',
    sortedEntries(spec.unverifiedUserAnnotations)
      .map((pair) => pair.join('='))
      .join(',') || '<none>',
  ],
};
