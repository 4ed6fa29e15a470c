// The files that kubeadm, the kubelet and the system packages create on a node.

import { formatKubeconfig } from '#kubernetes/client/kubeconfig.ts';
import type { Instant } from '#lib/sim/index.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import { symlinkFile } from '#linux/host/disk/tree.ts';
import type { HostFile } from '#linux/host/index.ts';
import { kubeletConfiguration, resolverSetting } from '#node/commands/kubeadm/phases/componentConfigs.ts';
import { controlPlaneUrlOf, localApiServerUrl } from '#node/commands/kubeadm/phases/configuration.ts';
import { kubeconfigServerUrlOf, kubeconfigs } from '#node/commands/kubeadm/phases/kubeconfigs.ts';
import {
  buildControlPlaneManifest,
  buildEtcdManifest,
  controlPlaneComponentNames,
  peerURL,
  staticPodManifestDirectory,
} from '#node/commands/kubeadm/phases/manifests.ts';
import { filesOfKubelet, formatCertificateTimestamp } from '#node/kubelet/rootDirectory.ts';
import type { Release } from '#releases/index.ts';
import { buildProfileInitConfiguration, controlPlanesOf } from './configuration.ts';
import { createDirectoryEntry, createFileEntry, createPrivateFile, type HostFileMap } from './files.ts';
import { networkFiles } from './network.ts';
import type { Pki } from './pki.ts';
import { type ClusterProfile, type ProfileNode, releaseOfProfile } from './profile.ts';

const osRelease = `PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
NAME="Debian GNU/Linux"
VERSION_ID="12"
VERSION="12 (bookworm)"
VERSION_CODENAME=bookworm
ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;

const formatRuntimeConfig = ({ images }: Release): string => `version = 3

[plugins."io.containerd.cri.v1.images".pinned_images]
  sandbox = "registry.k8s.io/pause:${images.pause}"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
  SystemdCgroup = true
