// The goal `prepare-host`: configure the kernel, the container runtime and the packages of a host for kubeadm.
import type { CheckCondition } from '../../checks/condition.ts';
import { expectThat, expectValue, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { onHost, taskScript } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, codeList } from '../text.ts';
import { createPackagesCheck, kubernetesPackages } from './common.ts';

interface HostSpec {
  host: string;
  steps: ('kernel' | 'swap' | 'containerd' | 'cri-dockerd' | 'packages')[];
  parameters: { name: string; value: string; module?: string }[];
}

/** Grades the conditions now, and after a reboot. */
const checkPersistently = (
  id: string,
  host: string,
  subject: string,
  why: string,
  conditions: CheckCondition[],
): TaskCheck[] => [
  { id, kind: 'host', title: subject, why, weight: 20, host, conditions },
  {
    id: `${id}-persistent`,
    kind: 'reboot',
    title: `${subject} after a reboot`,
    why: 'A reboot discards runtime settings, and applies only the configuration files and enabled units.',
    weight: 15,
    host,
    within: 30,
    hold: 0,
    conditions,
  },
];

function configureKernel({ host, parameters }: HostSpec): Subtask {
  const modules = parameters.flatMap(({ module }) => module ?? []);
  const assignments = parameters.map(({ name, value }) => `${name}=${value}`);
  const load = modules.length > 0 && `sudo modprobe -a ${modules.join(' ')}`;
  const saveModules =
    modules.length > 0 && `printf "%s\\n" ${modules.join(' ')} | sudo tee /etc/modules-load.d/k8s.conf`;
  const save = `printf "%s\\n" ${assignments.join(' ')} | sudo tee /etc/sysctl.d/k8s.conf`;
  const conditions = parameters.map(({ name, value }) =>
    expectValue(`host.parameters[?"${name}"].orValue("the parameter does not exist")`, value, `${name} = ${value}`),
  );
  return {
    id: 'kernel',
    steps: [`Set the kernel ${parameters.length > 1 ? 'parameters' : 'parameter'} ${codeList(assignments)}.`],
    checks: checkPersistently(
      'kernel',
      host,
      'The kernel parameters are set',
      'Pod and Service traffic depends on how the kernel forwards, filters and tracks packets.',
      conditions,
    ),
    run: onHost(host, saveModules, load, save, 'sudo sysctl --system'),
    wrong: [
      taskScript(
        'temporary',
        'You set the parameters only until the next reboot.',
        onHost(host, load, `sudo sysctl -w ${assignments.join(' ')}`),
      ),
      modules.includes('br_netfilter')
        ? taskScript(
            'modules',
            'You did not list the modules in `/etc/modules-load.d`, so they are not loaded at boot.',
            onHost(host, load, save, 'sudo sysctl --system'),
          )
        : taskScript(
            'inactive',
            'You wrote the file, but did not apply it, so it takes effect only after a reboot.',
            onHost(host, save),
          ),
    ],
    hint: `\`sysctl --system\` applies the files in \`/etc/sysctl.d\`.${modules.length > 0 ? ' Some parameters exist only after their kernel module is loaded.' : ''}`,
    explanation:
      `A file in \`/etc/sysctl.d\` sets the parameters at boot, ` +
      `and \`sysctl --system\` applies it ` +
      `now.${modules.length > 0 ? ` They require ${codeList(modules)}. A file in \`/etc/modules-load.d\` loads a module at boot.` : ''}`,
  };
}

const disableSwap = ({ host }: HostSpec): Subtask => ({
  id: 'swap',
  steps: ['Disable swap.'],
  checks: checkPersistently(
    'swap',
    host,
    'Swap is disabled',
    'By default, the kubelet does not start on a host that has swap enabled.',
    [expectThat('host.swaps == []', 'no active swap', 'swap is enabled')],
  ),
  run: onHost(host, 'sudo swapoff -a', 'sudo sed -i /swap/d /etc/fstab'),
  wrong: [
    taskScript(
      'temporary',
      'You left the swap entry in `/etc/fstab`, so swap is enabled again at the next reboot.',
      onHost(host, 'sudo swapoff -a'),
    ),
    taskScript(
      'inactive',
      'You only edited `/etc/fstab`, so swap stays enabled until the next reboot.',
      onHost(host, 'sudo sed -i /swap/d /etc/fstab'),
    ),
  ],
  hint: '`swapon --show` lists the active swap, and `/etc/fstab` enables it at boot.',
  explanation: '`swapoff -a` disables swap now, and removing its entry from `/etc/fstab` keeps it disabled.',
});

function configureContainerd({ host }: HostSpec): Subtask {
  const read =
    'crictl --runtime-endpoint unix:///run/containerd/containerd.sock info | jq .config.containerd.runtimes.runc.options.SystemdCgroup';
  const generate =
    'sudo mkdir -p /etc/containerd && containerd config default | sudo tee /etc/containerd/config.toml > /dev/null';
  const edit = 'sudo sed -i "s/SystemdCgroup = false/SystemdCgroup = true/" /etc/containerd/config.toml';
  const restart = 'sudo systemctl restart containerd';
  return {
    id: 'containerd',
    steps: ['Configure containerd to use the `systemd` cgroup driver.'],
    checks: [
      {
        id: 'containerd',
        kind: 'host',
        title: 'containerd uses the systemd cgroup driver',
        why: 'Two cgroup managers on one host make it unstable under resource pressure.',
        weight: 35,
        host,
        run: { driver: read, restarted: `systemctl restart containerd && ${read}` },
        conditions: [
          expectThat(
            'driver.stdout.trim() == "true"',
            'containerd running with the systemd cgroup driver',
            'it uses cgroupfs or is not running',
          ),
          expectThat(
            'driver.stdout.trim() != "true" || restarted.stdout.trim() == "true"',
            'the setting in the configuration file',
            'it is lost when containerd restarts',
          ),
        ],
      },
    ],
    run: onHost(host, generate, edit, restart),
    wrong: [
      taskScript(
        'no-restart',
        'You did not restart containerd, which reads its configuration only at startup.',
        onHost(host, generate, edit),
      ),
      taskScript(
        'default',
        'You kept the default configuration instead of changing the required setting.',
        onHost(host, generate, restart),
      ),
    ],
    hint: '`containerd config default` prints a complete configuration for `/etc/containerd/config.toml`.',
    explanation:
      'The runc option `SystemdCgroup = true` selects the driver. containerd reads its configuration only when it starts.',
  };
}

function installCriDockerd({ host }: HostSpec): Subtask {
  const install = 'sudo dpkg -i /opt/packages/cri-dockerd_*.deb';
  const conditions = [
    expectValue('host.units[?"cri-docker"].?active.orValue("not installed")', 'active', 'cri-docker.service active'),
  ];
  return {
    id: 'cri-dockerd',
    steps: ['Install the `cri-dockerd` package from `/opt/packages`, and enable and start the service `cri-docker`.'],
    checks: checkPersistently(
      'cri-dockerd',
      host,
      'cri-docker is running',
      'Docker Engine does not implement the CRI, so the kubelet needs cri-dockerd to use it.',
      conditions,
    ),
    run: onHost(host, install, 'sudo systemctl enable --now cri-docker.service 2>&1'),
    wrong: [
      taskScript(
        'apt',
        'You looked for the package in the apt repositories, which do not have it.',
        onHost(host, 'sudo apt-get install -y cri-dockerd'),
      ),
      taskScript(
        'disabled',
        'You did not enable the service, so it does not start after a reboot.',
        onHost(host, install, 'sudo systemctl start cri-docker', 'sudo systemctl disable cri-docker'),
      ),
    ],
    hint: '`dpkg -i FILE` installs a package file.',
    explanation:
      'cri-dockerd translates the CRI requests of the kubelet for Docker Engine. `systemctl enable --now` starts it now and at boot.',
  };
}

function installPackages({ host }: HostSpec): Subtask {
  const version = '__K8S_VERSION__';
  const install = `sudo apt-get update && sudo apt-get install -y ${kubernetesPackages.map((name) => `${name}=${version}-1.1`).join(' ')}`;
  const hold = `sudo apt-mark hold ${kubernetesPackages.join(' ')}`;
  return {
    id: 'packages',
    steps: [`Install version ${code(version)} of ${codeList(kubernetesPackages)}, and hold the packages.`],
    checks: [createPackagesCheck(host, version)],
    run: onHost(host, install, hold),
    wrong: [
      taskScript(
        'no-hold',
        'You did not hold the packages with `apt-mark hold`, so the next system upgrade changes them.',
        onHost(host, install),
      ),
      taskScript(
        'latest',
        'You installed the latest version instead of the one that the task names.',
        onHost(host, `sudo apt-get install -y ${kubernetesPackages.join(' ')}`, hold),
      ),
    ],
    hint: '`apt-cache madison kubeadm` lists the versions, and `apt-mark hold` holds a package.',
    explanation:
      'apt installs the latest version unless you write `PACKAGE=VERSION`. A hold keeps system upgrades from changing it.',
  };
}

function buildHostTask(spec: HostSpec): TaskContent {
  const { host, steps } = spec;
  const create = {
    kernel: configureKernel,
    swap: disableSwap,
    containerd: configureContainerd,
    'cri-dockerd': installCriDockerd,
    packages: installPackages,
  };
  const hasDocker = steps.includes('cri-dockerd');
  const [repository, keyring] = [
    'https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/',
    '/etc/apt/keyrings/kubernetes-apt-keyring.gpg',
  ];
  return composeTask(
    steps.map((step) => create[step](spec)),
    {
      profile: 'bare',
      exemptions: [
        { proof: 'findings', scripts: ['kernel-modules.sh'], reason: 'The difference appears only after a reboot.' },
      ],
      host,
      context: [
        `The host ${code(host)} will join a cluster later. ${hasDocker ? 'Docker Engine' : 'containerd'} is installed, and the Kubernetes package repository is configured.`,
      ],
      lead: 'Prepare the host. All changes must be active now and persist across reboots:',
      docs: [
        kubernetesDocs('Container Runtimes', 'setup/production-environment/container-runtimes', 'container runtimes'),
        kubernetesDocs(
          'Installing kubeadm',
          'setup/production-environment/tools/kubeadm/install-kubeadm',
          'install kubeadm',
        ),
      ],
      hints: ['Most settings of a host have one command for the running system, and one file that applies at boot.'],
      prepare: [
        onHost(host, `curl -fsSL ${repository}Release.key | gpg --dearmor -o ${keyring}`),
        onHost(host, `echo "deb [signed-by=${keyring}] ${repository} /" > /etc/apt/sources.list.d/kubernetes.list`),
        onHost(host, `apt-get update && apt-get install -y ${hasDocker ? 'docker-ce' : 'containerd'} cri-tools`),
        hasDocker &&
          onHost(
            host,
            'mkdir /opt/packages && cd /opt/packages && curl -fsSLO https://github.com/Mirantis/cri-dockerd/releases/latest/download/cri-dockerd_0.3.21.3-0.debian-bookworm_amd64.deb',
          ),
      ],
    },
  );
}

export const prepareHostGoal = defineGoal<HostSpec>({
  id: 'prepare-host',
  draw(draw, level) {
    const runtime = draw.pick(['containerd', 'cri-dockerd']);
    const parameters = [
      { name: 'net.bridge.bridge-nf-call-iptables', value: '1', module: 'br_netfilter' },
      { name: 'net.netfilter.nf_conntrack_max', value: draw.pick(['196608', '524288']), module: 'nf_conntrack' },
    ];
    return {
      host: draw.pick(['n2', 'n3']),
      steps:
        level === 1
          ? draw.sample(['kernel', 'swap', 'packages'], 2)
          : [runtime, 'kernel', ...draw.sample(['swap', 'packages'], level - 1)],
      parameters: [{ name: 'net.ipv4.ip_forward', value: '1' }, ...draw.sample(parameters, level - 1)],
    };
  },
  outline: ({ steps, parameters }) => {
    const hasRuntime = steps.includes('containerd') || steps.includes('cri-dockerd');
    return {
      title: 'Prepare a host for kubeadm',
      skills: steps.includes('cri-dockerd')
        ? ['extension-interfaces', 'host-preparation']
        : ['host-preparation', hasRuntime && 'extension-interfaces'],
      minutes: 1 + 2 * steps.length,
      shape: [...steps, ...parameters.map(({ module }) => module)],
    };
  },
  build: buildHostTask,
});
