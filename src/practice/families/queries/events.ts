// The goal `events`: use the Events of Pods that cannot start.
import type { PodSpec } from '#kubernetes/apis/types.ts';
import type { CheckCondition } from '../../labs/checks/condition.ts';
import { expectThat } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { askForFile } from '../fileQuestions.ts';
import { coreManifest, idleContainer, namespaceManifest, podManifest, toYaml } from '../manifests.ts';
import { clientNames, namespaceNames, neutralNames } from '../names.ts';
import { heredoc, script, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, plainText } from '../text.ts';
import { createReadOnlyCheck, quickReference } from './common.ts';

const reasons = ['FailedScheduling', 'FailedMount', 'Failed'] as const;

type Reason = (typeof reasons)[number];

interface EventsSpec {
  namespace: string;
  questions: ('pods' | 'reason' | 'volume' | 'script')[];
  /** Two Pods fail for this reason, and one for each of the others. */
  reason: Reason;
  failing: { name: string; reason: Reason }[];
  healthy: string;
  /** The Secret that exists, and the one that is missing. */
  secrets: string[];
  scriptFilter: 'type' | 'object';
}

function createFailingSpec(reason: Reason, secrets: readonly string[]): PodSpec {
  const container = idleContainer('app');
  if (reason === 'FailedScheduling') return { containers: [container], nodeSelector: { disk: 'nvme' } };
  if (reason === 'Failed') return { containers: [{ ...container, image: 'busybox:1.63' }] };
  return {
    containers: [
      { ...container, volumeMounts: secrets.map((_, i) => ({ name: `keys-${i}`, mountPath: `/etc/keys-${i}` })) },
    ],
    volumes: secrets.map((secretName, i) => ({ name: `keys-${i}`, secret: { secretName } })),
  };
}

const findPod = ({ failing }: EventsSpec, reason: Reason): string =>
  failing.find((pod) => pod.reason === reason)?.name ?? '';

const queryEvents = ({ namespace }: EventsSpec, selector: string, field: string): string =>
  `kubectl get events -n ${namespace} --field-selector ${selector} -o custom-columns=:${field} --no-headers | sort -u`;

const showEvents = ({ namespace }: EventsSpec, selector: string): string =>
  withOutput(`kubectl get events -n ${namespace} --field-selector ${selector}`, tableColumns('REASON', 'OBJECT'));

const askForPods = (spec: EventsSpec): Subtask =>
  askForFile({
    file: 'pods.txt',
    step: `Write the names of the Pods that have an Event with exactly the reason ${code(spec.reason)} to \`~/pods.txt\`, one per line and without duplicates.`,
    passage: 'usage#events',
    subject: 'the Pods that have such an Event',
    why: 'Pods are Pending for different reasons, and only their Events tell the causes apart.',
    as: 'column',
    nameKind: 'pod',
    answer: { names: spec.failing.filter(({ reason }) => reason === spec.reason).map(({ name }) => name) },
    inspect: script(
      stepComment(
        'List the Events with that reason',
        'A field selector matches the whole reason, whereas `grep` would also match longer ones.',
      ),
      showEvents(spec, `reason=${spec.reason}`),
    ),
    isCopied: true,
    note: 'Copy each name once, without the prefix `pod/`.',
    run: queryEvents(spec, `reason=${spec.reason}`, '.involvedObject.name'),
    wrong: [
      taskScript(
        'warnings',
        'You listed the Pods that have any Warning instead of only the requested reason.',
        queryEvents(spec, 'type=Warning', '.involvedObject.name'),
      ),
      taskScript(
        'names',
        'You listed the names of the Events instead of the Pods.',
        queryEvents(spec, `reason=${spec.reason}`, '.metadata.name'),
      ),
    ],
    hint: '`--field-selector reason=REASON` selects Events by their reason.',
    explanation: 'The status of a Pod shows only that it is waiting. Its Events show which step failed.',
  });

function askForReason(spec: EventsSpec): Subtask {
  const reason = spec.reason === 'FailedScheduling' ? 'FailedMount' : 'FailedScheduling';
  const pod = findPod(spec, reason);
  return askForFile({
    file: 'reason.txt',
    step: `Write only the reason of the \`Warning\` Event of the Pod ${code(pod)} to \`~/reason.txt\`.`,
    passage: 'usage#events',
    subject: 'the reason of the Event',
    why: 'The status of a Pod shows that it is waiting, and the reason of its Event shows which step failed.',
    as: 'word',
    answer: reason,
    inspect: script(
      stepComment(`Read the Events of ${pod}`),
      withOutput(`kubectl describe pod ${pod} -n ${spec.namespace}`, '^ +(Type +Reason)', '^ +(Warning +\\w+)'),
    ),
    isCopied: true,
    run: queryEvents(spec, `type=Warning,involvedObject.name=${pod}`, '.reason'),
    wrong: [
      taskScript(
        'phase',
        "You wrote the Pod's phase instead of the reason in its Events.",
        `kubectl get pod ${pod} -n ${spec.namespace} -o jsonpath='{.status.phase}'`,
      ),
      taskScript('all', 'You wrote the reasons for all Pods.', queryEvents(spec, 'type=Warning', '.reason')),
    ],
    hint: '`kubectl describe pod` ends with the Events of the Pod.',
    explanation: 'The status of a Pod shows only that it is waiting. Its Events show which step failed.',
  });
}

