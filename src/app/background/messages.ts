// The messages between the app and its background process. All of them are plain JSON.
import type { RunningExam, UserProgress } from '#practice/progress/index.ts';
import type { ReviewJob, ReviewJobResult } from '#practice/session/review/index.ts';
import type { HelpJob, PreparedHelp } from '#practice/session/ticks/helpTypes.ts';
import type { TickJob, TickJobResult } from '#practice/session/ticks/job.ts';
import type { UpcomingItem } from '#practice/session/upcoming.ts';
import { packCluster, unpackCluster } from '../store/pack.ts';

/** Reading the progress or the exam takes a lock, which the app must never wait for, so the app sends both. */
export interface PreparationMessage {
  kind: 'preparation';
  item: UpcomingItem;
  progress: UserProgress;
  exam: RunningExam | undefined;
}

interface ReviewMessage extends Omit<ReviewJob, 'snapshot'> {
  kind: 'review';
  eventCount: number;
  /** The packed cluster of an attempt in progress. */
  live: readonly string[] | undefined;
}

interface TickMessage extends Omit<TickJob, 'state'> {
  kind: 'tick';
  state: readonly string[];
}

interface HelpMessage extends Omit<HelpJob, 'state'> {
  kind: 'help';
  state: readonly string[];
}

export type JobMessage = PreparationMessage | ReviewMessage | TickMessage | HelpMessage;

/** The reply to each job. It has no result if the job has failed. */
export interface JobReply {
  result?: ReviewJobResult & TickJobResult;
  help?: PreparedHelp;
  /** The milliseconds after which a prepared item must be renewed. Absent if it does not expire. */
  renewAfter?: number;
}

export const encodeTickJob = (job: TickJob): TickMessage => ({ ...job, kind: 'tick', state: packCluster(job.state) });

export const decodeTickJob = (job: TickMessage): TickJob => ({ ...job, state: unpackCluster(job.state) });

export const encodeHelpJob = (job: HelpJob): HelpMessage => ({ ...job, kind: 'help', state: packCluster(job.state) });

export const decodeHelpJob = (job: HelpMessage): HelpJob => ({ ...job, state: unpackCluster(job.state) });

export const encodeReviewJob = ({ snapshot: { eventCount, live }, ...job }: ReviewJob): ReviewMessage => ({
  ...job,
  kind: 'review',
  eventCount,
  live: live && packCluster(live),
});

export const decodeReviewJob = ({ eventCount, live, ...job }: ReviewMessage): ReviewJob => ({
  ...job,
  snapshot: { eventCount, live: live && unpackCluster(live) },
});
