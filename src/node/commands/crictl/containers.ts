// crictl ps and inspect.

import {
  type CriContainer,
  type CriContainerState,
  type CriContainerStatus,
  type CriLabels,
  type CriVerboseStatus,
  criLabelKeys,
  type ImageService,
  type RuntimeService,
} from '../../runtime/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext, UrfaveExitError } from '../urfave/index.ts';
import { getImageService, getRuntimeService } from './connect.ts';
import { callRuntime, withErrorContext } from './errors.ts';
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
  zeroTime,
} from './print.ts';

const states: Readonly<Record<string, CriContainerState>> = {
  created: 'CONTAINER_CREATED',
  running: 'CONTAINER_RUNNING',
  exited: 'CONTAINER_EXITED',
  unknown: 'CONTAINER_UNKNOWN',
};
const stateName = (state: CriContainerState): string => state.charAt(10) + state.slice(11).toLowerCase();

/** Parses --state. An unknown state exits immediately, in the format of Go's standard logger. */
export function parseStateFlag<State>(
  context: UrfaveContext,
  names: Readonly<Record<string, State>>,
  allowedStates: string,
): State | undefined {
  const text = context.flags.string('state');
  const state = names[text.toLowerCase()];
  const time = new Date(machineOf(context.call).now())
    .toISOString()
    .slice(0, 19)
    .replaceAll('-', '/')
    .replace('T', ' ');
  if (text && !state) throw new UrfaveExitError(`${time} --state should be ${allowedStates}`, 1);
  return state;
}

const usesImage = (images: ImageService, wanted: string, container: CriContainer): boolean => {
  if (wanted === '') return true;
  const id = images.imageStatus(wanted).image?.id;
  return id !== undefined && id === images.imageStatus(container.image.image).image?.id;
};

const namespaceOf = ({ labels }: Pick<CriContainer, 'labels'>): string => labels[criLabelKeys.namespace] ?? 'unknown';

/** Lists the containers selected by the command's flags. Not every command filters by name and namespace. */
export function selectContainers(
  context: UrfaveContext,
  runtime: RuntimeService,
  images: ImageService,
  labelSelector: CriLabels,
  filterByName = true,
): CriContainer[] {
  const { flags } = context;
  const text = (name: string): string => flags.string(name);
  const state = parseStateFlag(context, states, 'one of created, running, exited or unknown');
  const hasAnyState = flags.bool('latest') || flags.int('last') > 0 || (!state && flags.bool('all'));
  const found = runtime.listContainers({
    id: text('id'),
    podSandboxId: text('pod'),
    labelSelector,
    state: hasAnyState ? undefined : (state ?? 'CONTAINER_RUNNING'),
  });
  const [name, namespace] = filterByName ? [text('name'), text('namespace')] : ['', ''];
  return selectNewest(
    context,
    found.filter(
      (each) =>
        usesImage(images, text('image'), each) &&
        matchesRegexp(name, each.metadata.name) &&
        matchesRegexp(namespace, namespaceOf(each)),
    ),
  );
}

function verboseLines(context: UrfaveContext, container: CriContainer): string {
  const { id, podSandboxId, metadata, state, image, createdAt, labels, annotations } = container;
  const lines = [
    `ID: ${id}`,
    `PodID: ${podSandboxId}`,
    `Namespace: ${namespaceOf(container)}`,
    `Name: ${metadata.name}`,
    `Attempt: ${metadata.attempt}`,
    `State: ${stateName(state)}`,
  ];
  return `${[...lines, `Image: ${image.image}`, `Created: ${formatTimeAgo(context, createdAt)}`].join('\n')}\n${formatLabelLines('Labels', labels)}${formatLabelLines('Annotations', annotations)}\n`;
}

function rowOf(context: UrfaveContext, images: ImageService, container: CriContainer): string[] {
  const { id, podSandboxId, metadata, state, image, createdAt, labels } = container;
  const cut = context.flags.bool('no-trunc') ? (text: string): string => text : truncateId;
  const imageName = context.flags.bool('resolve-image-path')
    ? (images.imageStatus(image.image).image?.repoTags[0] ?? image.image)
    : cut(image.image);
  const pod = labels[criLabelKeys.pod] ?? 'unknown';
  return [
    cut(id),
    imageName,
    formatTimeAgo(context, createdAt),
    stateName(state),
    metadata.name,
    String(metadata.attempt),
    cut(podSandboxId),
    pod,
    namespaceOf(container),
  ];
}

