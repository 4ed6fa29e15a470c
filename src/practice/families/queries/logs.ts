// The goal `logs`: extract lines from the log of a container, an init container, a crashed instance or several Pods.
import type { Container } from '#kubernetes/apis/types.ts';
import { kubernetesDocs } from '../docs.ts';
import { defineGoal, type TaskContent, type TaskScript } from '../family.ts';
import { askForFile } from '../fileQuestions.ts';
import { type Manifest, namespaceManifest, podManifest } from '../manifests.ts';
import { clientNames, namespaceNames, serverNames } from '../names.ts';
import { script, stepComment, taskScript, withOutput } from '../scripts.ts';
import { composeTask } from '../subtasks.ts';
import { code } from '../text.ts';
import { createReadOnlyCheck, quickReference, readOnlyConstraint } from './common.ts';

interface LogsSpec {
  namespace: string;
  pod: string;
  container: string;
  other: string;
  source: 'pod' | 'container' | 'init' | 'previous' | 'selector';
  filter: 'code' | 'any-case' | 'either' | 'except' | 'tail' | 'count';
  errorCode: string;
  /** The distance between two lines with the same message. */
  period: number;
  tail: number;
}

const lineCount = 120;

const listMessages = ({ errorCode }: LogsSpec): string[] => [
  `ERROR ${errorCode} upstream timeout`,
  'WARN retrying after Timeout',
  `ERROR ${errorCode} invalid token`,
  'ERROR E-100 TIMEOUT in database query',
];

/** Each stream has its own range of request numbers, so that no two streams have a line in common. */
const listLines = (spec: LogsSpec, stream: number): string[] =>
  Array.from({ length: lineCount }, (_, i) => {
    const n = stream * 1000 + i;
    return `req=${n} ${listMessages(spec)[n % spec.period] ?? 'INFO request completed'}`;
  });

/** The command that prints `listLines`. */
function printLines(spec: LogsSpec, stream: number): string {
  const message = listMessages(spec).map((text, i) => `n % ${spec.period} == ${i} ? "${text}" : `);
  return `awk 'BEGIN { for (n = ${stream * 1000}; n < ${stream * 1000 + lineCount}; n++) print "req=" n " " (${message.join('')}"INFO request completed") }'`;
}

const shellContainer = (name: string, command: string): Container => ({
  name,
  image: 'busybox:1.36',
  command: ['sh', '-c', command],
});

function listPods(spec: LogsSpec): Manifest[] {
  const { namespace, pod, container, other, source } = spec;
  const logger = (name: string, stream: number) => shellContainer(name, `${printLines(spec, stream)}; sleep infinity`);
  if (source === 'selector')
    return [1, 2, 3].map((stream) =>
      podManifest(
        `${pod}-${stream}`,
        namespace,
        { containers: [logger(pod, stream)] },
        { app: stream < 3 ? pod : other },
      ),
    );
  const crashOnce = `if [ ! -f /state/started ]; then touch /state/started; ${printLines(spec, 1)}; exit 1; fi; ${printLines(spec, 2)}; sleep infinity`;
  const podSpecs = {
    pod: { containers: [logger(pod, 1)] },
    container: { containers: [logger(other, 2), logger(container, 1)] },
    init: { initContainers: [shellContainer(container, printLines(spec, 1))], containers: [logger(pod, 2)] },
    previous: {
      containers: [{ ...shellContainer(pod, crashOnce), volumeMounts: [{ name: 'state', mountPath: '/state' }] }],
      volumes: [{ name: 'state', emptyDir: {} }],
    },
  };
  return [podManifest(pod, namespace, podSpecs[source])];
}

