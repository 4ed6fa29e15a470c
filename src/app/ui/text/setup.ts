// The warnings about a scenario and the problems of its setup, which the CLI and the app both show.
import type { LabSource, MissingRequirement, SetupProblem } from '#practice/session/labs/steps.ts';

const kinds: readonly MissingRequirement['kind'][] = ['program', 'URL', 'package', 'chart', 'image'];
const maxPlaces = 3;

function formatRequirement({ kind, name, usedIn }: MissingRequirement): string {
  const places = [...usedIn.slice(0, maxPlaces), ...(usedIn.length > maxPlaces ? ['...'] : [])];
  return `  ${kind} ${name}${places.length > 0 ? ` (${places.join(', ')})` : ''}`;
}

const formatMissingRequirements = (heading: string, missing: readonly MissingRequirement[]): string[] =>
  missing.length === 0
    ? []
    : [heading, ...kinds.flatMap((kind) => missing.filter((one) => one.kind === kind).map(formatRequirement))];

/** What the user should know before starting. */
export const formatPreflight = ({ warnings, missing }: LabSource): string[] => [
  ...warnings.map((warning) => `Warning: ${warning}`),
  ...formatMissingRequirements('This scenario needs the following, which cka-lab does not simulate:', missing),
];

export const formatSetupProblems = (problems: readonly SetupProblem[]): string[] =>
  problems.flatMap(({ file, line, reason, output }) => [
    `Setup: ${file}${line === undefined ? '' : `, line ${line}`}: ${reason}.`,
    ...(output === '' ? [] : output.split('\n').map((text) => `  ${text}`)),
  ]);

/** Explains a failed check whose script needs something that is missing. `files` are the scripts of the checks. */
export const formatCheckLimits = (source: LabSource | undefined, files: readonly string[]): string[] =>
  formatMissingRequirements(
    'The check may fail even if your solution is correct, because cka-lab does not simulate:',
    (source?.missing ?? []).filter(({ usedIn }) => usedIn.some((place) => files.includes(place))),
  );
