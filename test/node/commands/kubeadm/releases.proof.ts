// Tests the upgrade from v1.36 to v1.37, and what differs in the tools on a v1.37 host.
import { expect, it } from 'vitest';
import { releaseOf } from '#releases/index.ts';
import { initialClusterState } from '../../../practice/labs/learner.ts';
import { TerminalDriver } from '../../../terminalUser.ts';

const v1_37 = releaseOf('1.37');

async function logIn(profile: 'old' | 'standard'): Promise<(line: string) => Promise<string>> {
  const user = new TerminalDriver(initialClusterState(profile, v1_37));
  await user.type('ssh controlplane');
  // The echoed command and klog's headers are not compared.
  return async (line) => (await user.type(line)).replace(/^.*\n/, '').replace(/^W\d{4} .*?\] /gm, 'W] ');
}

const switchRepository = 'sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && sudo apt update';
const upgradeKubeadm =
  "sudo apt-mark unhold kubeadm && sudo apt-get update && sudo apt-get install -y kubeadm='1.37.2-*' && sudo apt-mark hold kubeadm";
const upgradeKubelet =
  "sudo apt-mark unhold kubelet kubectl && sudo apt-get update && sudo apt-get install -y kubelet='1.37.2-*' kubectl='1.37.2-*' && sudo apt-mark hold kubelet kubectl";
const restartKubelet = 'sudo systemctl daemon-reload && sudo systemctl restart kubelet';

const etcdctl =
  'sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key';

it('upgrades a cluster from v1.36 to v1.37 with the commands of the official page', { tags: ['nightly'] }, async () => {
  const run = await logIn('old');
  const succeed = async (line: string): Promise<void> =>
    expect(await run(`${line}; echo status $?`)).toMatch(/\nstatus 0\n$|^status 0\n$/);
  const summary = [
    'kubectl version',
    "kubectl get nodes --no-headers | awk '{print $1, $2, $5}'",
    "kubectl -n kube-system get configmap kube-proxy -o yaml | grep ' mode:'",
    'kubectl api-resources -o name | grep -c clustertrustbundles',
    `${etcdctl} endpoint status -w json | jq -r '.[0].Status.version'`,
  ].join('; ');
  expect(await run(summary)).toMatchInlineSnapshot(`
    "Client Version: v1.36.4
    Kustomize Version: v5.8.1
    Server Version: v1.36.2
    controlplane Ready v1.36.2
    node01 Ready v1.36.2
        mode: ""
    0
    3.6.8
    "
  `);
  expect(await run(`${switchRepository} > /dev/null 2>&1; sudo apt-cache madison kubeadm`)).toMatchInlineSnapshot(`
    "   kubeadm | 1.37.3-1.1 | https://pkgs.k8s.io/core:/stable:/v1.37/deb  Packages
       kubeadm | 1.37.2-1.1 | https://pkgs.k8s.io/core:/stable:/v1.37/deb  Packages
       kubeadm | 1.37.1-1.1 | https://pkgs.k8s.io/core:/stable:/v1.37/deb  Packages
       kubeadm | 1.37.0-1.1 | https://pkgs.k8s.io/core:/stable:/v1.37/deb  Packages
    "
  `);
  await succeed(upgradeKubeadm);
  expect(await run('sudo kubeadm upgrade plan 2>&1 | grep -A 8 "^Upgrade to"')).toMatchInlineSnapshot(`
    "Upgrade to the latest version in the v1.36 series:

    COMPONENT                 NODE           CURRENT   TARGET
    kube-apiserver            controlplane   v1.36.2   v1.37.2
    kube-controller-manager   controlplane   v1.36.2   v1.37.2
    kube-scheduler            controlplane   v1.36.2   v1.37.2
    kube-proxy                               1.36.2    v1.37.2
    CoreDNS                                  v1.14.2   v1.14.6
    etcd                      controlplane   3.6.8-0   3.7.0-0
    "
  `);
  await succeed('sudo kubeadm upgrade apply v1.37.2 --yes');
  for (const line of [
    'kubectl drain controlplane --ignore-daemonsets --delete-emptydir-data',
    upgradeKubelet,
    restartKubelet,
  ])
    await succeed(line);
  await succeed('kubectl uncordon controlplane');

  const enter = async (host: string): Promise<void> => {
    await run('exit');
    await run(`ssh ${host}`);
    expect(await run('hostname')).toBe(`${host}\n`);
  };
  await enter('node01');
  for (const line of [switchRepository, upgradeKubeadm]) await succeed(line);
  const upgraded = await run('sudo kubeadm upgrade node');
  expect(upgraded).toContain('The kubelet configuration for this node was successfully upgraded!');
  expect(upgraded).not.toContain('bindAddress');
  await enter('controlplane');
  await succeed('kubectl drain node01 --ignore-daemonsets --delete-emptydir-data');
  await enter('node01');
  for (const line of [upgradeKubelet, restartKubelet]) await succeed(line);
  await enter('controlplane');
  await succeed('kubectl uncordon node01 && kubectl wait --for=condition=Ready pods --all -A --timeout=2m');
  expect(await run(summary)).toMatchInlineSnapshot(`
    "Client Version: v1.37.2
    Kustomize Version: v5.8.1
    Server Version: v1.37.2
    controlplane Ready v1.37.2
    node01 Ready v1.37.2
        mode: iptables
    1
    3.7.0
    "
  `);
});