function describeSource({ namespace, pod, container, source }: LogsSpec) {
  const thePod = `The Pod ${code(pod)} in namespace ${code(namespace)}`;
  const logs = `kubectl logs ${pod} -n ${namespace}`;
  return {
    pod: {
      context: `${thePod} reports errors.`,
      log: "the Pod's log",
      logs,
      note: '`kubectl logs` prints the whole log of one container.',
    },
    container: {
      context: `${thePod} has two containers, and both report errors.`,
      log: `the log of the container ${code(container)}`,
      logs: `${logs} -c ${container}`,
      note: 'Without `-c`, `kubectl logs` reads the first container of the Pod.',
    },
    init: {
      context: `${thePod} reported errors while it was initializing.`,
      log: 'the log of its init container',
      logs: `${logs} -c ${container}`,
      note: '`kubectl describe pod` lists the init containers, and `kubectl logs -c` reads their logs even after they have exited.',
    },
    previous: {
      context: `${thePod} has one container, which crashed once and was restarted.`,
      log: 'the log of the container instance that crashed',
      logs: `${logs} --previous`,
      note: 'A restarted container has a new log. `--previous` reads the log of the instance before it.',
    },
    selector: {
      context: `Several Pods in namespace ${code(namespace)} report errors.`,
      log: `the complete logs of all Pods with the label ${code(`app=${pod}`)}`,
      logs: `kubectl logs -l app=${pod} -n ${namespace} --tail=-1`,
      note: 'With a selector, `kubectl logs` prints only the last 10 lines of each Pod, unless you pass `--tail=-1`.',
    },
  }[source];
}

function describeFilter({ filter, errorCode, tail }: LogsSpec) {
  const containing = (pattern: RegExp) => (lines: string[]) => lines.filter((line) => pattern.test(line));
  const byCode = {
    lines: `all lines that contain ${code(errorCode)}`,
    apply: containing(new RegExp(errorCode)),
    pipe: `grep ${errorCode}`,
    note: '`grep` keeps the matching lines in their order.',
    wrongPipe: 'grep ERROR',
    mistake: 'You also matched errors with another code.',
  };
  return {
    code: byCode,
    count: {
      ...byCode,
      pipe: `grep -c ${errorCode}`,
      wrongPipe: 'grep -c ERROR',
      note: '`grep -c` counts the matching lines.',
    },
    'any-case': {
      lines: 'all lines that contain `timeout`, in any letter case,',
      apply: containing(/timeout/i),
      pipe: 'grep -i timeout',
      note: '`grep -i` ignores the letter case.',
      wrongPipe: 'grep timeout',
      mistake: 'Your search is case-sensitive, so it misses `Timeout` and `TIMEOUT`.',
    },
    either: {
      lines: `all lines that contain ${code(errorCode)} or \`WARN\``,
      apply: containing(new RegExp(`${errorCode}|WARN`)),
      pipe: `grep -e ${errorCode} -e WARN`,
      note: '`grep` accepts several patterns, each after `-e`.',
      wrongPipe: `grep ${errorCode}`,
      mistake: 'The file lacks the warnings.',
    },
    except: {
      lines: `all lines that contain \`ERROR\` but not ${code(errorCode)}`,
      apply: containing(new RegExp(`ERROR (?!${errorCode})`)),
      pipe: `grep ERROR | grep -v ${errorCode}`,
      note: '`grep -v` removes the matching lines.',
      wrongPipe: `grep -v ${errorCode}`,
      mistake: 'You also kept the lines that are not errors.',
    },
    tail: {
      lines: `the last ${tail} lines`,
      apply: (lines: string[]) => lines.slice(-tail),
      pipe: `tail -n ${tail}`,
      note: `\`--tail=${tail}\` and \`tail -n ${tail}\` both keep the end of a log.`,
      wrongPipe: `head -n ${tail}`,
      mistake: 'You saved the first lines instead of the last.',
    },
  }[filter];
}

function createSourceMistake({ namespace, pod, source }: LogsSpec, pipe: string): TaskScript {
  if (source === 'selector')
    return taskScript(
      'default-tail',
      'You read only the last 10 lines of each Pod.',
      `kubectl logs -l app=${pod} -n ${namespace} | ${pipe}`,
    );
  if (source === 'pod')
    return taskScript(
      'partial',
      'You read only the end of the log.',
      `kubectl logs ${pod} -n ${namespace} --tail=3 | ${pipe}`,
    );
  return taskScript(
    'default-log',
    'You read the current log of the first container.',
    `kubectl logs ${pod} -n ${namespace} | ${pipe}`,
  );
}

function inspectSource({ namespace, pod, container, other, source }: LogsSpec, logs: string): string {
  const describe = `kubectl describe pod ${pod} -n ${namespace}`;
  const lookups = {
    pod: undefined,
    container: withOutput(describe, '^Containers:', `^  (?:${container}|${other}):`),
    init: withOutput(describe, '^(?:Init )?Containers:', `^  (?:${container}|${pod}):`),
    previous: `kubectl get pod ${pod} -n ${namespace}`,
    selector: `kubectl get pods -n ${namespace} -l app=${pod}`,
  };
  return script(lookups[source], `${logs} | head -n 3`);
}

