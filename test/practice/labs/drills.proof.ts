// Verifies every drill at the base host's terminal: incomplete at the start, complete after its solution, and never
// completed by a wrong answer.
import { describe, expect, it } from 'vitest';
import {
  allLabVariants,
  countKeystrokes,
  type Drill,
  declaredReleaseOf,
  diffEditedFile,
  drawValues,
  drillGroups,
  drillToLab,
  fillPlaceholders,
  type Lab,
  shortestSolution,
  withReleaseValues,
} from '#practice/labs/index.ts';
import { conditionNotMet } from '#practice/labs/checks/condition.ts';
import type { CheckSpec } from '#practice/labs/checks/kind.ts';
import type { ObjectCheckSpec } from '#practice/labs/checks/object.ts';
import { prepareDrill } from '#practice/session/starts/setup.ts';
import { readDrills } from '#app/content/labs.ts';
import { createTerminal, runInSimulatedTime, runScript } from '#practice/terminal/scripts/userScript.ts';
import { type ProofScript, type ProofStart, scriptsOf } from '#app/proofs/scriptProof.ts';
import { fullTier } from '../../sampling.ts';
import { labVariants } from './variants.ts';
import { defineGeneratedProofs } from './generatedProofs.ts';
import { initialClusterState, sharedRunsOf } from './learner.ts';
import { Cluster } from '#cluster/index.ts';
import { listNotices } from '#cluster/notices.ts';

/** Types the script's lines, with each here-document as one input, and returns the terminal output. */
function typeScript({ cluster }: ProofStart, script: string): string {
  const terminal = createTerminal(cluster);
  let screen = '';
  const show = (text: string): void => {
    screen += text;
  };
  for (const line of script.match(/^.*<<'EOF'\n[\s\S]*?^EOF$|^.+$/gm) ?? []) {
    show(`${terminal.prompt}${line}\n`);
    runInSimulatedTime(terminal.run(line, show), cluster);
  }
  return screen;
}

/** Types the script, and returns the unmet requirements and the terminal output. */
function screenAfter(lab: Lab, { kind, name, text }: ProofScript): { missing: readonly string[]; screen: string } {
  const runs = sharedRunsOf(lab, prepareDrill);
  const run = runs.fork();
  const screen = text === '' ? '' : typeScript(run, text);
  runs.byName.set(name, run);
  if (kind !== 'wrong') expect(listNotices(run.cluster.state)).toEqual([]);
  const findings = run.grade().results.flatMap((result) => result.findings);
  return { missing: findings.map(({ expected, found }) => `${expected} | ${found}`), screen };
}

it('there are enough drills, covering every group', () => {
  const drills = readDrills();
  expect(drills.length).toBeGreaterThanOrEqual(150);
  expect([...new Set(drills.map(({ group }) => group))]).toEqual(Object.keys(drillGroups));
  expect(new Set(drills.map(({ id }) => id)).size).toBe(drills.length);
  expect(new Set(drills.map(({ title }) => title)).size).toBe(drills.length);
  expect(drills.filter(({ title, wrong }) => title.length > 26 || wrong.length === 0).map(({ id }) => id)).toEqual([]);
});

it('no drill has the same solution twice in a row', () => {
  const repetitive = readDrills().filter((drill) =>
    allLabVariants(drillToLab(drill)).some(({ solution }, i, all) => solution === all.at(i - 1)?.solution),
  );
  expect(repetitive.map(({ id }) => id)).toEqual([]);
});

/** Every variant of a drill that a user can get. */
const variantsOf = (drill: Drill): Drill[] =>
  allLabVariants(drillToLab(drill)).map((_, run) =>
    withReleaseValues(fillPlaceholders(drill, drawValues(drill, run)), declaredReleaseOf(drill)),
  );

/** What the user types: the commands, and in an editor the words that are new. */
const listTypedLines = ({ solution, files, edited }: Drill): string[] =>
  shortestSolution(solution.join('\n')).flatMap((line) => {
    const diff = diffEditedFile(line, files, edited) ?? [];
    const wordsOf = (sign: string): string[] =>
      diff.filter((row) => row.startsWith(sign)).flatMap((row) => row.slice(1).match(/\S+/g) ?? []);
    return [line, ...wordsOf('+').filter((word) => !wordsOf('-').includes(word))];
  });

/** Two seconds to think, 200 words per minute to read the goal, and four keystrokes per second to type the solution. */
const secondsNeeded = (drill: Drill): number =>
  Math.ceil(2 + drill.goal.split(/\s+/).length * 0.3 + countKeystrokes(listTypedLines(drill)) / 4);

