// The goal `static-pod`: create, move or remove a static Pod on a worker node.
import type { Container } from '#kubernetes/apis/types.ts';
import { expectNone, expectValue, type TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { type Manifest, toYaml } from '../manifests.ts';
import { clientNames, neutralNames } from '../names.ts';
import { applyCommand, heredoc, onHost, script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, plainText } from '../text.ts';

interface StaticPodSpec {
  action: 'create' | 'remove' | 'move';
  name: string;
  /** The file name of the existing manifest. */
  file: string;
  node: string;
  otherNode: string;
  image: string;
  /** The directory on `node`, which may not be the default. */
  directory: string;
  detail: 'port' | 'request' | 'variable';
  cpu: string;
}

const defaultDirectory = '/etc/kubernetes/manifests';

const container = 'object.spec.containers[0]';

const originalContainer = 'original.spec.containers[0]';

/** The image has its own condition, which accepts every spelling. */
const changedFields =
  `(${container}.map(key, key) + ${originalContainer}.map(key, key)).distinct().filter(key, key != "image" && ` +
  `${container}[?key].orValue("") != ${originalContainer}[?key].orValue("")).map(key, key + " differs")`;

const describeDetail = ({
  detail,
  cpu,
}: StaticPodSpec): { text: string; fields: Partial<Container>; that: string; found: string } =>
  ({
    port: {
      text: 'the container port `80`',
      fields: { ports: [{ containerPort: 80 }] },
      that: `containerPorts(${container}).exists(p, p.containerPort == 80)`,
      found: `containerPorts(${container}).map(p, p.containerPort)`,
    },
    request: {
      text: `a CPU request of ${code(cpu)}`,
      fields: { resources: { requests: { cpu } } },
      that: `request(${container}, "cpu") == quantity("${cpu}")`,
      found: `${container}.?resources.?requests.?cpu.orValue("no CPU request")`,
    },
    variable: {
      text: 'the environment variable `MODE=edge`',
      fields: { env: [{ name: 'MODE', value: 'edge' }] },
      that: `env(${container}).filter(e, e.name == "MODE").map(e, e.value).distinct() == ["edge"]`,
      found: `env(${container}).map(e, e.name + "=" + e.?value.orValue(""))`,
    },
  })[detail];

const staticManifest = (spec: StaticPodSpec): Manifest => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: spec.name },
  spec: { containers: [{ name: spec.name, image: spec.image, ...describeDetail(spec).fields }] },
});

function listStaticPodChecks(spec: StaticPodSpec): TaskCheck[] {
  const { action, name, node, otherNode, image } = spec;
  const { text, that, found } = describeDetail(spec);
  const target = {
    kind: 'converge',
    resource: 'pods',
    namespace: 'default',
    name: `${name}-${node}`,
    within: 45,
  } as const;

  return [
    {
      ...target,
      id: 'static',
      title: `The static Pod runs on ${node}`,
      why: 'The kubelet runs static Pods from the directory in its configuration, without the API server.',
      weight: 40,
      conditions: [
        expectValue(
          'object.metadata.?annotations[?"kubernetes.io/config.source"].orValue("api")',
          'file',
          'a Pod whose source is a file',
        ),
        expectValue('object.status.phase', 'Running', 'a Running Pod'),
      ],
    },
    {
      ...target,
      id: 'container',
      title: 'The Pod has the required container',
      why: 'Only the manifest on the node defines a static Pod. Its mirror Pod cannot be edited.',
      weight: 25,
      ...(action === 'move' && {
        with: { original: { resource: 'pods', namespace: 'default', name: `${name}-${otherNode}`, when: 'start' } },
      }),
      conditions: [
        expectValue(
          'allContainers(object).map(c, shortImage(c.image))',
          [image],
          `one container with the image ${image}`,
        ),
        { that, expect: plainText(text), found },
        ...(action === 'move' ? [expectNone(changedFields, 'the settings of the original container')] : []),
      ],
    },
  ];
}

const staticPodDocs = kubernetesDocs(
  'Create static Pods',
  'tasks/configure-pod-container/static-pod',
  'static pod',
  'Filesystem-hosted static Pod manifest',
);

