// The goal `prepare-host`: configure the kernel, the container runtime and the packages of a host for kubeadm.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectThat, expectValue, type TaskCheck } from '../checks.ts';
import { kubernetesDocs, memorize } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { onHost, script, stepComment, taskScript, withOutput } from '../scripts.ts';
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
    passage: 'prepare-machines#disable-swap-and-configure-the-kernel',
    checks: checkPersistently(
      'kernel',
      host,
      'The kernel parameters are set',
      'Pod and Service traffic depends on how the kernel forwards, filters and tracks packets.',
      conditions,
    ),
    run: script(
      modules.length > 0 &&
        script(
          stepComment(
            'Load the kernel modules, now and at boot',
            `Some of the parameters exist only while ${codeList(modules)} ${modules.length > 1 ? 'are' : 'is'} loaded. ${memorize('the names and `/etc/modules-load.d`')}`,
          ),
          onHost(host, load, saveModules),
        ),
      stepComment('Set the kernel parameters', 'The file applies at boot, and `sysctl --system` applies it now.'),
      onHost(host, save, 'sudo sysctl --system'),
    ),
    verify: onHost(
      host,
      `sudo sysctl ${parameters.map(({ name }) => name).join(' ')}`,
      `grep -r "^[a-z]" /etc/sysctl.d${modules.length > 0 ? ' /etc/modules-load.d' : ''}`,
    ),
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
      'Pod and Service traffic depends on how the kernel forwards, filters and tracks packets. `sysctl -w` and `modprobe` alone last only until the next reboot.',
  };
}

const disableSwap = ({ host }: HostSpec): Subtask => ({
  id: 'swap',
  steps: ['Disable swap.'],
  passage: 'prepare-machines#disable-swap-and-configure-the-kernel',
  checks: checkPersistently(
    'swap',
    host,
    'Swap is disabled',
    'By default, the kubelet does not start on a host that has swap enabled.',
    [expectThat('host.swaps == []', 'no active swap', 'swap is enabled')],
  ),
  run: script(
    stepComment('Disable swap, now and at boot'),
    onHost(host, 'sudo swapoff -a', 'sudo sed -i /swap/d /etc/fstab'),
  ),
  verify: script(withOutput(onHost(host, 'free -m'), 'total', '^Swap'), onHost(host, 'cat /etc/fstab')),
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
  explanation: 'By default, the kubelet does not start on a host that has swap enabled.',
});

/** The driver in the configuration file, and the one that is active. */
const showDrivers = ['containerd config dump', 'crictl info 2>&1'].map((show) => `sudo ${show} | grep SystemdCgroup`);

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
    passage: 'prepare-machines#install-a-container-runtime',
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
    run: script(
      stepComment(
        'Select the cgroup driver of containerd',
        'Generate the complete default configuration, and change one option. containerd reads the file only when it starts.',
      ),
      onHost(host, generate, edit, restart),
    ),
    verify: onHost(host, ...showDrivers),
    wrong: [
      taskScript(
        'no-restart',
        'You did not restart containerd, which reads its configuration only at startup.',
        onHost(host, generate, edit),
      ),
      taskScript('default', 'The required setting still has its default.', onHost(host, generate, restart)),
    ],
    hint: '`containerd config default` prints a complete configuration for `/etc/containerd/config.toml`.',
    explanation: 'The kubelet and the container runtime must use the same cgroup driver.',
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
    passage: 'prepare-machines#install-a-runtime-from-a-package-file',
    checks: checkPersistently(
      'cri-dockerd',
      host,
      'cri-docker is running',
      'Docker Engine does not implement the CRI, so the kubelet needs cri-dockerd to use it.',
      conditions,
    ),
    run: script(
      stepComment('Install and start cri-dockerd', '`enable --now` starts the service now and at boot.'),
      onHost(host, install, 'sudo systemctl enable --now cri-docker.service 2>&1'),
    ),
    verify: onHost(host, 'systemctl is-enabled cri-docker', 'systemctl is-active cri-docker'),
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
    explanation: 'cri-dockerd translates the CRI requests of the kubelet for Docker Engine.',
  };
}

function installPackages({ host }: HostSpec): Subtask {
  const version = '__K8S_VERSION__';
  const install = `sudo apt-get update && sudo apt-get install -y ${kubernetesPackages.map((name) => `${name}=${version}-1.1`).join(' ')}`;
  const hold = `sudo apt-mark hold ${kubernetesPackages.join(' ')}`;
  return {
    id: 'packages',
    steps: [`Install version ${code(version)} of ${codeList(kubernetesPackages)}, and hold the packages.`],
    passage: 'prepare-machines#install-kubeadm-kubelet-and-kubectl',
    checks: [createPackagesCheck(host, version)],
    run: script(
      stepComment(
        'Install and hold the packages',
        '`apt-cache madison` shows the full version, which `PACKAGE=VERSION` needs.',
      ),
      onHost(host, 'sudo apt-get update'),
      withOutput(onHost(host, 'apt-cache madison kubeadm'), `(kubeadm \\| +${version}-\\S+)`),
      onHost(host, install.replace(/.* && /, ''), hold),
    ),
    verify: onHost(host, 'kubeadm version -o short', 'apt-mark showhold'),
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
      'Without a hold, a routine system upgrade would change the Kubernetes packages without running kubeadm.',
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
  const repository = 'https://pkgs.k8s.io/core:/stable:/v__K8S_MINOR__/deb/';
  const keyring = '/etc/apt/keyrings/kubernetes-apt-keyring.gpg';
  return composeTask(
    steps.map((step) => create[step](spec)),
    {
      profile: 'bare',
      verify: stepComment(
        'Verify the host',
        'Check each setting twice: as it is now, and in the file or unit that restores it at boot.',
      ),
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