function askForVolume(spec: EventsSpec): Subtask {
  const pod = findPod(spec, 'FailedMount');
  const messages = queryEvents(spec, `reason=FailedMount,involvedObject.name=${pod}`, '.message');
  return askForFile({
    file: 'missing.txt',
    step: `The Pod ${code(pod)} is waiting for an object that does not exist. Write only the name of that object to \`~/missing.txt\`.`,
    passage: 'pods#overview',
    subject: 'the name of the missing object',
    why: 'The kubelet does not start any container until it has mounted all volumes of the Pod.',
    as: 'names',
    nameKind: 'secret',
    answer: { names: spec.secrets.slice(1) },
    inspect: script(
      stepComment(`Read the Events of ${pod}`, 'The message names the volume first, and then the missing object.'),
      withOutput(`kubectl describe pod ${pod} -n ${spec.namespace}`, '(MountVolume.*not found)'),
    ),
    isCopied: true,
    run: `${messages} | grep 'not found' | cut -d '"' -f 4`,
    wrong: [
      taskScript('volume', 'You wrote the name of the volume instead of its Secret.', `${messages} | cut -d '"' -f 2`),
      taskScript('first', 'You wrote the first Secret of the Pod, which exists.', `echo ${spec.secrets[0]}`),
    ],
    hint: 'The message of a `FailedMount` Event names both the volume and its source.',
    explanation: 'The kubelet starts no container until it has mounted all volumes of the Pod, and keeps retrying.',
  });
}

/** The Pod that the check creates, so that a saved result fails. */
const laterPod = 'late-arrival';

/** In the default columns, a row ends with the object and the message. */
const expectListed = (filter: string): CheckCondition =>
  expectThat(
    String.raw`events.filter(e, ${filter}).all(e, value.exists(l, l.contains(e.reason) && l.endsWith("/" + e.involvedObject.name + " " + e.message.findAll("\\S+").join(" "))))`,
    'a row with the default columns for each of the current Events',
    'an Event is missing, or has other columns',
  );

const save = (text: string): string => heredoc('cat > events.sh', text);

function listScriptMistakes(namespace: string, command: string, isByType: boolean): Subtask['wrong'] {
  const all = `kubectl get events -n ${namespace}`;
  return [
    taskScript('unfiltered', 'You listed all Events of the namespace.', save(all)),
    taskScript(
      'everywhere',
      'You also listed the Events of other namespaces.',
      save(command.replace(`-n ${namespace}`, '-A')),
    ),
    taskScript(
      'incomplete',
      'The file lacks some of the requested Events.',
      save(`${command},${isByType ? 'reason!=Failed' : 'type=Warning'}`),
    ),
    isByType &&
      taskScript('grep', 'You selected the Events by a word instead of their type.', save(`${all} | grep Failed`)),
    isByType &&
      taskScript('pods', 'You listed only the Warnings about Pods.', save(`${command},involvedObject.kind=Pod`)),
    taskScript('wide', 'You added columns that the task does not ask for.', save(`${command} -o wide`)),
    taskScript('output', 'You saved the output instead of the command.', `${command} > events.sh`),
  ];
}