const showDirectory = (node: string): string => onHost(node, 'sudo grep staticPodPath /var/lib/kubelet/config.yaml');

function createStaticPod(spec: StaticPodSpec): Subtask {
  const { action, name, node, image, directory } = spec;
  const { text } = describeDetail(spec);
  const write = (to: string, own = spec): string =>
    script(heredoc(`ssh ${node} sudo tee ${to}/${name}.yaml`, toYaml(staticManifest(own))), 'sleep 25');
  const checks = listStaticPodChecks(spec);
  return {
    id: 'create',
    steps: [
      action === 'move'
        ? `Run the same static Pod on ${code(node)}.`
        : `Create a static Pod named ${code(name)} in namespace \`default\` on ${code(node)}. It must have one container with the image ${code(image)} and ${text}.`,
    ],
    passage: 'static-pods#overview',
    checks,
    inspect: script(stepComment(`Look up the manifest directory of ${node}`), showDirectory(node)),
    run: script(
      stepComment(
        'Write the manifest there',
        action === 'move'
          ? 'Paste the content of the original file, which has the same form as the example.'
          : 'Adapt the example. `kubectl explain pod.spec.containers` lists the other fields.',
        staticPodDocs,
      ),
      write(directory),
    ),
    wrong: [
      taskScript(
        'regular',
        'You created a regular Pod through the API server instead of a static Pod.',
        applyCommand({ ...staticManifest(spec), metadata: { name: `${name}-${node}` } }),
      ),
      directory === defaultDirectory
        ? taskScript(
            'image',
            'The Pod does not use the image that the task names.',
            write(directory, { ...spec, image: 'nginx:1.27' }),
          )
        : taskScript(
            'default-directory',
            'You used the default directory, which this kubelet does not read.',
            write(defaultDirectory),
          ),
    ],
    hint: `Write the manifest to that directory on ${code(node)}. The kubelet appends the node's name to the Pod's name.`,
    explanation:
      'The kubelet runs static Pods without the API server. It also creates a read-only mirror Pod for each one, whose name ends with the name of the node.',
  };
}

const findSource = ({ action, node, otherNode, directory }: StaticPodSpec) =>
  action === 'move' ? { host: otherNode, directory: defaultDirectory } : { host: node, directory };

function findManifest(spec: StaticPodSpec): string {
  const { host, directory } = findSource(spec);
  return script(
    stepComment(
      `Find the manifest on ${host}`,
      'The name of the file does not have to match that of the Pod, so search the contents.',
    ),
    showDirectory(host),
    onHost(host, `sudo grep -rl "name: ${spec.name}" ${directory}`),
    spec.action === 'move' && withOutput(onHost(host, `sudo cat ${directory}/${spec.file}.yaml`), '.'),
  );
}

function removeStaticPod(spec: StaticPodSpec): Subtask {
  const { name, file } = spec;
  const { host, directory } = findSource(spec);
  const path = `${directory}/${file}.yaml`;
  return {
    id: 'remove',
    steps: [`Remove the Pod from ${code(host)} permanently.`],
    passage: 'static-pods#overview',
    checks: [
      {
        id: 'removed',
        kind: 'converge',
        title: `The static Pod no longer runs on ${host}`,
        why: 'The kubelet recreates a static Pod and its mirror Pod for as long as it finds the manifest.',
        weight: 35,
        first: [`ssh ${host} systemctl restart kubelet`, 'sleep 30'],
        resource: 'pods',
        within: 30,
        conditions: [
          {
            that: `objects.filter(p, nodeName(p) == "${host}" && p.metadata.?annotations[?"kubernetes.io/config.mirror"].hasValue()).map(p, p.metadata.name) == []`,
            expect: `no static Pod on ${host}`,
          },
        ],
      },
    ],
    run: script(
      stepComment('Delete the manifest', 'The kubelet then stops the Pod, and deletes its mirror Pod.'),
      onHost(host, `sudo rm ${path}`),
      'sleep 25',
    ),
    wrong: [
      taskScript(
        'mirror',
        'You deleted only the mirror Pod, which the kubelet recreates from the manifest.',
        `kubectl delete pod ${name}-${host} --wait=false`,
      ),
      taskScript(
        'renamed',
        'You renamed the manifest within the directory, where the kubelet still reads it.',
        onHost(host, `sudo mv ${path} ${path}.bak`),
      ),
    ],
    hint: 'The name of a manifest file does not have to match the name of its Pod.',
    explanation:
      'Deleting the mirror Pod does not stop a static Pod. Neither does renaming its file, because the kubelet ignores only names that start with a dot.',
  };
}

