// Stores the records of attempts in the lab home, one numbered directory each. The oldest are deleted to make room.
// Creating, entering, leaving and closing a record are part of the transaction in progress.

import { accessSync, chmodSync, constants, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterState } from '#cluster/index.ts';
import { ignoreErrors } from '#lib/errors.ts';
import { decodeText } from '#lib/formats/encoding.ts';
import type {
  AttemptEvent,
  AttemptEventBody,
  AttemptHeader,
  AttemptRecord,
  AttemptSetup,
  AttemptStore,
  FileVersion,
  FileVersions,
  SavedDiagnosis,
  StateGrade,
  StateKey,
  TimeSpan,
} from '#practice/review/record.ts';
import { SessionError } from '#practice/session/sessionStore.ts';
import { ensureDirectory, isDiskFull, toDiskError, withDiskErrors } from '../../system/disk.ts';
import { removeTree } from '../../system/remove.ts';
import { replaceFile, writeFileAtomically, writeWholeFile } from '../atomicWrite.ts';
import { currentOrigin, isCurrentBuild, isSupportedFormat, type SaveOrigin } from '../format.ts';
import { migrateLab } from '../migrations.ts';
import { packCluster } from '../pack.ts';
import { decodeSavedCluster } from '../savedCluster.ts';
import { findTransaction, runTransaction } from '../transaction.ts';
import {
  appendEvent,
  attemptDirectory,
  attemptsDirectory,
  decodeJournal,
  decodeLine,
  encodeLine,
  journalPath,
  maxJournalSize,
  sizeOfFile,
} from './journal.ts';
import { appendState, readStateLines, statesPath } from './states.ts';
import {
  fileVersionPath,
  fileVersionsDirectory,
  hasFileNewerThan,
  listFiles,
  recordWorkFiles,
  sizeOfFileVersions,
} from './workFiles.ts';

/** The format of a record. It is independent of the save format, which applies only to the states in a record. */
const recordFormat = 1;

const maxAttempts = 200;
const maxTotalSize = 200 * 1024 * 1024;

interface SavedHeader {
  format: number;
  /** The program that created the record. A later one may have added states to it. */
  by: SaveOrigin;
  header: AttemptHeader;
  start?: StateKey | undefined;
}

/** A grade is valid only for the build that computed it, because an update may change the grader or the simulator. */
type SavedGrade = StateGrade & Pick<SaveOrigin, 'build'>;

const damagedError = (id: number, part: string): SessionError =>
  new SessionError(
    `The record of attempt ${id} is damaged (cannot read its ${part}). Run \`cka-lab review delete ${id}\` to delete it.`,
  );

/** Every line of a record has a checksum, so a power failure can damage only that record. */
const unflushed = { isDurable: false };

const encodeValue = (value: unknown): Buffer => Buffer.from(encodeLine(value));

/** A damaged or deleted record must not prevent an action, but a full disk cancels the whole action. */
function ignoreUnlessDiskIsFull<Result>(path: string, action: () => Result): Result | undefined {
  try {
    return action();
  } catch (error) {
    if (isDiskFull(error)) throw toDiskError(error, path);
    return undefined;
  }
}

function sizeOfRecord(directory: string): number {
  const paths = [journalPath(directory), statesPath(directory), join(directory, 'setup'), join(directory, 'grades')];
  return paths.reduce((sum, path) => sum + sizeOfFile(path), ignoreErrors(() => sizeOfFileVersions(directory)) ?? 0);
}

/** Returns the event that lists the files in `workDirectory`, if they can be copied to the record in `directory`. */
function captureFiles(directory: string, workDirectory: string, until?: number): AttemptEvent[] {
  const files = ignoreUnlessDiskIsFull(directory, () => recordWorkFiles(directory, workDirectory, until));
  return files ? [{ type: 'files', files, isSettled: true, at: until ?? Date.now() }] : [];
}

export class DiskAttemptStore implements AttemptStore {
  constructor(private readonly home: string) {}

  private pathOf(id: number, name = ''): string {
    return join(attemptDirectory(this.home, id), name);
  }

  private workDirectoryOf(place: string): string {
    return join(this.home, 'work', place);
  }

  private readValue<Value>(path: string): Value | undefined {
    return ignoreErrors(() => decodeLine<Value>(readFileSync(path, 'utf8')));
  }

