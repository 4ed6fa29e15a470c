// Copies etcd's state so that the copy can be modified independently.
import type { EtcdState } from '#kubernetes/etcd/index.ts';

/** With hundreds of keys, a spread takes twice as long. */
function copyKeys(keys: EtcdState['keys']): EtcdState['keys'] {
  const copy: EtcdState['keys'] = {};
  for (const key in keys) copy[key] = keys[key]!;
  return copy;
}

/** The copy shares the values that are never mutated in place. */
export const copyEtcdState = ({ keys, events, leases, ...rest }: EtcdState): EtcdState => ({
  ...rest,
  keys: copyKeys(keys),
  events: [...events],
  leases: leases.map((lease) => ({ ...lease, keys: [...lease.keys] })),
});
