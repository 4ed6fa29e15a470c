// Changes one setting of a program in a kubeadm cluster, and restarts the program.
import { Cluster } from '#cluster/index.ts';
import type { ProfileName } from '#cluster/profiles/index.ts';
import { mergePatch } from '#kubernetes/apimachinery/jsonMerge.ts';
import type { Json } from '#lib/json.ts';
import type { AddonProgram } from '#lib/settings/addons.ts';
import type { ConfigurableProgram } from '#lib/settings/index.ts';
import { parseYaml, toYaml } from '#lib/yaml/yaml.ts';
import { initialClusterState } from '../../practice/labs/learner.ts';
import { TerminalDriver } from '../../terminalUser.ts';

export interface RootSession {
  cluster: Cluster;
  /** Runs a line as root on the control plane node, and returns its output. */
  run(line: string): Promise<string>;
}

export async function openRootSession(profile: ProfileName = 'kubeadm'): Promise<RootSession> {
  const driver = new TerminalDriver(new Cluster(initialClusterState(profile)));
  await driver.session(['ssh controlplane', 'sudo -i', 'export KUBECONFIG=/etc/kubernetes/admin.conf']);
  return {
    cluster: driver.cluster,
    async run(line) {
      const echo = `${driver.terminal.prompt}${line}\n`;
      return (await driver.type(line)).slice(echo.length);
    },
  };
}

const write = (path: string, text: string, prefix = ''): string =>
  `${prefix}tee ${path} > /dev/null <<'END'\n${text}\nEND`;

/** Builds the object that has `value` at a dotted path. */
export const nestValue = (path: string, value: Json): Json =>
  path.split('.').reduceRight((inner, name) => ({ [name]: inner }), value);

const withFlag = (argv: string[], name: string, value: Json): string[] => [
  ...argv.filter((arg) => !arg.startsWith(`${name}=`)),
  ...(value === null ? [] : [`${name}=${value}`]),
];

/** The scheduler can read this directory. */
export const schedulerDirectory = '/etc/kubernetes/scheduler';

async function setStaticPodFlag({ run }: RootSession, program: string, name: string, value: Json): Promise<void> {
  const path = `/etc/kubernetes/manifests/${program}.yaml`;
  const pod: Json = parseYaml(await run(`cat ${path}`));
  const [container] = pod.spec.containers;
  container.command = withFlag(container.command, name, value);
  if (name === '--secure-port') container.ports[0].containerPort = Number(value);
  if (program === 'kube-scheduler' && pod.spec.volumes.length === 1) {
    container.volumeMounts.push({ name: 'config', mountPath: schedulerDirectory });
    pod.spec.volumes.push({ name: 'config', hostPath: { path: schedulerDirectory, type: 'DirectoryOrCreate' } });
  }
  if (name === '--audit-log-path' && value) {
    container.volumeMounts.push({ name: 'log', mountPath: '/var/log' });
    pod.spec.volumes.push({ name: 'log', hostPath: { path: '/var/log' } });
  }
  await run(write(path, toYaml(pod)));
}

async function configureKubeProxy({ run }: RootSession, name: string, value: Json): Promise<void> {
  const patch = async (object: string, change: (object: Json) => void): Promise<void> => {
    const parsed = JSON.parse(await run(`kubectl -n kube-system get ${object} kube-proxy -o json`));
    change(parsed);
    await run(`kubectl replace -f - <<'END'\n${JSON.stringify(parsed)}\nEND`);
  };
  if (name.startsWith('--'))
    return patch('daemonset', ({ spec }) => {
      const [container] = spec.template.spec.containers;
      container.command = withFlag(container.command, name, value);
    });
  await patch('configmap', ({ data }) => {
    data['config.conf'] = toYaml(mergePatch(parseYaml(data['config.conf']), value));
  });
  await run('kubectl -n kube-system delete pods -l k8s-app=kube-proxy');
}

/** The profile that has each add-on, and its namespace and workload. */
const addonWorkloads: Record<AddonProgram, [ProfileName, string, string]> = {
  coredns: ['standard', 'kube-system', 'deployment/coredns'],
  flanneld: ['nocni', 'kube-flannel', 'daemonset/kube-flannel-ds'],
  'ingress-nginx': ['ing', 'ingress-nginx', 'deployment/ingress-nginx-controller'],
  'local-path-provisioner': ['standard', 'local-path-storage', 'deployment/local-path-provisioner'],
  'metrics-server': ['standard', 'kube-system', 'deployment/metrics-server'],
  'nginx-gateway': ['gw', 'nginx-gateway', 'deployment/nginx-gateway'],
};

