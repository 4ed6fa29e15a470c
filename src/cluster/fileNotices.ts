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
    // A cluster that the user has initialized has another CA, and had these keys from the start.
    const isOriginalCluster = host.files['/etc/kubernetes/pki/ca.crt']?.text === pki.ca;
    if (isOriginalCluster && keys.includes('PUBLIC KEY') && !keys.includes(pki.serviceAccountPublicKey.trim()))
      recordNotices(host, [keyNotice]);
  }
}
