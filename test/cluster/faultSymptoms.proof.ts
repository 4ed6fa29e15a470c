// Tests that faults in host files, permissions and flags show their real symptom or a notice.
import { describe, expect, it } from 'vitest';
import { listNotices } from '#cluster/notices.ts';
import { parseArgvFlags } from '#linux/host/index.ts';
import { configure, openRootSession } from '../lib/settings/configure.ts';

const notice = (subject: string): string => `cka-lab: the ${subject} is not simulated. This is a limit of the lab.`;
const logs = (program: string, options = ''): string =>
  `kubectl -n kube-system logs ${program}-controlplane ${options}`;
const runOnNode = `kubectl run p --image=nginx --overrides='{"spec":{"nodeName":"node01"}}' > /dev/null`;
const statusOfPod = `kubectl get pod p --no-headers | awk '{print $3}'`;
const lastMessages = (count: number): string => `tail -n ${count} | cut -d ']' -f 2- | sort`;

it('accumulates repeated list flags, and takes the last value of others', () => {
  const argv = ['--controllers=*', '--v=1', '--controllers', 'a,b', '--controllers=', '--v=2'];
  expect(Object.fromEntries(parseArgvFlags(argv))).toEqual({ controllers: '*,a,b', v: '2' });
});

describe('a host', () => {
  it('reports the unit directives that are not simulated, and no others', async () => {
    const { run, cluster } = await openRootSession();
    const directory = '/etc/systemd/system/containerd.service.d';
    const text = '[Service]\\nMemoryMax=5M\\nRestartSec=3\\nDelegate=yes\\nLimitNOFILE=8\\n';
    await run(`mkdir -p ${directory}; printf '${text}' > ${directory}/a.conf; systemctl restart containerd`);
    expect(listNotices(cluster.state)).toEqual([]);
    await run('systemctl daemon-reload; systemctl restart containerd');
    const expected = ['MemoryMax=5M', 'LimitNOFILE=8'].map((each) => notice(`containerd.service setting ${each}`));
    expect(listNotices(cluster.state)).toEqual(expected);
    expect(await run('journalctl -u containerd -o cat | grep cka-lab:')).toBe(`${expected.join('\n')}\n`);
  });

  it('reports harmful sysctl values and unknown CNI fields', async () => {
    const { run, cluster } = await openRootSession();
    await run('sysctl -w vm.swappiness=1 net.netfilter.nf_conntrack_max=8; echo 2 > /proc/sys/vm/overcommit_memory');
    const config = '{"name":"a","type":"bridge","mtu":100,"ipam":{"type":"host-local","subnet":"10.9.0.0/24"}}';
    await run(`sleep 1; echo '${config}' > /etc/cni/net.d/01-a.conf; sleep 30`);
    expect(listNotices(cluster.state)).toEqual([
      notice('sysctl setting net.netfilter.nf_conntrack_max=8'),
      notice('sysctl setting vm.overcommit_memory=2'),
      notice('CNI setting mtu=100'),
    ]);
  });

  it('forgets the unit of a removed package', async () => {
    const { run } = await openRootSession();
    await run('apt-get remove -y --allow-change-held-packages kubelet');
    expect(await run('systemctl status kubelet; echo $?')).toBe('Unit kubelet.service could not be found.\n4\n');
  });

  it('selects the digest of openssl dgst', async () => {
    const { run } = await openRootSession();
    for (const digest of ['sha256', 'sha1', 'md5'])
      expect(await run(`echo a | openssl dgst -${digest} -hex | sed 's/^.* //'`)).toBe(
        await run(`echo a | ${digest}sum | cut -d ' ' -f 1`),
      );
  });
});

describe('the kubelet', () => {
  it('creates no sandbox without its resolver file', async () => {
    const { run } = await openRootSession();
    await run(`ssh node01 mv /run/systemd/resolve/resolv.conf /root/; ${runOnNode}; sleep 30`);
    expect(
      await run(
        `kubectl get events --field-selector reason=FailedCreatePodSandBox -o jsonpath='{.items[0].message}'; echo`,
      ),
    ).toBe('Failed to create pod sandbox: open /run/systemd/resolve/resolv.conf: no such file or directory\n');
    expect(await run(`ssh node01 mv /root/resolv.conf /run/systemd/resolve/; sleep 60; ${statusOfPod}`)).toBe(
      'Running\n',
    );
  });

  it('counts the Pods from before its restart against maxPods', async () => {
    const { run } = await openRootSession();
    await run(`ssh node01 'echo "maxPods: 1" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'; sleep 180`);
    expect(await run(`${runOnNode}; sleep 30; ${statusOfPod}`)).toBe('OutOfpods\n');
  });
});

