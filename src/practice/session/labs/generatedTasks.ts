// The families of generated tasks with the user's results, and the choice of the next task.

import { listTaskFamilies } from '../../families/families.ts';
import type { TaskFamily, TaskLevel } from '../../families/family.ts';
import { formatGeneratedId, parseGeneratedId } from '../../families/id.ts';
import { pickGeneratedTask } from '../../families/index.ts';
import { listSeenShapes } from '../generatedLabs.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';

export interface FamilySummary extends Pick<TaskFamily, 'id' | 'title' | 'domain' | 'skills'> {
  /** The number of tasks that were started and solved outside exams. */
  tried: number;
  solved: number;
}

export class GeneratedTasks {
  constructor(private readonly store: SessionStore) {}

  families(): FamilySummary[] {
    const records = Object.entries(this.store.readProgress().labs);
    return listTaskFamilies().map(({ id, title, domain, skills }) => {
      const own = records.filter(([lab]) => parseGeneratedId(lab)?.family === id);
      return {
        id,
        title,
        domain,
        skills,
        tried: own.length,
        solved: own.filter(([, { best }]) => best === 100).length,
      };
    });
  }

  lastTestPoints(id: string, isFinalCheck = false): number | undefined {
    const { attempts, finalChecks = [] } = this.store.readProgress();
    return (isFinalCheck ? finalChecks : attempts).findLast(({ lab, mode }) => lab === id && mode === 'test')?.points;
  }

  /** Returns the ID of a task for `Session.start`. Without a seed, it prefers the least met goal, then a new shape. */
  pick(family: string, level: TaskLevel = 2, seed?: number): string {
    const seenShapes = seed === undefined ? listSeenShapes(this.store.readProgress()) : [];
    const options = pickGeneratedTask({ family, level, seed: seed ?? this.store.now() % 1_000_000, seenShapes });
    if (!options)
      throw new SessionError(`Unknown family "${family}". Run \`cka-lab labs --generated\` to list the families.`);
    return formatGeneratedId(options);
  }
}
