// Gives the nodes what the labs expect of a host, and restores their files after a task.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageDirectory } from '#app/content/packageFolder.ts';
import { volumesDirectory } from '../provisioner.ts';
import { controlPlaneNode, type Nodes } from './nodes.ts';

const standInsDirectory = (): string => join(packageDirectory(), 'test/controlPlane/replay/standIns');
const savedDirectory = '/var/lib/replay/saved';

/** Gives the kubelet the unit files of its Debian package, which some labs edit. */
const installKubeletUnit = `
dropIn=/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
if [ ! -f $dropIn ]; then
  mkdir -p $(dirname $dropIn)
  systemctl cat kubelet | grep -E '^(\\[Service|Environment|ExecStart)' | sed 's/^ExecStart=./ExecStart=\\n&/' > /tmp/drop-in
  systemctl -q disable kubelet
  rm -rf /etc/systemd/system/kubelet.service*
  mv /tmp/drop-in $dropIn
  printf '[Service]\\nExecStart=/usr/bin/kubelet\\nRestart=always\\nStartLimitInterval=0\\nRestartSec=10\\n[Install]\\nWantedBy=multi-user.target\\n' > /usr/lib/systemd/system/kubelet.service
  systemctl daemon-reload
  systemctl -q enable kubelet
fi`;

/** Reads a private key from standard input. */
const prepareHost = `
id candidate > /dev/null 2>&1 || useradd -m -s /bin/bash -p '*' candidate
echo 'candidate ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/candidate
mkdir -p /home/candidate/.ssh /etc/sysctl.d
cd /home/candidate/.ssh
(umask 077; cat > id_ed25519)
ssh-keygen -y -f id_ed25519 > authorized_keys
printf 'StrictHostKeyChecking no\\nLogLevel ERROR\\n' > config
chown -R candidate: /home/candidate
echo 'runtime-endpoint: unix:///run/containerd/containerd.sock' > /etc/crictl.yaml
[ -f /etc/sysctl.d/k8s.conf ] || echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/k8s.conf
# If the node is a container, "sysctl --system" would fail on the keys that are read-only.
for file in /usr/lib/sysctl.d/*.conf; do sysctl -qp $file 2> /dev/null || rm -f $file; done
# Debian installs runc in /usr/sbin, and only links to it from /usr/bin.
[ ! -L /usr/bin/runc ] || mv "$(readlink -f /usr/bin/runc)" /usr/bin/runc
# The file in which systemd-resolved lists its upstream servers.
[ -e /run/systemd/resolve/resolv.conf ] || install -D -m 644 /etc/resolv.conf /run/systemd/resolve/resolv.conf
${installKubeletUnit}`;

/** What the kubelet and containerd read when they start. */
const configurationPaths = [
  '/etc/kubernetes',
  '/etc/containerd',
  '/etc/cni',
  '/etc/default',
  '/etc/sysctl.d',
  '/etc/systemd/system',
  '/usr/lib/systemd/system/kubelet.service.d',
  '/var/lib/kubelet/config.yaml',
  '/var/lib/kubelet/kubeadm-flags.env',
  '/var/lib/kubelet/pki',
].join(' ');

const dataPaths = '/srv /mnt /data /opt /root /home /var/backups /etc/resolv.conf';

/**
 * Makes each path equal to its saved copy without replacing directories, which containers may have mounted. Provisioned
 * volumes stay, because an application can outlive a task.
 */
const restoreFunction = `
restore() {
  local path file changed=1
  for path; do
    [ -e $path ] || [ -e ${savedDirectory}$path ] || continue
    diff -rq --no-dereference ${savedDirectory}$path $path 2>&1 && continue
    changed=0
    find $path -depth -not -path '${volumesDirectory}*' 2> /dev/null | while read -r file; do
      [ -e "${savedDirectory}$file" ] || [ -L "${savedDirectory}$file" ] || rm -rf "$file"
    done
    [ ! -e ${savedDirectory}$path ] || cp -aT --remove-destination ${savedDirectory}$path $path
  done
  return $changed
}`;

const restoreHost = `${restoreFunction}
restore ${dataPaths} > /dev/null
if restore ${configurationPaths}; then systemctl daemon-reload; systemctl restart containerd kubelet; fi
systemctl start containerd kubelet`;

/** Installs the programs in `tools`, and then the stand-ins, on each node that lacks them. */
export async function prepareHosts(nodes: Nodes, names: readonly string[], tools: string | undefined): Promise<void> {
  const key = await nodes.require(
    controlPlaneNode,
    `[ -f /var/lib/replay/key ] || { mkdir -p /var/lib/replay; ssh-keygen -q -t ed25519 -N '' -f /var/lib/replay/key; }
    cat /var/lib/replay/key`,
  );
  await nodes.require(controlPlaneNode, 'install -D -m 600 /etc/kubernetes/admin.conf /home/candidate/.kube/config');
  for (const node of names) {
    for (const directory of [tools ?? [], standInsDirectory()].flat())
      for (const name of readdirSync(directory))
        await nodes.require(
          node,
          `command -v ${name} || { cat > /usr/local/bin/${name}; chmod 755 /usr/local/bin/${name}; }`,
          readFileSync(join(directory, name)),
        );
    await nodes.require(node, prepareHost, key);
    await nodes.require(
      node,
      `[ ! -d ${savedDirectory} ] || exit 0
      mkdir -p ${savedDirectory}
      cd /
      for path in ${configurationPaths} ${dataPaths}; do [ ! -e $path ] || cp -a --parents $path ${savedDirectory}; done`,
    );
  }
}

/** Returns the differences in the configuration that it undid. */
export async function restoreHosts(nodes: Nodes, names: readonly string[]): Promise<string> {
  const results = await Promise.all(names.map((node) => nodes.run(node, restoreHost)));
  return results.map(({ output }) => output).join('');
}
