// Admission plugins for certificates: they check the permission to approve, sign or attest for a signer, and
// reject client certificates for system:masters.

import { deepEqual } from '#lib/json.ts';
import { parseCertificateRequest } from '#lib/pki/x509.ts';
import { forbidden } from '../../apimachinery/status.ts';
import type { CertificateSigningRequest, CertificateSigningRequestStatus } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, isRequestFor } from './types.ts';

type CsrRequest = AdmissionRequest<CertificateSigningRequest>;

const isCsrRequest = (
  request: AdmissionRequest,
  operation: 'CREATE' | 'UPDATE',
  subresource: string,
): request is CsrRequest =>
  isRequestFor(request, 'certificatesigningrequests.certificates.k8s.io') &&
  request.operation === operation &&
  request.subresource === subresource;

/** Permission is granted for one signer or for all signers of a domain: `example.com/*`. */
function isAuthorizedForSigner(
  verb: 'approve' | 'attest' | 'sign',
  signer: string,
  { context }: AdmissionRequest,
): boolean {
  const names = [signer, `${signer.split('/')[0]}/*`];
  return names.some((name) => {
    const attributes = {
      user: context.user,
      verb,
      isResource: true,
      path: '',
      group: 'certificates.k8s.io',
      resource: 'signers',
      subresource: '',
      namespace: undefined,
      name,
    };
    return context.server.authorize(attributes).allowed;
  });
}

function requireSignerPermission(verb: 'approve' | 'sign', request: CsrRequest): void {
  const signer = request.old?.spec.signerName ?? '';
  if (!isAuthorizedForSigner(verb, signer, request))
    throw forbidden(
      request.resource,
      request.name,
      `user not permitted to ${verb} requests with signerName ${JSON.stringify(signer)}`,
    );
}

export const certificateApproval: AdmissionPlugin = {
  name: 'CertificateApproval',
  validate(request) {
    if (isCsrRequest(request, 'UPDATE', 'approval')) requireSignerPermission('approve', request);
  },
};

const signerFieldsOf = (object: CertificateSigningRequest | undefined): CertificateSigningRequestStatus => ({
  certificate: object?.status?.certificate,
  conditions: object?.status?.conditions ?? [],
});

export const certificateSigning: AdmissionPlugin = {
  name: 'CertificateSigning',
  validate(request) {
    if (
      isCsrRequest(request, 'UPDATE', 'status') &&
      !deepEqual(signerFieldsOf(request.object), signerFieldsOf(request.old))
    )
      requireSignerPermission('sign', request);
  },
};

export const clusterTrustBundleAttest: AdmissionPlugin = {
  name: 'ClusterTrustBundleAttest',
  validate(request) {
    if (!isRequestFor(request, 'clustertrustbundles.certificates.k8s.io') || request.operation === 'DELETE') return;
    const { signerName } = request.object.spec;
    if (signerName && !isAuthorizedForSigner('attest', signerName, request))
      throw forbidden(
        request.resource,
        request.name,
        `user not permitted to attest for signerName ${JSON.stringify(signerName)}`,
      );
  },
};

const clientSigner = 'kubernetes.io/kube-apiserver-client';

function organizations(object: CertificateSigningRequest): readonly string[] {
  try {
    return parseCertificateRequest(Buffer.from(object.spec.request, 'base64').toString('latin1')).O;
  } catch {
    return []; // Validation reports the malformed request.
  }
}

export const certificateSubjectRestriction: AdmissionPlugin = {
  name: 'CertificateSubjectRestriction',
  validate(request) {
    if (
      !isCsrRequest(request, 'CREATE', '') ||
      request.object.spec.signerName !== clientSigner ||
      !organizations(request.object).includes('system:masters')
    )
      return;
    throw forbidden(
      request.resource,
      request.name,
      `use of ${clientSigner} signer with system:masters group is not allowed`,
    );
  },
};
