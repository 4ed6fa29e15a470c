// The goal that finds the addresses and DNS names of a Pod and its Service, and connects to the Pod from another one.
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { protectObjects, type TaskCheck } from '../checks.ts';
import { defineGoal } from '../family.ts';
import { idleContainer, type Manifest, namespaceManifest, podManifest, serviceManifest } from '../manifests.ts';
import { clientNames, namespaceNames } from '../names.ts';
import { script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { code, gradedBy, paragraph, taughtIn } from '../text.ts';
import { dnsDocs, drawServer, type Server, serviceTarget } from './server.ts';

type Question = 'pod-ip' | 'response' | 'service-name' | 'pod-name' | 'srv-name';

interface AddressSpec extends Server {
  client: { name: string; namespace: string };
  questions: Question[];
}

interface Answer {
  step: string;
  why: string;
  command: string;
  /** The command of the worked solution, in which `$ip` is the address of the Pod. */
  typed?: string;
  wrong: [comment: string, command: string];
  condition: Omit<CheckCondition, 'found'>;
}

function answerOf({ name, namespace, podPort, client }: AddressSpec, question: Question): Answer {
  const podIp = `kubectl get pod ${name} -n ${namespace} -o jsonpath='{.status.podIP}'`;
  const domain = `${name}.${namespace}.svc.cluster.local`;
  const isName = (expression: string): string => `value.lowerAscii() in [${expression}, ${expression} + "."]`;
  const url = `http://$(${podIp}):${podPort}/clientip`;
  const answers: Record<Question, Answer> = {
    'pod-ip': {
      step: `Write the IP address of the Pod ${code(name)}`,
      why: 'Each Pod has its own IP address, which Pods in all namespaces can reach without a Service.',
      command: podIp,
      typed: 'echo $ip',
      wrong: ['You wrote the IP address of the node.', podIp.replace('podIP', 'hostIP')],
      condition: { that: 'value == server.status.podIP', expect: `the IP address of Pod ${name}` },
    },
    response: {
      step: `The Pod ${code(name)} serves the path \`/clientip\`. Request it from inside the Pod ${code(client.name)}. Write the response`,
      why: 'Pods connect to each other without NAT, so the server sees the IP address of the client Pod.',
      command: `kubectl exec ${client.name} -n ${client.namespace} -- wget -qO- ${url}`,
      typed: `kubectl exec ${client.name} -n ${client.namespace} -- wget -qO- $ip:${podPort}/clientip`,
      wrong: [
        'You sent the request from the server Pod itself.',
        `kubectl exec ${name} -n ${namespace} -- curl -s ${url}`,
      ],
      condition: {
        that: 'value.startsWith(client.status.podIP + ":") && value.matches(":[0-9]+$")',
        expect: `the response to a request from Pod ${client.name}`,
      },
    },
    'service-name': {
      step: 'Write the fully qualified DNS name of the Service',
      why: 'A Service has the DNS name `SERVICE.NAMESPACE.svc.cluster.local`.',
      command: `echo ${domain}`,
      wrong: ['You wrote a name that depends on the search domains of the client.', `echo ${name}.${namespace}`],
      condition: { that: isName(`"${domain}"`), expect: `the fully qualified name of Service ${name}` },
    },
    'pod-name': {
      step: `Write the fully qualified DNS name that the Pod ${code(name)} has based on its IP address`,
      why: 'A Pod has the DNS name `ADDRESS.NAMESPACE.pod.cluster.local`, with dashes instead of the dots in its address.',
      command: `echo "$(${podIp} | tr . -).${namespace}.pod.cluster.local"`,
      typed: `echo $dashed.${namespace}.pod.cluster.local`,
      wrong: ['You used the name of the Pod, which has no DNS record.', `echo ${name}.${namespace}.pod.cluster.local`],
      condition: {
        that: [`${namespace}.pod.cluster.local`, domain]
          .map((suffix) => isName(`server.status.podIP.replace(".", "-") + ".${suffix}"`))
          .join(' || '),
        expect: `the DNS name for the address of Pod ${name}`,
      },
    },
    'srv-name': {
      step: "Write the fully qualified name of the SRV record for the Service's port",
      why: 'A named port has the SRV record `_PORT._PROTOCOL.SERVICE.NAMESPACE.svc.cluster.local`.',
      command: `echo _api._tcp.${domain}`,
      wrong: ['You used the number of the port instead of its name.', `echo _80._tcp.${domain}`],
      condition: { that: isName(`"_api._tcp.${domain}"`), expect: `the SRV name for the port of Service ${name}` },
    },
  };
  return answers[question];
}

function listObjects({ name, namespace, podPort, client }: AddressSpec): Manifest[] {
  const container = {
    name,
    image: 'registry.k8s.io/e2e-test-images/agnhost:2.53',
    args: ['netexec', `--http-port=${podPort}`],
    ports: [{ containerPort: podPort }],
  };
  return [
    namespaceManifest(namespace),
    namespaceManifest(client.namespace),
    podManifest(name, namespace, { containers: [container] }),
    serviceManifest(name, namespace, { ports: [{ name: 'api', port: 80, targetPort: podPort }] }),
    podManifest(client.name, client.namespace, { containers: [idleContainer(client.name)] }),
  ];
}

function solveAddresses(spec: AddressSpec): string {
  const { name, namespace, client, questions } = spec;
  const titles: Record<Question, string> = {
    'pod-ip': 'Write the IP address',
    response: 'Request the path from the client Pod',
    'service-name': 'Write the DNS name of the Service',
    'pod-name': 'Write the DNS name of the Pod',
    'srv-name': 'Write the name of the SRV record',
  };
  const lookUp = (question: Question): string | false =>
    question.endsWith('-name') &&
    withOutput(
      `kubectl exec ${client.name} -n ${client.namespace} -- nslookup ${question === 'srv-name' ? '-type=srv ' : ''}$(cat ${question}.txt)`,
      question === 'srv-name' ? 'service =' : '^Name:|^Address: [\\d.]+$',
    );
  const hasDashes = questions.includes('pod-name');
  return script(
    stepComment(
      'Look up the address and the ports',
      hasDashes && 'With dashes instead of dots, the address is `${dashed}`.',
    ),
    withOutput(`kubectl get pod ${name} -n ${namespace} -o wide`, tableColumns('IP')),
    withOutput(`kubectl describe service ${name} -n ${namespace}`, '^(?:Port|TargetPort):'),
    `ip=$(${answerOf(spec, 'pod-ip').command})`,
    hasDashes && 'dashed=$(echo $ip | tr . -)',
    ...questions.map((question) => {
      const { why, typed, command } = answerOf(spec, question);
      return script(stepComment(titles[question], why), `${typed ?? command} > ${question}.txt`);
    }),
    stepComment('Verify the files, and that the names resolve', 'An address in a file must be that of the right Pod.'),
    questions.includes('pod-ip') && withOutput(`kubectl get pod ${name} -n ${namespace} -o wide`, tableColumns('IP')),
    questions.includes('response') &&
      withOutput(`kubectl get pod ${client.name} -n ${client.namespace} -o wide`, tableColumns('IP')),
    ...questions.map((question) => script(`cat ${question}.txt`, lookUp(question))),
  );
}

export const addressesGoal = defineGoal<AddressSpec>({
  id: 'addresses',
  draw: (draw, level) => ({
    ...drawServer(draw),
    client: { name: draw.name(clientNames), namespace: draw.name(namespaceNames) },
    questions:
      level === 1
        ? [draw.pick(['pod-ip', 'response']), 'service-name']
        : ['response', ...draw.sample(['service-name', 'pod-name', 'srv-name'], level - 1)],
  }),
  outline: ({ questions }) => ({
    title: 'Find the addresses of an application',
    skills: ['pod-connectivity', 'service-dns'],
    minutes: 2 * questions.length + 1,
    shape: questions,
  }),
  build(spec) {
    const { name, namespace, client } = spec;
    const answers = spec.questions.map((question) => ({
      ...answerOf(spec, question),
      id: question,
      path: `${question}.txt`,
    }));
    const render = (missed?: Question): string =>
      script(...answers.map(({ id, command, wrong, path }) => `${id === missed ? wrong[1] : command} > ${path}`));
    const pods = { server: { resource: 'pods', namespace, name }, client: { resource: 'pods', ...client } };
    const notes = paragraph(...answers.map(({ why }) => why));
    return {
      profile: 'solo',
      namespace,
      docs: [dnsDocs('Services')],
      setup: listObjects(spec),
      task: {
        context: [
          `In namespace ${code(namespace)}, the Pod ${code(name)} serves HTTP behind the Service ${code(name)}. ` +
            `The Pod ${code(client.name)} in namespace ${code(client.namespace)} has \`wget\` and \`nslookup\`.`,
        ],
        steps: answers.map(({ id, step, path }) =>
          taughtIn(
            id === 'pod-ip' || id === 'response' ? 'pod-connectivity#overview' : 'dns#overview',
            gradedBy(`${step} to ${code(`~/${path}`)}.`, id),
          ),
        ),
        constraints: ['Do not modify or recreate the Pods or the Service.'],
      },
      hints: [
        `${code(`kubectl describe pod,service ${name} -n ${namespace}`)} shows the addresses and ports. Run commands in a Pod with \`kubectl exec\`.`,
        notes,
      ],
      checks: [
        ...answers.map(
          ({ id, path, why, condition }): TaskCheck => ({
            id,
            kind: 'file',
            title: `${path} is correct`,
            why,
            weight: 30,
            path,
            as: 'word',
            with: pods,
            conditions: [{ ...condition, found: 'value' }],
          }),
        ),
        protectObjects(
          'The Pods and the Service are unchanged',
          'A recreated Pod or Service gets a different IP address.',
          6,
          pods.server,
          pods.client,
          serviceTarget(name, namespace),
        ),
      ],
      solution: solveAddresses(spec),
      wrong: answers.map(({ id, wrong }) => ({ ...taskScript(id, wrong[0], render(id)), breaks: [id] })),
      explanation: [
        'The address of a Pod changes when the Pod is replaced, and so does a DNS name that is based on it. Only the name of the Service is stable.',
      ],
    };
  },
});
