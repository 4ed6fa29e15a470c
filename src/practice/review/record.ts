// The record of an attempt at a lab, an incident or an exam task, and the interface to its storage.

import type { ClusterState } from '#cluster/index.ts';
import type { Hostnames } from '#cluster/profiles/names.ts';
import type { CommandEffects } from '#lib/effects.ts';
import type { Instant } from '#lib/sim/index.ts';
import type { DiagnosisResult } from '../diagnosis/types.ts';
import type { Finding, Lab, LabSnapshot, PlaceholderValues } from '../labs/index.ts';
import type { SavedSlip } from '../labs/slips.ts';
import type { SavedShell } from '../terminal/index.ts';
import type { Cause, Step } from '../why/types.ts';

/** All times in a record are wall-clock times. */
export interface AttemptHeader {
  id: number;
  lab: string;
  title: string;
  startedAt: Instant;
  /** Counts the attempts at this lab, whereas `id` counts all records. Absent for exam tasks and retries. */
  number?: number;
  exam?: { title: string; startedAt: Instant; task: number };
  /** Set if the attempt continues another one from one of its commands. */
  retryOf?: { attempt: number; command: number };
}

/** What grading and retrying need besides the recorded states. */
export interface AttemptSetup {
  template: Lab;
  values?: PlaceholderValues | undefined;
  /** The hostnames of an exam task, and the host on which it is solved. */
  hostnames?: Hostnames | undefined;
  host?: string | undefined;
  before: LabSnapshot;
}

/** The times between which an exam has displayed a task. */
export type TimeSpan = readonly [from: Instant, to: Instant];

/** Identifies a saved cluster state within its attempt. */
export type StateKey = number;

/** One version of a file in the working directory. */
export interface FileVersion {
  modifiedAt: Instant;
  size: number;
}

export type FileVersions = Readonly<Record<string, FileVersion>>;

export interface StepOrigin {
  /** `save` is a write in an editor. `background` and `client` are changes by a background job and an API client. */
  kind: 'command' | 'save' | 'background' | 'client';
  line: string;
  /** Undefined on the user's own computer. */
  host?: string | undefined;
  /** The shell in which the line was typed, without its history. */
  shell?: SavedShell | undefined;
  /** Background jobs ran during the step, so its changes may be theirs. */
  hasBackgroundJobs?: boolean | undefined;
}

/** The events of one step. Steps in different terminals can overlap. */
export type StepEvent =
  | ({ type: 'start' } & StepOrigin)
  /** `before` is the state before the change. It is undefined if the record had no room for it. */
  | { type: 'change'; before?: StateKey | undefined }
  | { type: 'input'; name: string; text: string }
  /** The output matched the evidence of an incident's fault. `length` is the length of the match. */
  | { type: 'evidence'; fault: number; length: number }
  | { type: 'editor'; from: Instant }
  /** Releases before 1.2 did not record the effects. */
  | { type: 'effects'; effects: CommandEffects }
  | { type: 'end'; status: number }
  /** The line has connected to another exam task, and is a step of that task's record instead. */
  | { type: 'moved' };

export interface RecordedScore {
  /** Set if the check graded a test. */
  mode?: 'test';
  points: number;
  results: readonly { title: string; weight: number; points: number; findings: CheckGrade['findings'] }[];
}

export type AttemptEventBody =
  | (StepEvent & { step: string })
  /** The attempt's cluster came into use or went out of use. An exam task can be entered many times. */
  | { type: 'enter' | 'leave' }
  /** Earlier releases did not record the score. */
  | { type: 'check'; score?: RecordedScore }
  /** Earlier releases did not record the `text` of a hint, which is Markdown. */
  | { type: 'hint' | 'why' | 'solution'; text?: string }
  /** The user has quit the app, or is looking at the task. */
  | { type: 'pause' | 'resume' }
  /** The user has pressed a key in the app. Only a sample of the keys is recorded. */
  | { type: 'key' }
  | { type: 'docs'; from: Instant }
  /** `isSettled` is false at the start of a command, when its redirections may already have emptied a file. */
  | { type: 'files'; files: FileVersions; isSettled: boolean }
  /** If `isDeadline` is set, the event has the time of the exam's deadline, and later events do not count. */
  | { type: 'close'; state?: StateKey | undefined; isDeadline?: boolean; displayed?: readonly TimeSpan[] | undefined };

