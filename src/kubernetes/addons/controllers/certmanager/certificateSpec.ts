// Interprets the spec of a Certificate: its validity, its signing request, its renewal time and its unsimulated fields.
import { encodeBase64 } from '#lib/formats/base64.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import type { Json } from '#lib/json.ts';
import {
  type Certificate,
  createCertificateRequest,
  type DistinguishedNameAttributes,
  type KeyPair,
} from '#lib/pki/x509.ts';
import { defaultDurationMs, parseDuration } from './common.ts';
import { parseLiteralSubject } from './literalSubject.ts';

/** The attributes of a subject with their object identifiers, in the order in which Go encodes them. */
const attributeTypes = {
  countries: '2.5.4.6',
  provinces: '2.5.4.8',
  localities: '2.5.4.7',
  streetAddresses: '2.5.4.9',
  postalCodes: '2.5.4.17',
  organizations: '2.5.4.10',
  organizationalUnits: '2.5.4.11',
  commonName: '2.5.4.3',
  serialNumber: '2.5.4.5',
};

const hourMs = 3_600_000;

function validateLiteralSubject({ literalSubject, subject = {}, commonName }: Json): string | undefined {
  if (!literalSubject) return undefined;
  const invalid = `spec.literalSubject: Invalid value: ${JSON.stringify(literalSubject)}`;
  if (commonName || Object.keys(subject).length > 0) return `${invalid}: cannot be combined with subject or commonName`;
  return parseLiteralSubject(literalSubject) ? undefined : `${invalid}: not a valid distinguished name`;
}

/** Returns the error with which cert-manager's webhook would have rejected the Certificate. */
export function validateCertificateSpec(spec: Json): string | undefined {
  const names = ['commonName', 'literalSubject', 'dnsNames', 'ipAddresses', 'uris', 'emailAddresses', 'otherNames'];
  if (!names.some((name) => spec[name]?.length > 0))
    return 'spec: at least one of commonName, dnsNames, uris, ipAddresses, emailAddresses or otherNames must be set';

  const address = spec.ipAddresses?.find((each: string) => !parseIpAddress(each));
  if (address !== undefined) return `spec.ipAddresses: Invalid value: "${address}": invalid IP address`;

  const duration = parseDuration(spec.duration, defaultDurationMs);
  if (!(duration >= hourMs))
    return `spec.duration: Invalid value: "${spec.duration}": certificate duration must be greater than 1h0m0s`;
  if (!(parseDuration(spec.renewBefore, 0) < duration))
    return `spec.renewBefore: Invalid value: "${spec.renewBefore}": certificate duration must be greater than renewBefore`;

  return validateLiteralSubject(spec);
}

function listSubjectAttributes({ literalSubject, subject, commonName }: Json): DistinguishedNameAttributes {
  if (literalSubject) return parseLiteralSubject(literalSubject) ?? [];
  const fields = { ...subject, commonName };
  return Object.entries(attributeTypes).flatMap(([field, type]) =>
    [fields[field] || []].flat().map((value: string) => [type, value] as const),
  );
}

export const commonNameOf = (spec: Json): string =>
  listSubjectAttributes(spec).findLast(([type]) => type === attributeTypes.commonName)?.[1] ?? '';

/** Returns the spec of the CertificateRequest. The same Certificate and key always give the same result. */
export function buildRequestSpec(spec: Json, keys: KeyPair): Json {
  const { dnsNames, ipAddresses: ips, duration, isCA, issuerRef, usages } = spec;
  const subject = { CN: commonNameOf(spec), parts: listSubjectAttributes(spec) };
  const request = encodeBase64(createCertificateRequest(subject, keys, { dnsNames, ips }));
  const fields = Object.entries({ duration, isCA, issuerRef, request, usages });
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

export function renewalTimeOf({ renewBefore, renewBeforePercentage }: Json, certificate: Certificate): number {
  const from = Date.parse(certificate.notBefore);
  const until = Date.parse(certificate.notAfter);
  const before = parseDuration(
    renewBefore,
    (until - from) * (renewBeforePercentage ? renewBeforePercentage / 100 : 1 / 3),
  );
  // The minimum keeps a certificate from being renewed continuously.
  return Math.floor(Math.max(until - before, from + 60_000) / 1000) * 1000;
}

/** Lists the fields that are set but have no effect in the lab, where every key is a 2048-bit RSA key. */
export function listUnsimulatedFields(spec: Json): string[] {
  const defaults = { algorithm: 'RSA', encoding: 'PKCS1', size: 2048 };
  const ignored =
    'additionalOutputFormats emailAddresses keystores nameConstraints otherNames renewal signatureAlgorithm uris';
  return [
    ...ignored.split(' ').filter((name) => spec[name] !== undefined),
    ...Object.entries(defaults).flatMap(([name, value]) =>
      (spec.privateKey?.[name] ?? value) === value ? [] : [`privateKey.${name}`],
    ),
  ].map((name) => `spec.${name}`);
}
