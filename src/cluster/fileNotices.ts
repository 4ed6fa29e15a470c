// Reports the changes to the hosts' files that have no effect in the lab.
import { formatLimitNotice } from '#lib/unsimulated/notice.ts';
import { recordIgnoredRules, recordNotices } from '#linux/host/index.ts';
import type { ClusterState } from './state.ts';

const keyNotice = formatLimitNotice(
  'the invalidation of mounted tokens by new ServiceAccount keys',
  'On a real cluster, Pods get Unauthorized until they are recreated.',
).trimEnd();

/** Call after a command line on the hosts. */
export function recordFileNotices({ base, hosts, pki }: ClusterState): void {
  for (const host of [base, ...hosts]) {
    recordIgnoredRules(host);
    const keys = host.files['/etc/kubernetes/pki/sa.pub']?.text ?? '';
    if (keys.includes('PUBLIC KEY') && !keys.includes(pki.serviceAccountPublicKey.trim()))
      recordNotices(host, [keyNotice]);
  }
}
