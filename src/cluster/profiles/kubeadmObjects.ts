// The API objects that kubeadm creates in a profile's cluster, and the ServiceAccounts of the built-in controllers.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Instant } from '#lib/sim/index.ts';
import { buildCoreDnsObjects, buildKubeProxyObjects } from '#node/commands/kubeadm/phases/addons.ts';
import { controlPlaneUrlOf } from '#node/commands/kubeadm/phases/configuration.ts';
import {
  adminBinding,
  bootstrapRules,
  buildBootstrapTokenSecret,
  buildClusterInfo,
  buildKubeadmConfigObjects,
  buildKubeletConfigObjects,
  clusterInfoRules,
  kubeSystemNamespace,
} from '#node/commands/kubeadm/phases/objects.ts';
import type { Release } from '#releases/index.ts';
import { buildProfileInitConfiguration } from './configuration.ts';
import kubeadm from './facts/kubeadm.json' with { type: 'json' };
import type { Pki } from './pki.ts';
import { type ClusterProfile, releaseOfProfile } from './profile.ts';
import { addedControllerAccounts } from './releaseRbac.ts';

/** Each controller has a separate ServiceAccount (--use-service-account-credentials). */
export const buildControllerAccounts = (release: Release): KubeObject[] =>
  [...kubeadm.controllers, ...addedControllerAccounts(release)].map((name) => ({
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name, namespace: kubeSystemNamespace },
  }));

export function kubeadmObjects(profile: ClusterProfile, pki: Pki, now: Instant): KubeObject[] {
  const config = buildProfileInitConfiguration(profile);
  const { cluster } = config;
  return [
    ...buildKubeadmConfigObjects(cluster),
    ...buildKubeletConfigObjects(cluster),
    buildClusterInfo(controlPlaneUrlOf(config), pki.ca),
    ...clusterInfoRules(),
    ...bootstrapRules().flatMap(({ objects }) => objects),
    adminBinding(),
    ...buildCoreDnsObjects(cluster, cluster.kubernetesVersion),
    ...buildKubeProxyObjects(cluster, releaseOfProfile(profile), controlPlaneUrlOf(config)),
    // A profile's bootstrap tokens never expire.
    ...profile.tokens.map((token) =>
      buildBootstrapTokenSecret(
        {
          ...(config.bootstrapTokens.find((each) => each.token === token) as (typeof config.bootstrapTokens)[number]),
          ttl: '0',
        },
        now,
      ),
    ),
    ...buildControllerAccounts(releaseOfProfile(profile)),
  ];
}