  create(
    about: Omit<AttemptHeader, 'id'>,
    setup: AttemptSetup,
    place: string,
    state?: ClusterState,
  ): number | undefined {
    const root = attemptsDirectory(this.home);
    const ids = ignoreUnlessDiskIsFull(root, () => {
      ensureDirectory(root);
      accessSync(root, constants.W_OK);
      return this.ids();
    });
    if (!ids) return undefined;

    // A number is never reused, because a cluster may still be tagged with that of a deleted record.
    const counter = join(root, 'last');
    const id = Math.max(this.readValue<number>(counter) ?? 0, ids.at(-1) ?? 0) + 1;
    const saved: SavedHeader = { format: recordFormat, by: currentOrigin, header: { id, ...about } };
    runTransaction(this.home, (transaction) => {
      transaction.writeFile(counter, encodeValue(id), { isOptional: true });
      transaction.replaceDirectory(this.pathOf(id), (staged) => {
        chmodSync(staged, 0o700);
        mkdirSync(fileVersionsDirectory(staged));
        const start = state && appendState(staged, packCluster(state));
        writeWholeFile(join(staged, 'header'), [encodeValue({ ...saved, start })], unflushed);
        writeWholeFile(join(staged, 'setup'), [encodeValue(setup)], unflushed);
        const events = captureFiles(staged, transaction.locate(this.workDirectoryOf(place)));
        writeWholeFile(journalPath(staged), events.map(encodeValue), unflushed);
      });
      for (const old of this.listExpired(ids, about)) transaction.remove(this.pathOf(old));
    });

    return id;
  }

  /** Returns the records that must make room for a new one, except the tasks of its exam and the attempt it retries. */
  private listExpired(ids: readonly number[], { exam, retryOf }: Omit<AttemptHeader, 'id'>): number[] {
    let size = 0;
    return ids.toReversed().filter((id, newer) => {
      size += ignoreErrors(() => sizeOfRecord(this.pathOf(id))) ?? 0;
      if ((newer + 1 < maxAttempts && size <= maxTotalSize) || id === retryOf?.attempt) return false;
      return !exam || ignoreErrors(() => this.readHeader(id).exam?.startedAt) !== exam.startedAt;
    });
  }

  append(id: number, event: AttemptEventBody): void {
    ignoreErrors(() => appendEvent(this.pathOf(id), { ...event, at: Date.now() }));
  }

  appendAtCommit(id: number, event: AttemptEventBody): void {
    this.stageEvents(id, [{ ...event, at: Date.now() }]);
  }

  recordFiles(id: number, place: string): void {
    const files = ignoreErrors(() => recordWorkFiles(this.pathOf(id), this.workDirectoryOf(place)));
    if (files) this.append(id, { type: 'files', files, isSettled: true });
  }

  /** Stages a longer copy of the journal, because an append after the commit could fail on a full disk. */
  private stageEvents(id: number, events: readonly AttemptEvent[]): void {
    runTransaction(this.home, (transaction) => {
      const path = journalPath(this.pathOf(id));
      const journal = ignoreErrors(() => readFileSync(transaction.locate(path)));
      if (!journal) return;
      transaction.writeFile(path, Buffer.concat([journal, ...events.map(encodeValue)]), { isOptional: true });
    });
  }

  close(state: ClusterState, deadline?: number, displayed?: readonly TimeSpan[]): void {
    if (!state.attempt) return;
    const { id, place } = state.attempt;
    const directory = this.pathOf(id);
    // The files and the state are saved at once. They have no effect until the journal refers to them.
    this.stageEvents(id, [
      ...captureFiles(directory, this.workDirectoryOf(place), deadline),
      {
        type: 'close',
        state: ignoreUnlessDiskIsFull(directory, () => appendState(directory, packCluster(state), true)),
        isDeadline: deadline !== undefined,
        displayed,
        at: deadline ?? Date.now(),
      },
    ]);
  }

  hasChangesAfter({ id, place }: { id: number; place: string }, time: number): boolean {
    if (this.readEvents(id)?.some(({ type, at }) => type === 'change' && at > time)) return true;
    return ignoreErrors(() => hasFileNewerThan(this.workDirectoryOf(place), time)) === true;
  }

  stat(id: number, place: string): { size: number; files: FileVersions } {
    const size = ignoreErrors(() => sizeOfFile(journalPath(this.pathOf(id)))) ?? 0;
    return { size, files: Object.fromEntries(ignoreErrors(() => listFiles(this.workDirectoryOf(place))) ?? []) };
  }

  /** Call when a cluster comes into use. */
  recordEntering({ attempt }: ClusterState): void {
    if (attempt) this.stageEvents(attempt.id, [{ type: 'enter', at: Date.now() }]);
  }

  /**
   * Call when a cluster goes out of use. A lab's record ends here. An exam task can be opened again, so its record ends
   * when the exam is graded.
   */
  recordLeaving(state: ClusterState): void {
    if (state.attempt?.isExamTask) this.stageEvents(state.attempt.id, [{ type: 'leave', at: Date.now() }]);
    else this.close(state);
  }

