// Up to format 13, kubeadm wrote no `resolvConf`. Its absence is now reported, but here it is not the user's doing.
import type { ClusterState } from '#cluster/index.ts';
import { withChanges } from '#lib/deferred.ts';

const notice = 'cka-lab: running kubelet without resolvConf is not simulated. This is a limit of the lab.';

export const markResolverNoticeSeen = (state: ClusterState): ClusterState =>
  withChanges<ClusterState, 'seenNotices'>(state, { seenNotices: [...(state.seenNotices ?? []), notice] });
