// The simulation core: clock, event queue, seeded random values and waits. Independent of Kubernetes.
export { EventQueue, type EventQueueEntry, type Instant, roundInstant } from './eventQueue.ts';
export { seededBytes, type RandomKey, fnv32, seededHex, seededInt, seededSuffix, seededUuid } from './seededRandom.ts';
export { afterAwakeTime, awakeBetween, type SleepPeriod, type SleepHistory } from './sleep.ts';
export {
  earliest,
  type RequeueAt,
  LoopError,
  type ShouldPause,
  type SimProcess,
  type RetryBackoff,
  type PeriodicResync,
  type SimState,
  Simulation,
} from './simulation.ts';
export { CanceledError, runCancelable, spendWork, withCancellation, WorkBudget, workCosts } from './work.ts';
export { interruptKey } from './wait.ts';
export type {
  WaitResult,
  ChangeWait,
  EditorResult,
  EditorWait,
  ListenResult,
  ListenWait,
  Program,
  ProgramWait,
  SubprocessResult,
  ServeWait,
  Wait,
} from './wait.ts';
