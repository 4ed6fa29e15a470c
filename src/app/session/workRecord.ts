// What is known about one version of the work: its grade, its diagnosis and the searches of its hints. Time alone can
// change them, so each has an age, which counts from the end of its job.
import type { Instant } from '#lib/sim/index.ts';
import type { LabScore } from '#practice/labs/index.ts';
import type { PreparedHelp } from '#practice/session/ticks/helpTypes.ts';

/** In milliseconds. The checks of an incident look minutes ahead, and the evidence that a hint names must still be visible. */
export const maxAges = { grade: 5000, incidentGrade: 60_000, searches: 60_000 };

export interface HelpNeed {
  /** A check needs only the diagnosis. */
  needsSearches: boolean;
  /** The user is waiting for the result. */
  isUrgent: boolean;
}

interface RunningJob extends HelpNeed {
  done: Promise<PreparedHelp | undefined>;
}

/** The help for one set of commands and failed checks. A failed command changes the diagnosis, but not the version. */
export class HelpRecord {
  private found: PreparedHelp | undefined;
  private searchedAt = 0;
  private readonly running = new Set<RunningJob>();

  constructor(
    readonly key: string,
    private readonly now: () => number,
  ) {}

  /** Leaves out the searches once they have expired. */
  read(): PreparedHelp | undefined {
    const { found } = this;
    return found && (this.now() - this.searchedAt < maxAges.searches ? found : { diagnosis: found.diagnosis });
  }

  /** Whether a running job meets this need. */
  isUnderWay({ needsSearches, isUrgent }: HelpNeed): boolean {
    return this.running.values().some((job) => (job.needsSearches || !needsSearches) && (job.isUrgent || !isUrgent));
  }

  track(need: HelpNeed, result: Promise<PreparedHelp | undefined>): void {
    const keep = (help: PreparedHelp | undefined): PreparedHelp | undefined => {
      this.running.delete(job);
      if (help?.searches) this.searchedAt = this.now();
      if (help) this.found = { ...this.found, ...help };
      return help;
    };
    const job: RunningJob = { ...need, done: result.then(keep) };
    this.running.add(job);
  }

  /** Returns the first result that meets the need, or undefined if all such jobs fail. */
  awaitJobs(needsSearches: boolean): Promise<PreparedHelp | undefined> {
    const jobs = [...this.running].filter((job) => job.needsSearches || !needsSearches);
    return Promise.any(jobs.map(async ({ done }) => (await done) ?? Promise.reject())).catch(() => undefined);
  }
}

export interface WorkRecord {
  /** That of `WorkChanges`. */
  version: string;
  /** `at` is the cluster's time, which a user can advance. */
  grade?: { score: LabScore; at: Instant } | undefined;
  help?: HelpRecord | undefined;
  /** The grade for which help was last prepared without a request. */
  preparedFor?: LabScore;
}