const columnHeaders = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'];

export const ps: UrfaveAction = (context) => {
  const { call, flags, args } = context;
  if (args.length > 0) return context.showHelp();

  const runtime = getRuntimeService(context);
  const images = getImageService(context);
  const labels = parseLabelFlags(context);
  const containers = withErrorContext('listing containers', () => selectContainers(context, runtime, images, labels));
  if (withErrorContext('listing containers', () => printUnlessTable(context, { containers }))) return;

  if (flags.bool('quiet')) call.out.push(containers.map(({ id }) => `${id}\n`).join(''));
  else if (flags.bool('verbose')) call.out.push(containers.map((each) => verboseLines(context, each)).join(''));
  else call.out.push(formatCrictlTable([columnHeaders, ...containers.map((each) => rowOf(context, images, each))]));
};

/** Converts the timestamps of a status to RFC 3339. */
const withFormattedTimes = ({ createdAt, startedAt, finishedAt, ...status }: CriContainerStatus): object => ({
  ...status,
  createdAt: formatRfc3339(createdAt),
  startedAt: status.state === 'CONTAINER_CREATED' ? zeroTime : formatRfc3339(startedAt),
  finishedAt: status.state === 'CONTAINER_EXITED' ? formatRfc3339(finishedAt) : zeroTime,
});

function statusLines(context: UrfaveContext, { status }: CriVerboseStatus<CriContainerStatus>): string {
  const { id, metadata, state, createdAt, startedAt, finishedAt, exitCode, labels, annotations } = status;
  const lines = [
    `ID: ${id}`,
    `Name: ${metadata.name}`,
    ...(metadata.attempt ? [`Attempt: ${metadata.attempt}`] : []),
    `State: ${state}`,
    `Created: ${formatTimeAgo(context, createdAt)}`,
    `Started: ${formatTimeAgo(context, startedAt)}`,
    ...(state === 'CONTAINER_EXITED'
      ? [`Finished: ${formatTimeAgo(context, finishedAt)}`, `Exit Code: ${exitCode}`]
      : []),
  ];
  return `${lines.join('\n')}\n${formatLabelLines('Labels', labels)}${formatLabelLines('Annotations', annotations)}`;
}

/** Returns the IDs given as arguments, or else those selected by the flags. Shows help if there are none. */
export function resolveTargetIds(context: UrfaveContext, choose: () => readonly { id: string }[]): readonly string[] {
  const ids = context.args.length > 0 ? context.args : choose().map(({ id }) => id);
  if (ids.length > 0) return ids;
  writeLogrusLine(context.call, 'error', 'No IDs provided or nothing found per filter');
  context.showHelp();
  return [];
}

export const inspect: UrfaveAction = (context) => {
  const { call, flags } = context;
  const runtime = getRuntimeService(context);
  const images = getImageService(context);
  const labels = parseLabelFlags(context);

  // This version of crictl ignores --name and --namespace here.
  const ids = resolveTargetIds(context, () =>
    withErrorContext('listing containers', () => selectContainers(context, runtime, images, labels, false)),
  );
  if (ids.length === 0) return;

  const statusOf = (id: string): CriVerboseStatus<CriContainerStatus> =>
    callRuntime(call, 'ContainerStatus from runtime service failed', { containerID: id }, () =>
      runtime.containerStatus(id),
    );
  withErrorContext('get the status of containers', () => {
    const found = ids.map((id) => withErrorContext('get container status', () => statusOf(id)));
    if (flags.string('output') === 'table') call.out.push(found.map((each) => statusLines(context, each)).join(''));
    else
      printStatuses(
        context,
        found.map(({ status, info }) => ({ status: withFormattedTimes(status), info })),
      );
  });
};

/** Fails unless an ID argument was given. */
export function requireId({ args }: UrfaveContext): void {
  if (!args[0]) throw new UrfaveCommandError('ID cannot be empty');
}
