// etcdctl auth, user and role: manage etcd's authentication and key permissions.

import { joinLines } from '#lib/strings.ts';
import type {
  AuthStatusResponse,
  EtcdPermission,
  EtcdResponseHeader,
  RoleGetResponse,
  RoleListResponse,
  UserGetResponse,
  UserListResponse,
} from '#lib/wire/etcd.ts';
import { readLine, type ShellProgram } from '#linux/shell/index.ts';
import { type CobraAction, type CobraContext, CobraError } from '../cobra/index.ts';
import { createEtcdClient, invokeEtcdRpc, promptPassword, tryEtcdRpc } from './client.ts';
import { badArguments } from './failures.ts';
import { formatOutput, getOutputOptions, getPrefixRangeEnd, toByteString } from './kv.ts';
import { formatJsonLine, fromByteString, headerFields } from './print.ts';

interface RpcCommandSpec<Result> {
  method: string;
  /** The required number of arguments. `complaint` is the error for any other number. */
  words: number;
  usageError: string;
  request?: (words: readonly string[], context: CobraContext) => object | ShellProgram<object>;
  text: (words: readonly string[], response: Result) => string;
}

/** Builds an action that makes one RPC and prints the response in the requested format. */
const rpcCommand = <Result extends { header: EtcdResponseHeader }>({
  method,
  words,
  usageError,
  request,
  text,
}: RpcCommandSpec<Result>): CobraAction =>
  function* (context: CobraContext) {
    const { args, call } = context;
    if (args.length !== words) throw badArguments(usageError);
    const payload = request?.(args, context) ?? {};
    const client = createEtcdClient(context);
    const response = yield* invokeEtcdRpc<Result>(
      client,
      method,
      Symbol.iterator in payload ? yield* payload as ShellProgram<object> : payload,
    );
    const outputOptions = getOutputOptions(context);
    call.out.push(
      formatOutput(outputOptions, {
        simple: () => text(args, response),
        json: () => formatJsonLine(response),
        fields: () => headerFields(response.header, outputOptions.isHex),
      }),
    );
  };

/** If the root user exists without the root role, creates and grants that role before enabling authentication. */
const authEnable: CobraAction = function* (context) {
  if (context.args.length > 0) throw badArguments('auth enable command does not accept any arguments');
  const client = createEtcdClient(context);
  const result = yield* tryEtcdRpc<object>(client, 'Auth/AuthEnable', {});
  if ('failure' in result) {
    if (!result.failure.desc.endsWith('does not have root role')) throw new CobraError(result.failure.desc);
    yield* invokeEtcdRpc(client, 'Auth/RoleAdd', { name: 'root' });
    yield* invokeEtcdRpc(client, 'Auth/UserGrantRole', { user: 'root', role: 'root' });
    yield* invokeEtcdRpc(client, 'Auth/AuthEnable', {});
  }
  context.call.out.push('Authentication Enabled\n');
};

/** Prompts for a password twice, or reads it from stdin when not interactive. */
function* readNewPassword({ call, flags }: CobraContext, name: string): ShellProgram<string> {
  if (!flags.bool('interactive')) return (yield* readLine(call.input))?.line.trim() ?? '';
  const password = yield* promptPassword(call, `Password of ${name}: `);
  if (password === '') throw badArguments('empty password');
  if ((yield* promptPassword(call, `Type password of ${name} again for confirmation: `)) !== password)
    throw badArguments('given passwords are different');
  return password;
}

function* buildUserAddRequest([word = '']: readonly string[], context: CobraContext): ShellProgram<object> {
  const { flags } = context;
  if (flags.bool('no-password')) return { name: word, options: { no_password: true } };
  const given = flags.string('new-user-password');
  if (given) return { name: word, password: given };
  const [, name = word, password] = /^([^:]*):(.*)$/s.exec(word) ?? [];
  if (password !== undefined && name === '') throw badArguments('empty user name is not allowed');
  return { name, password: password ?? (yield* readNewPassword(context, word)) };
}

const permissionTypes = ['READ', 'WRITE', 'READWRITE'];

/** Builds the key range from the arguments and --prefix or --from-key. */
function rangeOf({ flags }: CobraContext, [key = '', end]: readonly string[]): { key: string; range_end?: string } {
  const prefix = flags.bool('prefix');
  const fromKey = flags.bool('from-key');
  if (prefix && fromKey) throw badArguments('--from-key and --prefix flags are mutually exclusive');
  if (end !== undefined && (prefix || fromKey))
    throw badArguments(`unexpected endkey argument with --${prefix ? 'prefix' : 'from-key'} flag`);
  const from = toByteString(key) || '\0';
  if (prefix || fromKey) return { key: from, range_end: prefix && key !== '' ? getPrefixRangeEnd(from) : '\0' };
  return { key: from, ...(end === undefined ? {} : { range_end: toByteString(end) }) };
}

const formatKeyRange = ({ key, range_end: end = '' }: EtcdPermission): string => {
  if (end === '') return fromByteString(key);
  return `[${fromByteString(key)}, ${end === '\0' ? '<open ended>' : `${fromByteString(end)})`}`;
};

function roleText([name]: readonly string[], { perm }: Pick<RoleGetResponse, 'perm'>): string {
  const line = (each: EtcdPermission): string =>
    `\t${formatKeyRange(each)}${each.key !== '' && each.range_end && getPrefixRangeEnd(each.key) === each.range_end ? ` (prefix ${fromByteString(each.key)})` : ''}\n`;
  const allowing = (type: number): string =>
    perm.map((each) => ([type, 2].includes(each.permType ?? 0) ? line(each) : '')).join('');
  return `Role ${name}\nKV Read:\n${allowing(0)}KV Write:\n${allowing(1)}`;
}