function buildStaticPodTask(spec: StaticPodSpec): TaskContent {
  const { action, name, file, node, otherNode, directory } = spec;
  const source = findSource(spec);
  const exists = action !== 'create';
  return composeTask([action !== 'remove' && createStaticPod(spec), exists && removeStaticPod(spec)], {
    host: node,
    ...(exists && { inspect: findManifest(spec) }),
    verify: script(
      stepComment(
        `Verify that the mirror Pod ${action === 'remove' ? 'is gone' : `runs on ${node}`}`,
        action !== 'remove' && 'A mirror Pod is controlled by its node. Compare its settings with the task.',
      ),
      action === 'remove'
        ? 'kubectl get pods 2>&1'
        : withOutput(
            'kubectl describe pods',
            '^(?:Name|Labels|Status|Controlled By):',
            '^ +(?:Image|Port|cpu|memory):',
          ),
    ),
    ...(action === 'move' && { hosts: [otherNode] }),
    context: [
      exists
        ? `The static Pod ${code(`${name}-${source.host}`)} in namespace \`default\` ${action === 'move' ? 'must move to another node' : 'is no longer needed'}.`
        : `An application must keep running on ${code(node)} even when the control plane is unavailable.`,
    ],
    constraints: ["Do not change the kubelet's configuration."],
    docs: [staticPodDocs],
    hints: ['`staticPodPath` in `/var/lib/kubelet/config.yaml` is the directory of the manifests.'],
    ...(exists && {
      files: { 'static.yaml': toYaml(staticManifest(spec)) },
      hostFiles: [{ file: 'static.yaml', host: source.host, path: `${source.directory}/${file}.yaml` }],
    }),
    prepare: [
      directory !== defaultDirectory &&
        onHost(
          node,
          `mkdir -p ${directory} && sed -i "s,^staticPodPath:.*,staticPodPath: ${directory}," /var/lib/kubelet/config.yaml && systemctl restart kubelet`,
        ),
      'sleep 30',
    ],
    checks: (action === 'move' ? [node, otherNode] : [node]).map((host, i) => ({
      id: `kubelet-${i + 1}`,
      kind: 'unchanged',
      title: `The kubelet configuration on ${host} is unchanged`,
      why: 'Changing `staticPodPath` stops all other static Pods of the node.',
      weight: 5,
      host,
      paths: ['/var/lib/kubelet/config.yaml', '/var/lib/kubelet/kubeadm-flags.env', '/etc/default/kubelet'],
    })),
  });
}

export const staticPodGoal = defineGoal<StaticPodSpec>({
  id: 'static-pod',
  draw(draw, level) {
    const isFirst = draw.chance();
    return {
      action: level === 3 ? 'move' : draw.pick(['create', 'create', 'remove']),
      name: draw.name(clientNames),
      file: draw.name(neutralNames),
      node: isFirst ? 'node01' : 'node02',
      otherNode: isFirst ? 'node02' : 'node01',
      image: draw.pick(['nginx:1.29', 'httpd:2.4']),
      directory:
        level === 1 ? defaultDirectory : draw.pick(['/etc/kubelet.d', '/srv/kubelet/static', '/etc/kubernetes/static']),
      detail: draw.pick(['port', 'request', 'variable']),
      cpu: `${draw.fork('cpu').int(2, 15) * 10}m`,
    };
  },
  outline: ({ action, directory, detail }) => ({
    title: `${{ create: 'Create', remove: 'Remove', move: 'Move' }[action]} a static Pod`,
    skills: ['static-pods'],
    minutes: { create: 5, remove: 3, move: 7 }[action],
    shape: [action, directory !== defaultDirectory && 'other-directory', action === 'create' && detail],
  }),
  build: buildStaticPodTask,
});
