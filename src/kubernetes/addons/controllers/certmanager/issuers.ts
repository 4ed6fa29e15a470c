// Checks Issuers and ClusterIssuers, and signs the CertificateRequests that refer to them.
import { errorMessage } from '#lib/errors.ts';
import { decodeBase64, encodeBase64 } from '#lib/formats/base64.ts';
import { validateKeyPair } from '#lib/pki/keyPair.ts';
import { readSubjectAttributes } from '#lib/pki/subject.ts';
import { issueCertificate, parseCertificate, parseCertificateRequest } from '#lib/pki/x509.ts';
import { seededBytes } from '#lib/sim/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import type { KubeObject } from '../../../apimachinery/object.ts';
import type { Secret } from '../../../apis/types.ts';
import {
  type CertManagerContext,
  defaultDurationMs,
  findCondition,
  findSecret,
  parseDuration,
  readKeyPair,
  recordNormalEvent,
  type StatusCondition,
  writeStatus,
} from './common.ts';

const notReady = (reason: string, message: string): StatusCondition => ({
  type: 'Ready',
  status: 'False',
  reason,
  message,
});

const notSimulated = (subject: string, alternative: string): StatusCondition =>
  notReady('NotSimulated', formatLimitNotice(subject, alternative).trimEnd());

function findCaSecret(context: CertManagerContext, { metadata, spec }: KubeObject): Secret | undefined {
  const clusterNamespace = context.instance.flags.text('cluster-resource-namespace') ?? 'kube-system';
  return findSecret(context, metadata.namespace ?? clusterNamespace, spec.ca.secretName);
}

function checkIssuer(context: CertManagerContext, issuer: KubeObject): StatusCondition {
  const { spec } = issuer;
  if (spec.selfSigned) return { type: 'Ready', status: 'True', reason: 'IsReady' };

  const [type] = Object.keys(spec);
  if (type === undefined) return notReady('ErrInitIssuer', 'at least one issuer must be configured');
  if (!spec.ca) return notSimulated(`the ${type} issuer`, 'Use a selfSigned or ca issuer.');

  const secret = findCaSecret(context, issuer);
  const certificate = decodeBase64(secret?.data?.['tls.crt']);
  const prefix = 'Error getting keypair for CA issuer: ';
  const error = secret
    ? validateKeyPair(certificate, decodeBase64(secret.data?.['tls.key']))
    : `secrets "${spec.ca.secretName}" not found`;
  if (error) return notReady('ErrGetKeyPair', prefix + error);
  if (!parseCertificate(certificate).isCA) return notReady('ErrInvalidKeyPair', `${prefix}certificate is not a CA`);
  if (!readKeyPair(secret)) return notSimulated('a CA with this type of key', 'Use an RSA key.');

  return { type: 'Ready', status: 'True', reason: 'KeyPairVerified', message: 'Signing CA verified' };
}

export const reconcileIssuer = (context: CertManagerContext, issuer: KubeObject): void =>
  writeStatus(context, issuer, [checkIssuer(context, issuer)]);

/** Returns the issuer of a Certificate or a CertificateRequest. */
export function findIssuer({ cache }: CertManagerContext, { metadata, spec }: KubeObject): KubeObject | undefined {
  const { kind = 'Issuer', name } = spec.issuerRef;
  return [...cache('issuers.cert-manager.io'), ...cache('clusterissuers.cert-manager.io')].find(
    (each) =>
      each.kind === kind &&
      each.metadata.name === name &&
      (each.metadata.namespace ?? metadata.namespace) === metadata.namespace,
  );
}

/** Returns the certificate and that of its root CA. Throws if the request is invalid. */
function signRequest(
  context: CertManagerContext,
  { metadata, spec }: KubeObject,
  issuer: KubeObject,
): { certificate: string; ca: string } {
  const text = decodeBase64(spec.request);
  const { CN, dnsNames, ips, publicKey } = parseCertificateRequest(text);
  const secret = issuer.spec.selfSigned
    ? findSecret(context, metadata.namespace, metadata.annotations?.['cert-manager.io/private-key-secret-name'])
    : findCaSecret(context, issuer);
  const key = readKeyPair(secret);
  if (!key) throw new Error('the Secret in the annotation "cert-manager.io/private-key-secret-name" has no RSA key');

  const caCertificate = issuer.spec.selfSigned ? undefined : decodeBase64(secret?.data?.['tls.crt']);
  const duration = parseDuration(spec.duration, defaultDurationMs);
  if (!(duration > 0)) throw new Error(`invalid duration "${spec.duration}"`);

  const certificate = issueCertificate({
    subject: { CN, parts: readSubjectAttributes(text) },
    issuer: { CN, parts: readSubjectAttributes(caCertificate ?? text) },
    serial: BigInt(`0x${Buffer.from(seededBytes(15, 'serial', metadata.uid ?? '')).toString('hex')}`),
    notBefore: context.now,
    notAfter: context.now + duration,
    isCA: spec.isCA === true,
    usages: spec.usages ?? ['digital signature', 'key encipherment'],
    dnsNames,
    ips,
    publicKey,
    signKey: key.privateKey,
  });
  if (caCertificate === undefined) return { certificate, ca: certificate };

  const root = decodeBase64(secret?.data?.['ca.crt']) || caCertificate;
  return { certificate: root === caCertificate ? certificate : certificate + caCertificate, ca: root };
}

const approved: StatusCondition = {
  type: 'Approved',
  status: 'True',
  reason: 'cert-manager.io',
  message: 'Certificate request has been approved by cert-manager.io',
};

export function reconcileRequest(context: CertManagerContext, request: KubeObject): void {
  if (!request.spec || ['Issued', 'Failed'].includes(findCondition(request, 'Ready')?.reason ?? '')) return;
  const { kind = 'Issuer', name } = request.spec.issuerRef;
  const issuer = findIssuer(context, request);
  if (!issuer || checkIssuer(context, issuer).status !== 'True') {
    const message = issuer
      ? 'Referenced issuer does not have a Ready status condition'
      : `Referenced "${kind}" not found: ${kind.toLowerCase()}.cert-manager.io "${name}" not found`;
    writeStatus(context, request, [approved, notReady('Pending', message)]);
    return;
  }

  let signed: ReturnType<typeof signRequest>;
  try {
    signed = signRequest(context, request, issuer);
  } catch (error) {
    writeStatus(context, request, [approved, notReady('Failed', `Error signing certificate: ${errorMessage(error)}`)]);
    return;
  }

  const message = 'Certificate fetched from issuer successfully';
  writeStatus(context, request, [approved, { type: 'Ready', status: 'True', reason: 'Issued', message }], {
    certificate: encodeBase64(signed.certificate),
    ca: encodeBase64(signed.ca),
  });

  const controller = `certificaterequests-issuer-${issuer.spec.selfSigned ? 'selfsigned' : 'ca'}`;
  recordNormalEvent(context, controller, request, ['CertificateIssued', message]);
}
