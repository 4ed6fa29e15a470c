// Kubelet authentication and authorization. The kubelet verifies the API server's client certificate with its client
// CA, and then sends a SubjectAccessReview for the certificate's user.
import { type ApiError, createApiError } from '#kubernetes/apimachinery/status.ts';
import { hasValidCertificates } from '#kubernetes/componentconfig/pem.ts';
import { parseTime } from '#lib/json.ts';
import { findSignatureError, splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import { type Certificate, parseCertificate } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type HostState, nodeNameOf, readFile } from '#linux/host/index.ts';
import type { KubeletCaller } from './connection.ts';
import { kubeletConfigOf, kubeletFlagsOf } from './settings.ts';

const anonymous = { name: 'system:anonymous', groups: ['system:unauthenticated'] };

/** A stream is authenticated on every poll, so the last verification is kept. */
let lastVerified: { pem: string; bundle: string; certificate: Certificate | undefined } | undefined;

/** Returns the client certificate if a CA in the bundle signed it. */
function verifyClientCertificate(pem: string, bundle: string): Certificate | undefined {
  if (lastVerified?.pem !== pem || lastVerified.bundle !== bundle) {
    const [leaf] = splitPemCertificates(pem).filter(hasValidCertificates);
    const authorities = splitPemCertificates(bundle).filter(hasValidCertificates).join('\n');
    const isTrusted = leaf !== undefined && findSignatureError(leaf, authorities) === undefined;
    lastVerified = { pem, bundle, certificate: isTrusted ? parseCertificate(leaf) : undefined };
  }
  return lastVerified.certificate;
}

/** The kubelet's error message, or undefined if the API server is allowed. */
function denialMessage(
  host: HostState,
  caller: KubeletCaller,
  verb: 'create' | 'get',
  now: Instant,
): string | undefined {
  const flags = kubeletFlagsOf(host);
  const config = kubeletConfigOf(host);

  // A kubelet without any configuration belongs to a cluster saved by an old version, or has no simulated host.
  if (Object.keys(config).length === 0) return undefined;
  const { authentication, authorization } = config;
  const file = flags.get('client-ca-file') ?? authentication?.x509?.clientCAFile;
  const certificate = verifyClientCertificate(caller.certificate ?? '', (file && readFile(host, file)) || '');
  const user =
    certificate && now <= parseTime(certificate.notAfter)
      ? { name: certificate.CN, groups: [...certificate.O, 'system:authenticated'] }
      : anonymous;
  const allowsAnonymous = (flags.get('anonymous-auth') ?? String(authentication?.anonymous?.enabled)) === 'true';
  if (user === anonymous && !allowsAnonymous) return 'Unauthorized';
  if ((flags.get('authorization-mode') ?? authorization?.mode ?? 'Webhook') !== 'Webhook') return undefined;

  const attributes = `(user=${user.name}, verb=${verb}, resource=nodes, subresource(s)=[proxy])`;
  if (host.apiError) return `Authorization error ${attributes}`;

  return caller.mayProxy(user, verb, nodeNameOf(host)) ? undefined : `Forbidden ${attributes}`;
}

/** The error that the API server returns if the kubelet denies a logs request. */
export function logsAuthError(host: HostState, caller: KubeletCaller, pod: string, now: Instant): ApiError | undefined {
  const denial = denialMessage(host, caller, 'get', now);
  if (denial === undefined) return undefined;
  const of = `( pods/log ${pod})`;
  if (denial === 'Unauthorized')
    return createApiError(401, 'Unauthorized', `the server has asked for the client to provide credentials ${of}`);
  return denial.startsWith('Forbidden')
    ? createApiError(403, 'Forbidden', `${denial} ${of}`)
    : createApiError(500, 'InternalError', `Internal error occurred: ${denial}`);
}

/** The error that the API server returns if the kubelet denies a streaming request (exec, attach or port-forward). */
export function streamAuthError(host: HostState, caller: KubeletCaller, now: Instant): ApiError | undefined {
  const denial = denialMessage(host, caller, 'create', now);
  return denial === undefined
    ? undefined
    : createApiError(500, 'InternalError', `unable to upgrade connection: ${denial}`);
}