it('kubeadm v1.37 has its own images, API versions, feature gates and kube-proxy defaults', async () => {
  const run = await logIn('standard');
  const validate = (version: string, more = '', flags = ''): Promise<string> =>
    run(
      `printf 'apiVersion: kubeadm.k8s.io/${version}\\nkind: ClusterConfiguration\\nkubernetesVersion: v1.37.2\\n${more}' > c.yaml; kubeadm config validate --config c.yaml ${flags}`,
    );
  expect(await run('kubeadm config images list --kubernetes-version v1.37.2')).toMatchInlineSnapshot(`
    "registry.k8s.io/kube-apiserver:v1.37.2
    registry.k8s.io/kube-controller-manager:v1.37.2
    registry.k8s.io/kube-scheduler:v1.37.2
    registry.k8s.io/kube-proxy:v1.37.2
    registry.k8s.io/coredns/coredns:v1.14.6
    registry.k8s.io/pause:3.10.2
    registry.k8s.io/etcd:3.7.0-0
    "
  `);
  expect(await validate('v1beta3')).toMatchInlineSnapshot(`
    "error: your configuration file uses an old API spec: "kubeadm.k8s.io/v1beta3" (kind: "ClusterConfiguration"). Please use kubeadm v1.36 instead and run 'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.
    To see the stack trace of this error execute with --v=5 or higher
    "
  `);
  expect(await validate('v1')).toMatchInlineSnapshot(`
    "error: experimental API spec: "kubeadm.k8s.io/v1" (kind: "ClusterConfiguration") is not allowed. You can use the --allow-experimental-api flag if the command supports it
    To see the stack trace of this error execute with --v=5 or higher
    "
  `);
  expect(await validate('v1', '', '--allow-experimental-api')).toBe('ok\n');
  expect(await validate('v1beta4', 'featureGates: {PublicKeysECDSA: true}')).toMatchInlineSnapshot(`
    "error: featureGates: Invalid value: {"PublicKeysECDSA":true}: PublicKeysECDSA is not a valid feature name.
    To see the stack trace of this error execute with --v=5 or higher
    "
  `);
  const ipvs = '---\\napiVersion: kubeproxy.config.k8s.io/v1alpha1\\nkind: KubeProxyConfiguration\\nmode: ipvs\\n';
  expect(await validate('v1beta4', ipvs)).toMatchInlineSnapshot(`
    "W] The "KubeProxyConfiguration" field "mode" is set to "ipvs" which has been deprecated since version v1.35. For newer Linux kernel versions, we recommend using the "nftables" mode, which has been GA since v1.33. For older Linux kernel versions, you can use the "iptables" mode which is still the default one.
    ok
    "
  `);
  expect(await run('kubeadm config images list --feature-gates NodeLocalCRISocket=true')).toMatchInlineSnapshot(`
    "error: unrecognized feature-gate key: NodeLocalCRISocket
    To see the stack trace of this error execute with --v=5 or higher
    "
  `);
  expect(await run("kubeadm init --help | grep -o '[A-Za-z]*=true|false.*'")).toMatchInlineSnapshot(`
    "RootlessControlPlane=true|false (ALPHA - default=false)
    "
  `);
  expect(
    await run(
      "kubeadm config print init-defaults --component-configs KubeProxyConfiguration | grep -E '^(mode|kubernetesV)'",
    ),
  ).toMatchInlineSnapshot(`
    "kubernetesVersion: 1.37.0
    mode: iptables
    "
  `);
  await run("mkdir patches; echo 'metadata: {labels: {patched: here}}' > patches/kubeproxydaemonset.yaml");
  expect(
    await run(
      'sudo kubeadm upgrade apply v1.37.2 --yes --patches patches 2>&1 | grep Applied.patch; kubectl get ds -A -l patched=here -o name',
    ),
  ).toMatchInlineSnapshot(`
    "[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"
    [patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeproxydaemonset"
    daemonset.apps/kube-proxy
    "
  `);
});

