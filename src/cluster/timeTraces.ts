// Finds the traces of time that a setup can leave in a cluster and that timeShift.ts cannot move.
import { tryOr } from '#lib/errors.ts';
import { parseTime } from '#lib/json.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import { addOnCertificateStart } from '#node/containers/images/certificates.ts';
import { listForeignCertificates } from './certificates.ts';
import type { ClusterState } from './state.ts';
import { isNearOrigin } from './timeShift.ts';

const tracePatterns: readonly RegExp[] = [
  // Other date formats: with the name of a month, with other separators, and klog's within a longer line.
  /(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)(?: +\d\d? \d\d:|[ /]\d{4}[ :]\d\d:)/,
  /[IWEF]\d{4} \d\d:\d\d:\d\d(?<!(?:"|\\n|err F ).{14})/,
  // gzip and tar archives, also in base64 and twice in base64, as in a Helm release.
  /\\u001f\\udc8b|ustar\\u0000|"H4sI|"SDRzSU/,
  // A date or a token in a Secret.
  /"MjA\w{2}[CSiy]0[wx]|"ZXlKaGJHY2k/,
  // The names of ReplicaSets and ControllerRevisions are hashes of a Pod template that has this time.
  /restartedAt/,
];

const numericDate = /(20\d\d)[-/_](\d\d)[-/_](\d\d)(?!T\d\d:\d\d:\d\d[.Z])(?<!(?:"since":"|kubelet-client-).{10})/g;
const epochSeconds = /1\d{9}(?!\w)(?<![\w.].{10})/g;
const tokenPayload = /\.(eyJ[\w-]+)\./g;

function hasNumericDate(text: string, createdAt: Instant): boolean {
  return [...text.matchAll(numericDate)].some(([, year, month, day]) =>
    isNearOrigin(createdAt, Date.parse(`${year}-${month}-${day}T23:59:59Z`)),
  );
}

/** The tokens of a new cluster were issued before `createdAt`, and are the same at any time. */
function hasEpochSeconds(text: string, createdAt: Instant): boolean {
  const numbersIn = (part: string): number[] => (part.match(epochSeconds) ?? []).map((number) => Number(number) * 1000);
  const issueTimes = [...text.matchAll(tokenPayload)].map(
    ([, payload = '']) => Number(/"iat":(\d+)/.exec(Buffer.from(payload, 'base64url').toString())?.[1]) * 1000,
  );
  return [...numbersIn(text), ...issueTimes.filter((at) => at >= createdAt)].some((at) => isNearOrigin(createdAt, at));
}

/** A lab may have damaged a certificate on purpose. */
const isDated = (certificate: string): boolean =>
  tryOr(() => parseTime(parseCertificate(certificate).notBefore) !== addOnCertificateStart, true);

/**
 * Whether shifting a saved cluster gives what its setup would produce at another time. `text` is the saved form of
 * `state`. In case of doubt, the result is false.
 */
export function canShiftExactly(text: string, state: ClusterState, createdAt: Instant): boolean {
  const { etcd, data, sim, pki } = state;
  return (
    isNearOrigin(createdAt, sim.now) &&
    // A schedule follows the calendar, and the hash of an etcd snapshot covers its timestamps.
    !Object.keys(etcd.keys).some((key) => key.startsWith('/registry/cronjobs/')) &&
    Object.keys(data?.closed ?? {}).length === 0 &&
    !tracePatterns.some((pattern) => pattern.test(text)) &&
    !hasNumericDate(text, createdAt) &&
    !hasEpochSeconds(text, createdAt) &&
    !listForeignCertificates(text, pki).some(isDated)
  );
}
