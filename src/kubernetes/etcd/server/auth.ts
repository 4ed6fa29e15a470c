// etcdserverpb.Auth: user and role management, authentication and permission checks.
import { createHash } from 'node:crypto';
import { getOwn } from '#lib/json.ts';
import type {
  AuthStatusResponse,
  DeleteRangeRequest,
  EtcdPermission,
  EtcdResponseHeader,
  PutRequest,
  RequestOp,
  RoleGetResponse,
  RoleListResponse,
  TxnRequest,
  UserGetResponse,
  UserListResponse,
} from '#lib/wire/etcd.ts';
import {
  type EtcdAuthState,
  type EtcdKeyRange,
  type EtcdUser,
  emptyAuthState,
  isRangePermitted,
  rootRole,
} from '../users.ts';
import { etcdErrors } from './errors.ts';
import { type EtcdRequestContext, headerWithoutRevision } from './requestContext.ts';

const rootUser = 'root';

const authStateOf = ({ etcd }: EtcdRequestContext): EtcdAuthState => etcd.state.auth ?? emptyAuthState();

interface HeaderResponse {
  header: EtcdResponseHeader;
}

/** Replaces the auth state and increments its revision. The state is never mutated because snapshots share it. */
function updateAuthState(context: EtcdRequestContext, to: Partial<EtcdAuthState>): HeaderResponse {
  const before = authStateOf(context);
  context.etcd.state.auth = { ...before, revision: before.revision + 1, ...to };
  return { header: headerWithoutRevision(context) };
}

function requireUser(context: EtcdRequestContext, name: string): EtcdUser {
  const user = getOwn(authStateOf(context).users, name);
  if (!user) throw etcdErrors.userNotFound();
  return user;
}

function requireRole(context: EtcdRequestContext, name: string): EtcdPermission[] {
  const role = getOwn(authStateOf(context).roles, name);
  if (!role) throw etcdErrors.roleNotFound();
  return role;
}

const putUser = (context: EtcdRequestContext, name: string, user: EtcdUser): HeaderResponse =>
  updateAuthState(context, { users: { ...authStateOf(context).users, [name]: user } });
const putRole = (context: EtcdRequestContext, name: string, permissions: EtcdPermission[]): HeaderResponse =>
  updateAuthState(context, { roles: { ...authStateOf(context).roles, [name]: permissions } });

const without = <Value>(record: Readonly<Record<string, Value>>, name: string): Record<string, Value> =>
  Object.fromEntries(Object.entries(record).filter(([each]) => each !== name));
const digest = (password: string): string => createHash('sha256').update(password, 'latin1').digest('hex');

export function authEnable(context: EtcdRequestContext): HeaderResponse {
  const { enabled, revision, users } = authStateOf(context);
  if (enabled) return { header: headerWithoutRevision(context) };
  if (!users[rootUser]) throw etcdErrors.rootUserMissing();
  if (!users[rootUser].roles.includes(rootRole)) throw etcdErrors.rootRoleMissing();
  return updateAuthState(context, { enabled: true, revision });
}

export const authDisable = (context: EtcdRequestContext): HeaderResponse =>
  authStateOf(context).enabled
    ? updateAuthState(context, { enabled: false })
    : { header: headerWithoutRevision(context) };
export const authStatus = (context: EtcdRequestContext): AuthStatusResponse => ({
  header: headerWithoutRevision(context),
  enabled: authStateOf(context).enabled,
  authRevision: authStateOf(context).revision,
});

export function userAdd(
  context: EtcdRequestContext,
  { name, password = '', options }: { name: string; password?: string; options?: { no_password?: boolean } },
): HeaderResponse {
  if (!name) throw etcdErrors.userEmpty();
  if (getOwn(authStateOf(context).users, name)) throw etcdErrors.userExists();
  return putUser(context, name, { roles: [], ...(options?.no_password ? {} : { password: digest(password) }) });
}

export function userDelete(context: EtcdRequestContext, { name }: { name: string }): HeaderResponse {
  if (authStateOf(context).enabled && name === rootUser) throw etcdErrors.badManagement();
  requireUser(context, name);
  return updateAuthState(context, { users: without(authStateOf(context).users, name) });
}

export const userChangePassword = (
  context: EtcdRequestContext,
  { name, password }: { name: string; password: string },
): HeaderResponse => putUser(context, name, { ...requireUser(context, name), password: digest(password) });

export function userGrantRole(
  context: EtcdRequestContext,
  { user: name, role }: { user: string; role: string },
): HeaderResponse {
  const user = requireUser(context, name);
  if (role !== rootRole) requireRole(context, role);
  return user.roles.includes(role)
    ? { header: headerWithoutRevision(context) }
    : putUser(context, name, { ...user, roles: [...user.roles, role].sort() });
}

export function userRevokeRole(
  context: EtcdRequestContext,
  { name, role }: { name: string; role: string },
): HeaderResponse {
  if (authStateOf(context).enabled && name === rootUser && role === rootRole) throw etcdErrors.badManagement();
  const user = requireUser(context, name);
  if (!user.roles.includes(role)) throw etcdErrors.roleNotGranted();
  return putUser(context, name, { ...user, roles: user.roles.filter((each) => each !== role) });
}

export const userGet = (context: EtcdRequestContext, { name }: { name: string }): UserGetResponse => ({
  header: headerWithoutRevision(context),
  roles: requireUser(context, name).roles,
});
export const userList = (context: EtcdRequestContext): UserListResponse => ({
  header: headerWithoutRevision(context),
  users: Object.keys(authStateOf(context).users).sort(),
});

export function roleAdd(context: EtcdRequestContext, { name }: { name: string }): HeaderResponse {
  if (!name) throw etcdErrors.roleEmpty();
  if (getOwn(authStateOf(context).roles, name)) throw etcdErrors.roleExists();
  return putRole(context, name, []);
}