function buildLogsTask(spec: LogsSpec): TaskContent {
  const { namespace, source } = spec;
  const { context, log, logs, note } = describeSource(spec);
  const filter = describeFilter(spec);
  const lines = filter.apply((source === 'selector' ? [1, 2] : [1]).flatMap((stream) => listLines(spec, stream)));
  const isCount = spec.filter === 'count';
  const order =
    source === 'selector' ? 'Write whole lines, in any order.' : 'Write whole lines, in their original order.';
  const subtask = askForFile({
    ...(isCount
      ? {
          file: 'count.txt',
          step: `Count the lines that contain ${code(spec.errorCode)} in ${log}. Write only the number to \`~/count.txt\`.`,
          passage: 'logs#overview',
          subject: 'the number of matching lines',
          as: 'word',
          answer: String(lines.length),
        }
      : {
          file: 'extract.log',
          step: `From ${log}, write ${filter.lines} to \`~/extract.log\`. ${order}`,
          passage: 'logs#overview',
          subject: 'the requested log lines',
          as: 'lines',
          answer: source === 'selector' ? { names: lines } : { lines },
        }),
    why: 'Lines from another log, or an incomplete selection, point an investigation to the wrong cause.',
    inspect: script(stepComment('Find the log, and look at its format', note), inspectSource(spec, logs)),
    note: filter.note,
    run: `${logs} | ${filter.pipe}`,
    verify: isCount
      ? script(`${logs} | ${filter.pipe}`, 'cat count.txt')
      : script(`${logs} | ${filter.pipe} | wc -l`, 'wc -l extract.log', 'tail -n 2 extract.log'),
    also: [
      spec.filter === 'tail' &&
        taskScript('flag', 'Lets kubectl select the last lines.', `${logs} --tail=${spec.tail}`),
    ],
    wrong: [
      taskScript('filter', filter.mistake, `${logs} | ${filter.wrongPipe}`),
      createSourceMistake(spec, filter.pipe),
    ],
    hint: filter.note,
    explanation:
      'Each container has its own log, and each restart begins a new one. The kubelet keeps only the current log and the one before it.',
  });
  return composeTask([subtask], {
    profile: 'solo',
    namespace,
    context: [context],
    constraints: [readOnlyConstraint],
    docs: [
      quickReference,
      kubernetesDocs('Logging Architecture', 'concepts/cluster-administration/logging', 'logging'),
    ],
    hidesFault: false,
    hints: ['`kubectl logs --help` lists the flags that select a log.', note],
    setup: [namespaceManifest(namespace), ...listPods(spec)],
    prepare: ['sleep 30'],
    checks: [createReadOnlyCheck([namespace])],
  });
}

export const logsGoal = defineGoal<LogsSpec>({
  id: 'logs',
  draw(draw, level) {
    const sources = {
      1: ['pod', 'container'],
      2: ['container', 'init', 'previous'],
      3: ['previous', 'selector'],
    } as const;
    const source = draw.pick(sources[level]);
    const filters = {
      1: ['code', 'tail', 'count'],
      2: ['code', 'any-case', 'either', 'tail'],
      3: ['any-case', 'either', 'except'],
    } as const;
    return {
      namespace: draw.name(namespaceNames),
      pod: draw.name(serverNames),
      container: draw.name(clientNames),
      other: draw.name(clientNames),
      source,
      // A count could be the same in two logs, so it is drawn only for a Pod that has one.
      filter: draw.pick(filters[level].filter((filter) => filter !== 'count' || source === 'pod')),
      errorCode: `E-${draw.int(201, 899)}`,
      period: draw.int(13, 23),
      tail: draw.pick([5, 8, 12, 15]),
    };
  },
  outline: ({ source, filter }) => ({
    title: filter === 'count' ? 'Count errors in a container log' : 'Extract lines from container logs',
    skills: ['container-logs'],
    minutes: source === 'pod' ? 3 : 4,
    shape: [source, filter],
  }),
  build: buildLogsTask,
});
