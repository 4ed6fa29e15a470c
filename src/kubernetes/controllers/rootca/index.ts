// Publishes the cluster's CA certificate to every Namespace as the kube-root-ca.crt ConfigMap. Mirrors
// pkg/controller/certificates/rootcacertpublisher.
import { deepEqual } from '#lib/json.ts';
import type { ConfigMap } from '../../apis/types.ts';
import {
  type Client,
  type Component,
  type ComponentContext,
  commandLineOf,
  type ObjectChange,
  watchResource,
} from '../../client/index.ts';
import { controllerCredential } from '../shared/identity.ts';

const configMap = 'kube-root-ca.crt';
/**
 * The ConfigMap in which the API server publishes its client CA. In a kubeadm cluster, the same CA signs its serving
 * certificate.
 */
const source = { name: 'extension-apiserver-authentication', namespace: 'kube-system', key: 'client-ca-file' };
const description =
  'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.';

export const isRootCaSource = ({ metadata }: ConfigMap): boolean =>
  metadata.name === source.name && metadata.namespace === source.namespace;

export const readRootCa = (client: Client): string | undefined =>
  client.find('configmaps', source.name, source.namespace)?.data?.[source.key];

export const rootCaPublisher: Component = {
  name: 'root-ca-certificate-publisher-controller',
  credential: controllerCredential('root-ca-cert-publisher'),
  watches: [{ resource: 'namespaces' }, watchResource('configmaps', keysOf)],
  reconcile: (name, context) => {
    publish(name, context);
    return undefined;
  },
};

function keysOf({ object }: ObjectChange<ConfigMap>, { client }: ComponentContext): string[] {
  const { name, namespace } = object.metadata;
  if (name === configMap && namespace) return [namespace];
  return isRootCaSource(object) ? client.list('namespaces').map((n) => n.metadata.name) : [];
}

function publish(namespace: string, context: ComponentContext): void {
  const { client } = context;
  if (client.find('namespaces', namespace)?.status?.phase !== 'Active') return;
  const caBundle = commandLineOf(context).file('root-ca-file') ?? readRootCa(client);
  if (!caBundle) return;
  const data = { 'ca.crt': caBundle };
  const known = client.find('configmaps', configMap, namespace);
  if (!known) {
    client.create('configmaps', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: configMap, namespace, annotations: { 'kubernetes.io/description': description } },
      data,
    });
  } else if (!deepEqual(known.data, data)) {
    client.update('configmaps', known, (draft) => {
      draft.data = data;
      draft.metadata.annotations = { ...draft.metadata.annotations, 'kubernetes.io/description': description };
    });
  }
}
