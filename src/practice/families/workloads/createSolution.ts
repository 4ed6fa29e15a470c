// The worked solution of the goals that create a Pod or a controller.
import type { DocsLink } from '../../labs/lab.ts';
import { showRollout, type TaskApp } from '../deployment.ts';
import { seeExplain } from '../docs.ts';
import { fieldsAt, mergeFields } from '../manifests.ts';
import type { Requirement, Setting } from '../requirements.ts';
import { generateAndApply, script, stepComment, tableColumns, withOutput } from '../scripts.ts';
import { paragraph, presentItems } from '../text.ts';
import type { WorkloadKind } from './running.ts';

export type Extra = 'variable' | 'downward-api' | 'port' | 'second-container' | 'control-plane';

/** The names and numbers of the extras, and how long a Job sleeps. */
export interface CreationValues {
  variable: string;
  value: number;
  nodeVariable: string;
  portName: string;
  secondContainer: string;
  seconds: number;
}

export interface CreationSpec extends TaskApp, CreationValues {
  kind: WorkloadKind;
  image: string;
  time: { hour: number; minute: number };
  extras: Extra[];
  settings: Setting[];
}

/** `added` has the requirements for which kubectl has no flags. `apply` applies the complete manifest. */
export function writeWorkload(
  spec: CreationSpec,
  added: readonly Requirement[],
  { pod, docs }: { pod: string; docs: DocsLink },
  apply: string,
): string {
  const { kind, app, namespace, image, replicas, time, seconds } = spec;
  const retention = spec.settings.find(({ path }) => path.endsWith('ttlSecondsAfterFinished'))?.value;
  const notes = [
    ...added.map(
      ({ id, explanation }) => id !== 'port' && explanation.replace(/, and defaults to \d+|(?<=\.) [A-Z].*/, ''),
    ),
    typeof retention === 'number' && `${retention / 3600} hours are ${retention} seconds.`,
    added.length > 0 && seeExplain(`${kind.toLowerCase()}.spec --recursive`),
  ];
  if (kind === 'DaemonSet' || kind === 'StatefulSet')
    return script(
      stepComment(`Write the ${kind}`, paragraph('kubectl cannot generate one, so adapt the example.', ...notes), docs),
      apply,
    );

  const common = `${app} -n ${namespace} --image=${image}`;
  const command = {
    Pod: `kubectl run ${common} --labels=app=${app}`,
    Deployment: `kubectl create deployment ${common} --replicas=${replicas}`,
    Job: `kubectl create job ${common} -- sleep ${seconds}`,
    CronJob: `kubectl create cronjob ${common} --schedule='${time.minute} ${time.hour} * * *' -- sleep ${seconds}`,
  }[kind];
  const isRenamed = kind === 'Deployment';
  const container = isRenamed ? { image, name: app, resources: {} } : { name: app };
  const fields = mergeFields(fieldsAt(pod, { containers: [container] }), ...added.map((each) => each.fields));
  const note = paragraph(
    isRenamed && 'kubectl names the container after the image, so rename it.',
    kind === 'CronJob' && 'A schedule starts with the minute, and then the hour.',
    ...notes,
  );
  return script(
    stepComment(`Generate the ${kind}, and add the remaining fields`, note || undefined),
    generateAndApply(command, `${kind.toLowerCase()}.yaml`, fields, isRenamed ? 'merge' : undefined),
  );
}

function showWorkload(spec: CreationSpec): string {
  const { kind, app, namespace } = spec;
  const get = `kubectl get ${kind.toLowerCase()} ${app} -n ${namespace}`;
  const awaitJob = (name: string): string =>
    `kubectl wait job ${name} -n ${namespace} --for=condition=Complete --timeout=1m`;
  const pods = withOutput(
    `kubectl get pods -n ${namespace} -l app=${app} -o wide`,
    tableColumns('READY', 'STATUS', kind === 'DaemonSet' && 'NODE'),
  );
  return {
    Pod: script('sleep 15', pods),
    Deployment: script(showRollout(spec), pods),
    DaemonSet: script('sleep 20', pods),
    StatefulSet: script('sleep 30', pods),
    Job: script(awaitJob(app), get),
    CronJob: script(
      withOutput(get, tableColumns('SCHEDULE', 'SUSPEND')),
      `kubectl create job test-run -n ${namespace} --from=cronjob/${app}`,
      awaitJob('test-run'),
      withOutput(`kubectl delete job test-run -n ${namespace}`, 'deleted'),
    ),
  }[kind];
}

export function verifyWorkload(spec: CreationSpec, settings: readonly Setting[]): string {
  const { kind, app, namespace, extras } = spec;
  const variables = presentItems([
    extras.includes('variable') && spec.variable,
    extras.includes('downward-api') && spec.nodeVariable,
  ]);
  const outcomes: Partial<Record<WorkloadKind, string>> = {
    Pod: 'the Pod runs',
    Job: 'the Job completes',
    CronJob: 'a Job from the CronJob completes',
  };
  const fields = presentItems([
    'image',
    ...settings.map(({ path }) => path.split('.').at(-1)),
    kind === 'CronJob' && '\\w+HistoryLimit',
    extras.includes('port') && 'containerPort',
  ]);
  return script(
    stepComment(
      `Verify that ${outcomes[kind] ?? 'the Pods run'}`,
      paragraph(
        'Compare the image, with its tag, and each setting with the task.',
        kind === 'CronJob' && 'A Job that you create from it runs at once, without waiting for the schedule.',
      ),
    ),
    showWorkload(spec),
    variables.length > 0 &&
      `kubectl exec ${kind === 'Pod' ? '' : `${kind.toLowerCase()}/`}${app} -n ${namespace}${extras.includes('second-container') ? ` -c ${app}` : ''} -- printenv ${variables.join(' ')}`,
    withOutput(
      `kubectl get ${kind.toLowerCase()} ${app} -n ${namespace} -o yaml | grep -E ' (${[...new Set(fields)].join('|')}):'`,
      '(\\S.*)',
    ),
  );
}
