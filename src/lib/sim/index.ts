// The simulation core: clock, event queue, seeded random values and waits. Independent of Kubernetes.
export { EventQueue, type EventQueueEntry, type Instant, roundInstant } from './eventQueue.ts';
export { fnv32, type RandomKey, seededBytes, seededHex, seededInt, seededSuffix, seededUuid } from './seededRandom.ts';
export {
  earliest,
  LoopError,
  type RequeueAt,
  type RetryBackoff,
  type ShouldPause,
  type SimProcess,
  type SimState,
  Simulation,
} from './simulation.ts';
export { afterAwakeTime, awakeBetween, type SleepHistory, type SleepPeriod } from './sleep.ts';
export type {
  ChangeWait,
  EditorResult,
  EditorWait,
  ListenResult,
  ListenWait,
  Program,
  ProgramWait,
  ServeWait,
  SubprocessResult,
  Wait,
  WaitResult,
} from './wait.ts';
export { interruptKey } from './wait.ts';
export { CanceledError, runCancelable, spendWork, WorkBudget, withCancellation, workCosts } from './work.ts';
