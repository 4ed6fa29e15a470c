// The public interface of the API client library.

export type { ObjectFor, ObjectOf, ResourceName } from '../apis/types.ts';
export { ApiClient, toApiError } from './client.ts';
export { CommandLine, type ComponentCommandLine, commandLineOf, type ProgramCommandLine } from './commandLine.ts';
export {
  type Component,
  type ComponentContext,
  type ComponentInstance,
  type ComponentWatch,
  featuresOf,
  isBackoffCanceled,
  type ObjectChange,
  watchResource,
} from './component.ts';
export { ConnectionRefusedError } from './connectionRefused.ts';
export { type EventCacheEntry, EventRecorder, type EventToRecord, recordEvent } from './events.ts';
export { type ExecResponse, endOfInputKey } from './exec.ts';
export type {
  ApiRequest,
  ApiResponse,
  CachedResource,
  Client,
  ClientDeleteOptions,
  ClientWatchEvent,
  Credential,
  ListOptions,
  PatchOptions,
  PropagationPolicy,
  RequestHeaders,
  Transport,
  WatchCursor,
} from './types.ts';
export { buildSelectionMatcher, type ObjectSelection, type ObjectVersion, type RecordedHistory } from './versions.ts';
