// The `output` check: runs a script that the user wrote on a copy of the cluster, and evaluates what it prints. The copy
// is changed first, so a script that only prints a saved result fails.
import { writeFile } from '#linux/host/index.ts';
import { toCel } from '../cel.ts';
import { validateAnswerPath } from '../homePaths.ts';
import { waitForHost } from '../labCluster.ts';
import { type CheckCondition, conditionsField, evaluateConditions, expressionsOf } from './condition.ts';
import { firstField, runTestSteps, type TestStep } from './converge.ts';
import { normalizeLines, reportUnwrittenFile } from './file.ts';
import type { CheckKind, CheckSpec } from './kind.ts';
import { type CheckTarget, resolveWithVariables, withField } from './target.ts';

export interface OutputSpec extends CheckSpec {
  path: string;
  first?: (string | TestStep)[];
  with?: Record<string, CheckTarget>;
  conditions: CheckCondition[];
}

const timeLimitSeconds = 30;
/** The exit status of `timeout` when the time limit is reached. */
const timedOut = 124;

export const output: CheckKind<OutputSpec> = {
  kind: 'output',
  description:
    'A script that the user wrote, run with bash on a copy of the cluster; conditions see the lines that it prints as `value`',
  fields: {
    path: { type: 'string', minLength: 1, description: 'The path: ~/NAME for the home or working directory' },
    first: firstField,
    with: withField,
    conditions: conditionsField,
  },
  required: ['path', 'conditions'],
  expressions: ({ conditions }) => expressionsOf(conditions),
  validate: ({ path }) => validateAnswerPath(path),
  variables: () => ['value'],
  run(spec, { world, readFile, files }) {
    const { path, conditions } = spec;
    const script = readFile(path);
    if (!script?.trim()) return [reportUnwrittenFile(script, path, world)];

    const copy = world.fork();
    if (!copy.base) return [{ expected: spec.title, found: 'scripts cannot be run on this cluster' }];

    waitForHost(copy, 'base');
    const failure = runTestSteps(spec, copy, files);
    if (failure) return [failure];

    const variables = resolveWithVariables(copy, spec.with);
    const name = path.split('/').at(-1);
    writeFile(copy.base, `/home/candidate/${name}`, script, { owner: 'candidate' });

    const { status, stdout, stderr, givenUp } = copy.shell(
      copy.base.name,
      `su - candidate -c 'timeout ${timeLimitSeconds} bash ${name}'`,
    );
    const expected = `~/${path} prints its result and exits`;
    if (givenUp !== undefined || status === timedOut)
      return [{ expected, found: givenUp ?? `it was still running after ${timeLimitSeconds} seconds` }];

    const value = normalizeLines(stdout);
    if (value.length === 0 && status !== 0)
      return [{ expected, found: normalizeLines(stderr).at(-1) ?? `exit status ${status}` }];

    const error = status === 0 ? undefined : normalizeLines(stderr).at(-1);
    return evaluateConditions(conditions, toCel({ ...variables, value }) as Record<string, unknown>).map((finding) =>
      error === undefined ? finding : { ...finding, found: `${finding.found} (${error})` },
    );
  },
};
