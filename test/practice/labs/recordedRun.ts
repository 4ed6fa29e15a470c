// Runs a script on a lab's cluster as a recorded attempt, one command at a time and in simulated time.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { readDrills } from '#app/content/labs.ts';
import type { ProofStart } from '#app/proofs/scriptProof.ts';
import { recordLine } from '#app/shell/lineRecorder.ts';
import { DiskAttemptStore } from '#app/store/attempts/store.ts';
import { packCluster } from '#app/store/pack.ts';
import { isIncompleteCommand } from '#linux/shell/index.ts';
import type { Lab } from '#practice/labs/index.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { RecordedAttempt } from '#practice/session/review/grading.ts';
import { type AttemptReview, AttemptReviews } from '#practice/session/review/index.ts';
import { loadStateBefore } from '#practice/session/review/retry.ts';
import { startRecording } from '#practice/session/review/start.ts';
import { EndlessWait, generousLimits } from '#practice/terminal/scripts/driver.ts';
import { createTerminal, runInSimulatedTime } from '#practice/terminal/scripts/userScript.ts';
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import { initialClusterState } from './learner.ts';

export function finish<Result>(steps: Generator<unknown, Result>): Result {
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value;
  }
}

/** Splits a script into the commands that a user would type, without comments. */
function splitScript(script: string, wantsMore: (text: string) => boolean): string[] {
  const commands: string[] = [];
  let pending: string[] = [];
  for (const line of script.split('\n')) {
    if (pending.length === 0 && /^\s*(#|$)/.test(line)) continue;
    pending.push(line);
    if (wantsMore(pending.join('\n'))) continue;
    commands.push(pending.join('\n'));
    pending = [];
  }
  return pending.length > 0 ? [...commands, pending.join('\n')] : commands;
}

export interface RecordedRun {
  stderr: string;
  /** Asserts that the review of a correct solution has no slips. */
  expectNoSlips(): void;
  /** Asserts that the review shows each of these failing checks as never reached, or the command that broke it. */
  expectExplained(checks: Lab['checks']): void;
  /** Asserts that a retry from each command that made a change restores exactly the state that the command found. */
  expectRetries(): void;
}

/**
 * Returns the checks that can report a slip in a correct solution. Only a wrong namespace counts after it is corrected.
 * It is found when an object is looked up, which needs no waiting.
 */
const objectLookupsOf = ({ checks }: Lab): Lab['checks'] =>
  checks
    .filter((check) => 'resource' in check && 'name' in check)
    .map((check) => ({ ...check, kind: 'object', conditions: [] }));

/** The diagnosis would take most of the time, and test/tasks/diagnoses/ has it for the same scripts. */
function reviewWithoutDiagnosis(reviews: AttemptReviews, id: number): AttemptReview {
  const staged = reviews.open(id);
  const diagnosis = { key: '', diagnosis: undefined, hasStarted: true, isComplete: true };
  for (let job = staged.nextJob(); job; job = staged.nextJob())
    staged.accept(job, job.target === 'diagnosis' ? { diagnosis } : staged.run(job));
  return staged.read();
}

/** The grade of the starting state, which the scripts of a lab share, by lab and checks. */
const initialGrades = new Map<string, ReturnType<DiskAttemptStore['readGrades']>>();

/** With `mayHang`, a command that never returns ends the script, as it does in the proof of a `wrong/` script. */
export function runRecorded(lab: Lab, { cluster, before }: ProofStart, script: string, mayHang = false): RecordedRun {
  const { state } = cluster;
  const home = mkdtempSync(join(tmpdir(), 'recorded-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const attempts = new DiskAttemptStore(home);
  const store = {
    ...createMemorySessionStore([lab], initialClusterState, Date.now, { drills: readDrills() }),
    attempts,
  };
  const id = startRecording(store, state, { template: lab, before }, lab.id);
  if (id === undefined) throw new Error('the recording did not start');
  attempts.append(id, { type: 'enter' });
  const terminal = createTerminal(cluster);
  const statesBefore: string[][] = [];
  let stderr = '';
  for (const line of splitScript(script, isIncompleteCommand)) {
    statesBefore.push(packCluster(state));
    const program = recordLine({ directory: home, cluster, clusterId: lab.id }, terminal, { line }, (show) =>
      terminal.script(line, {
        out: show,
        err: (text) => {
          show(text);
          stderr += text;
        },
      }),
    );
    try {
      runInSimulatedTime(program, cluster, {}, generousLimits);
    } catch (error) {
      if (mayHang && error instanceof EndlessWait) break;
      throw error;
    }
  }
  attempts.close(state);
  const review = (checks: Lab['checks']): AttemptReview => {
    const record = attempts.read(id);
    // A review also runs the lab's known mistakes, which no assertion here reads.
    attempts.read = () => ({ ...record, setup: { ...record.setup, template: { ...lab, checks, wrong: {} } } });
    const key = JSON.stringify([lab, checks]);
    // The first saved state is the starting state, unless the script waited before its first change.
    const isShared = new RecordedAttempt(store, attempts, id).timeline.steps[0]?.change !== undefined;
    if (isShared) attempts.saveGrades(id, initialGrades.get(key) ?? {});
    const result = reviewWithoutDiagnosis(new AttemptReviews(store), id);
    if (isShared) initialGrades.set(key, Object.fromEntries(Object.entries(attempts.readGrades(id)).slice(0, 1)));
    expect(result.notices).toEqual([]);
    return result;
  };
  return {
    stderr,
    expectNoSlips() {
      // Part of the checks cannot reach the full score, which alone makes an unverified change a slip.
      expect(review(objectLookupsOf(lab)).slips.filter(({ kind }) => kind !== 'unverified')).toEqual([]);
    },
    expectExplained(failing) {
      const { checks, commands } = review(failing);
      expect(checks).not.toEqual([]);
      for (const { id, outcome, command } of checks) {
        const culprit = commands.findLast(({ broke }) => broke.includes(id));
        expect([outcome, command]).toEqual(culprit ? ['broken', culprit.number] : ['never reached', null]);
        expect(commands.slice(command ?? 0).filter(({ passed }) => passed.includes(id))).toEqual([]);
        if (culprit) expect(isReadOnly(culprit.line, { isCertain: true }), culprit.line).toBe(false);
      }
    },
    expectRetries() {
      const attempt = new RecordedAttempt(store, attempts, id);
      const { steps } = attempt.timeline;
      expect(steps).toHaveLength(statesBefore.length);
      for (const [i, { change, line }] of steps.entries())
        if (change) {
          const restored = packCluster(loadStateBefore(attempt, i + 1).state);
          expect(restored.join('\n') === statesBefore[i]?.join('\n'), `the state before ${line}`).toBe(true);
        }
    },
  };
}
