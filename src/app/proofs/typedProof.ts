// Proves one script of a tutorial's step by typing it line by line, because the step can depend on a command's output
// and on the host to which an earlier step logged in.

import { openClusterCopy } from '#cluster/fork.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import type { Tutorial } from '#practice/labs/index.ts';
import { createLabWorld } from '#practice/runner/world.ts';
import type { TerminalState } from '#practice/session/index.ts';
import { commandsOf, tutorialStepAt } from '#practice/session/labs/steps.ts';
import { StepTracker } from '#practice/session/labs/stepTracker.ts';
import { readingTimeMs, typeCommand } from '#practice/session/labs/tutorialReplay.ts';
import { listRepairs } from '#practice/session/labs/tutorials.ts';
import { createTerminal } from '#practice/terminal/scripts/userScript.ts';
import { expectations, type LabProofResult, type ProofScript } from './scriptProof.ts';

const splitLines = (text: string): string[] => text.split('\n').filter(Boolean);

type Step = Tutorial['steps'][number];

/** Compares the right choice with the last output of the solution, or with that of `verify` on a copy of the cluster. */
function checkPrediction(step: Step, lastOutput: string, state: ClusterState, terminal: TerminalState): string[] {
  const { verify, choices = [] } = step.prediction ?? {};
  const right = choices.find(({ output }) => output);
  if (!right?.output) return [];
  let output = lastOutput;
  if (verify) {
    const copy = openClusterCopy(state);
    ({ output } = typeCommand(copy, createTerminal(copy, structuredClone(terminal)), step, verify));
  }
  if (new RegExp(right.output, 'm').test(output)) return [];
  return [`The output does not confirm the prediction "${right.text}":`, ...splitLines(output)];
}

/** A picture that stays empty teaches nothing. */
function checkPicture({ live }: Step, before: number | undefined, { lastRequest }: ClusterState): string[] {
  return live === 'connection' && lastRequest?.serial === before ? ['The step makes no request for its picture.'] : [];
}

/** The script changes the cluster. A complete step counts as 100 points. */
export function proveTypedScript(
  tutorial: Tutorial,
  page: number,
  start: { state: ClusterState; terminal: TerminalState | undefined },
  { kind, name, text }: ProofScript,
): { result: LabProofResult; terminal: TerminalState } {
  const step = tutorialStepAt(tutorial, page);
  const cluster = new Cluster(start.state, false);
  const terminal = createTerminal(cluster, structuredClone(start.terminal));
  const problems: string[] = [];
  const transcript: string[] = [];
  const tracker = new StepTracker(tutorial, step);
  let isDone = tracker.check(cluster);
  const wait = (milliseconds: number): void => {
    cluster.advance(cluster.now + milliseconds);
    isDone = tracker.check(cluster) || isDone;
  };
  wait(readingTimeMs);

  const serial = cluster.state.lastRequest?.serial;
  let lastOutput = '';
  for (const line of commandsOf(text)) {
    if (kind !== 'wrong' && (isDone || tracker.unmet?.remove))
      problems.push(`The step is complete or blocked before "${line}".`);
    const { status } = tracker;
    if (kind !== 'wrong' && (status.kind === 'incomplete' || 'subject' in status))
      problems.push(`The step reports a mistake before "${line}".`);
    const command = typeCommand(cluster, terminal, step, line);
    transcript.push(`$ ${line}`, ...(command.output.match(/.*\n|.+/g) ?? []).map((row) => row.trimEnd()));
    tracker.record(command);
    lastOutput = command.output;
    wait(readingTimeMs);
  }

  if (kind !== 'untouched' && step.skip && tracker.unmet?.isPending) wait(step.skip * 1000);
  if (kind === 'solution')
    problems.push(
      ...checkPrediction(step, lastOutput, cluster.state, terminal.state),
      ...checkPicture(step, serial, cluster.state),
    );

  const points = isDone ? 100 : 0;
  const { expected, accepts } = expectations[kind];
  if (!isDone && !accepts(points))
    problems.push(`Expected: ${tracker.unmet?.expectation ?? 'the output of the step'}`, ...transcript);

  const passed = accepts(points) && problems.length === 0;
  return { result: { name, points, passed, expected, details: problems, transcript }, terminal: terminal.state };
}

/** The objects in the default namespace of a new cluster. */
const initialObjects = ['service/kubernetes', 'configmap/kube-root-ca.crt', 'serviceaccount/default'];

/** Verifies that a finished tutorial leaves the sandbox working, and its default namespace empty. */
export function proveCleanup(tutorial: Tutorial, state: ClusterState): LabProofResult[] {
  const cluster = new Cluster(state, false);
  cluster.advance(cluster.now + 60_000);
  const kinds = 'all,pvc,cm,secret,sa,role,rolebinding';
  const { stdout, stderr } = createLabWorld(cluster).kubectl(['get', kinds, '-o', 'name'], {});
  const left = splitLines(stdout).filter((name) => !initialObjects.includes(name));
  const details = [
    ...splitLines(stderr),
    ...left.map((name) => `${name} was not deleted.`),
    ...listRepairs(cluster, tutorial).map((line) => `The cluster still needs "${line}".`),
  ];
  return details.length === 0 ? [] : [{ name: 'finish, cleanup', passed: false, expected: 'no leftovers', details }];
}
