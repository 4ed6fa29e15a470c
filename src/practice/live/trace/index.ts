// Traces the activity of cluster components for display to the user.
export type { Cluster } from '#cluster/index.ts';
export { type Observations, readObservations } from '#cluster/observations.ts';
export type { Hop } from '#cluster/requestTrace/hops.ts';
export type { RequestTrace } from '#cluster/requestTrace/tracer.ts';
export { fitActions } from './actions.ts';
export { type ClusterActivity, summarizeActivity } from './activity.ts';
export { diffTraceStep } from './changes.ts';
export {
  type ClusterComponent,
  getComponentCommands,
  type HostCommandLine,
  isComponentRunning,
  listClusterComponents,
} from './components.ts';
export { describeStepAction, describeStepActor, describeStepReason } from './describeStep.ts';
export { buildClusterDiagram, type ClusterDiagram, type ComponentBox } from './diagram.ts';
export { describeRequestOutcome, listTracedRequests, type TracedRequest } from './requests.ts';
export { type TraceStep, TraceStepCache } from './steps.ts';
