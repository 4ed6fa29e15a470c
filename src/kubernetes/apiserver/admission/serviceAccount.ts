// The ServiceAccount admission plugin: assigns a ServiceAccount to each new Pod and mounts its token.

import { seededSuffix } from '#lib/sim/index.ts';
import { forbidden } from '../../apimachinery/status.ts';
import { isMirror } from '../../apis/core/pod/drain.ts';
import type { Pod, Volume } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor } from './types.ts';

const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount';
const volumePrefix = 'kube-api-access-';

/** The projected volume with the token, the cluster's CA certificate and the namespace. */
const tokenVolume = (name: string): Volume => ({
  name,
  projected: {
    defaultMode: 420,
    sources: [
      { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
      { configMap: { items: [{ key: 'ca.crt', path: 'ca.crt' }], name: 'kube-root-ca.crt' } },
      {
        downwardAPI: {
          items: [{ fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' }, path: 'namespace' }],
        },
      },
    ],
  },
});

/** A Pod that was exported or copied already has a token volume, which its new containers share. */
function mountToken(request: AdmissionRequest, pod: Pod): void {
  const { seed } = request.context.server.options;
  const suffix = seededSuffix(
    5,
    seed,
    'token',
    request.namespace ?? '',
    pod.metadata.name ?? pod.metadata.generateName,
  );
  const existing = pod.spec.volumes?.find((volume) => volume.name?.startsWith(volumePrefix));
  const name = existing?.name ?? `${volumePrefix}${suffix}`;

  let mounted = false;
  for (const container of [...(pod.spec.initContainers ?? []), ...(pod.spec.containers ?? [])]) {
    if (container.volumeMounts?.some((mount) => mount.mountPath === mountPath)) continue;
    container.volumeMounts = [...(container.volumeMounts ?? []), { mountPath, name, readOnly: true }];
    mounted = true;
  }
  if (mounted && !existing) pod.spec.volumes = [...(pod.spec.volumes ?? []), tokenVolume(name)];
}

export const serviceAccount: AdmissionPlugin = {
  name: 'ServiceAccount',
  mutate(request) {
    if (request.operation !== 'CREATE' || !isRequestFor(request, 'pods') || request.subresource) return;
    const pod = request.object;
    if (isMirror(pod)) return;

    pod.spec.serviceAccountName ||= 'default';
    pod.spec.serviceAccount = pod.spec.serviceAccountName;

    const account = createAdmissionReader(request).find(
      'serviceaccounts',
      pod.spec.serviceAccountName,
      request.namespace,
    );
    if (!account)
      throw forbidden(
        request.resource,
        request.name,
        `error looking up service account ${request.namespace}/${pod.spec.serviceAccountName}: serviceaccount ${JSON.stringify(pod.spec.serviceAccountName)} not found`,
      ).because({ type: 'missingReference', kind: 'ServiceAccount', name: pod.spec.serviceAccountName });

    if (!pod.spec.imagePullSecrets?.length && account.imagePullSecrets?.length)
      pod.spec.imagePullSecrets = structuredClone(account.imagePullSecrets);
    if (pod.spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true) mountToken(request, pod);
  },
};
