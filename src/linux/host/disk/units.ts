// The systemd unit files that packages install, and the symlinks that enable them at boot.
import type { HostState } from '../state.ts';

const kubelet = `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`;

const kubeadmDropIn = `# Note: This dropin only works with kubeadm and kubelet v1.11+
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

const containerd = `[Unit]
Description=containerd container runtime
Documentation=https://containerd.io
After=network.target dbus.service

[Service]
ExecStartPre=-/sbin/modprobe overlay
ExecStart=/usr/bin/containerd
Type=notify
Delegate=yes
KillMode=process
Restart=always
RestartSec=5
LimitNOFILE=infinity

[Install]
WantedBy=multi-user.target
`;

const docker = `[Unit]
Description=Docker Application Container Engine
Documentation=https://docs.docker.com
After=network-online.target containerd.service
Wants=network-online.target containerd.service

[Service]
Type=notify
ExecStart=/usr/bin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock
ExecReload=/bin/kill -s HUP $MAINPID
RestartSec=2
Restart=always

[Install]
WantedBy=multi-user.target
`;

const criDocker = `[Unit]
Description=CRI Interface for Docker Application Container Engine
Documentation=https://docs.mirantis.com
After=network-online.target docker.service
Wants=network-online.target

[Service]
Type=notify
ExecStart=/usr/bin/cri-dockerd --container-runtime-endpoint fd://
ExecReload=/bin/kill -s HUP $MAINPID
RestartSec=2
Restart=always

[Install]
WantedBy=multi-user.target
`;

const criDockerSocket = `[Unit]
Description=CRI Docker Socket for the API
PartOf=cri-docker.service

[Socket]
ListenStream=%t/cri-dockerd.sock
SocketMode=0660

[Install]
WantedBy=sockets.target
`;

const haproxy = `[Unit]
Description=HAProxy Load Balancer
Documentation=man:haproxy(1)
After=network-online.target rsyslog.service
Wants=network-online.target

[Service]
EnvironmentFile=-/etc/default/haproxy
Environment="CONFIG=/etc/haproxy/haproxy.cfg" "PIDFILE=/run/haproxy.pid"
ExecStart=/usr/sbin/haproxy -Ws -f $CONFIG -p $PIDFILE
ExecReload=/bin/kill -USR2 $MAINPID
KillMode=mixed
Restart=always
SuccessExitStatus=143
Type=notify

[Install]
WantedBy=multi-user.target
`;

/** Builds a minimal unit file for a system service. */
const service = (description: string, exec: string, install = ''): string =>
  `[Unit]\nDescription=${description}\n\n[Service]\nExecStart=${exec}\n${install}`;
const installSection = '\n[Install]\nWantedBy=multi-user.target\n';

const packagedUnitDir = '/usr/lib/systemd/system';
const links = '/etc/systemd/system/multi-user.target.wants';

const systemServices: Readonly<Record<string, string>> = {
  cron: service('Regular background program processing daemon', '/usr/sbin/cron -f -P', installSection),
  ssh: service('OpenBSD Secure Shell server', '/usr/sbin/sshd -D', installSection),
  'systemd-journald': service('Journal Service', '/usr/lib/systemd/systemd-journald'),
  'systemd-resolved': service('Network Name Resolution', '/usr/lib/systemd/systemd-resolved', installSection),
};

type Files = HostState['files'];

const file = (text: string) => ({ text, mode: 0o644, owner: 'root' });
const link = (target: string) => ({ text: '', mode: 0o777, owner: 'root', link: target });

/** Returns the unit file and the symlink that starts it at boot. */
function unit(name: string, text: string): Files {
  const path = `${packagedUnitDir}/${name}.service`;
  const wants = text.includes('WantedBy') ? links : `${packagedUnitDir}/sysinit.target.wants`;
  return { [path]: file(text), [`${wants}/${name}.service`]: link(path) };
}

/** The files that each package installs, keyed by package name. */
export const unitFilesByPackage: Readonly<Record<string, Files>> = {
  containerd: unit('containerd', containerd),
  'containerd.io': unit('containerd', containerd),
  // The package does not enable the service; the administrator has to.
  'cri-dockerd': {
    [`${packagedUnitDir}/cri-docker.service`]: file(criDocker),
    [`${packagedUnitDir}/cri-docker.socket`]: file(criDockerSocket),
  },
  'docker-ce': unit('docker', docker),
  'docker.io': unit('docker', docker),
  // The default configuration has no frontend, so HAProxy listens on no port.
  haproxy: {
    ...unit('haproxy', haproxy),
    '/etc/haproxy/haproxy.cfg': file(
      'global\n\tlog /dev/log\tlocal0\n\tdaemon\n\ndefaults\n\tlog\tglobal\n\tmode\thttp\n',
    ),
  },
  kubelet: unit('kubelet', kubelet),
  kubeadm: { [`${packagedUnitDir}/kubelet.service.d/10-kubeadm.conf`]: file(kubeadmDropIn) },
};

/** The initial unit files of a host. Cluster nodes also get the containerd and kubelet units. */
export function initialUnitFiles(inCluster: boolean): Files {
  const { containerd: runtime, kubelet: own, kubeadm } = unitFilesByPackage;
  return Object.assign(
    {},
    ...Object.entries(systemServices).map(([name, text]) => unit(name, text)),
    ...(inCluster ? [runtime, own, kubeadm] : []),
  );
}
