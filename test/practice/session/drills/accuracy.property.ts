// Tests the rule of accuracy on every drill, with slips that are injected into its solution, and with harmless noise.
import { expect } from 'vitest';
import { readDrills } from '#app/content/labs.ts';
import type { ClusterState } from '#cluster/index.ts';
import { forkCluster, splitScript } from '#practice/diagnosis/scripts.ts';
import type { CheckSpec } from '#practice/labs/checks/kind.ts';
import {
  type Drill,
  declaredReleaseOf,
  drawValues,
  drillToLab,
  fillPlaceholders,
  type Lab,
  listUnmetRequirements,
  withReleaseValues,
} from '#practice/labs/index.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { readText } from '#practice/session/drills/accuracy/fileMistakes.ts';
import { AnswerHistory } from '#practice/session/drills/accuracy/index.ts';
import { openPrompt } from '#practice/session/drills/accuracy/trial.ts';
import { prepareDrill } from '#practice/session/starts/setup.ts';
import type { Property } from '../../../explore/property.ts';
import { listTaskIds } from '../../../tasks/catalog.ts';
import { prepareLabCached } from '../../labs/learner.ts';

const fillLab = (drill: Drill, changes: ReturnType<typeof drawValues> = {}): Lab =>
  withReleaseValues(
    fillPlaceholders(drillToLab(drill), { ...drawValues(drill, 0), ...changes }),
    declaredReleaseOf(drill),
  );

/** Types the lines until the drill is solved or a line is wrong. */
function play(drill: Drill, lines: readonly string[]) {
  const lab = fillLab(drill);
  const { state: start, before } = prepareLabCached(lab, prepareDrill);
  const cluster = forkCluster(start);
  const answers = new AnswerHistory({ lab, before, start });
  const type = openPrompt(cluster);
  let isSolved = false;
  let isRefused = false;
  let hasResponse = false;
  let unmet: string[] = [];
  for (const line of lines) {
    const effects = type(line);
    const score = scoreLab(lab, cluster, before, () => undefined);
    isSolved = score.passed;
    // kubectl changes nothing if a selector matches nothing, or a node is already uncordoned.
    const isIdle =
      effects.kubectl.some(({ isWrite }) => isWrite) && effects.writes.length + effects.filesWritten.length === 0;
    isRefused ||= effects.error !== undefined || isIdle;
    const isWrong = answers.add(line, effects, cluster.state, score);
    hasResponse ||= effects.error !== undefined || answers.hasAttempted;
    unmet = listUnmetRequirements(lab.checks, score).map(({ expected }) => expected);
    if (isWrong || isSolved) break;
  }
  return { slips: answers.slips, isSolved, isRefused, hasResponse, unmet, state: cluster.state };
}

/** The solution with another node, namespace or file, and with another name or value for each placeholder. */
function injectSlips(drill: Drill): string[] {
  const { solution } = fillLab(drill);
  const values = Object.entries(drawValues(drill, 0)).flatMap(([name, value]) => {
    const other = [1, 2, 3].map((run) => drawValues(drill, run)[name]).find((each) => each !== value);
    if (other === undefined || other === '' || value === '') return [];
    // The removed lines of a diff are not typed.
    if (drill.diff?.some((line) => line.startsWith('-') && line.includes(`__${name.toUpperCase()}__`))) return [];
    const script = fillLab(drill, { [name]: other }).solution;
    // A file that is named after the object keeps its name, so that there is only one slip.
    const inSameFile = ['yaml', 'jwt'].reduce(
      (text, suffix) => text.replaceAll(`${other}.${suffix}`, `${value}.${suffix}`),
      script,
    );
    return inSameFile === solution ? script : inSameFile;
  });
  const places = [
    solution.replace(/\bnode0([12])\b/g, (_, n) => `node0${3 - Number(n)}`),
    solution.replace(/(?<=^kubectl .*) -n \S+/gm, ''),
    solution.replace(/(?<= \/(opt\/drill|tmp|srv)\/)[\w-]+/g, 'other'),
    solution.replaceAll(' /opt/drill/', ' ~/'),
  ];
  return [...new Set([...places, ...values])].filter((script) => script !== solution && !isIneffective(script));
}

