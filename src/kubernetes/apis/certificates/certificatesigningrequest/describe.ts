// The output of `kubectl describe certificatesigningrequest`.
import { withErrorPrefix } from '#lib/errors.ts';
import { humanDuration } from '#lib/go/duration.ts';
import { formatLabels } from '../../../apimachinery/labels.ts';
import type { Describer } from '../../describe/contract.ts';
import type { DescribeWriter } from '../../describe/describeWriter.ts';
import type { CertificateSigningRequest } from '../../types.ts';
import { formatCsrCondition } from './index.ts';
import { type CsrNames, nameTags, parseCsrNames } from './names.ts';

const commonName = '2.5.4.3';
const serialNumber = '2.5.4.5';

const subjectParts: readonly (readonly [label: string, type: string])[] = [
  ['Organization', '2.5.4.10'],
  ['Organizational Unit', '2.5.4.11'],
  ['Country', '2.5.4.6'],
  ['Locality', '2.5.4.7'],
  ['Province', '2.5.4.8'],
  ['StreetAddress', '2.5.4.9'],
  ['PostalCode', '2.5.4.17'],
];

const alternatives: readonly (readonly [label: string, tag: number])[] = [
  ['DNS Names', nameTags.dns],
  ['Email Addresses', nameTags.email],
  ['URIs', nameTags.uri],
  ['IP Addresses', nameTags.ip],
];

function writeValues(out: DescribeWriter, label: string, values: readonly string[] = []): void {
  values.forEach((value, i) => out.row(0, '', i === 0 ? `${label}:` : '', value));
}

function writeNames(out: DescribeWriter, { subject, alternative }: CsrNames): void {
  out.heading('Subject');
  out.row(0, '', 'Common Name:', subject.get(commonName)?.at(-1) ?? '');
  out.row(0, '', 'Serial Number:', subject.get(serialNumber)?.at(-1) ?? '');
  for (const [label, type] of subjectParts) writeValues(out, label, subject.get(type));
  if (!alternatives.some(([, tag]) => alternative.has(tag))) return;
  out.heading('Subject Alternative Names');
  for (const [label, tag] of alternatives) writeValues(out, label, alternative.get(tag));
}

function namesIn(request: string): CsrNames {
  return withErrorPrefix('Error parsing CSR: ', () => parseCsrNames(Buffer.from(request, 'base64').toString('latin1')));
}

export const certificateSigningRequestDescriber: Describer<CertificateSigningRequest> = {
  resource: 'certificatesigningrequests.certificates.k8s.io',
  describe(request, out) {
    const { metadata, spec } = request;
    const names = namesIn(spec.request);
    out.field('Name', metadata.name);
    out.field('Labels', formatLabels(metadata.labels));
    out.field('Annotations', formatLabels(metadata.annotations));
    out.field('CreationTimestamp', out.time(metadata.creationTimestamp));
    out.field('Requesting User', spec.username ?? '');
    if (spec.signerName) out.field('Signer', spec.signerName);
    if (spec.expirationSeconds !== undefined)
      out.field('Requested Duration', humanDuration(spec.expirationSeconds * 1000));
    out.field('Status', formatCsrCondition(request));
    writeNames(out, names);
  },
};
