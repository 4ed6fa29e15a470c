// Dispatches gRPC requests to an etcd member, applying the restrictions for learners and for a cluster without quorum.
import type { EtcdReply, RangeRequest } from '#lib/wire/etcd.ts';
import * as auth from './auth.ts';
import { memberAdd, memberList, memberPromote, memberRemove, memberUpdate } from './cluster.ts';
import { etcdErrors, RpcError } from './errors.ts';
import { compact, deleteRange, put, range, txn, watch } from './kv.ts';
import { leaseGrant, leaseKeepAlive, leaseRevoke, leaseTimeToLive, listLeases } from './lease.ts';
import { alarms, defragment, hashKV, moveLeader, snapshot, status } from './maintenance.ts';
import { type EtcdRequestContext, isLearner } from './requestContext.ts';

export { historyHash } from './maintenance.ts';
export { type EtcdRequestContext, isLearner } from './requestContext.ts';
export { databaseSize } from './size.ts';

// biome-ignore lint/suspicious/noExplicitAny: each method has a different request type
type Method = (context: EtcdRequestContext, request: any) => object;

const methods: Readonly<Record<string, Method>> = {
  'KV/Range': range,
  'KV/Put': put,
  'KV/DeleteRange': deleteRange,
  'KV/Txn': txn,
  'KV/Compact': compact,
  'Watch/Watch': watch,
  'Lease/LeaseGrant': leaseGrant,
  'Lease/LeaseRevoke': leaseRevoke,
  'Lease/LeaseKeepAlive': leaseKeepAlive,
  'Lease/LeaseTimeToLive': leaseTimeToLive,
  'Lease/LeaseLeases': listLeases,
  'Cluster/MemberAdd': memberAdd,
  'Cluster/MemberRemove': memberRemove,
  'Cluster/MemberUpdate': memberUpdate,
  'Cluster/MemberList': memberList,
  'Cluster/MemberPromote': memberPromote,
  'Auth/AuthEnable': auth.authEnable,
  'Auth/AuthDisable': auth.authDisable,
  'Auth/AuthStatus': auth.authStatus,
  'Auth/Authenticate': auth.authenticate,
  'Auth/UserAdd': auth.userAdd,
  'Auth/UserGet': auth.userGet,
  'Auth/UserList': auth.userList,
  'Auth/UserDelete': auth.userDelete,
  'Auth/UserChangePassword': auth.userChangePassword,
  'Auth/UserGrantRole': auth.userGrantRole,
  'Auth/UserRevokeRole': auth.userRevokeRole,
  'Auth/RoleAdd': auth.roleAdd,
  'Auth/RoleGet': auth.roleGet,
  'Auth/RoleList': auth.roleList,
  'Auth/RoleDelete': auth.roleDelete,
  'Auth/RoleGrantPermission': auth.roleGrantPermission,
  'Auth/RoleRevokePermission': auth.roleRevokePermission,
  'Maintenance/Alarm': alarms,
  'Maintenance/Status': status,
  'Maintenance/Defragment': defragment,
  'Maintenance/HashKV': hashKV,
  'Maintenance/Snapshot': snapshot,
  'Maintenance/MoveLeader': moveLeader,
};

/** Methods that a member serves locally, without quorum. */
const localMethods = new Set([
  'Maintenance/Status',
  'Maintenance/Defragment',
  'Maintenance/HashKV',
  'Maintenance/Snapshot',
]);
const isSerializable = ({ serializable }: Partial<RangeRequest>): boolean => serializable === true;

/** Whether a learner may serve the request. */
const isForLearner = (name: string, request: object): boolean =>
  ['Maintenance/Status', 'Maintenance/Snapshot'].includes(name) || (name === 'KV/Range' && isSerializable(request));

export function handleEtcdRequest(context: EtcdRequestContext, name: string, request: object): EtcdReply<object> {
  const method = methods[name];
  try {
    if (!method) throw new RpcError('Unimplemented', `unknown method ${name}`);
    if (isLearner(context) && !isForLearner(name, request)) throw etcdErrors.notForLearner();
    // All other requests need consensus, so they hang while there is no leader.
    if (context.leader === undefined && !localMethods.has(name) && !isSerializable(request)) return { code: 'never' };
    auth.admit(context, name, request);
    return { message: method(context, request) };
  } catch (error) {
    if (error instanceof RpcError) return { code: error.code, desc: error.desc };
    throw error;
  }
}
export { storageVersionOf } from './maintenance.ts';