function askForScript(spec: EventsSpec): Subtask {
  const { namespace, scriptFilter } = spec;
  const isByType = scriptFilter === 'type';
  const pod = isByType ? laterPod : findPod(spec, 'FailedMount');
  const command = `kubectl get events -n ${namespace} --field-selector ${isByType ? 'type=Warning' : `involvedObject.name=${pod}`}`;
  const events = isByType ? 'Events of type `Warning`' : `Events of the Pod ${code(pod)}`;
  const marker = isByType ? 'Warning' : pod;
  return {
    id: 'script',
    steps: [
      `Write a \`kubectl\` command to \`~/events.sh\` that lists all ${events} in this namespace and no others, with the default columns. The script will be run later with \`bash\`.`,
    ],
    passage: 'usage#events',
    checks: [
      {
        id: 'script',
        kind: 'output',
        title: 'events.sh lists the requested Events',
        why: 'A script must query the cluster each time, because Events are added and expire continuously.',
        weight: 30,
        path: 'events.sh',
        first: ['kubectl apply -f later.yaml', 'sleep 20'],
        with: { events: { resource: 'events', namespace } },
        conditions: [
          expectListed(isByType ? 'e.type == "Warning"' : `e.involvedObject.name == "${pod}"`),
          {
            that: `value.all(l, l.contains("LAST SEEN") || l.contains("${marker}") && !l.contains("elsewhere"))`,
            expect: `only ${plainText(events)} in namespace ${namespace}`,
            found: `(value.filter(l, !l.contains("LAST SEEN") && (!l.contains("${marker}") || l.contains("elsewhere"))) + [""])[0]`,
          },
        ],
      },
    ],
    inspect: script(
      stepComment('Try the command', 'The field selector makes the API server filter the Events.'),
      withOutput(command, tableColumns('TYPE', 'REASON', 'OBJECT')),
    ),
    run: script(
      stepComment(
        'Write the command to the script',
        'Spell out `kubectl`, because aliases such as `k` do not exist in a script.',
      ),
      save(command),
    ),
    verify: script('cat events.sh', withOutput('bash events.sh', tableColumns('TYPE', 'REASON', 'OBJECT'))),
    also: [
      taskScript(
        'events',
        'Alternative: `kubectl events` filters with `--types=Warning` or `--for pod/NAME`, and sorts by time. It is shorter if you need no other filter.',
        save(`kubectl events -n ${namespace} ${isByType ? '--types=Warning' : `--for pod/${pod}`}`),
      ),
    ],
    wrong: listScriptMistakes(namespace, command, isByType),
    hint: 'Events support the field selectors `type`, `reason` and `involvedObject.name`.',
    explanation:
      'A script must contain the command and not its output, because Events are added and expire continuously.',
  };
}

function buildEventsTask(spec: EventsSpec): TaskContent {
  const { namespace, failing, healthy, secrets } = spec;
  const ask = { pods: askForPods, reason: askForReason, volume: askForVolume, script: askForScript };
  const lost = {
    containers: [{ ...idleContainer('app'), volumeMounts: [{ name: 'elsewhere', mountPath: '/data' }] }],
    volumes: [{ name: 'elsewhere', configMap: { name: 'elsewhere' } }],
  };
  const laterPods = [
    podManifest(laterPod, namespace, createFailingSpec('FailedScheduling', [])),
    podManifest(`${laterPod}-ok`, namespace, { containers: [idleContainer('app')] }),
    podManifest(findPod(spec, 'FailedMount'), 'kube-public', lost),
    // Not every Warning has a reason that starts with Failed, or is about a Pod.
    podManifest(`${laterPod}-exit`, namespace, { containers: [{ ...idleContainer('app'), command: ['false'] }] }),
    coreManifest('PersistentVolumeClaim', laterPod, namespace, {
      spec: {
        storageClassName: 'missing',
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Gi' } },
      },
    }),
  ];
  return composeTask(
    spec.questions.map((question) => ask[question](spec)),
    {
      profile: 'solo',
      namespace,
      context: [`Several Pods in namespace ${code(namespace)} do not start.`],
      constraints: ['Do not modify or delete the Pods or the existing resources that they depend on.'],
      docs: [
        quickReference,
        kubernetesDocs('Field Selectors', 'concepts/overview/working-with-objects/field-selectors', 'field selectors'),
      ],
      hidesFault: false,
      hints: [`Start with ${code(`kubectl get events -n ${namespace}`)}.`],
      files: { 'later.yaml': toYaml(...laterPods) },
      setup: [
        namespaceManifest(namespace),
        coreManifest('Secret', secrets[0] ?? '', namespace, { stringData: { key: 'sample' } }),
        podManifest(healthy, namespace, { containers: [idleContainer('app')] }),
        ...failing.map(({ name, reason }) => podManifest(name, namespace, createFailingSpec(reason, secrets))),
      ],
      prepare: ['sleep 30'],
      checks: [createReadOnlyCheck([namespace])],
    },
  );
}

export const eventsGoal = defineGoal<EventsSpec>({
  id: 'events',
  draw(draw, level) {
    const reason = draw.pick(reasons);
    // `reason` and `volume` are never drawn together, because one step could reveal the answer of the other.
    const detail = draw.pick(['reason', 'volume']);
    return {
      namespace: draw.name(namespaceNames),
      questions: draw.sample(level === 1 ? ['pods', detail] : ['pods', detail, 'script'], level),
      reason,
      failing: [...reasons, reason].map((own) => ({ name: draw.name(clientNames), reason: own })),
      healthy: draw.name(clientNames),
      secrets: [0, 1].map(() => `${draw.name(neutralNames)}-keys`),
      scriptFilter: draw.pick(['type', 'object']),
    };
  },
  outline: ({ questions, scriptFilter }) => ({
    title: 'Report the Events of failing Pods',
    skills: ['inspect-resources', questions.includes('pods') && 'output-formats'],
    minutes: 1 + 2 * questions.length,
    shape: questions.map((question) => (question === 'script' ? `script-${scriptFilter}` : question)),
  }),
  build: buildEventsTask,
});
