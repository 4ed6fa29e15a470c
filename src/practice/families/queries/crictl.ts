// The goal `crictl`: report what the container runtime of a node knows about a container.
import type { TaskCheck } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { idleContainer, namespaceManifest, podManifest } from '../manifests.ts';
import { clientNames, namespaceNames, serverNames } from '../names.ts';
import { onHost, script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code } from '../text.ts';
import { createReadOnlyCheck, readOnlyConstraint } from './common.ts';

const facts = ['container', 'sandbox', 'pid', 'log'] as const;

type Fact = (typeof facts)[number];

interface CrictlSpec {
  namespace: string;
  pod: string;
  container: string;
  sidecar: string;
  node: string;
  facts: Fact[];
  batch: number;
}

const directory = '/opt/report';

const listLog = ({ batch }: CrictlSpec): string[] => [
  `batch ${batch} started`,
  `batch ${batch}: 3 records skipped`,
  `batch ${batch} finished`,
];

function describeFact({ pod, container }: CrictlSpec, fact: Fact) {
  const findId = (name: string): string => `sudo crictl ps -q --name ${name}`;
  return {
    container: {
      subject: 'the container ID',
      file: 'container.txt',
      query: findId,
      mistake: taskScript(
        'sandbox',
        'You wrote the ID of the Pod sandbox instead of the container.',
        `sudo crictl pods -q --name ${pod}`,
      ),
      note: '`crictl ps` lists the running containers with their IDs and Pods.',
    },
    sandbox: {
      subject: 'the ID of the Pod sandbox',
      file: 'sandbox.txt',
      query: () => `sudo crictl pods -q --name ${pod}`,
      mistake: taskScript('all', 'You wrote the IDs of all sandboxes on the node.', 'sudo crictl pods -q'),
      note: '`crictl pods` lists the sandboxes, whose IDs differ from the container IDs and from the UID of the Pod.',
    },
    pid: {
      subject: "the host PID of the container's main process",
      file: 'pid.txt',
      query: (name: string) => `sudo crictl inspect -o go-template --template "{{.info.pid}}" $(${findId(name)})`,
      mistake: taskScript('inside', 'You wrote the PID that the process has inside the container.', 'echo 1'),
      note: '`crictl inspect` shows the PID on the host as `info.pid`.',
    },
    log: {
      subject: "the container's complete log (stdout and stderr)",
      file: 'container.log',
      query: (name: string) => `sudo crictl logs $(${findId(name)})`,
      mistake: taskScript(
        'stdout',
        'You saved only standard output, but the container also logs to standard error.',
        `sudo crictl logs $(${findId(container)})`,
      ),
      note: "`crictl logs` prints the container's stderr on its own stderr, so a redirection needs `2>&1`.",
    },
  }[fact];
}

/** The worked solution copies the short IDs from the tables of crictl. */
function lookUpFact(spec: CrictlSpec, fact: Fact, path: string): string {
  const { node, pod, container } = spec;
  const { subject, query, note } = describeFact(spec, fact);
  const run = (command: string): string => `ssh ${node} "${command}"`;
  const title = `Write ${subject}`;
  if (fact === 'container')
    return script(stepComment(title, 'The short form of an ID is enough.'), run(`echo $id > ${path}`));
  if (fact === 'log') return script(stepComment(title, note), run(`sudo crictl logs $id > ${path} 2>&1`));
  return script(
    stepComment(`Look up ${subject}`, note),
    fact === 'pid'
      ? withOutput(run('sudo crictl inspect $id | grep pid'), '^ {4}"pid":')
      : withOutput(run(`sudo crictl pods --name ${pod}`), tableColumns('NAME', 'NAMESPACE')),
    `${fact}=$(${onHost(node, query(container))} | cut -c1-13)`,
    stepComment('Write it to the file'),
    run(`echo $${fact} > ${path}`),
  );
}

