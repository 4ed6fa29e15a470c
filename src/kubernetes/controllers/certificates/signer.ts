// Signs approved CertificateSigningRequests for the built-in signers. Mirrors pkg/controller/certificates/signer.
import { getOwn } from '#lib/json.ts';
import {
  type CertificateRequest,
  issueCertificate,
  type KeyUsage,
  parseCertificate,
  parseCertificateRequest,
} from '#lib/pki/x509.ts';
import { type Instant, seededBytes } from '#lib/sim/index.ts';
import { formatTime } from '../../apimachinery/object.ts';
import type { CertificateSigningRequest } from '../../apis/types.ts';
import { type Component, type ComponentContext, commandLineOf } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import {
  type CsrValidator,
  validateClientCsr,
  validateKubeletClientCsr,
  validateKubeletServingCsr,
} from './validation.ts';

const resource = 'certificatesigningrequests.certificates.k8s.io';

/** The signing CA's certificate and key, and the maximum certificate lifetime. */
interface SigningCa {
  certificate: string;
  key: string;
  longest: number;
}

const year = 365 * 86_400_000;

const signerFlagNames = {
  'kubernetes.io/kube-apiserver-client': 'kube-apiserver-client',
  'kubernetes.io/kube-apiserver-client-kubelet': 'kubelet-client',
  'kubernetes.io/kubelet-serving': 'kubelet-serving',
} as const;

/** Each signer can have a separate CA, set with flags such as --cluster-signing-kubelet-serving-cert-file. */
function loadSigningCa(signerName: string, context: ComponentContext): SigningCa | undefined {
  const flags = commandLineOf(context);
  const own = getOwn(signerFlagNames, signerName);
  const fileOf = (which: 'cert' | 'key'): string | undefined =>
    (own && flags.file(`cluster-signing-${own}-${which}-file`)) ?? flags.file(`cluster-signing-${which}-file`);
  const certificate = fileOf('cert');
  const key = fileOf('key');
  return certificate && key
    ? { certificate, key, longest: flags.duration('cluster-signing-duration', year) }
    : undefined;
}
/** Certificates are backdated to tolerate clock skew. Short-lived ones keep their full requested lifetime. */
const backdate = 300_000;
const shortLivedThresholdMs = 8 * 3_600_000;

const signers: Readonly<Record<string, CsrValidator>> = {
  'kubernetes.io/kube-apiserver-client': validateClientCsr,
  'kubernetes.io/kube-apiserver-client-kubelet': validateKubeletClientCsr,
  'kubernetes.io/kubelet-serving': validateKubeletServingCsr,
  'kubernetes.io/legacy-unknown': () => undefined,
};

const hasCondition = (request: CertificateSigningRequest, type: string): boolean =>
  (request.status?.conditions ?? []).some((c) => c.type === type);

export const certificateSigner: Component = {
  name: 'certificatesigningrequest-signing-controller',
  credential: controllerCredential('certificate-controller'),
  watches: [{ resource }],
  reconcile(name, context) {
    const object = context.client.find(resource, name);
    const signer = object && getOwn(signers, object.spec.signerName);
    const authority = object && loadSigningCa(object.spec.signerName, context);
    if (
      signer &&
      authority &&
      hasCondition(object, 'Approved') &&
      !hasCondition(object, 'Failed') &&
      !object.status?.certificate
    )
      sign(object, signer, authority, context);
    return undefined;
  },
};

function sign(
  object: CertificateSigningRequest,
  signer: CsrValidator,
  authority: SigningCa,
  { client, now, seed }: ComponentContext,
): void {
  const request = parseCertificateRequest(Buffer.from(object.spec.request, 'base64').toString('latin1'));
  const validationError = signer(request, object.spec.usages ?? []);
  client.updateStatus(resource, object, (draft) => {
    draft.status ??= {};
    if (!validationError)
      draft.status.certificate = Buffer.from(issue(object, request, authority, now, seed)).toString('base64');
    else {
      const time = formatTime(now);
      const failed = {
        type: 'Failed',
        status: 'True',
        reason: 'SignerValidationFailure',
        message: validationError,
        lastUpdateTime: time,
        lastTransitionTime: time,
      };
      draft.status.conditions = [...(draft.status.conditions ?? []), failed];
    }
  });
}

function issue(
  object: CertificateSigningRequest,
  request: CertificateRequest,
  { certificate, key, longest }: SigningCa,
  now: Instant,
  seed: string,
): string {
  const requested =
    object.spec.expirationSeconds === undefined ? longest : Math.min(longest, object.spec.expirationSeconds * 1000);
  const { subject, dnsNames, ips, publicKey } = request;
  return issueCertificate({
    subject,
    issuer: parseCertificate(certificate).subject,
    serial: BigInt(`0x${Buffer.from(seededBytes(16, seed, 'certificate', object.metadata.uid ?? '')).toString('hex')}`),
    notBefore: now - backdate,
    notAfter: now + requested - (requested > shortLivedThresholdMs ? backdate : 0),
    publicKey,
    signKey: key,
    usages: (object.spec.usages ?? []) as KeyUsage[],
    dnsNames,
    ips,
  });
}
