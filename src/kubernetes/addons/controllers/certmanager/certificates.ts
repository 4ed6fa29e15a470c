// Issues and renews Certificates. As upstream, each step is one write: a temporary key, a CertificateRequest, and then
// the Secret.
import { decodeBase64, encodeBase64 } from '#lib/formats/base64.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { validateKeyPair } from '#lib/pki/keyPair.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { type Certificate, type KeyPair, parseCertificate } from '#lib/pki/x509.ts';
import { type RequeueAt, seededInt, seededSuffix } from '#lib/sim/index.ts';
import { controllerOf, controllerReference, formatTime, type KubeObject } from '../../../apimachinery/object.ts';
import type { Secret } from '../../../apis/types.ts';
import { buildRequestSpec, commonNameOf, renewalTimeOf, validateCertificateSpec } from './certificateSpec.ts';
import {
  type CertManagerContext,
  findCondition,
  findSecret,
  readKeyPair,
  recordNormalEvent,
  type StatusCondition,
  writeStatus,
} from './common.ts';

const requests = 'certificaterequests.cert-manager.io';
const revisionAnnotation = 'cert-manager.io/certificate-revision';
const nameAnnotation = 'cert-manager.io/certificate-name';

const listRequests = ({ cache }: CertManagerContext, { metadata }: KubeObject): KubeObject[] =>
  cache(requests).filter((request) => controllerOf(request)?.uid === metadata.uid);

const revisionOf = ({ metadata }: KubeObject): number => Number(metadata.annotations?.[revisionAnnotation]);

function matchesSpec(request: KubeObject, { spec }: KubeObject, keys: KeyPair): boolean {
  const { username: _, ...requested } = request.spec ?? {};
  return deepEqual(requested, buildRequestSpec(spec, keys));
}

function readCertificate(secret: Secret | undefined): Certificate | undefined {
  const text = decodeBase64(secret?.data?.['tls.crt']);
  return validateKeyPair(text, decodeBase64(secret?.data?.['tls.key'])) ? undefined : parseCertificate(text);
}

type IssuingCause = Pick<StatusCondition, 'reason' | 'message'>;

/** Returns why the Certificate must be issued, or undefined if its Secret is up to date. */
function findIssuingCause(
  context: CertManagerContext,
  certificate: KubeObject,
  secret: Secret | undefined,
): IssuingCause | undefined {
  if (!secret) return { reason: 'DoesNotExist', message: 'Issuing certificate as Secret does not exist' };
  const stored = readCertificate(secret);
  const keys = readKeyPair(secret);
  if (!stored || !keys)
    return { reason: 'InvalidKeyPair', message: 'Issuing certificate as Secret contains an invalid key-pair' };

  const request = listRequests(context, certificate).find((each) => revisionOf(each) === certificate.status?.revision);
  if (!request || !matchesSpec(request, certificate, keys))
    return { reason: 'RequestChanged', message: 'Fields on existing CertificateRequest resource not up to date' };

  const renewalTime = renewalTimeOf(certificate.spec, stored);
  if (context.now < renewalTime) return undefined;

  return { reason: 'Renewing', message: `Renewing certificate as renewal was scheduled at ${formatTime(renewalTime)}` };
}

function createNextKey(
  context: CertManagerContext,
  certificate: KubeObject,
  name: string,
  current: Secret | undefined,
): void {
  const { metadata, spec } = certificate;
  const reused = spec.privateKey?.rotationPolicy === 'Never' ? readKeyPair(current) : undefined;
  const { privateKey } = reused ?? rsaKeyPairAt(seededInt(keyCount, context.seed, metadata.uid ?? '', name));
  context.client.create('secrets', {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name,
      namespace: metadata.namespace,
      labels: { 'cert-manager.io/next-private-key': 'true' },
      ownerReferences: [controllerReference(certificate)],
    },
    data: { 'tls.key': encodeBase64(privateKey) },
  });
  const event = reused
    ? (['Reused', `Reusing private key stored in existing Secret resource "${spec.secretName}"`] as const)
    : (['Generated', `Stored new private key in temporary Secret resource "${name}"`] as const);
  recordNormalEvent(context, 'certificates-key-manager', certificate, event);
}

function createRequest(
  context: CertManagerContext,
  certificate: KubeObject,
  revision: number,
  keyName: string,
  keys: KeyPair,
): void {
  const { metadata, spec } = certificate;
  const { pod } = context.instance;
  const name = `${metadata.name}-${revision}`;
  const annotations = {
    [nameAnnotation]: metadata.name,
    [revisionAnnotation]: String(revision),
    'cert-manager.io/private-key-secret-name': keyName,
  };
  context.client.create(requests, {
    apiVersion: 'cert-manager.io/v1',
    kind: 'CertificateRequest',
    metadata: { name, namespace: metadata.namespace, annotations, ownerReferences: [controllerReference(certificate)] },
    spec: {
      ...buildRequestSpec(spec, keys),
      username: `system:serviceaccount:${pod.metadata.namespace}:${pod.spec.serviceAccountName}`,
    },
  });
  recordNormalEvent(context, 'certificates-request-manager', certificate, [
    'Requested',
    `Created new CertificateRequest resource "${name}"`,
  ]);
}