`;

const socket = 'unix:///run/containerd/containerd.sock';

const root = 'LABEL=cloudimg-rootfs\t/\text4\tdefaults\t0 1\n';

/** The files of a host that has not been prepared for Kubernetes: swap is on and IP forwarding is off. */
export const buildUnpreparedHostFiles = (name: string): HostFileMap => ({
  '/etc/hostname': createFileEntry(`${name}\n`),
  '/etc/os-release': createFileEntry(osRelease),
  '/etc/fstab': createFileEntry(`${root}/swap.img\tnone\tswap\tsw\t0\t0\n`),
  '/swap.img': { ...createPrivateFile(''), size: 2 ** 31 },
});

/** The Kubernetes APT source and keyring, which an administrator adds manually. */
export const kubernetesAptFiles = [
  '/etc/apt/sources.list.d/kubernetes.list',
  '/etc/apt/keyrings/kubernetes-apt-keyring.gpg',
];

/** The kernel settings that Pod traffic needs. */
export const buildKernelConfigFiles = (): HostFileMap => ({
  '/etc/sysctl.d/k8s.conf': createFileEntry('net.ipv4.ip_forward = 1\n'),
  '/etc/modules-load.d/k8s.conf': createFileEntry('overlay\nbr_netfilter\n'),
});

const buildSystemFiles = (
  { nodes, balancer }: ClusterProfile,
  { name }: ProfileNode,
  release: Release,
): HostFileMap => ({
  '/etc/hostname': createFileEntry(`${name}\n`),
  '/etc/hosts': createFileEntry(
    `127.0.0.1 localhost\n${[...nodes, ...(balancer ? [balancer] : [])].map((node) => `${node.address} ${node.name}\n`).join('')}`,
  ),
  '/etc/os-release': createFileEntry(osRelease),
  '/etc/crictl.yaml': createFileEntry(
    `runtime-endpoint: ${socket}\nimage-endpoint: ${socket}\ntimeout: 2\ndebug: false\n`,
  ),
  '/etc/containerd/config.toml': createFileEntry(formatRuntimeConfig(release)),
  '/etc/default/kubelet': createFileEntry('KUBELET_EXTRA_ARGS=\n'),
  '/etc/fstab': createFileEntry(root),
  ...buildKernelConfigFiles(),
});

/** A joining node writes its kubeconfig with generic names instead of the cluster's. */
const joinKubeconfigNames = {
  cluster: 'default-cluster',
  context: 'default-context',
  user: 'default-auth',
  namespace: 'default',
};

function buildKubeletFiles(profile: ClusterProfile, node: ProfileNode, pki: Pki, now: Instant): HostFileMap {
  const own = '/var/lib/kubelet';
  const current = `${own}/pki/kubelet-client-current.pem`;
  const pem = `${own}/pki/kubelet-client-${formatCertificateTimestamp(now)}.pem`;

  // Joining nodes use the legacy /var/run path.
  const endpoint = node.controlPlane ? socket : socket.replace('/run', '/var/run');
  const config = buildProfileInitConfiguration(profile);

  // The kubelet of a control plane node connects to its local API server.
  const server = node.controlPlane
    ? localApiServerUrl(buildProfileInitConfiguration(profile, node).localAPIEndpoint)
    : controlPlaneUrlOf(config);
  const names = node.controlPlane
    ? { cluster: config.cluster.clusterName, user: `system:node:${node.name}` }
    : joinKubeconfigNames;
  return {
    ...filesOfKubelet(),
    [`${own}/actuated_pods_state`]: createPrivateFile('{"data":"{}","checksum":1119985641}'),
    [`${own}/config.yaml`]: createFileEntry(
      toYaml({ ...kubeletConfiguration(config.cluster), ...resolverSetting, containerRuntimeEndpoint: endpoint }),
    ),
    [`${own}/instance-config.yaml`]: createFileEntry(`containerRuntimeEndpoint: "${endpoint}"\n`),
    [`${own}/kubeadm-flags.env`]: createFileEntry('KUBELET_KUBEADM_ARGS=""\n'),
    [pem]: createPrivateFile(pki.files[`/nodes/${node.name}.pem`] ?? ''),
    [current]: symlinkFile(pem),
    [`${own}/pki/kubelet.crt`]: createFileEntry(
      ['kubelet.crt', 'kubelet-ca.crt'].map((name) => pki.files[`/nodes/${node.name}/${name}`]).join(''),
    ),
    [`${own}/pki/kubelet.key`]: createPrivateFile(pki.files[`/nodes/${node.name}/kubelet.key`] ?? ''),
    '/etc/kubernetes/kubelet.conf': createPrivateFile(
      formatKubeconfig({ server, authority: pki.ca, ...names, credential: { files: current } }),
    ),
    [staticPodManifestDirectory]: createDirectoryEntry(),
  };
}

/** The CA certificate directories that exist on Debian. */
const debianCaDirectories = ['/etc/ca-certificates', '/usr/share/ca-certificates', '/usr/local/share/ca-certificates'];

function manifestsOf(profile: ClusterProfile, node: ProfileNode): HostFileMap {
  if (profile.controlPlane !== 'static pods') return {};
  const config = buildProfileInitConfiguration(profile, node);
  // Each etcd member joins the members listed before it.
  const members = controlPlanesOf(profile).map(({ name, address }) => ({ name, peerURL: peerURL(address) }));
  const position = members.findIndex(({ name }) => name === node.name);
  const pods = {
    ...Object.fromEntries(
      controlPlaneComponentNames.map((program) => [
        program,
        buildControlPlaneManifest(program, config, (path) => debianCaDirectories.includes(path)),
      ]),
    ),
    etcd: buildEtcdManifest(
      config,
      config.cluster.kubernetesVersion,
      position > 0 ? members.slice(0, position + 1) : [],
    ),
  };
  return Object.fromEntries(
    Object.entries(pods).map(([name, pod]) => [
      `${staticPodManifestDirectory}/${name}.yaml`,
      createPrivateFile(toYaml(pod)),
    ]),
  );
}

function buildControlPlaneFiles(profile: ClusterProfile, node: ProfileNode, pki: Pki): HostFileMap {
  const config = buildProfileInitConfiguration(profile, node);
  const keys = Object.entries(pki.files).flatMap(([path, text]): [string, string][] =>
    path.startsWith('/etc/kubernetes/pki/') ? [[path, pki.files[`/nodes/${node.name}${path}`] ?? text]] : [],
  );
  const confs = kubeconfigs
    .filter(({ phase }) => phase !== 'kubelet')
    .map((spec): [string, HostFile] => {
      const path = `/etc/kubernetes/${spec.file}`;
      const credential = { certificate: pki.files[`${path}.crt`] ?? '', key: pki.files[`${path}.key`] ?? '' };
      return [
        path,
        createPrivateFile(
          formatKubeconfig({
            server: kubeconfigServerUrlOf(spec, config),
            authority: pki.ca,
            cluster: config.cluster.clusterName,
            user: spec.user(config),
            credential,
          }),
        ),
      ];
    });
  const [[, admin]] = confs as [[string, HostFile]];
  return {
    ...manifestsOf(profile, node),
    ...Object.fromEntries(
      keys.map(([path, text]) => [path, path.endsWith('.crt') ? createFileEntry(text) : createPrivateFile(text)]),
    ),
    ...Object.fromEntries(confs),
    '/root/.kube/config': { ...admin },
    '/var/lib/etcd': createDirectoryEntry(0o700),
    '/var/lib/etcd/member': createDirectoryEntry(0o700),
    '/var/lib/etcd/member/snap': createDirectoryEntry(0o700),
    '/var/lib/etcd/member/wal': createDirectoryEntry(0o700),
  };
}

const buildRootSshFiles = ({ rootKey }: ClusterProfile): HostFileMap =>
  rootKey === undefined
    ? {}
    : {
        '/root/.ssh': createDirectoryEntry(0o700),
        '/root/.ssh/id_ed25519.pub': createFileEntry(`${rootKey}\n`),
        '/root/.ssh/authorized_keys': createPrivateFile(`${rootKey}\n`),
      };

export const buildNodeFiles = (profile: ClusterProfile, node: ProfileNode, pki: Pki, now: Instant): HostFileMap => ({
  ...buildSystemFiles(profile, node, releaseOfProfile(profile)),
  ...buildRootSshFiles(profile),
  ...networkFiles(profile, node),
  ...buildKubeletFiles(profile, node, pki, now),
  ...(node.controlPlane
    ? buildControlPlaneFiles(profile, node, pki)
    : { '/etc/kubernetes/pki/ca.crt': createFileEntry(pki.ca) }),
});