const isAddon = (program: ConfigurableProgram): program is AddonProgram => program in addonWorkloads;

export const openSessionFor = (program: ConfigurableProgram): Promise<RootSession> =>
  program === 'flanneld'
    ? openFlannelSession()
    : openRootSession(isAddon(program) ? addonWorkloads[program][0] : 'kubeadm');

async function openFlannelSession(): Promise<RootSession> {
  const session = await openRootSession('nocni');
  await session.run(
    'curl -sL https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml | sed s/10.244/10.120/ | kubectl apply -f -; sleep 60',
  );
  return session;
}

/** Recreates the workload, so that no Pod keeps the old settings. Only flannel has a configuration file. */
async function configureAddon({ run }: RootSession, program: AddonProgram, name: string, value: Json): Promise<void> {
  const [, namespace, workload] = addonWorkloads[program];
  const replace = async (object: string, change: (object: Json) => void): Promise<void> => {
    const parsed = JSON.parse(await run(`kubectl -n ${namespace} get ${object} -o json`));
    change(parsed);
    await run(`kubectl replace --force -f - <<'END'\n${JSON.stringify(parsed)}\nEND`);
  };
  if (!name.startsWith('--'))
    await replace('configmap/kube-flannel-cfg', ({ data }) => {
      data['net-conf.json'] = JSON.stringify(mergePatch(JSON.parse(data['net-conf.json']), value));
    });
  await replace(workload, ({ spec }) => {
    const [container] = spec.template.spec.containers;
    if (name.startsWith('--')) container.args = withFlag(container.args ?? [], name, value);
  });
  await run('sleep 30');
}

async function configureKubelet({ run }: RootSession, name: string, value: Json): Promise<void> {
  const path = '/var/lib/kubelet/config.yaml';
  if (name.startsWith('--'))
    await run(write('/etc/default/kubelet', `KUBELET_EXTRA_ARGS=${name}=${value}`, 'ssh node01 '));
  else await run(write(path, toYaml(mergePatch(parseYaml(await run(`ssh node01 cat ${path}`)), value)), 'ssh node01 '));
  await run('ssh node01 systemctl restart kubelet');
}

/**
 * `value` is the value of a flag, or null to remove it. For a field, it is a merge patch for the whole file or, for
 * containerd, the file's text. The kubelet and containerd are those of node01.
 */
export async function configure(
  session: RootSession,
  program: ConfigurableProgram,
  name: string,
  value: Json,
): Promise<void> {
  if (isAddon(program)) await configureAddon(session, program, name, value);
  else if (program === 'kubelet') await configureKubelet(session, name, value);
  else if (program === 'kube-proxy') await configureKubeProxy(session, name, value);
  else if (program === 'containerd' && name.startsWith('$')) {
    const directory = '/etc/systemd/system/containerd.service.d';
    await session.run(`ssh node01 mkdir -p ${directory}`);
    await session.run(
      write(`${directory}/${name.slice(1)}.conf`, `[Service]\nEnvironment=${name.slice(1)}=${value}`, 'ssh node01 '),
    );
    await session.run('ssh node01 "systemctl daemon-reload; systemctl restart containerd"');
  } else if (program === 'containerd') {
    await session.run(write('/etc/containerd/config.toml', value, 'ssh node01 '));
    await session.run('ssh node01 systemctl restart containerd');
  } else if (name.startsWith('--')) await setStaticPodFlag(session, program, name, value);
  else {
    const path = `${schedulerDirectory}/config.yaml`;
    const base = {
      apiVersion: 'kubescheduler.config.k8s.io/v1',
      kind: 'KubeSchedulerConfiguration',
      clientConnection: { kubeconfig: '/etc/kubernetes/scheduler.conf' },
    };
    await session.run(`mkdir -p ${schedulerDirectory}; ${write(path, toYaml(mergePatch(base, value)))}`);
    await setStaticPodFlag(session, program, '--config', path);
  }
  await session.run('sleep 60');
}
