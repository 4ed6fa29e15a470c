// The public interface of the API client library.

export type { ObjectFor, ObjectOf, ResourceName } from '../apis/types.ts';
export {
  type ObjectChange,
  type Component,
  type ComponentContext,
  type ComponentInstance,
  type ComponentWatch,
  featuresOf,
  isBackoffCanceled,
  watchResource,
} from './component.ts';
export { ApiClient } from './client.ts';
export { CommandLine, commandLineOf, type ComponentCommandLine, type ProgramCommandLine } from './commandLine.ts';
export { ConnectionRefusedError } from './connectionRefused.ts';
export { endOfInputKey, type ExecResponse } from './exec.ts';
export { type EventToRecord, EventRecorder, recordEvent, type EventCacheEntry } from './events.ts';
export { type RecordedHistory, type ObjectSelection, buildSelectionMatcher, type ObjectVersion } from './versions.ts';
export type {
  Credential,
  RequestHeaders,
  ApiRequest,
  ApiResponse,
  ClientWatchEvent,
  WatchCursor,
  Transport,
  PropagationPolicy,
  ListOptions,
  ClientDeleteOptions,
  PatchOptions,
  CachedResource,
  Client,
} from './types.ts';