it('a v1.37 host has etcd 3.7 and the matching crictl and Helm', { tags: ['nightly'] }, async () => {
  const run = await logIn('standard');
  expect(
    await run('etcdctl version; etcdutl version; crictl --version; helm version --short; kubelet --version'),
  ).toMatchInlineSnapshot(`
    "etcdctl version: 3.7.0
    API version: 3.7
    etcdutl version: 3.7.0
    API version: 3.7
    crictl version v1.37.0
    v4.3.0+gbec5b06
    Kubernetes v1.37.2
    "
  `);
  expect(
    await run(
      `${etcdctl} snapshot save /tmp/s.db 2> /dev/null; sudo etcdutl --timeout 5s snapshot status /tmp/s.db -w json | jq -r .version`,
    ),
  ).toMatchInlineSnapshot(`
    "Snapshot saved at /tmp/s.db
    Server version 3.7.0
    3.7.0
    "
  `);
  expect(await run('etcdctl --help')).toMatchInlineSnapshot(`
    "A simple command line client for etcd3.

    Usage:
      etcdctl [command]

    Key-value commands
      compaction  Compacts the event history in etcd
      del         Removes the specified key or range of keys [key, range_end)
      get         Gets the key or a range of keys
      lease       Lease related commands. Use \`etcdctl lease --help\` to see subcommands
      put         Puts the given key into the store
      txn         Txn processes all the requests in one transaction
      watch       Watches events stream on keys or prefixes

    Cluster maintenance commands
      alarm       Alarm related commands. Use \`etcdctl alarm --help\` to see subcommands
      defrag      Defragments the storage of the etcd members with given endpoints
      downgrade   Downgrade related commands. Use \`etcdctl downgrade --help\` to see subcommands
      endpoint    Endpoint related commands. Use \`etcdctl endpoint --help\` to see subcommands
      member      Membership related commands. Use \`etcdctl member --help\` to see subcommands
      move-leader Transfers leadership to another etcd cluster member.
      snapshot    Manages etcd node snapshots

    Concurrency commands
      elect       Observes and participates in leader election
      lock        Acquires a named lock

    Authentication commands
      auth        Enable or disable authentication. Use \`etcdctl auth --help\` to see subcommands
      role        Role related commands. Use \`etcdctl role --help\` to see subcommands
      user        User related commands. Use \`etcdctl user --help\` to see subcommands

    Utility commands
      check       commands for checking properties of the etcd cluster. Use \`etcdctl check --help\` to see subcommands
      completion  Generate completion script
      help        Help about any command
      make-mirror Makes a mirror at the destination etcd cluster
      options     Show the global command-line flags
      version     Prints the version of etcdctl

    Use "etcdctl [command] --help" for more information about a command.
    Use "etcdctl options" for a list of global command-line options (applies to all commands).
    "
  `);
  expect(await run('etcdctl snapshot save --help | tail -n 5; etcdctl options | head -n 4')).toMatchInlineSnapshot(`
    "  etcdctl snapshot save /mnt/backup/etcd/backup_$(date +%Y%m%d_%H%M%S).db

    Flags:
      -h, --help   help for save
    Use "etcdctl options" for a list of global command-line options (applies to all commands).
    The following options can be passed to any command:

          --cacert string                verify certificates of TLS-enabled secure servers using this CA bundle
          --cert string                  identify secure client using this TLS certificate file
    "
  `);
  expect(
    await run(
      'helm create web > /dev/null; echo "version: {{ .Capabilities.KubeVersion }}" > web/templates/v.yaml; helm template web -s templates/v.yaml',
    ),
  ).toMatchInlineSnapshot(`
    "---
    # Source: web/templates/v.yaml
    version: v1.37.0
    "
  `);
  await run(
    "sudo sed -i '/- etcd$/a\\    - --experimental-initial-corrupt-check=true' /etc/kubernetes/manifests/etcd.yaml; sleep 40",
  );
  expect(await run('sudo crictl logs $(sudo crictl ps -a -q -l --name etcd) 2>&1 | head -n 1')).toMatchInlineSnapshot(`
    "flag provided but not defined: -experimental-initial-corrupt-check
    "
  `);
});