it('every target time allows for reading the goal and typing the solution', () => {
  const tooShort = readDrills().flatMap((drill) => {
    const needed = Math.max(...variantsOf(drill).map(secondsNeeded));
    return drill.par < needed ? [`${drill.id} needs ${needed} s`] : [];
  });
  expect(tooShort).toEqual([]);
});

const listIds = (isListed: (drill: Drill) => boolean): string[] =>
  readDrills()
    .filter(isListed)
    .map(({ id }) => id);

it('every built-in drill has a tip, and that of a lookup drill names the search term, the page and the section', () => {
  expect(listIds(({ tip }) => !tip)).toEqual([]);
  const pointer = /^Search for `.+`, open ".+", and go to ".+"\./;
  expect(listIds(({ group, tip = '' }) => group === 'lookup' && !pointer.test(tip))).toEqual([]);
});

it('solutions change manifests in the editor, and every editor step has a diff', () => {
  expect(listIds(({ solution }) => solution.some((line) => /\b(sed|yq) -i|>> \S+\.yaml/.test(line)))).toEqual([]);
  const lacksDiff = ({ solution, files, edited }: Drill): boolean =>
    solution.some((line) => line.startsWith('vim ') && !diffEditedFile(line, files, edited)?.length);
  expect(listIds((drill) => variantsOf(drill).some(lacksDiff))).toEqual([]);
});

it.each(['indent', 'shift-block', 'tabs', 'quote-number', 'selector', 'api-version', 'pvc-bind'])(
  'the diagnosis drill %s has its error in different places',
  (name) => {
    const places = readDrills()
      .filter(({ id }) => id === `dr-edit-${name}` || id === `dr-${name}`)
      .flatMap(variantsOf)
      .map(({ files, edited = {} }) =>
        Object.entries(edited).flatMap(([file, text]) =>
          text.split('\n').findIndex((line, i) => line !== files[file]?.split('\n')[i]),
        ),
      );
    // A manifest's type has only two lines.
    expect(new Set(places.flat()).size).toBe(name === 'api-version' ? 2 : 3);
  },
);

it.each(readDrills().filter(({ group }) => group === 'generate'))(
  '$id starts without a file, and its diff is against the manifest that kubectl generates',
  (drill) => {
    const [
      {
        solution: [command = ''],
        files,
        given,
      } = drill,
    ] = variantsOf(drill);
    const { stdout } = runScript(new Cluster(initialClusterState('standard'), false), `${command}; cat *.yaml`);
    expect([given, stdout]).toEqual([[], ...Object.values(files)]);
  },
);

it('a condition on a list of objects names the object that is wrong', () => {
  const isAnonymous = (check: CheckSpec & Partial<ObjectCheckSpec>): boolean =>
    ['object', 'converge'].includes(check.kind) &&
    check.name === undefined &&
    !check.conditions?.every(({ expect, found }) =>
      /metadata\.name|(Pod|ServiceAccount) __/.test(`${expect} ${found}`),
    );
  expect(listIds(({ checks }) => checks.some(isAnonymous))).toEqual([]);
});

function proveDrill(lab: Lab): void {
  for (const script of scriptsOf({ ...lab, solution: shortestSolution(lab.solution).join('\n') })) {
    const { kind } = script;
    const text = script.text.replace(/cat > (\S+) <<'EOF'\n[\s\S]*?\nEOF/g, 'vim $1');
    if (kind === 'untouched')
      it('is incomplete at the start', () => expect(screenAfter(lab, script).missing).not.toEqual([]));
    else if (kind === 'wrong')
      it(`is not completed by ${text}`, () => {
        const { missing } = screenAfter(lab, script);
        expect(missing).not.toEqual([]);
        expect(missing.join('\n')).not.toContain(conditionNotMet);
      });
    else
      it(`is completed by ${text}`, () => {
        const { missing, screen } = screenAfter(lab, script);
        expect(missing, screen).toEqual([]);
      });
  }
}

for (const drill of readDrills())
  for (const [index, [name, lab, first, tier]] of labVariants(drillToLab(drill)).entries())
    describe(name, tier, () => {
      // The later variants differ only in names and numbers.
      proveDrill(index < 4 || lab.kubernetes !== declaredReleaseOf(drill).name ? lab : { ...lab, also: {}, wrong: {} });
      if (first)
        defineGeneratedProofs(
          fullTier(name),
          () => sharedRunsOf(lab, prepareDrill),
          (start, script) => typeScript(start, script),
        );
    });
