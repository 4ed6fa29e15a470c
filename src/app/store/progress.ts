// The files that store the user's progress, the exam in progress, and the labs in use.
import type { Lab } from '#practice/labs/index.ts';
import { createEmptyProgress, type UserProgress } from '#practice/progress/index.ts';
import { DatabaseFile } from './databaseFile.ts';

export class ProgressFile {
  private readonly file: DatabaseFile<'progress'>;

  constructor(home: string) {
    this.file = new DatabaseFile(home, 'progress');
  }

  read(): UserProgress {
    return this.file.read() ?? createEmptyProgress();
  }

  change(change: (draft: UserProgress) => void): void {
    this.file.change((saved) => {
      const draft = saved ?? createEmptyProgress();
      change(draft);
      return draft;
    });
  }
}

/** The exam in progress. */
export class ExamFile extends DatabaseFile<'exam'> {
  constructor(home: string) {
    super(home, 'exam');
  }
}

/** Copies of the labs in use, saved when they were opened, because a later version may change or remove them. */
export class LabsFile extends DatabaseFile<'labs'> {
  constructor(home: string) {
    super(home, 'labs');
  }

  find(id: string): Lab | undefined {
    return this.read()?.[id];
  }
}
