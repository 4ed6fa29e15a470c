// crictl pods and inspectp.
import type {
  CriLabels,
  CriVerboseStatus,
  PodSandbox,
  PodSandboxState,
  PodSandboxStatus,
  RuntimeService,
} from '../../runtime/index.ts';
import type { UrfaveAction, UrfaveContext } from '../urfave/index.ts';
import { getRuntimeService } from './connect.ts';
import { parseStateFlag, resolveTargetIds } from './containers.ts';
import { withErrorContext } from './errors.ts';
import {
  formatCrictlTable,
  formatLabelLines,
  formatRfc3339,
  formatTimeAgo,
  matchesRegexp,
  parseLabelFlags,
  printStatuses,
  printUnlessTable,
  selectNewest,
  truncateId,
} from './print.ts';

const states: Readonly<Record<string, PodSandboxState>> = { ready: 'SANDBOX_READY', notready: 'SANDBOX_NOTREADY' };
const stateName = (state: PodSandboxState): string => (state === 'SANDBOX_READY' ? 'Ready' : 'NotReady');
const handlerOf = ({ runtimeHandler }: PodSandbox): string => runtimeHandler || '(default)';

function selectSandboxes(context: UrfaveContext, runtime: RuntimeService, labelSelector: CriLabels): PodSandbox[] {
  const { flags } = context;
  const found = runtime.listPodSandbox({
    id: flags.string('id'),
    state: parseStateFlag(context, states, 'ready or notready'),
    labelSelector,
  });
  return selectNewest(
    context,
    found.filter(
      ({ metadata }) =>
        matchesRegexp(flags.string('name'), metadata.name) &&
        matchesRegexp(flags.string('namespace'), metadata.namespace),
    ),
  );
}

/** Formats a time as Go's `Time.String()` does. */
const formatGoTime = (at: string): string => `${formatRfc3339(at).replace('T', ' ').replace('Z', '')} +0000 UTC`;

function verboseLines(pod: PodSandbox): string {
  const { id, metadata, state, createdAt, labels, annotations } = pod;
  const attempt = metadata.attempt ? [`Attempt: ${metadata.attempt}`] : [];
  const lines = [
    `ID: ${id}`,
    `Name: ${metadata.name}`,
    `UID: ${metadata.uid}`,
    `Namespace: ${metadata.namespace}`,
    ...attempt,
    `Status: ${stateName(state)}`,
    `Created: ${formatGoTime(createdAt)}`,
  ];
  return `${lines.join('\n')}\n${formatLabelLines('Labels', labels)}${formatLabelLines('Annotations', annotations)}Runtime: ${handlerOf(pod)}\n\n`;
}

function rowOf(context: UrfaveContext, pod: PodSandbox): string[] {
  const { id, createdAt, state, metadata } = pod;
  return [
    context.flags.bool('no-trunc') ? id : truncateId(id),
    formatTimeAgo(context, createdAt),
    stateName(state),
    metadata.name,
    metadata.namespace,
    String(metadata.attempt),
    handlerOf(pod),
  ];
}

export const pods: UrfaveAction = (context) => {
  const { call, flags } = context;
  const runtime = getRuntimeService(context);
  const labels = parseLabelFlags(context);
  const items = withErrorContext('listing pod sandboxes', () => selectSandboxes(context, runtime, labels));
  if (withErrorContext('listing pod sandboxes', () => printUnlessTable(context, { items }))) return;
  if (flags.bool('quiet')) call.out.push(items.map(({ id }) => `${id}\n`).join(''));
  else if (flags.bool('verbose')) call.out.push(items.map(verboseLines).join(''));
  else
    call.out.push(
      formatCrictlTable([
        ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'],
        ...items.map((each) => rowOf(context, each)),
      ]),
    );
};

function statusLines({ status }: CriVerboseStatus<PodSandboxStatus>): string {
  const { id, metadata, state, createdAt, network, labels, annotations } = status;
  const lines = [
    `ID: ${id}`,
    `Name: ${metadata.name}`,
    `UID: ${metadata.uid}`,
    `Namespace: ${metadata.namespace}`,
    `Attempt: ${metadata.attempt}`,
    `Status: ${state}`,
    `Created: ${formatGoTime(createdAt)}`,
    `IP Addresses: ${network.ip}`,
  ];
  return `${lines.join('\n')}\n${formatLabelLines('Labels', labels)}${formatLabelLines('Annotations', annotations)}`;
}

export const inspectp: UrfaveAction = (context) => {
  const { call, flags } = context;
  const runtime = getRuntimeService(context);
  const labels = withErrorContext('parse label string slice', () => parseLabelFlags(context));
  const ids = resolveTargetIds(context, () =>
    withErrorContext('listing pod sandboxes', () => selectSandboxes(context, runtime, labels)),
  );
  if (ids.length === 0) return;
  withErrorContext('get the status of pod sandboxes', () => {
    const found = ids.map((id) => withErrorContext('get pod sandbox status', () => runtime.podSandboxStatus(id)));
    if (flags.string('output') === 'table') call.out.push(found.map(statusLines).join(''));
    else
      printStatuses(
        context,
        found.map(({ status, info }) => ({ status: { ...status, createdAt: formatRfc3339(status.createdAt) }, info })),
      );
  });
};
