// Messages printed before a lab is prepared on a real cluster, after it is graded, and after it is stopped.
import type { Lab, LabScore } from '#practice/labs/index.ts';
import {
  formatObjectName,
  listManualSteps,
  printable,
  type RealLabPlan,
  type RealServer,
} from '#practice/session/index.ts';
import { quoteShellArgument } from '../../system/invocation.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { wrapText } from '../../ui/text/textStyle.ts';
import type { OutputStyle } from './outputStyle.ts';

type Objects = RealLabPlan['setupObjects'];

/** Example: `deployment press, service gate`. */
const formatObjectList = (objects: Objects): string => objects.map(formatObjectName).join(', ');

function formatCreatedObjects(made: Objects): string[] {
  const namespaces = made.filter(({ resource }) => resource === 'namespaces');
  const others = made.filter(({ resource, namespace }) => namespace === undefined && resource !== 'namespaces');
  const inside = ({ name }: Objects[number]): string =>
    formatObjectList(made.filter(({ namespace }) => namespace === name));
  return [
    ...namespaces.map((space) => [formatObjectName(space), inside(space)].filter(Boolean).join(', containing ')),
    ...others.map(formatObjectName),
  ];
}

/** Describes the target cluster and every change that the lab would make to it. */
export function formatRealClusterPlan(
  { lab, setupObjects: made, taskObjects, images, version, nodes, user, groups }: RealLabPlan,
  { kubeconfig, context, server, isUnverified }: RealServer,
  { theme }: OutputStyle,
): string {
  const facts = [
    [
      'cluster',
      `${server}, Kubernetes ${version}, ${formatCount(nodes, 'node')}${isUnverified ? ' (TLS certificate verification is disabled)' : ''}`,
    ],
    ['context', `${context} in ${kubeconfig}`],
    ['user', `${user}${groups.length > 0 ? ` (${groups.join(', ')})` : ''}`],
  ];
  const lines = [
    theme.title(`${lab.title}, on a real cluster`),
    ...facts.map(([name = '', value]) => `  ${name.padEnd(8)} ${theme.strong(printable(value as string))}`),
    'The following resources will be created. Existing resources will not be changed.',
    ...formatCreatedObjects(made).map((line) => `  ${line}`),
    ...(images.length > 0 ? [`Images to pull: ${images.join(', ')}.`] : []),
    ...(taskObjects.length > 0
      ? [`The task also requires you to create these cluster-scoped resources: ${formatObjectList(taskObjects)}.`]
      : []),
    '`cka-lab stop` deletes the resources that the lab created, including everything in its namespaces.',
  ];
  return `${lines.join('\n')}\n`;
}

/** Instructions for working on the real cluster. */
export const formatRealClusterInstructions = ({ kubeconfig, context }: RealServer): string =>
  `Use your own kubectl with these flags: --kubeconfig ${quoteShellArgument(kubeconfig)} --context ${quoteShellArgument(context)}\nRun \`cka-lab check\` to check your work, \`cka-lab hint\` for a hint, or \`cka-lab stop\` to delete the lab from the cluster.\n`;

/** Lists the checks that a real cluster cannot grade, and the commands that test them by hand. Empty without any. */
export function formatUngradedChecks(
  score: LabScore,
  lab: Lab,
  { theme, width }: Pick<OutputStyle, 'theme' | 'width'>,
): string {
  if (!score.left) return '';
  const steps = listManualSteps(lab, score).flatMap(({ title, note, commands }) => [
    '',
    ...wrapText(`${title}${note ? `. ${note}` : ':'}`, width),
    ...commands.map((command) => theme.strong(command.replace(/^/gm, '  '))),
  ]);
  return [
    '',
    'Not graded, because these checks need the simulated cluster:',
    ...score.left.map(({ title, weight }) => `  ${title} (${weight} points)`),
    steps.length > 0
      ? 'Test them yourself with the last step of the solution.'
      : 'When the other checks pass, this command shows how to test them yourself.',
    ...steps,
    '',
  ].join('\n');
}

/** Lists the resources that were not deleted because the user created them. */
export const formatUserCreatedResources = (stays: Objects): string =>
  stays.length > 0
    ? `These resources were not deleted because the lab did not create them: ${formatObjectList(stays)}.\n`
    : '';

/** Lists the resources left behind when the lab is stopped with --keep. */
export const formatKeptResources = (made: Objects): string =>
  `Its resources were not deleted: ${formatObjectList(made)}.\n`;