describe('a control plane program', () => {
  const bindingErrors = (user: string): string => {
    const denial = (verb: string, resource: string): string =>
      `pods "p" is forbidden: User "${user}" cannot ${verb} resource "${resource}" in API group "" in the namespace "default"`;
    return [
      ['Error scheduling pod; retrying', `running Bind plugin "DefaultBinder": ${denial('create', 'pods/binding')}`],
      ['Error updating pod', denial('patch', 'pods/status')],
    ]
      .map(([text, error]) => ` "${text}" err=${JSON.stringify(error)} logger="UnhandledError" pod="default/p"\n`)
      .join('');
  };
  const recentBindingErrors = `${logs('kube-scheduler', '--since=15s')} | grep schedule_one | ${lastMessages(2)}`;

  it('logs denied bindings until its permissions are restored', async () => {
    const { run } = await openRootSession();
    const name = 'system:kube-scheduler';
    await run(`kubectl delete clusterrolebinding ${name}; sleep 5; kubectl run p --image=nginx; sleep 600`);
    expect(await run(recentBindingErrors)).toBe(bindingErrors(name));
    await run(`kubectl create clusterrolebinding ${name} --clusterrole ${name} --user ${name}; sleep 60`);
    expect(await run(`${statusOfPod}; ${logs('kube-scheduler', '--since=50s')}`)).toBe('Running\n');
  });

  it('logs denied bindings under the identity in its kubeconfig', async () => {
    const { run } = await openRootSession();
    await run('cp /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf');
    await run('crictl stop $(crictl ps -q --name kube-scheduler); sleep 60; kubectl run p --image=nginx; sleep 120');
    expect(await run(recentBindingErrors)).toBe(bindingErrors('system:kube-controller-manager'));
    expect(await run('kubectl events --for pod/p')).toContain('running Bind plugin "DefaultBinder"');
  });

  it('logs the denied requests of its controllers and informers', async () => {
    const { run } = await openRootSession();
    await run('kubectl delete clusterrolebinding system:controller:deployment-controller');
    await run('kubectl create deployment web --image=nginx; sleep 30');
    expect(await run(logs('kube-controller-manager', '--tail=1'))).toMatch(/deployment-controller\\" cannot /);
    await run('kubectl delete clusterrolebinding system:kube-controller-manager; sleep 600');
    expect(await run(logs('kube-controller-manager', '--since=60s'))).toContain(
      'failed to list *v1.Pod: pods is forbidden: User \\"system:kube-controller-manager\\" cannot list',
    );
  });

  it('logs tokens that no key verifies, until a second flag adds the right key', async () => {
    const session = await openRootSession();
    const { run } = session;
    await configure(session, 'kube-apiserver', '--service-account-key-file', '/etc/kubernetes/pki/ca.crt');
    const recent = `${logs('kube-apiserver', '--since=15s')} | ${lastMessages(1)}`;
    expect(await run(`sleep 120; ${recent}`)).toBe(
      ' "Unable to authenticate the request" err="[invalid bearer token, go-jose/go-jose: error in cryptographic primitive]"\n',
    );
    const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
    await run(
      `sed -i 's,^\\( *- \\)--service-account-key-file=.*,\\1--service-account-key-file=/etc/kubernetes/pki/sa.pub\\n&,' ${manifest}`,
    );
    expect(await run(`sleep 180; grep -c account-key-file ${manifest}; ${recent}`)).toBe('2\n');
  });

  it('logs an exceeded etcd quota', async () => {
    const session = await openRootSession();
    await configure(session, 'etcd', '--quota-backend-bytes', 1000);
    await session.run('kubectl create configmap a; sleep 10');
    const log = await session.run('crictl logs $(crictl ps -q --name etcd) 2>&1');
    expect(log.match(/message exceeded backend quota|"alarm":"NOSPACE"/g)).toEqual([
      'message exceeded backend quota',
      '"alarm":"NOSPACE"',
    ]);
    expect(log).toContain('"msg":"failed to apply request","error":"etcdserver: no space"');
  });
});
