// The etcd API (etcdserverpb over gRPC): requests and responses with the field names of their JSON form. Member,
// cluster and lease IDs are hexadecimal strings; keys and values are strings with one character per byte.

export type EtcdId = string;

export interface EtcdResponseHeader {
  cluster_id: EtcdId;
  member_id: EtcdId;
  revision?: number;
  raft_term: number;
}

export interface EtcdKeyValue {
  key: string;
  create_revision: number;
  mod_revision: number;
  version: number;
  value: string;
  lease?: EtcdId;
}

export interface RangeRequest {
  key: string;
  /** Exclusive end of the range. If omitted, only `key` is selected; `\0` means no upper bound. */
  range_end?: string;
  limit?: number;
  revision?: number;
  sort_order?: 'ASCEND' | 'DESCEND';
  sort_target?: 'KEY' | 'VERSION' | 'CREATE' | 'MOD' | 'VALUE';
  serializable?: boolean;
  keys_only?: boolean;
  count_only?: boolean;
  min_mod_revision?: number;
  max_mod_revision?: number;
  min_create_revision?: number;
  max_create_revision?: number;
}

export interface RangeResponse {
  header: EtcdResponseHeader;
  kvs?: EtcdKeyValue[];
  more?: boolean;
  count?: number;
}

export interface PutRequest {
  key: string;
  value?: string;
  lease?: EtcdId;
  prev_kv?: boolean;
  ignore_value?: boolean;
  ignore_lease?: boolean;
}

export interface PutResponse {
  header: EtcdResponseHeader;
  prev_kv?: EtcdKeyValue;
}

export interface DeleteRangeRequest {
  key: string;
  range_end?: string;
  prev_kv?: boolean;
}

export interface DeleteRangeResponse {
  header: EtcdResponseHeader;
  deleted?: number;
  prev_kvs?: EtcdKeyValue[];
}

export interface EtcdCompare {
  result: '=' | '!=' | '<' | '>';
  target: 'VERSION' | 'CREATE' | 'MOD' | 'VALUE' | 'LEASE';
  key: string;
  with: number | string;
}

export type RequestOp =
  { request_range: RangeRequest } | { request_put: PutRequest } | { request_delete_range: DeleteRangeRequest };
export type ResponseOp =
  { response_range: RangeResponse } | { response_put: PutResponse } | { response_delete_range: DeleteRangeResponse };

export interface TxnRequest {
  compare: EtcdCompare[];
  success: RequestOp[];
  failure: RequestOp[];
}

export interface TxnResponse {
  header: EtcdResponseHeader;
  succeeded?: boolean;
  responses?: ResponseOp[];
}

export interface EtcdWatchRequest {
  key: string;
  range_end?: string;
  /** Undefined to watch from the current revision onward. */
  start_revision?: number;
  prev_kv?: boolean;
}

export interface EtcdWatchResponse {
  header: EtcdResponseHeader;
  /** Set when the watch was canceled because events before this revision have been compacted. */
  compact_revision?: number;
  events?: { type?: 'DELETE'; kv: Partial<EtcdKeyValue> & { key: string }; prev_kv?: EtcdKeyValue }[];
}

export interface AuthStatusResponse {
  header: EtcdResponseHeader;
  enabled: boolean;
  authRevision: number;
}

export interface UserListResponse {
  header: EtcdResponseHeader;
  users: string[];
}

export interface RoleListResponse {
  header: EtcdResponseHeader;
  roles: string[];
}

export interface UserGetResponse {
  header: EtcdResponseHeader;
  roles: string[];
}

/** The keys that a role may read (0), write (1), or both (2). */
export interface EtcdPermission {
  permType?: number;
  key: string;
  range_end?: string;
}

export interface RoleGetResponse {
  header: EtcdResponseHeader;
  perm: EtcdPermission[];
}

export interface LeaseResponse {
  header: EtcdResponseHeader;
  ID: EtcdId;
  /** In seconds; -1 if the lease no longer exists. */
  TTL: number;
  grantedTTL?: number;
  keys?: string[];
}

export interface EtcdMemberInfo {
  ID: EtcdId;
  /** Undefined until the member has started. */
  name?: string;
  peerURLs: string[];
  clientURLs?: string[];
  isLearner?: boolean;
}

export interface MembersResponse {
  header: EtcdResponseHeader;
  member?: EtcdMemberInfo;
  members: EtcdMemberInfo[];
}

export interface EtcdAlarmMember {
  memberID: EtcdId;
  /** 1 is NOSPACE, 2 is CORRUPT. */
  alarm: number;
}

export interface EtcdStatusResponse {
  header: EtcdResponseHeader;
  version: string;
  dbSize: number;
  leader?: EtcdId;
  raftIndex: number;
  raftTerm: number;
  raftAppliedIndex: number;
  errors?: string[];
  dbSizeInUse: number;
  isLearner?: boolean;
  storageVersion: string;
  dbSizeQuota: number;
  downgradeInfo: { enabled?: boolean; targetVersion?: string };
}

export interface HashKVResponse {
  header: EtcdResponseHeader;
  hash: number;
  compact_revision?: number;
  hash_revision: number;
}

export interface SnapshotResponse {
  version: string;
  /** The contents of the snapshot file. */
  blob: string;
}

/**
 * The result of a request: a response or an error. `after` is the delay of a slow error in milliseconds; `never` means
 * that no response arrives.
 */
export type EtcdReply<Message> =
  { message: Message } | { code: string; desc: string; after?: number } | { code: 'never' };
