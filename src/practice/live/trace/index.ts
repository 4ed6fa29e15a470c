// Traces the activity of cluster components for display to the user.
export type { Cluster } from '#cluster/index.ts';
export { type Observations, readObservations } from '#cluster/observations.ts';
export type { Hop } from '#cluster/requestTrace/hops.ts';
export type { RequestTrace } from '#cluster/requestTrace/tracer.ts';
export { fitActions } from './actions.ts';
export { type ClusterActivity, summarizeActivity } from './activity.ts';
export { diffTraceStep } from './changes.ts';
export { type ComponentBox, type ClusterDiagram, buildClusterDiagram } from './diagram.ts';
export { type TracedRequest, listTracedRequests, describeRequestOutcome } from './requests.ts';
export {
  getComponentCommands,
  isComponentRunning,
  type ClusterComponent,
  listClusterComponents,
  type HostCommandLine,
} from './components.ts';
export { type TraceStep, TraceStepCache } from './steps.ts';
export { describeStepAction, describeStepActor, describeStepReason } from './describeStep.ts';
