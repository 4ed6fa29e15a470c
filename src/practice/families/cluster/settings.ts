// The goal `settings`: change a setting of a control plane component or of a kubelet. All of them are simulated.
import type { TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import type { TaskDraw } from '../draw.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { onHost, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, paragraph, plainText } from '../text.ts';
import { workerNodes } from './common.ts';
import { buildKubeletTask, drawKubeletSettings, type KubeletSetting, reconfigureLink } from './kubeletSettings.ts';

interface FlagSetting {
  component: 'kube-apiserver' | 'kube-controller-manager';
  flag: string;
  value: string;
  effect: string;
  /** A CEL expression for whether the string `v` is equivalent to `value`. */
  accepts: string;
}

function drawFlagSetting(draw: TaskDraw): FlagSetting {
  const hours = draw.int(2, 6);
  const seconds = draw.pick([60, 90, 120]);
  const count = draw.pick([50, 100, 500]);
  const port = draw.pick([33000, 34000, 35000]);
  const days = draw.pick([30, 60, 90]);
  const plugin = draw.pick(['AlwaysPullImages', 'NamespaceAutoProvision']);
  const server = 'kube-apiserver';
  const manager = 'kube-controller-manager';
  const lasting = (value: string) => ({ value, accepts: `v != "" && duration(v) == duration("${value}")` });
  const exactly = (value: number) => ({ value: `${value}`, accepts: `v == "${value}"` });
  return draw.pick<FlagSetting>([
    { component: server, flag: 'event-ttl', ...lasting(`${hours}h`), effect: `retain Events for ${hours} hours` },
    {
      component: server,
      flag: 'service-node-port-range',
      value: `30000-${port}`,
      accepts: `v in ["30000-${port}", "30000+${port - 30000}"]`,
      effect: `use the NodePort range ${code(`30000-${port}`)}`,
    },
    {
      component: server,
      flag: 'default-unreachable-toleration-seconds',
      ...exactly(seconds),
      effect: `give new Pods a default toleration of ${seconds} seconds for unreachable nodes`,
    },
    {
      component: server,
      flag: 'enable-admission-plugins',
      value: `NodeRestriction,${plugin}`,
      accepts: `v.split(",").distinct().sort() == ["NodeRestriction", "${plugin}"].sort()`,
      effect: `also enable the admission plugin ${code(plugin)}`,
    },
    {
      component: manager,
      flag: 'terminated-pod-gc-threshold',
      ...exactly(count),
      effect: `start garbage collection of terminated Pods when there are more than ${count}`,
    },
    {
      component: manager,
      flag: 'node-monitor-grace-period',
      ...lasting(`${seconds}s`),
      effect: `mark a node as unhealthy after it has been unresponsive for ${seconds} seconds`,
    },
    {
      component: manager,
      flag: 'cluster-signing-duration',
      ...lasting(`${days * 24}h`),
      effect: `sign certificates for at most ${days} days`,
    },
  ]);
}

type SettingsSpec = { setting: FlagSetting; mustPersist: boolean } | { node: string; settings: KubeletSetting[] };

const componentDocs = (component: string) =>
  kubernetesDocs(component, `reference/command-line-tools-reference/${component}`, component);

function listFlagChecks({ component, flag, effect, accepts }: FlagSetting, manifest: string): TaskCheck[] {
  const process = `host.processes["${component}"]`;
  const before = `old["${manifest}"].yaml.spec.containers[0].command.filter(a, a.startsWith("--"))`;
  const after = `host.files["${manifest}"].yaml.spec.containers.map(c, commandLine(c)).flatten().filter(a, a.startsWith("--"))`;
  const written = `host.files[?"${manifest}"].?lines.orValue([]).map(l, l.findAll("--${flag}[^ ]*")).flatten()`;
  const stopped = `"it is not running" + ${written}.map(f, " with " + f).join("")`;
  const differences = `(${before}.filter(a, !(a in ${after})) + ${after}.filter(a, !(a in ${before}))).map(a, a.split("=")[0]).filter(name, name != "--${flag}").distinct()`;
  return [
    {
      id: 'flag',
      kind: 'host',
      title: `${component} runs with the new setting`,
      why: 'A component reads its flags when it starts, and the kubelet restarts it when its manifest changes.',
      weight: 55,
      host: 'controlplane',
      within: 90,
      conditions: [
        {
          that: `[${process}.flags[?"${flag}"].orValue("")].all(v, ${accepts})`,
          expect: `${component} configured to ${plainText(effect)}`,
          found: `"${component}" in host.processes ? ${process}.flags[?"${flag}"].orValue("no --${flag} flag") : ${stopped}`,
        },
      ],
    },
    {
      id: 'other-flags',
      kind: 'host',
      title: `The other flags of ${component} are unchanged`,
      why: 'The other flags configure how the component authenticates and what it connects to.',
      weight: 5,
      kept: true,
      host: 'controlplane',
      remember: [manifest],
      conditions: [
        {
          that: `host.files[?"${manifest}"].?yaml.orValue(null) == null || ${differences} == []`,
          expect: 'all other flags unchanged',
          found: `${differences}.map(name, name + " differs")`,
        },
      ],
    },
  ];
}

function setFlag(setting: FlagSetting): Subtask {
  const { component, flag, value, effect } = setting;
  const manifest = `/etc/kubernetes/manifests/${component}.yaml`;
  const isPresent = flag === 'enable-admission-plugins';
  const edit = (own: string, option = '-i'): string =>
    script(
      onHost(
        'controlplane',
        `sudo sed ${option} "${isPresent ? `s/--${flag}=.*/--${flag}=${own}/` : `s/^    - ${component}$/&\\n    - --${flag}=${own}/`}" ${manifest}`,
      ),
      'sleep 45',
    );
  return {
    id: 'flag',
    steps: [`Configure ${code(component)} to ${effect}. Ensure that the component is running with the new setting.`],
    passage: 'control-plane-settings#find-the-flag',
    breaks: { verbose: ['constraints'], replaced: ['flag', 'constraints'] },
    checks: listFlagChecks(setting, manifest),
    run: script(
      stepComment(
        `${isPresent ? 'Extend the flag in' : 'Add the flag to'} the static Pod manifest`,
        paragraph(
          'Find the flag in the reference.',
          flag === 'cluster-signing-duration' && 'A duration has no unit for days, so multiply them by 24 hours.',
          'The kubelet restarts the component when you save the file.',
        ),
        componentDocs(component),
      ),
      edit(value),
    ),
    verify: script(
      withOutput(onHost('controlplane', `ps -ef | grep ${component}`), `(--${flag}=\\S+)`),
      onHost('controlplane', `kubectl get pod ${component}-controlplane -n kube-system`),
    ),
    wrong: [
      isPresent
        ? taskScript(
            'replaced',
            'You replaced the plugin that was already enabled.',
            edit(value.replace('NodeRestriction,', '')),
          )
        : taskScript('invalid', 'You wrote a value that the component cannot parse.', edit(`${value}x`)),
      taskScript(
        'verbose',
        'You also added `--v=4`, although no other flag may change.',
        edit(`${value}\\n    - --v=4`),
      ),
      taskScript('unsaved', 'You printed the changed manifest without saving it.', edit(value, '-e')),
    ],
    hint: `Find the flag in the reference of ${code(component)}, and set it in ${code(manifest)}.`,
    explanation:
      'The manifest on the node defines a static Pod, so a flag is changed there, and not in the mirror Pod.',
  };
}

function persistFlag({ component, flag, value, accepts }: FlagSetting): Subtask {
  const section = component === 'kube-apiserver' ? 'apiServer' : 'controllerManager';
  const values = `object.spec.containers[0].command.filter(a, a.startsWith("--${flag}=")).map(a, a.substring(${flag.length + 3}))`;
  const store = (own: string): string =>
    `kubectl get configmap kubeadm-config -n kube-system -o yaml |\n  sed -E 's/^    ${own}:( \\{\\})?$/    ` +
    `${own}:\\n      extraArgs:\\n      - name: ${flag}\\n        value: "${value}"/' | kubectl replace -f -`;
  return {
    id: 'persist',
    steps: ['Ensure that the setting persists after the next `kubeadm upgrade`.'],
    passage: 'control-plane-settings#update-the-clusterconfiguration',
    checks: [
      {
        id: 'upgrade',
        needs: ['flag'],
        kind: 'converge',
        title: 'The setting survives an upgrade',
        why: 'kubeadm regenerates the static Pod manifests from the configuration that is stored in the cluster.',
        weight: 40,
        first: [
          {
            run: "ssh controlplane 'kubeadm upgrade apply v__K8S_VERSION__ --yes'",
            expect: 'a cluster that kubeadm can upgrade',
            found: 'the upgrade fails',
          },
        ],
        resource: 'pods',
        namespace: 'kube-system',
        name: `${component}-controlplane`,
        within: 60,
        conditions: [
          {
            that: `[${flag === 'enable-admission-plugins' ? `${values}.join(",")` : `([""] + ${values}).reverse()[0]`}].all(v, ${accepts})`,
            expect: 'the new setting after an upgrade',
            found: `(${values} + ["no --${flag} flag, because kubeadm-config lacks it"])[0]`,
          },
        ],
      },
    ],
    run: script(
      stepComment(
        'Record the flag for the next upgrade',
        'Each entry of `extraArgs` has a name without dashes in front, and a string as its value.',
        reconfigureLink,
      ),
      store(section),
    ),
    verify: `kubectl get configmap kubeadm-config -n kube-system -o yaml | grep -A 1 ${flag}`,
    wrong: [
      taskScript(
        'manifest-only',
        'You changed only the static Pod manifest, so the next `kubeadm upgrade` discards the setting.',
        'kubectl get pods -n kube-system',
      ),
    ],
    hint: 'kubeadm stores its `ClusterConfiguration` in the ConfigMap `kubeadm-config`. Each component has `extraArgs` there.',
    explanation:
      '`kubeadm upgrade` regenerates the manifests from the ConfigMap `kubeadm-config`, which discards changes that are only in the files.',
  };
}

function buildSettingsTask(spec: SettingsSpec): TaskContent {
  if ('node' in spec) return buildKubeletTask(spec.node, spec.settings);
  const { setting, mustPersist } = spec;
  return composeTask([setFlag(setting), mustPersist && persistFlag(setting)], {
    profile: 'solo',
    host: 'controlplane',
    context: ['The cluster was created with kubeadm, and its control plane runs on `controlplane`.'],
    constraints: ['Do not add, change or remove any other flag of the component.'],
    verify: stepComment('Verify that the component runs with the flag'),
    docs: [componentDocs(setting.component), reconfigureLink],
    hints: ['The control plane components are static Pods, so `kubectl edit` cannot change them.'],
    prepare: ['settle'],
  });
}

export const settingsGoal = defineGoal<SettingsSpec>({
  id: 'settings',
  draw: (draw, level) =>
    level < 3 && draw.chance(0.4)
      ? { node: draw.pick(workerNodes), settings: drawKubeletSettings(draw, level) }
      : { setting: drawFlagSetting(draw), mustPersist: level === 3 },
  outline: (spec) =>
    'node' in spec
      ? {
          title: 'Reconfigure a kubelet',
          skills: ['kubelet'],
          topic: 'kubeadm',
          minutes: 3 + 2 * spec.settings.length,
          shape: spec.settings.map(({ field }) => field),
        }
      : {
          title: `Reconfigure ${spec.setting.component}`,
          skills: ['static-pods'],
          minutes: spec.mustPersist ? 9 : 5,
          shape: [spec.setting.flag, spec.mustPersist && 'persist'],
        },
  build: buildSettingsTask,
});
