// Validates a PodCertificateRequest. Mirrors pkg/apis/certificates/validation.
import type { Json } from '#lib/json.ts';
import { parseCertificateRequest } from '#lib/pki/x509.ts';
import { type FieldError, invalidValue, omittedValue, specPath, tooLong } from '../../../apimachinery/fieldErrors.ts';
import { validateDns1123Subdomain, validateImmutableField } from '../../support/checks.ts';
import { validateSignerName } from '../../validation/signers.ts';

const hour = 3600;
const day = 86_400;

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

export const validateRequest = ({ spec }: Json): FieldError[] => [
  ...validateSignerName(specPath.child('signerName'), spec.signerName),
  ...['pod', 'serviceAccount', 'node'].flatMap((object) => validateIdentity(spec, object)),
  ...validateExpiration(spec),
  ...validateStubRequest(spec.stubPKCS10Request),
];

export const validateRequestUpdate = (object: Json, old: Json): FieldError[] =>
  validateImmutableField(specPath, object.spec, old.spec);