/** Creates or updates the Secret. Without `data`, only its metadata is brought up to date. */
function writeSecret(
  { client }: CertManagerContext,
  { metadata, spec }: KubeObject,
  secret: Secret | undefined,
  data: Json = {},
): void {
  const { issuerRef, secretTemplate } = spec;
  const labels = { ...secretTemplate?.labels, 'controller.cert-manager.io/fao': 'true' };
  const annotations = {
    ...secretTemplate?.annotations,
    'cert-manager.io/alt-names': (spec.dnsNames ?? []).join(','),
    [nameAnnotation]: metadata.name,
    'cert-manager.io/common-name': commonNameOf(spec),
    'cert-manager.io/ip-sans': (spec.ipAddresses ?? []).join(','),
    'cert-manager.io/issuer-group': issuerRef.group ?? '',
    'cert-manager.io/issuer-kind': issuerRef.kind ?? '',
    'cert-manager.io/issuer-name': issuerRef.name,
  };
  if (secret)
    client.update('secrets', secret, (draft) => {
      draft.metadata.labels = { ...draft.metadata.labels, ...labels };
      draft.metadata.annotations = { ...draft.metadata.annotations, ...annotations };
      draft.data = { ...draft.data, ...data };
    });
  else
    client.create('secrets', {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: spec.secretName, namespace: metadata.namespace, labels, annotations },
      type: 'kubernetes.io/tls',
      data,
    });
}

const ready: StatusCondition = {
  type: 'Ready',
  status: 'True',
  reason: 'Ready',
  message: 'Certificate is up to date and has not expired',
};

function markReady(
  context: CertManagerContext,
  certificate: KubeObject,
  stored: Certificate,
  revision: number,
): RequeueAt {
  const renewalTime = renewalTimeOf(certificate.spec, stored);
  writeStatus(context, certificate, [ready], {
    notBefore: formatTime(Date.parse(stored.notBefore)),
    notAfter: formatTime(Date.parse(stored.notAfter)),
    renewalTime: formatTime(renewalTime),
    revision,
    nextPrivateKeySecretName: undefined,
  });
  return renewalTime;
}

/** Takes the next step of an issuance. Each write triggers another sync. */
function continueIssuance(
  context: CertManagerContext,
  certificate: KubeObject,
  secret: Secret | undefined,
  cause: IssuingCause,
): void {
  const { client } = context;
  const { metadata, spec, status } = certificate;
  const revision = (status?.revision ?? 0) + 1;
  const keyName = `${metadata.name}-${seededSuffix(5, context.seed, metadata.uid ?? '', revision)}`;
  const keySecret = findSecret(context, metadata.namespace, keyName);
  const keys = readKeyPair(keySecret);
  const own = listRequests(context, certificate);
  const request = own.find((each) => revisionOf(each) === revision);
  if (!keys || !request?.status?.certificate || !matchesSpec(request, certificate, keys)) {
    if (!findCondition(certificate, 'Issuing'))
      recordNormalEvent(context, 'certificates-trigger', certificate, ['Issuing', cause.message ?? '']);
    const readiness: StatusCondition =
      cause.reason === 'Renewing' ? ready : { type: 'Ready', status: 'False', ...cause };
    writeStatus(context, certificate, [readiness, { type: 'Issuing', status: 'True', ...cause }], {
      nextPrivateKeySecretName: keyName,
    });
    if (!keySecret) createNextKey(context, certificate, keyName, secret);
    else if (!keys) client.delete('secrets', keyName, metadata.namespace);
    else if (!request) createRequest(context, certificate, revision, keyName, keys);
    else if (!matchesSpec(request, certificate, keys))
      client.delete(requests, request.metadata.name, metadata.namespace);
    return;
  }

  const { ca, certificate: issued } = request.status;
  writeSecret(context, certificate, secret, {
    'ca.crt': ca,
    'tls.crt': issued,
    'tls.key': encodeBase64(keys.privateKey),
  });

  markReady(context, certificate, parseCertificate(decodeBase64(issued)), revision);
  recordNormalEvent(context, 'certificates-issuing', certificate, [
    'Issuing',
    'The certificate has been successfully issued',
  ]);

  client.delete('secrets', keyName, metadata.namespace);
  for (const old of own.filter((each) => revisionOf(each) <= revision - Math.max(1, spec.revisionHistoryLimit ?? 1)))
    client.delete(requests, old.metadata.name, metadata.namespace);
}

/** Returns why the Certificate cannot be issued. Two Certificates with one Secret would overwrite it forever. */
function findBlocker(
  { cache }: CertManagerContext,
  { metadata, spec }: KubeObject,
  secret: Secret | undefined,
): IssuingCause | undefined {
  const invalid = validateCertificateSpec(spec);
  if (invalid) return { reason: 'InvalidSpec', message: invalid };
  const owner = secret?.metadata.annotations?.[nameAnnotation];
  const isShared =
    owner !== metadata.name &&
    cache('certificates.cert-manager.io').some(
      (other) =>
        other.metadata.name === owner &&
        other.metadata.namespace === metadata.namespace &&
        other.spec?.secretName === spec.secretName,
    );
  if (!isShared) return undefined;
  const message = `Secret was issued for "${owner}". If this message is not transient, you might have two conflicting Certificates pointing to the same secret.`;
  return { reason: 'IncorrectCertificate', message };
}

export function reconcileCertificate(context: CertManagerContext, certificate: KubeObject): RequeueAt {
  const { metadata, spec, status } = certificate;
  // An earlier Certificate in this sync may have written the Secret, so the cache is not used.
  const secret = context.client.find('secrets', spec.secretName, metadata.namespace);
  const blocker = findBlocker(context, certificate, secret);
  if (blocker) return void writeStatus(context, certificate, [{ type: 'Ready', status: 'False', ...blocker }]);

  const cause = findIssuingCause(context, certificate, secret);
  if (cause) return void continueIssuance(context, certificate, secret, cause);

  writeSecret(context, certificate, secret);
  return markReady(context, certificate, readCertificate(secret) as Certificate, status.revision);
}