function askForFact(spec: CrictlSpec, fact: Fact): Subtask {
  const { node, container, sidecar } = spec;
  const { subject, file, query, mistake, note } = describeFact(spec, fact);
  const path = `${directory}/${file}`;
  const save = (command: string, withStderr = fact === 'log'): string =>
    onHost(node, `${command.trim()} > ${path}${withStderr ? ' 2>&1' : ''}`);
  const lines = `host.files[?"${path}"].?lines.orValue([])`;
  const accepts = {
    id: `size(${lines}) == 1 && size(${lines}[0]) >= 12 && actual.stdout.startsWith(${lines}[0].replace("containerd://", ""))`,
    pid: `${lines} == [actual.stdout.trim()]`,
    log: `size(${lines}) == 3 && ${JSON.stringify(listLog(spec))}.all(line, ${lines}.exists(own, own.endsWith(line)))`,
  };
  const found = `!("${path}" in host.files) ? "the file does not exist on ${node}" : size(${lines}) == 1 ? ${lines}[0] : string(size(${lines})) + " lines"`;
  return {
    id: fact,
    steps: [`Write ${fact === 'log' ? '' : 'only '}${subject} to ${code(path)}.`],
    passage: fact === 'pid' ? 'crictl#find-the-container-of-a-pod' : 'crictl#overview',
    checks: [
      {
        id: fact,
        kind: 'host',
        title: `${file} contains ${subject}`,
        why: 'The container runtime provides this information even when the API server is unavailable.',
        weight: 30,
        host: node,
        ...(fact !== 'log' && { run: { actual: query(container) } }),
        conditions: [
          {
            that: accepts[fact === 'pid' || fact === 'log' ? fact : 'id'],
            expect: `${fact === 'log' ? 'exactly' : 'only'} ${subject} in ${path}`,
            found,
          },
        ],
      },
    ],
    run: save(query(container)),
    worked: lookUpFact(spec, fact, path),
    verify: onHost(node, `${query(container)} 2>&1`, `cat ${path}`),
    wrong: [
      { ...mistake, run: save(mistake.run, false) },
      fact === 'sandbox'
        ? taskScript(
            'container',
            'You wrote the ID of the container instead of the requested value.',
            save(describeFact(spec, 'container').query(container)),
          )
        : taskScript('sidecar', 'You read the other container of the Pod.', save(query(sidecar))),
    ],
    hint: note,
    explanation:
      '`crictl` queries the container runtime of one node directly, so it also works while the API server is down. It knows containers and Pod sandboxes, and each has its own ID.',
  };
}

function protectContainers({ namespace, pod }: CrictlSpec): TaskCheck {
  const idsOf = (variable: string): string =>
    `${variable}.status.containerStatuses.map(c, [c.?containerID.orValue(""), has(c.state.running)])`;
  return {
    id: 'containers',
    kind: 'unchanged',
    title: 'The containers keep running',
    why: 'A restarted container has another ID, another PID and a new log.',
    weight: 3,
    resource: 'pods',
    namespace,
    name: pod,
    condition: { that: `${idsOf('object')} == ${idsOf('old')}`, expect: `the original containers of the Pod ${pod}` },
  };
}

function buildCrictlTask(spec: CrictlSpec): TaskContent {
  const { namespace, pod, container, sidecar, node } = spec;
  const [first, second, third] = listLog(spec);
  const command = ['sh', '-c', `echo ${first}; echo ${second} >&2; echo ${third}; sleep infinity`];
  const containers = [idleContainer(sidecar), { ...idleContainer(container), command }];
  return composeTask(
    spec.facts.map((fact) => askForFact(spec, fact)),
    {
      namespace,
      host: node,
      inspect: script(
        stepComment('Find the container on its node', 'The Pod has two containers.'),
        withOutput(onHost(node, 'sudo crictl ps'), `Running +(${container}|${sidecar}) .* (${pod}) `),
        `id=$(${onHost(node, `sudo crictl ps -q --name ${container}`)} | cut -c1-13)`,
      ),
      verify: stepComment(
        'Verify the report',
        'Each file must match the output before it. The beginning of an ID is enough.',
      ),
      context: [
        `An audit requires details of the container ${code(container)} in the Pod ${code(pod)} in namespace ${code(namespace)}. The Pod runs on ${code(node)}, where \`crictl\` is installed.`,
      ],
      lead: `Create the report on ${code(node)}:`,
      constraints: [readOnlyConstraint],
      docs: [kubernetesDocs('Debugging Kubernetes nodes with crictl', 'tasks/debug/debug-cluster/crictl', 'crictl')],
      hidesFault: false,
      hints: [`Run \`crictl\` with \`sudo\` on ${code(node)}. It sees only the containers of that node.`],
      setup: [namespaceManifest(namespace), podManifest(pod, namespace, { nodeName: node, containers })],
      prepare: [onHost(node, `mkdir -m 777 ${directory}`), 'sleep 20'],
      checks: [createReadOnlyCheck([namespace]), protectContainers(spec)],
      violations: [
        taskScript(
          'restarted',
          'You also stopped the other container, which the kubelet then replaces.',
          onHost(node, `sudo crictl stop -t 0 $(sudo crictl ps -q --name ${sidecar})`),
          'sleep 20',
        ),
      ],
    },
  );
}

export const crictlGoal = defineGoal<CrictlSpec>({
  id: 'crictl',
  draw: (draw, level) => ({
    namespace: draw.name(namespaceNames),
    pod: draw.name(serverNames),
    container: draw.name(clientNames),
    sidecar: draw.name(clientNames),
    node: draw.pick(['node01', 'node02']),
    facts: draw.sample(facts, level),
    batch: draw.int(100, 999),
  }),
  outline: (spec) => ({
    title: 'Inspect a container with crictl',
    skills: ['crictl', spec.facts.includes('log') && 'container-logs'],
    minutes: 2 + spec.facts.length,
    shape: spec.facts,
  }),
  build: buildCrictlTask,
});