export function roleDelete(context: EtcdRequestContext, { role }: { role: string }): HeaderResponse {
  const { enabled, roles, users } = authStateOf(context);
  if (enabled && role === rootRole) throw etcdErrors.badManagement();
  requireRole(context, role);
  const left = Object.entries(users).map(([name, user]) => [
    name,
    { ...user, roles: user.roles.filter((each) => each !== role) },
  ]);
  return updateAuthState(context, { roles: without(roles, role), users: Object.fromEntries(left) });
}

export const roleGet = (context: EtcdRequestContext, { role }: { role: string }): RoleGetResponse => {
  const perm = requireRole(context, role);
  return {
    header: headerWithoutRevision(context),
    perm: role === rootRole ? [{ permType: 2, key: '', range_end: '\0' }] : perm,
  };
};
export const roleList = (context: EtcdRequestContext): RoleListResponse => ({
  header: headerWithoutRevision(context),
  roles: Object.keys(authStateOf(context).roles).sort(),
});

const isSame =
  ({ key, range_end: end = '' }: EtcdKeyRange) =>
  ({ key: other, range_end: otherEnd = '' }: EtcdKeyRange): boolean =>
    key === other && end === otherEnd;

export function roleGrantPermission(
  context: EtcdRequestContext,
  { name, perm }: { name: string; perm: EtcdPermission },
): HeaderResponse {
  const { key, range_end: end } = perm;
  if (!key || (end && end !== '\0' && end <= key)) throw etcdErrors.badManagement();
  const others = requireRole(context, name).filter((each) => !isSame(perm)(each));
  return putRole(
    context,
    name,
    [...others, perm].sort((a, b) => (a.key < b.key ? -1 : 1)),
  );
}

export function roleRevokePermission(
  context: EtcdRequestContext,
  { role, ...range }: { role: string } & EtcdKeyRange,
): HeaderResponse {
  const permissions = requireRole(context, role);
  const left = permissions.filter((each) => !isSame(range)(each));
  if (left.length === permissions.length) throw etcdErrors.permissionNotGranted();
  return putRole(context, role, left);
}

/** Verifies a password and returns a token that is valid until users or roles change. */
export function authenticate(
  context: EtcdRequestContext,
  { name, password }: { name: string; password: string },
): { header: EtcdResponseHeader; token: string } {
  const { enabled, revision, users } = authStateOf(context);
  if (!enabled) throw etcdErrors.authNotEnabled();
  if (users[name]?.password !== digest(password)) throw etcdErrors.authFailed();
  return { header: headerWithoutRevision(context), token: `${name}.${revision}` };
}

/** Identifies the user from the token, or else from the client certificate's common name. */
function userOf({ token, commonName }: EtcdRequestContext, { revision }: EtcdAuthState): string | undefined {
  if (token === undefined) return commonName;
  const [, name, since] = /^(.*)\.(\d+)$/.exec(token) ?? [];
  if (name === undefined) throw etcdErrors.badToken();
  if (Number(since) < revision) throw etcdErrors.oldToken();
  return name;
}

type KeyAccess = [range: EtcdKeyRange, writes: boolean];

const accessOfPut = ({ key, prev_kv: shows }: PutRequest): KeyAccess[] => [
  [{ key }, true],
  ...(shows ? [[{ key }, false] satisfies KeyAccess] : []),
];
const accessOfDelete = ({ prev_kv: shows, ...range }: DeleteRangeRequest): KeyAccess[] => [
  [range, true],
  ...(shows ? [[range, false] satisfies KeyAccess] : []),
];

function accessOfOperation(operation: RequestOp): KeyAccess[] {
  if ('request_put' in operation) return accessOfPut(operation.request_put);
  return 'request_delete_range' in operation
    ? accessOfDelete(operation.request_delete_range)
    : [[operation.request_range, false]];
}

// biome-ignore lint/suspicious/noExplicitAny: each method has a different request type
const accessByMethod: Readonly<Record<string, (request: any) => KeyAccess[]>> = {
  'KV/Range': (range: EtcdKeyRange) => [[range, false]],
  'KV/Put': accessOfPut,
  'KV/DeleteRange': accessOfDelete,
  'KV/Txn': ({ compare, success, failure }: TxnRequest) => [
    ...compare.map(({ key }): KeyAccess => [{ key }, false]),
    ...[...success, ...failure].flatMap(accessOfOperation),
  ],
  'Watch/Watch': (range: EtcdKeyRange) => [[range, false]],
};

const adminMethodPattern =
  /^Auth\/(?!Authenticate$)|^Cluster\/Member(?!List)|^Maintenance\/(Defragment|HashKV|Snapshot)$/;

/** Throws if authentication is enabled and the client lacks permission for the request. */
export function admit(context: EtcdRequestContext, method: string, request: object): void {
  const users = authStateOf(context);
  if (!users.enabled) return;

  const isForAdministrators = adminMethodPattern.test(method);
  const required = accessByMethod[method]?.(request) ?? [];
  if (!isForAdministrators && required.length === 0) return;

  const name = userOf(context, users);
  if (name === undefined) throw etcdErrors.userEmpty();

  const roles = users.users[name]?.roles ?? [];
  // Users may read their own user entry and roles without the root role.
  const { name: requestedName, role } = request as { name?: string; role?: string };
  const isOwn =
    (method === 'Auth/UserGet' && requestedName === name) || (method === 'Auth/RoleGet' && roles.includes(role ?? ''));
  if (
    isForAdministrators
      ? !roles.includes(rootRole) && !isOwn
      : !required.every(([range, writes]) => isRangePermitted(users, name, range, writes))
  )
    throw etcdErrors.permissionDenied();
}
