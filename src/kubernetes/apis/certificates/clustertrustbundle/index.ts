// ClusterTrustBundle: a cluster-wide set of CA certificates, optionally linked to a signer.
import type { Kind } from '../../kind.ts';
import type { ClusterTrustBundle } from '../../types.ts';
import { validateClusterTrustBundle, validateClusterTrustBundleUpdate } from './validation.ts';

export const clusterTrustBundle: Kind<ClusterTrustBundle> = {
  resource: 'clustertrustbundles.certificates.k8s.io',
  nameRule: 'custom',
  requiresResourceVersion: true,
  validate: validateClusterTrustBundle,
  validateUpdate: validateClusterTrustBundleUpdate,
  selectableFields: { 'spec.signerName': ({ spec }) => spec.signerName ?? '' },
  row: ({ metadata, spec }) => [metadata.name, spec.signerName || '<none>'],
};
