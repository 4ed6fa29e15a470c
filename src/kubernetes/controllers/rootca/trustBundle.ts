// Publishes the CA of the API server's serving certificate as the only ClusterTrustBundle of its signer. Mirrors
// pkg/controller/certificates/clustertrustbundlepublisher.
import { createHash } from 'node:crypto';
import { type Component, watchResource } from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';
import { isRootCaSource, readRootCa } from './index.ts';

const resource = 'clustertrustbundles.certificates.k8s.io';
const signerName = 'kubernetes.io/kube-apiserver-serving';

export const clusterTrustBundlePublisher: Component = {
  name: 'kube-apiserver-serving-clustertrustbundle-publisher-controller',
  credential: controllerCredential('kube-apiserver-serving-clustertrustbundle-publisher'),
  feature: 'clusterTrustBundlePublisher',
  watches: [
    watchResource(resource, ({ object }) => (object.spec.signerName === signerName ? [signerName] : [])),
    watchResource('configmaps', ({ object }) => (isRootCaSource(object) ? [signerName] : [])),
  ],
  reconcile(_, { client }) {
    const trustBundle = readRootCa(client);
    if (!trustBundle) return undefined;

    const hash = createHash('sha256').update(trustBundle).digest('hex').slice(0, 24);
    const name = `${signerName.replace('/', ':')}:${hash}`;
    const bundles = client.list(resource).filter(({ spec }) => spec.signerName === signerName);
    const existing = bundles.find(({ metadata }) => metadata.name === name);
    const spec = { signerName, trustBundle };
    if (!existing)
      client.create(resource, {
        apiVersion: 'certificates.k8s.io/v1',
        kind: 'ClusterTrustBundle',
        metadata: { name },
        spec,
      });
    else if (existing.spec.trustBundle !== trustBundle)
      client.update(resource, existing, (draft) => Object.assign(draft, { spec }));

    for (const bundle of bundles) if (bundle !== existing) client.delete(resource, bundle.metadata.name);
    return undefined;
  },
};
