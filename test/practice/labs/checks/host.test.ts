// host: the state that conditions can read, and how a failure is reported.
import { describe, expect, it } from 'vitest';
import { PreparationError, runSetupStep } from '#practice/labs/prepare.ts';
import { version } from '../../../versions.ts';
import { clusterAfter, findingsOf, findingsSince } from './fixture.ts';

const world = clusterAfter([]);

describe('host state available to conditions', () => {
  it.each([
    [
      'controlplane',
      'host.units.kubelet == {"active": "active", "enabled": true, "masked": false, "since": host.units.kubelet.since}',
    ],
    ['controlplane', '!("etcd" in host.units) && host.units.ssh.since < host.now'],
    ['controlplane', 'host.processes["kube-apiserver"].flags["etcd-servers"] == "https://127.0.0.1:2379"'],
    [
      'controlplane',
      '["etcd-certfile", "etcd-keyfile", "etcd-cafile"].all(f, host.processes["kube-apiserver"].flags[f] in host.files)',
    ],
    [
      'controlplane',
      'host.processes["kube-scheduler"].image.endsWith(host.processes["kube-apiserver"].image.split(":")[1])',
    ],
    [
      'controlplane',
      'host.processes["etcd"].pod == "etcd-controlplane" && host.processes["etcd"].namespace == "kube-system" && host.processes["etcd"].container == "etcd"',
    ],
    ['controlplane', 'host.processes.etcd.hostPaths["key-file"] == "/etc/kubernetes/pki/etcd/server.key"'],
    ['controlplane', '!("name" in host.processes.etcd.hostPaths)'],
    ['node01', 'host.processes.kubelet.hostPaths.config == "/var/lib/kubelet/config.yaml"'],
    ['controlplane', '!("nginx" in host.processes)'],
    ['node01', '!("kube-apiserver" in host.processes) && "kube-proxy" in host.processes'],
    [
      'node01',
      'host.processes.kubelet.flags == {"bootstrap-kubeconfig": "/etc/kubernetes/bootstrap-kubelet.conf", "kubeconfig": "/etc/kubernetes/kubelet.conf", "config": "/var/lib/kubelet/config.yaml"}',
    ],
    ['node01', 'host.files["/var/lib/kubelet/config.yaml"].yaml.authentication.x509.clientCAFile in host.files'],
    [
      'node01',
      'host.files["/etc/kubernetes/kubelet.conf"].yaml.clusters[0].cluster.server == "https://172.30.1.2:6443"',
    ],
    [
      'node01',
      'host.files["/etc/modules-load.d/k8s.conf"].lines == ["overlay", "br_netfilter"] && host.files["/etc/fstab"].lines.all(l, !l.contains("swap"))',
    ],
    [
      'node01',
      'host.files["/etc/hostname"].text == "node01\\n" && host.files["/etc/hostname"].mode == "0644" && host.files["/opt"].directory && host.files["/opt"].group == "candidate"',
    ],
    [
      'node01',
      '[host.files["/var/lib/kubelet/pki/kubelet-client-current.pem"].certificates[0]].all(c, c.subject == {"CN": "system:node:node01", "O": ["system:nodes"]} && c.issuer.CN == "kubernetes" && c.notBefore < host.now && c.notAfter - host.now > duration("7200h") && !c.isCA)',
    ],
    [
      'controlplane',
      'host.files["/etc/kubernetes/pki/apiserver.crt"].certificates[0].sans.exists(n, n == "10.96.0.1")',
    ],
    [
      'controlplane',
      'host.files["/etc/kubernetes/admin.conf"].certificates.map(c, c.subject.CN) == ["kubernetes", "kubernetes-admin"]',
    ],
    [
      'controlplane',
      'host.files.filter(p, p.endsWith(".crt")).all(p, host.files[p].certificates.all(c, c.notAfter - host.now > duration("7200h")))',
    ],
    [
      'node02',
      'host.parameters["net.ipv4.ip_forward"] == "1" && host.parameters["net.bridge.bridge-nf-call-iptables"] == "1" && host.modules == ["overlay", "br_netfilter"] && host.swaps == []',
    ],
    [
      'base',
      '!("net.bridge.bridge-nf-call-iptables" in host.parameters) && host.parameters["net.ipv4.ip_forward"] == "0" && host.modules == []',
    ],
    [
      'node02',
      `host.packages.kubeadm == {"version": "${version}-1.1", "held": true} && !host.packages["cri-tools"].held && !("cri-dockerd" in host.packages)`,
    ],
    ['node02', 'host.images.exists(i, i.startsWith("registry.k8s.io/kube-proxy:"))'],
    ['node02', 'asked.status == 0 && asked.stdout == "node02 root\\n"'],
  ])('%s: %s', (host, that) => {
    const spec = {
      host,
      run: { asked: 'echo $(hostname) $(whoami)' },
      conditions: [{ that, expect: 'it' }],
    };
    expect(findingsOf(world, 'host', spec)).toEqual([]);
  });
});

it.each(['!("kubelet" in host.units)', 'host.name == "node01" && !(("kubelet" in host.units) && (host.swaps == []))'])(
  'reports the condition as not met when %s fails',
  (that) => {
    const spec = {
      host: 'node01',
      conditions: [{ that, expect: 'it' }],
    };
    expect(findingsOf(world, 'host', spec)).toEqual(['it | this condition is not met']);
  },
);

describe('commands that need a terminal', () => {
  it.each([['tail -f /etc/hostname', 'the command never exits']])('%s', (line, why) => {
    const spec = {
      host: 'node01',
      run: { asked: line },
      conditions: [{ that: 'true', expect: 'it' }],
    };
    expect(findingsOf(world, 'host', spec)).toEqual([`x | ${why}`]);
    expect(() => runSetupStep(`ssh node01 "${line}"`, world.fork(), {})).toThrow(
      new PreparationError(`ssh node01 "${line}"`, why),
    );
  });
});

describe('remembered files', () => {
  const that = 'old["/etc/fstab"].lines == host.files["/etc/fstab"].lines';
  const conditions = [{ that, expect: 'the original entries', found: '"others"' }];
  const fields = { host: 'node01', remember: ['/etc/fstab'], conditions };
  const edited = clusterAfter(['ssh node01 "echo /swap none swap sw 0 0 >> /etc/fstab"'], world);

  it('are compared with the start', () => {
    expect(findingsSince(world, world, 'host', fields)).toEqual([]);
    expect(findingsSince(world, edited, 'host', fields)).toEqual(['the original entries | others']);
  });

  it('count as unchanged in an attempt that did not record them', () => {
    expect(findingsOf(edited, 'host', fields)).toEqual([]);
  });
});