const grantPermission: CobraAction = function* (context) {
  const [name = '', type = '', ...keys] = context.args;
  if (keys.length === 0)
    throw badArguments('role grant command requires role name, permission type, and key [endkey] as its argument');
  const permType = permissionTypes.indexOf(type.toUpperCase());
  if (permType < 0) throw badArguments(`invalid permission type: ${type}`);
  const perm = { ...(permType > 0 ? { permType } : {}), ...rangeOf(context, keys) };
  yield* invokeEtcdRpc(createEtcdClient(context), 'Auth/RoleGrantPermission', { name, perm });
  context.call.out.push(`Role ${name} updated\n`);
};

const revokePermission: CobraAction = function* (context) {
  const [role = '', ...keys] = context.args;
  if (keys.length === 0)
    throw badArguments('role revoke-permission command requires role name and key [endkey] as its argument');
  const range = rangeOf(context, keys);
  yield* invokeEtcdRpc(createEtcdClient(context), 'Auth/RoleRevokePermission', { role, ...range });
  context.call.out.push(
    `Permission of ${range.range_end ? 'range' : 'key'} ${formatKeyRange(range)} is revoked from role ${role}\n`,
  );
};

/** With --detail, also prints the permissions of each role. */
const userGet: CobraAction = function* (context) {
  const { args, flags, call } = context;
  const simple = rpcCommand<UserGetResponse>({
    method: 'Auth/UserGet',
    words: 1,
    usageError: 'user get command requires user name as its argument',
    request: ([name]) => ({ name }),
    text: ([name], { roles }) => `User: ${name}\nRoles:${roles.map((role) => ` ${role}`).join('')}\n`,
  });
  if (!flags.bool('detail') || args.length !== 1) return yield* simple(context) as ShellProgram<void>;
  const client = createEtcdClient(context);
  const { roles } = yield* invokeEtcdRpc<UserGetResponse>(client, 'Auth/UserGet', { name: args[0] });
  call.out.push(`User: ${args[0]}\n`);
  for (const role of roles)
    call.out.push(`\n${roleText([role], yield* invokeEtcdRpc<RoleGetResponse>(client, 'Auth/RoleGet', { role }))}`);
};

export const authActions: Readonly<Record<string, CobraAction>> = {
  'auth enable': authEnable,
  'auth disable': rpcCommand({
    method: 'Auth/AuthDisable',
    words: 0,
    usageError: 'auth disable command does not accept any arguments',
    text: () => 'Authentication Disabled\n',
  }),
  'auth status': rpcCommand<AuthStatusResponse>({
    method: 'Auth/AuthStatus',
    words: 0,
    usageError: 'auth status command does not accept any arguments',
    text: (_, { enabled, authRevision }) => `Authentication Status: ${enabled}\nAuthRevision: ${authRevision}\n`,
  }),
  'user add': rpcCommand({
    method: 'Auth/UserAdd',
    words: 1,
    usageError: 'user add command requires user name as its argument',
    request: buildUserAddRequest,
    text: ([word = '']) => `User ${word.replace(/:.*$/s, '')} created\n`,
  }),
  'user delete': rpcCommand({
    method: 'Auth/UserDelete',
    words: 1,
    usageError: 'user delete command requires user name as its argument',
    request: ([name]) => ({ name }),
    text: ([name]) => `User ${name} deleted\n`,
  }),
  'user get': userGet,
  'user list': rpcCommand<UserListResponse>({
    method: 'Auth/UserList',
    words: 0,
    usageError: 'user list command requires no arguments',
    text: (_, { users }) => joinLines(users),
  }),
  'user passwd': rpcCommand({
    method: 'Auth/UserChangePassword',
    words: 1,
    usageError: 'user passwd command requires user name as its argument',
    *request([name = ''], context) {
      return { name, password: yield* readNewPassword(context, name) };
    },
    text: () => 'Password updated\n',
  }),
  'user grant-role': rpcCommand({
    method: 'Auth/UserGrantRole',
    words: 2,
    usageError: 'user grant command requires user name and role name as its argument',
    request: ([user, role]) => ({ user, role }),
    text: ([user, role]) => `Role ${role} is granted to user ${user}\n`,
  }),
  'user revoke-role': rpcCommand({
    method: 'Auth/UserRevokeRole',
    words: 2,
    usageError: 'user revoke-role requires user name and role name as its argument',
    request: ([name, role]) => ({ name, role }),
    text: ([user, role]) => `Role ${role} is revoked from user ${user}\n`,
  }),
  'role add': rpcCommand({
    method: 'Auth/RoleAdd',
    words: 1,
    usageError: 'role add command requires role name as its argument',
    request: ([name]) => ({ name }),
    text: ([name]) => `Role ${name} created\n`,
  }),
  'role delete': rpcCommand({
    method: 'Auth/RoleDelete',
    words: 1,
    usageError: 'role delete command requires role name as its argument',
    request: ([role]) => ({ role }),
    text: ([role]) => `Role ${role} deleted\n`,
  }),
  'role get': rpcCommand<RoleGetResponse>({
    method: 'Auth/RoleGet',
    words: 1,
    usageError: 'role get command requires role name as its argument',
    request: ([role]) => ({ role }),
    text: roleText,
  }),
  'role list': rpcCommand<RoleListResponse>({
    method: 'Auth/RoleList',
    words: 0,
    usageError: 'role list command requires no arguments',
    text: (_, { roles }) => joinLines(roles),
  }),
  'role grant-permission': grantPermission,
  'role revoke-permission': revokePermission,
};