/** The packages of the other node are already held, so this slip changes nothing. */
const isIneffective = (script: string): boolean => script.includes('apt-mark hold');

function listNoise(drill: Drill): string[] {
  const writes = splitScript(fillLab(drill).solution).filter((line) =>
    /^kubectl (run|create(?! token)|expose|scale|set|label|annotate|patch|taint|delete|drain|autoscale) (?!.*[>$])/.test(
      line,
    ),
  );
  const addFlags = (line: string, flags: string): string => line.replace(/ -- |$/, (rest) => ` ${flags}${rest}`);
  return [
    'k get po -A -o wide > /tmp/listing.txt',
    'k create deploy draft --image=nginx --dry-run=client -o yaml > draft.yaml',
    'k get po nothing > /opt/drill/out.txt',
    ...writes
      .slice(0, 1)
      .flatMap((line) => [
        addFlags(line, '--dry-run=server'),
        `${addFlags(line, '--dry-run=client -o yaml')} > i.yaml`,
      ]),
  ];
}

/** Every wrong script gets an error or feedback, and the feedback does not depend on a name that the goal leaves open. */
function proveFeedback(drill: Drill): void {
  const { task, wrong } = fillLab(drill);
  const summarize = ({ slips, unmet }: ReturnType<typeof play>) => [
    slips.map(({ mistake }) => [mistake.kind, mistake.field]),
    unmet,
  ];

  for (const script of Object.values(wrong)) {
    const outcome = play(drill, splitScript(script));
    expect(outcome.hasResponse, script).toBe(true);

    const renamed = script.replace(/(?<=kubectl (?:run|create \w*binding) )\S+/, (name) =>
      task.includes(`Binding \`${name}\``) || (script.includes('kubectl run') && task.includes(`\`${name}\``))
        ? name
        : 'mine',
    );
    if (renamed !== script) expect(summarize(play(drill, splitScript(renamed))), renamed).toEqual(summarize(outcome));
  }
}

/** The values of a short answer can be appended one by one. Only the last one may show that their order is wrong. */
function proveAppending(drill: Drill, solved: ClusterState): void {
  const checks: readonly (CheckSpec & { path?: string })[] = fillLab(drill).checks;
  const path = checks.find((check) => check.path?.startsWith('/opt/drill/'))?.path;
  const values = (path && readText(solved, { host: 'base', path })?.trim().split('\n')) || [];
  if (checks.length > 1 || values.length < 2 || values.length > 6) return;

  const lines = values.map((value) => `cat >> ${path} <<'EOF'\n${value}\nEOF`);
  expect(play(drill, lines)).toMatchObject({ slips: [], isSolved: true });
  expect(play(drill, lines.toReversed().slice(0, -1)).slips).toEqual([]);
}

export const drillAccuracy: Property = {
  name: 'drill-accuracy',
  seconds: 1,
  listSubjects: () => listTaskIds('drill'),
  examples: 'all',
  ignoresSeed: true,
  run(id) {
    const drill = readDrills().find((each) => each.id === id)!;
    // Every injected slip counts, if it writes something and leaves the drill unsolved.
    const outcomes = injectSlips(drill).map((script) => ({ script, ...play(drill, splitScript(script)) }));
    const slips = outcomes.filter((each) => each.slips.length > 0 || !(each.isSolved || each.isRefused));
    if (process.env.CKA_LAB_PRINT_FIGURES)
      for (const {
        slips: [slip],
      } of slips)
        console.log(`slip ${drill.id} ${JSON.stringify(slip?.mistake ?? 'missed')}`);
    expect(slips.filter((each) => each.slips.length === 0).map(({ script }) => script)).toEqual([]);
    // Noise and other solutions are right the first time.
    const { solution, also } = fillLab(drill);
    const scripts = [[...listNoise(drill), ...splitScript(solution)], ...Object.values(also).map(splitScript)];
    for (const lines of scripts) {
      const { state, ...outcome } = play(drill, lines);
      expect(outcome, lines.join('\n')).toMatchObject({ slips: [], isSolved: true });
      if (lines === scripts[0]) proveAppending(drill, state);
    }
    proveFeedback(drill);
  },
};
