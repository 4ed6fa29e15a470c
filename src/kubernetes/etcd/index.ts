// The simulated etcd, which stores all API state.

export { deferLeases, findDeferredLeases, findNextExpiry } from './leases.ts';
export {
  CompactedError,
  Etcd,
  type EtcdState,
  emptyEtcd,
  type KeyValue,
  type StoredEvent,
} from './store.ts';
