// Stores the records of attempts in the lab home, one numbered directory each. The oldest are deleted to make room.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterState } from '#cluster/index.ts';
import { decodeText } from '#lib/formats/encoding.ts';
import type {
  AttemptEvent,
  AttemptEventBody,
  AttemptHeader,
  AttemptRecord,
  AttemptSetup,
  AttemptStore,
  FileVersion,
  StateGrade,
  StateKey,
} from '#practice/session/review/record.ts';
import { SessionError } from '#practice/session/sessionStore.ts';
import { replaceFile } from '../atomicWrite.ts';
import { ensureDirectory, withDiskErrors } from '../../system/disk.ts';
import { currentSaveFormat, isCurrentVersion, type SaveOrigin, version } from '../format.ts';
import { packCluster, unpackCluster } from '../pack.ts';
import {
  appendEvent,
  attemptDirectory,
  attemptsDirectory,
  decodeLine,
  encodeLine,
  ignoreErrors,
  journalPath,
  maxJournalSize,
  sizeOfFile,
} from './journal.ts';
import { appendState, readStateLines, statesPath } from './states.ts';
import { fileVersionPath, fileVersionsDirectory, recordWorkFiles, sizeOfFileVersions } from './workFiles.ts';

/** The format of a record. It is independent of the save format, which applies only to the states in a record. */
const recordFormat = 1;

const maxAttempts = 200;
const maxTotalSize = 200 * 1024 * 1024;

interface SavedHeader {
  format: number;
  /** The program that packed the states. */
  by: SaveOrigin;
  header: AttemptHeader;
}

const damagedError = (id: number, part: string): SessionError =>
  new SessionError(
    `The record of attempt ${id} is damaged (cannot read its ${part}). Run \`cka-lab review delete ${id}\` to delete it.`,
  );

export class DiskAttemptStore implements AttemptStore {
  constructor(private readonly home: string) {}

  private pathOf(id: number, name = ''): string {
    return join(attemptDirectory(this.home, id), name);
  }

  private writeValue(path: string, value: unknown): void {
    const draft = `${path}.${process.pid}`;
    writeFileSync(draft, encodeLine(value), { mode: 0o600 });
    replaceFile(draft, path);
  }

  private readValue<Value>(path: string): Value | undefined {
    return ignoreErrors(() => decodeLine<Value>(readFileSync(path, 'utf8')));
  }

  create(about: Omit<AttemptHeader, 'id'>, setup: AttemptSetup, directory: string): number | undefined {
    return ignoreErrors(() => {
      ensureDirectory(attemptsDirectory(this.home));
      // A number is never reused, because a cluster may still be tagged with that of a deleted record.
      const counter = join(attemptsDirectory(this.home), 'last');
      const id = Math.max(this.readValue<number>(counter) ?? 0, this.ids().at(-1) ?? 0) + 1;
      this.writeValue(counter, id);
      this.prune(about.exam?.startedAt, about.retryOf?.attempt);
      mkdirSync(this.pathOf(id), { mode: 0o700 });
      try {
        mkdirSync(fileVersionsDirectory(this.pathOf(id)));
        const by = { format: currentSaveFormat, ...(version === undefined ? {} : { version }) };
        const saved: SavedHeader = { format: recordFormat, by, header: { id, ...about } };
        this.writeValue(this.pathOf(id, 'header'), saved);
        this.writeValue(this.pathOf(id, 'setup'), setup);
        writeFileSync(journalPath(this.pathOf(id)), '', { mode: 0o600 });
      } catch (error) {
        this.remove(id);
        throw error;
      }
      this.recordFiles(id, directory);
      return id;
    });
  }

