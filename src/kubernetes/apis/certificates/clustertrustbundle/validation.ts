// Validates a ClusterTrustBundle. Mirrors pkg/apis/certificates/validation.
import type { Json } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { type FieldError, FieldPath, invalidValue, tooLong } from '../../../apimachinery/fieldErrors.ts';
import { isDNS1123Subdomain } from '../../../apimachinery/names.ts';
import { validateImmutableField } from '../../support/checks.ts';
import { validateSignerName } from '../../validation/signers.ts';

const signerPath = FieldPath.root('spec').child('signerName');
const bundlePath = FieldPath.root('spec').child('trustBundle');
const maxBundleSize = 1024 * 1024;

/** The name of a bundle with a signer starts with the signer's name, in which `:` replaces `/`. */
function findNameProblems(name: string, signerName: string): string[] {
  if (!signerName)
    return name.includes(':')
      ? ['ClusterTrustBundle without signer name must not have ":" in its name']
      : isDNS1123Subdomain(name);
  const prefix = `${signerName.replaceAll('/', ':')}:`;
  return name.startsWith(prefix)
    ? isDNS1123Subdomain(name.slice(prefix.length))
    : [`ClusterTrustBundle for signerName ${signerName} must be named with prefix ${prefix}`];
}

function findAnchorProblem([pem, type]: RegExpMatchArray): string | undefined {
  if (type !== 'CERTIFICATE') return `has bad block type: ${type}`;
  if (pem.includes(':')) return 'has PEM block headers';
  try {
    return parseCertificate(pem).isCA ? undefined : 'does not have the CA bit set';
  } catch {
    return 'does not parse as X.509';
  }
}

function findBundleProblems(text: string): string[] {
  const blocks = [...text.matchAll(/-----BEGIN ([^-\n]+)-----.*?-----END \1-----/gs)];
  if (blocks.length === 0) return ['at least one trust anchor must be provided'];
  const problems = blocks.flatMap((block, i) => {
    const problem = findAnchorProblem(block);
    return problem ? [`entry ${i} ${problem}`] : [];
  });
  if (problems.length > 0) return problems;
  const anchors = blocks.map(([pem]) => pem.replace(/\s/g, ''));
  return [...new Set(anchors)]
    .map((anchor) => anchors.flatMap((other, i) => (other === anchor ? [i] : [])))
    .filter((indices) => indices.length > 1)
    .map((indices) => `duplicate trust anchor (indices [${indices.join(' ')}])`);
}

export function validateClusterTrustBundle({
  metadata: { name },
  spec: { signerName = '', trustBundle = '' },
}: Json): FieldError[] {
  return [
    ...(name ? findNameProblems(name, signerName) : []).map((text) => invalidValue('metadata.name', name, text)),
    ...(signerName ? validateSignerName(signerPath, signerName) : []),
    ...(trustBundle.length > maxBundleSize
      ? [tooLong(bundlePath, maxBundleSize)]
      : findBundleProblems(trustBundle).map((text) => invalidValue(bundlePath, '<value omitted>', text))),
  ];
}

export const validateClusterTrustBundleUpdate = ({ spec }: Json, old: Json): FieldError[] =>
  validateImmutableField(signerPath, spec.signerName ?? '', old.spec.signerName ?? '');