export type AttemptEvent = AttemptEventBody & { at: Instant };

export const isChangeOrSubmission = (event: AttemptEvent): boolean =>
  event.type === 'change' || (event.type === 'check' && event.score?.mode === 'test');

export interface AttemptRecord {
  header: AttemptHeader;
  setup: AttemptSetup;
  /** The state in which the task was opened. Earlier releases saved only the one before the first change. */
  start?: StateKey | undefined;
  events: readonly AttemptEvent[];
  /** Some events were cut or damaged, and are missing. */
  hasGaps: boolean;
  /** The record reached its size limit, so later events are missing. */
  isTruncated: boolean;
  /** False if the states are in a newer save format. They are then not loaded. */
  isRestorable: boolean;
  isFromOtherBuild: boolean;
}

interface CheckGrade {
  id: string;
  /** True also for a protective check that holds but earns no points yet. */
  holds: boolean;
  findings: readonly Finding[];
}

/** The result of grading one recorded state. */
export interface StateGrade {
  points: number;
  checks: readonly CheckGrade[];
  /** For an incident, the index of the first fault that is still present, or -1. */
  openFault?: number;
}

/** The chain of `why` for a fault. `symptom` is the failing command from which it starts. */
export interface FaultChain {
  symptom: string | null;
  steps: readonly Omit<Step, 'evidence'>[];
  cause: Cause | null;
}

/** The diagnosis of the state that `key` identifies. */
export interface SavedDiagnosis extends DiagnosisResult {
  key: string;
  /** The diagnosis of a check has no repair, and a longer search may find more. */
  isQuick?: boolean;
  /** Null if `why` finds no cause, and undefined if it has not been asked. */
  chain?: FaultChain | null;
  /** Undefined if nothing had to be diagnosed, or if an earlier release saved the diagnosis. */
  slips?: readonly SavedSlip[];
  /** The number of each slip's command in the review, or 0 if no command has caused it. */
  slipCommands?: Readonly<Partial<Record<SavedSlip['kind'], number>>>;
}

/**
 * Recording must not fail the user's command. The exceptions are `create` and `close`, which are part of a transaction
 * and cancel it if the disk is full.
 */
export interface AttemptStore {
  /** Returns undefined if the record cannot be written. `place` names the attempt's working directory. */
  create(
    header: Omit<AttemptHeader, 'id'>,
    setup: AttemptSetup,
    place: string,
    start?: ClusterState,
  ): number | undefined;
  append(id: number, event: AttemptEventBody): void;
  /** Like `append`, but the event is saved only with the transaction in progress. */
  appendAtCommit(id: number, event: AttemptEventBody): void;
  /** Records the current files of the working directory. */
  recordFiles(id: number, place: string): void;
  /** Ends the record with its final state. Events and files from after `deadline` do not count. */
  close(state: ClusterState, deadline?: Instant, displayed?: readonly TimeSpan[]): void;
  /** Whether a step has changed the cluster after this time, or a file of the working directory is newer. */
  hasChangesAfter(attempt: { id: number; place: string }, time: Instant): boolean;
  /** The size of the journal, and the current files of the working directory. Reads neither. */
  stat(id: number, place: string): { size: number; files: FileVersions };
  /** Oldest first. */
  ids(): number[];
  readHeader(id: number): AttemptHeader;
  read(id: number): AttemptRecord;
  /** Faster than `read`. Returns undefined if the journal is missing or full. */
  readEvents(id: number): readonly AttemptEvent[] | undefined;
  /** Returns undefined if the state is damaged. */
  readState(id: number, key: StateKey): ClusterState | undefined;
  /** Returns undefined if the file was too large to record. */
  readFile(id: number, name: string, version: FileVersion): string | undefined;
  readGrades(id: number): Record<string, StateGrade>;
  saveGrades(id: number, grades: Readonly<Record<string, StateGrade>>): void;
  /** Only the latest diagnosis is kept. */
  readDiagnosis(id: number): SavedDiagnosis | undefined;
  saveDiagnosis(id: number, diagnosis: SavedDiagnosis): void;
  remove(id: number): void;
}