  ids(): number[] {
    const directory = attemptsDirectory(this.home);
    const names = existsSync(directory) ? withDiskErrors(directory, () => readdirSync(directory)) : [];
    return names
      .filter((name) => /^[1-9]\d{0,8}$/.test(name))
      .map(Number)
      .sort((a, b) => a - b);
  }

  private readSavedHeader(id: number): SavedHeader {
    const saved = this.readValue<SavedHeader>(this.pathOf(id, 'header'));
    if (!saved) throw damagedError(id, 'header');
    if (saved.format > recordFormat)
      throw new SessionError(`Attempt ${id} was recorded by a newer version of cka-lab. Upgrade cka-lab to review it.`);
    return saved;
  }

  readHeader(id: number): AttemptHeader {
    return this.readSavedHeader(id).header;
  }

  read(id: number): AttemptRecord {
    const { header, by, start } = this.readSavedHeader(id);
    const saved = this.readValue<AttemptSetup>(this.pathOf(id, 'setup'));
    if (!saved) throw damagedError(id, 'setup');

    const setup = by.format < currentOrigin.format ? { ...saved, template: migrateLab(saved.template, by) } : saved;
    const journal = ignoreErrors(() => readFileSync(journalPath(this.pathOf(id))));
    const { events, hasGaps } = decodeJournal(journal?.toString() ?? '');
    if (!journal || events.length === 0) throw damagedError(id, 'journal');

    const isTruncated = journal.length >= maxJournalSize;
    return {
      header,
      setup,
      start,
      events,
      hasGaps,
      isTruncated,
      isRestorable: isSupportedFormat(by.format),
      isFromOtherBuild: !isCurrentBuild(by),
    };
  }

  readEvents(id: number): readonly AttemptEvent[] | undefined {
    const journal = ignoreErrors(() => readFileSync(journalPath(this.pathOf(id))));
    return journal && journal.length < maxJournalSize ? decodeJournal(journal.toString()).events : undefined;
  }

  readState(id: number, key: StateKey): ClusterState | undefined {
    return ignoreErrors(() =>
      decodeSavedCluster({ lines: readStateLines(this.pathOf(id), key), by: this.readSavedHeader(id).by }, this.home),
    );
  }

  readFile(id: number, name: string, version: FileVersion): string | undefined {
    const bytes = ignoreErrors(() => readFileSync(fileVersionPath(this.pathOf(id), name, version)));
    return bytes?.length === version.size ? decodeText(bytes) : undefined;
  }

  readGrades(id: number): Record<string, StateGrade> {
    const saved = this.readValue<Record<string, SavedGrade>>(this.pathOf(id, 'grades')) ?? {};
    const canRecompute = ignoreErrors(() => isSupportedFormat(this.readSavedHeader(id).by.format));
    return Object.fromEntries(
      Object.entries(saved).flatMap(([key, { build, ...grade }]) =>
        canRecompute && build !== currentOrigin.build ? [] : [[key, grade]],
      ),
    );
  }

  saveGrades(id: number, grades: Readonly<Record<string, StateGrade>>): void {
    const { build } = currentOrigin;
    const saved = Object.entries(grades).map(([key, grade]): [string, SavedGrade] => [key, { ...grade, build }]);
    ignoreErrors(() =>
      writeFileAtomically(this.pathOf(id, 'grades'), encodeValue(Object.fromEntries(saved)), unflushed),
    );
  }

  readDiagnosis(id: number): SavedDiagnosis | undefined {
    const saved = this.readValue<SavedDiagnosis & { build: string }>(this.pathOf(id, 'diagnosis'));
    return saved?.build === currentOrigin.build ? saved : undefined;
  }

  saveDiagnosis(id: number, diagnosis: SavedDiagnosis): void {
    const saved = { ...diagnosis, build: currentOrigin.build };
    ignoreErrors(() => writeFileAtomically(this.pathOf(id, 'diagnosis'), encodeValue(saved), unflushed));
  }

  remove(id: number): void {
    const directory = this.pathOf(id);
    const transaction = findTransaction(this.home);
    if (transaction) {
      transaction.remove(directory);
      return;
    }

    // The record is renamed first, so that an interruption does not leave a part of it.
    const deleted = join(attemptsDirectory(this.home), 'deleted');
    withDiskErrors(directory, () => {
      removeTree(deleted);
      if (existsSync(directory)) replaceFile(directory, deleted);
      removeTree(deleted);
    });
  }
}
