// Reports the objects that cert-manager's webhook would reject. The simulated one admits everything.
import { tryOr } from '#lib/errors.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import type { Json } from '#lib/json.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';

const hour = 3_600_000;
const subjectFields = [
  'commonName',
  'literalSubject',
  'dnsNames',
  'uris',
  'emailAddresses',
  'ipAddresses',
  'otherNames',
];
const issuerTypes = ['acme', 'ca', 'selfSigned', 'vault', 'venafi'];

/** NaN if the text is invalid, so that it fails every comparison. */
const parseDuration = (text: string): number => tryOr(() => parseGoDuration(text), undefined) ?? Number.NaN;

function findCertificateProblem(spec: Json): string | undefined {
  const duration = parseDuration(spec.duration ?? '2160h');
  if (!spec.secretName || !spec.issuerRef?.name) return 'it needs secretName and issuerRef.name';
  if (!subjectFields.some((name) => spec[name]?.length)) return 'it needs a name, such as commonName or dnsNames';
  if (spec.commonName?.length > 64) return 'commonName has more than 64 bytes';
  if (spec.ipAddresses?.some((text: string) => !parseIpAddress(text))) return 'ipAddresses has an invalid address';
  if (!(duration >= hour)) return 'duration must be at least 1h';
  if (spec.renewBefore === undefined) return undefined;

  const renewBefore = parseDuration(spec.renewBefore);
  if (spec.renewBeforePercentage !== undefined) return 'it has both renewBefore and renewBeforePercentage';
  return renewBefore >= hour / 12 && renewBefore < duration
    ? undefined
    : 'renewBefore must be at least 5m, and less than duration';
}

function findIssuerProblem(spec: Json): string | undefined {
  if (issuerTypes.filter((name) => spec[name]).length !== 1)
    return 'it needs exactly one type, such as selfSigned or ca';
  return spec.ca && !spec.ca.secretName ? 'it needs ca.secretName' : undefined;
}

export function listCertManagerNotices(resource: string, { kind, metadata, spec = {} }: Json): string[] {
  if (!/^(certificates|(cluster)?issuers)\.cert-manager\.io$/.test(resource)) return [];

  const problem = kind === 'Certificate' ? findCertificateProblem(spec) : findIssuerProblem(spec);
  const advice = `A real one would reject ${kind} ${metadata.name}, because ${problem}.`;
  return problem ? [formatLimitNotice("validation by cert-manager's webhook", advice)] : [];
}
