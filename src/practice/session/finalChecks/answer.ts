// Answers a task with one of its scripts, and removes the traces that would tell which script it was.
import type { ClusterState } from '#cluster/index.ts';
import { markNoticesSeen } from '#cluster/notices.ts';
import { allMachines, workHostOf } from '#cluster/state.ts';
import { seededInt } from '#lib/sim/index.ts';
import { removeFile } from '#linux/host/index.ts';
import { isDraftFile } from '../../diagnosis/files.ts';
import { describeScripts } from '../../diagnosis/knownMistakes.ts';
import { selectEffectiveLines } from '../../diagnosis/lines.ts';
import { forkCluster, openShell, splitScript } from '../../diagnosis/scripts.ts';
import type { DiagnosedTask, WorkStep } from '../../diagnosis/types.ts';
import type { SealedAnswer } from '../../families/finalChecks/cases.ts';
import type { Lab } from '../../labs/index.ts';
import { candidateHome } from '../../runner/userFiles.ts';
import { SessionError } from '../sessionStore.ts';

export const solutionName = 'solution.sh';

/** Every answer is opened this many milliseconds after the task's start, so ages do not show how long its script took. */
export const answerDuration = 180_000;

export const isRightAnswer = (name: string): boolean => !name.startsWith('wrong/');

/** The solution ends before its Verify step, whose test Pods would leave Events that no wrong answer has. */
export const listAnswerScripts = (lab: Lab): Map<string, string> =>
  new Map([
    [solutionName, lab.solution.replace(/(.*)^# Verify.*/ms, '$1')],
    ...(['also', 'wrong'] as const).flatMap((kind) =>
      Object.entries(lab[kind]).map(([name, script]) => [`${kind}/${name}`, script] as const),
    ),
  ]);

export const sealAnswer = (name: string, seed: number): SealedAnswer => ({
  seed,
  digest: seededInt(2 ** 30, `answer/${seed}`, name),
});

/** Reads the saved lab instead of the list of cases, which an update may have changed. */
export function unsealAnswer(lab: Lab, { seed, digest }: SealedAnswer): string {
  const name = [...listAnswerScripts(lab).keys()].find((each) => sealAnswer(each, seed).digest === digest);
  if (name === undefined) throw new SessionError('The final check was graded, but its saved answer is damaged.');
  return name;
}

/** Returns a script's comment in the third person, or undefined if it is not for learners or would still address them. */
export function describeAnswer(lab: Lab, name: string): string | undefined {
  const [script] = describeScripts({ [name]: listAnswerScripts(lab).get(name) ?? '' });
  const text = script?.description.replace(/^You (?!have |are |were )/, "The answer's author ");
  return text === undefined || /\byour?\b/i.test(text) ? undefined : text;
}

export interface PlantedAnswer {
  state: ClusterState;
  commands: Pick<WorkStep, 'line' | 'hasFailed' | 'effects'>[];
  /** The milliseconds that the commands took. */
  time: number;
}

/** The task's start is not modified. */
export function plantAnswer(task: DiagnosedTask, name: string): PlantedAnswer {
  const script = listAnswerScripts(task.lab).get(name);
  if (script === undefined) throw new Error(`${task.lab.id} has no script ${name}`);

  const cluster = forkCluster(task.start);
  const startedAt = cluster.now;
  const run = openShell(cluster);
  const lines = splitScript(script);
  const effective = selectEffectiveLines(lines);
  const commands = lines.filter((line) => effective.has(line)).map((line) => ({ line, ...run(line) }));
  const time = cluster.now - startedAt;
  cluster.advance(startedAt + Math.max(time, answerDuration));

  const { state } = cluster;
  for (const host of allMachines(state))
    for (const [path, { directory }] of Object.entries(host.files))
      if (!directory && isDraftFile(task, host.name, path, state)) removeFile(host, path);

  delete state.server.writes;
  delete state.lastRequest;
  markNoticesSeen(state);
  return { state, commands, time };
}

/** The files that an answer has written in the home directory, without hidden ones, by their relative path. */
export function listAnswerFiles(start: ClusterState, answer: ClusterState): Record<string, string> {
  const before = workHostOf(start).files;
  return Object.fromEntries(
    Object.entries(workHostOf(answer).files)
      .filter(([path]) => path.startsWith(`${candidateHome}/`) && !path.includes('/.'))
      .filter(([path, { text, directory }]) => !directory && text !== before[path]?.text)
      .map(([path, { text }]) => [path.slice(candidateHome.length + 1), text]),
  );
}
