// The add-ons that every cluster gets: CoreDNS and kube-proxy.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { getInstalledVersion, getKubeadmRelease, printLines } from './host.ts';
import { createOrUpdate } from './initData.ts';
import { buildCoreDnsObjects, buildKubeProxyObjects } from './phases/addons.ts';
import { controlPlaneUrlOf, type InitConfiguration } from './phases/configuration.ts';
import { kubeSystemNamespace } from './phases/objects.ts';
import { wrapErrors } from './wrapErrors.ts';
import type { KubeadmWriteContext } from './writeContext.ts';

const listDirectives = (corefile: string): string[] => corefile.match(/(?<=^[ \t]+)[a-z]\w*/gm) ?? [];

const hasOtherPlugins = (corefile: string, original: string): boolean =>
  listDirectives(corefile).some((name) => !listDirectives(original).includes(name));

/** Preserves the user's changes to CoreDNS: the replica count and the Corefile. */
function* mergeCoreDnsObjects(
  client: Client,
  { call, patches }: KubeadmWriteContext,
  objects: readonly KubeObject[],
): Generator<KubeObject> {
  const [deployment] = client.list('deployments.apps', {
    namespace: kubeSystemNamespace,
    labelSelector: 'k8s-app=kube-dns',
  });
  const corefile = client.find('configmaps', 'coredns', kubeSystemNamespace)?.data?.Corefile;
  const isCustomized = objects.some(
    ({ kind, data }) => kind === 'ConfigMap' && hasOtherPlugins(corefile ?? '', data.Corefile),
  );
  if (isCustomized)
    call.err.push(
      formatLimitNotice(
        'checking and migrating the plugins of a customized Corefile',
        'It is kept unchanged. The real kubeadm warns about plugins that it cannot migrate.',
      ),
    );
  for (const object of objects) {
    if (object.kind === 'Deployment') {
      const { replicas } = deployment?.spec ?? object.spec;
      yield patches.apply('corednsdeployment', { ...object, spec: { ...object.spec, replicas } });
    } else if (object.kind !== 'ConfigMap' || corefile === undefined || corefile === object.data.Corefile) yield object;
  }
}

function* patchKubeProxyObjects(
  _: Client,
  { call, patches }: KubeadmWriteContext,
  objects: readonly KubeObject[],
): Generator<KubeObject> {
  const isTarget = getKubeadmRelease(call).tools.kubeadm.addOnPatchTargets.includes('kubeproxydaemonset');
  for (const object of objects)
    yield isTarget && object.kind === 'DaemonSet' ? patches.apply('kubeproxydaemonset', object) : object;
}

export interface KubeadmAddOn {
  name: string;
  title: string;
  objects(call: CommandCall, config: InitConfiguration): KubeObject[];
  /** The kinds, in the order in which they are applied. */
  order: readonly string[];
  /** Adjusts the objects to apply, given those that already exist in the cluster. */
  changed?: typeof mergeCoreDnsObjects;
}

export const addOns: readonly KubeadmAddOn[] = [
  {
    name: 'coredns',
    title: 'CoreDNS',
    objects: (call, { cluster }) => buildCoreDnsObjects(cluster, getInstalledVersion(call)),
    order: ['ConfigMap', 'ClusterRole', 'ClusterRoleBinding', 'ServiceAccount', 'Deployment', 'Service'],
    changed: mergeCoreDnsObjects,
  },
  {
    name: 'kube-proxy',
    title: 'kube-proxy',
    objects: (call, config) =>
      buildKubeProxyObjects(config.cluster, getKubeadmRelease(call), controlPlaneUrlOf(config), config.kubeProxy),
    order: ['ConfigMap', 'DaemonSet', 'ServiceAccount', 'ClusterRoleBinding', 'Role', 'RoleBinding'],
    changed: patchKubeProxyObjects,
  },
];

export const printAddOn = (call: CommandCall, config: InitConfiguration, { objects }: KubeadmAddOn): void => {
  call.out.push(
    objects(call, config)
      .map((object) => `---\n${toYaml(object)}`)
      .join(''),
  );
};

export function applyAddOn(
  writer: KubeadmWriteContext,
  client: Client,
  config: InitConfiguration,
  { title, objects, order, changed }: KubeadmAddOn,
): void {
  const wanted = objects(writer.call, config).sort((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  for (const object of changed ? changed(client, writer, wanted) : wanted)
    wrapErrors(`unable to create/update the ${object.kind === 'Service' ? 'DNS service' : object.kind}`, () =>
      createOrUpdate(client, object),
    );
  printLines(writer.call, `[addons] Applied essential addon: ${title}`);
}