  /** Makes room for one more record. Keeps the tasks of the exam that started at `exam`, and the attempt `kept`. */
  private prune(exam: number | undefined, kept: number | undefined): void {
    let size = 0;
    for (const [newer, id] of this.ids().reverse().entries()) {
      const directory = this.pathOf(id);
      size += sizeOfFile(journalPath(directory)) + sizeOfFile(statesPath(directory));
      size += sizeOfFile(this.pathOf(id, 'setup')) + sizeOfFile(this.pathOf(id, 'grades'));
      size += ignoreErrors(() => sizeOfFileVersions(directory)) ?? 0;
      if ((newer + 1 < maxAttempts && size <= maxTotalSize) || id === kept) continue;
      if (exam === undefined || ignoreErrors(() => this.readHeader(id).exam?.startedAt) !== exam) this.remove(id);
    }
  }

  append(id: number, event: AttemptEventBody, at = Date.now()): void {
    ignoreErrors(() => appendEvent(this.pathOf(id), { ...event, at }));
  }

  recordFiles(id: number, directory: string, until?: number): void {
    const files = ignoreErrors(() => recordWorkFiles(this.pathOf(id), join(this.home, 'work', directory), until));
    if (files) this.append(id, { type: 'files', files, isSettled: true }, until);
  }

  close(state: ClusterState, deadline?: number): void {
    if (!state.attempt) return;
    const { id, place } = state.attempt;
    this.recordFiles(id, place, deadline);
    this.append(
      id,
      { type: 'close', state: this.saveFinalState(id, state), isDeadline: deadline !== undefined },
      deadline,
    );
  }

  private saveFinalState(id: number, state: ClusterState): StateKey | undefined {
    return ignoreErrors(() => appendState(this.pathOf(id), packCluster(state), true));
  }

  /**
   * Call before a cluster and its working directory are replaced, and call the result once that has succeeded. A lab's
   * record ends here. An exam task can be opened again, so its record ends when the exam is graded.
   */
  prepareToLeave(state: ClusterState): () => void {
    if (!state.attempt) return () => {};
    const { id, place, isExamTask } = state.attempt;
    const leftAt = Date.now();
    if (isExamTask) return () => this.append(id, { type: 'leave' }, leftAt);
    this.recordFiles(id, place);
    return () => this.append(id, { type: 'close', state: this.saveFinalState(id, state) });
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
    const { header, by } = this.readSavedHeader(id);
    const setup = this.readValue<AttemptSetup>(this.pathOf(id, 'setup'));
    if (!setup) throw damagedError(id, 'setup');
    const journal = ignoreErrors(() => readFileSync(journalPath(this.pathOf(id))));
    // The text after the last newline is an event that another process is still writing.
    const events =
      journal
        ?.toString()
        .split('\n')
        .slice(0, -1)
        .map(decodeLine<AttemptEvent>) ?? [];
    if (!journal || events.length === 0 || !events.every((event) => event !== undefined))
      throw damagedError(id, 'journal');
    return { header, setup, events, isTruncated: journal.length >= maxJournalSize, isRestorable: isCurrentVersion(by) };
  }

  readState(id: number, key: StateKey): ClusterState {
    const state = ignoreErrors(() => unpackCluster(readStateLines(this.pathOf(id), key)));
    if (!state) throw damagedError(id, 'cluster states');
    return state;
  }

  readFile(id: number, name: string, version: FileVersion): string | undefined {
    const bytes = ignoreErrors(() => readFileSync(fileVersionPath(this.pathOf(id), name, version)));
    return bytes?.length === version.size ? decodeText(bytes) : undefined;
  }

  readGrades(id: number): Record<string, StateGrade> {
    return this.readValue(this.pathOf(id, 'grades')) ?? {};
  }

  saveGrades(id: number, grades: Readonly<Record<string, StateGrade>>): void {
    ignoreErrors(() => this.writeValue(this.pathOf(id, 'grades'), grades));
  }

  remove(id: number): void {
    const directory = this.pathOf(id);
    withDiskErrors(directory, () => rmSync(directory, { recursive: true, force: true }));
  }
}
