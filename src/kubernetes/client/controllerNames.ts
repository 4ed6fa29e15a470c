// Controller names accepted by kube-controller-manager's --controllers flag: `deployment-controller`, or `deployment`
// as before v1.28.
import { memoizeByText } from '#lib/memoize.ts';

const controllerNames =
  'serviceaccount-token endpoints endpointslice endpointslice-mirroring replicationcontroller pod-garbage-collector resourcequota namespace serviceaccount garbage-collector daemonset job deployment replicaset horizontal-pod-autoscaler disruption statefulset cronjob certificatesigningrequest-signing certificatesigningrequest-approving certificatesigningrequest-cleaner ttl bootstrap-signer token-cleaner node-ipam node-lifecycle service-lb node-route cloud-node-lifecycle persistentvolume-binder persistentvolume-attach-detach persistentvolume-expander clusterrole-aggregation persistentvolumeclaim-protection persistentvolume-protection volumeattributesclass-protection ttl-after-finished root-ca-certificate-publisher kube-apiserver-serving-clustertrustbundle-publisher ephemeral-volume storageversion-garbage-collector resourceclaim legacy-serviceaccount-token-cleaner validatingadmissionpolicy-status service-cidr storage-version-migrator selinux-warning taint-eviction device-taint-eviction podgroup-protection';

/** Legacy names that differ from the current ones by more than hyphens and the `controller` suffix. */
const aliases: Readonly<Record<string, string>> = {
  attachdetach: 'persistentvolumeattachdetach',
  csrapproving: 'certificatesigningrequestapproving',
  csrcleaner: 'certificatesigningrequestcleaner',
  csrsigning: 'certificatesigningrequestsigning',
  endpoint: 'endpoints',
  horizontalpodautoscaling: 'horizontalpodautoscaler',
  podgc: 'podgarbagecollector',
  pvcprotection: 'persistentvolumeclaimprotection',
  pvprotection: 'persistentvolumeprotection',
  rootcacertpublisher: 'rootcacertificatepublisher',
};

/** Maps every spelling of a controller name to the same string. */
const normalizeName = memoizeByText((name: string): string => {
  const letters = name.replaceAll('-', '').replace(/(controller)+$/, '');
  return aliases[letters] ?? letters;
});

const normalizedNames = new Set(controllerNames.split(' ').map(normalizeName));

export const isController = (name: string): boolean => normalizedNames.has(normalizeName(name));

/** The `*` wildcard does not enable these controllers. */
const disabledByDefault = new Set(['bootstrapsigner', 'tokencleaner']);

/** Whether the --controllers list enables a controller, either by name or through `*`. */
export function isControllerEnabled(list: readonly string[], name: string): boolean {
  if (list.some((each) => each.startsWith('-') && normalizeName(each.slice(1)) === normalizeName(name))) return false;
  return (
    (list.includes('*') && !disabledByDefault.has(normalizeName(name))) ||
    list.some((each) => normalizeName(each) === normalizeName(name))
  );
}
