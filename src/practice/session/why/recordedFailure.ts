// Asks `why` about a failed command in the record of an attempt.

import type { ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { hidesFault } from '../../diagnosis/hidden.ts';
import { commandInShell, commandOnHost, copyCluster, traceCommand } from '../../diagnosis/why/context.ts';
import { verifyChain } from '../../diagnosis/why/evidence.ts';
import { askAboutCommand, isInInput } from '../../diagnosis/why/explain.ts';
import type { Lab } from '../../labs/index.ts';
import type { TimelineStep } from '../../review/timeline.ts';
import { writeFilesToBase } from '../../runner/userFiles.ts';
import { sentence } from '../../why/steps.ts';
import type { Cause } from '../../why/types.ts';
import { explainUserCommand } from './userCommand.ts';

/** A command from the user's own shell is repeated on the work host, with the files that it has read. */
function addInputs(present: ClusterState, { inputs }: TimelineStep): ClusterState {
  const files = inputs.filter(({ name }) => name !== '-').map(({ name, text }) => [name.replace(/^[.~]\//, ''), text]);
  if (files.length === 0) return present;

  const { state } = copyCluster(present);
  writeFilesToBase(workHostOf(state), Object.fromEntries(files));
  return state;
}

/** Returns undefined unless the command still fails in the same way, and its cause says more than its error. */
export function findRecordedCause(lab: Lab, present: ClusterState, step: TimelineStep): Cause | undefined {
  const { shell, line, inputs, effects } = step;
  if (!effects?.error) return undefined;

  const state = addInputs(present, step);
  const input = inputs.find(({ name }) => name === '-')?.text;
  const typed = shell ? commandInShell(shell, line, input) : commandOnHost('base', line, input);
  const repeated = { ...typed, recordedOutput: effects.error.text };
  const trace = traceCommand(copyCluster(state), repeated);
  if (trace.status !== undefined && trace.effects?.error?.text !== effects.error.text) return undefined;

  const { explanation, command } = explainUserCommand(
    state,
    { ...typed, recordedOutput: trace.output },
    askAboutCommand,
  );
  if (explanation.cause?.kind === 'echo' || (hidesFault(lab) && !isInInput(explanation))) return undefined;

  // For these two errors, `why` advises deleting the object, which a task may forbid.
  if (trace.requests.some(({ response }) => response.body?.reason === 'AlreadyExists')) return undefined;
  const cause = explanation.cause && verifyChain(state, explanation, { command }).cause;
  return cause?.kind === 'immutable' ? { ...cause, text: sentence('hints.immutable', cause.text.params) } : cause;
}
