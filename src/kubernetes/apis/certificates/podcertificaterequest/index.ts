// PodCertificateRequest: a kubelet's request that a signer issue a certificate for a Pod.
import type { Kind } from '../../kind.ts';
import type { PodCertificateRequest } from '../../types.ts';
import { sortedEntries } from '../../validation/labels.ts';
import { validateRequest, validateRequestUpdate } from './validation.ts';

const finalStates = ['Issued', 'Denied', 'Failed'];

export const podCertificateRequest: Kind<PodCertificateRequest> = {
  resource: 'podcertificaterequests.certificates.k8s.io',
  requiresResourceVersion: true,
  validate: validateRequest,
  validateUpdate: validateRequestUpdate,
  validateUpdateOnly: true,
  selectableFields: {
    'spec.signerName': ({ spec }) => spec.signerName,
    'spec.podName': ({ spec }) => spec.podName,
    'spec.nodeName': ({ spec }) => spec.nodeName,
  },
  row: ({ metadata, spec, status }) => [
    metadata.name,
    spec.podName,
    spec.serviceAccountName,
    spec.nodeName,
    spec.signerName,
    status?.conditions?.findLast(({ type }) => finalStates.includes(type))?.type ?? 'Pending',
    sortedEntries(spec.unverifiedUserAnnotations)
      .map((pair) => pair.join('='))
      .join(',') || '<none>',
  ],
};
