// Auto-approves authorized CertificateSigningRequests for kubelet client certificates. Mirrors
// pkg/controller/certificates/approver.
import { parseTime } from '#lib/json.ts';
import { parseCertificateRequest } from '#lib/pki/x509.ts';
import { formatTime } from '../../apimachinery/object.ts';
import type { CertificateSigningRequest } from '../../apis/types.ts';
import type { Client, Component } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { validateKubeletClientCsr } from './validation.ts';

const resource = 'certificatesigningrequests.certificates.k8s.io';
const signer = 'kubernetes.io/kube-apiserver-client-kubelet';

/** Renewing a node's certificate and requesting its first one require separate permissions. */
const permissions = [
  {
    subresource: 'selfnodeclient',
    itself: true,
    message: 'Auto approving self kubelet client certificate after SubjectAccessReview.',
  },
  {
    subresource: 'nodeclient',
    itself: false,
    message: 'Auto approving kubelet client certificate after SubjectAccessReview.',
  },
];

export const certificateApprover: Component = {
  name: 'certificatesigningrequest-approving-controller',
  credential: controllerCredential('certificate-controller'),
  watches: [{ resource }],
  reconcile(name, { client, now }) {
    const object = client.find(resource, name);
    if (!object || object.spec.signerName !== signer || object.status?.certificate || object.status?.conditions?.length)
      return undefined;

    const request = parseCertificateRequest(Buffer.from(object.spec.request, 'base64').toString('latin1'));
    if (validateKubeletClientCsr(request, object.spec.usages ?? [])) return undefined;

    const permission = permissions.find(
      ({ subresource, itself }) =>
        (!itself || object.spec.username === request.CN) && isAuthorized(client, object, subresource),
    );

    // The permission may be granted later. Retry with a delay that grows with the age of the request.
    if (!permission) return now + Math.max(200, now - parseTime(object.metadata.creationTimestamp));
    const time = formatTime(now);
    const condition = {
      type: 'Approved',
      status: 'True',
      reason: 'AutoApproved',
      message: permission.message,
      lastUpdateTime: time,
      lastTransitionTime: time,
    };
    client.replace(resource, { ...object, status: { ...object.status, conditions: [condition] } }, 'approval');
    return undefined;
  },
};

function isAuthorized(client: Client, { spec }: CertificateSigningRequest, subresource: string): boolean {
  const review = client.create('subjectaccessreviews.authorization.k8s.io', {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    metadata: {},
    spec: {
      user: spec.username,
      ...(spec.uid ? { uid: spec.uid } : {}),
      ...(spec.groups ? { groups: spec.groups } : {}),
      resourceAttributes: {
        group: 'certificates.k8s.io',
        resource: 'certificatesigningrequests',
        verb: 'create',
        subresource,
        version: '*',
      },
    },
  });
  return Boolean(review.status?.allowed);
}
