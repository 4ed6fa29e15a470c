// useradd, usermod and userdel, with Debian's defaults.
import { makeDirectories } from '#linux/shell/fileSystem.ts';
import { FileError, printToolError, resolveShellPath, type ShellFileSystem } from '#linux/shell/index.ts';
import { loginUsers } from '../commandEnvironment.ts';
import {
  type AccountEntry,
  AccountError,
  type AccountRequest,
  defineAccountTool,
  exitStatus,
  isValidAccountName,
  parseAccountId,
} from './database.ts';

const dayMs = 86_400_000;

/** The options that set a text field of /etc/passwd. */
const textFields = [
  { option: 'c', index: 4, label: 'comment', pattern: /^[^:\n]*$/ },
  { option: 'd', index: 5, label: 'home directory', pattern: /^\/[^:\n]*$/ },
  { option: 's', index: 6, label: 'shell', pattern: /^(?:[/*][^:\n]*)?$/ },
];

const fieldOptions = ['c|comment=', 'd|home-dir|home=', 'g|gid=', 'G|groups=', 'o|non-unique', 's|shell=', 'u|uid='];

function applyFieldOptions({ options, database }: AccountRequest, user: AccountEntry): void {
  for (const { option, index, label, pattern } of textFields) {
    const value = options.value(option);
    if (value === undefined) continue;
    if (!pattern.test(value)) throw new AccountError(`invalid ${label} '${value}'`, exitStatus.badArgument);
    user[index] = value;
  }

  const uid = options.value('u');
  const group = options.value('g');
  if (group !== undefined) user[3] = database.requireGroup(group)[2] ?? '';
  if (uid === undefined) return;

  const id = parseAccountId(uid, 'user');
  if (!options.has('o') && (database.passwd.findById(id) ?? user) !== user)
    throw new AccountError(`UID ${id} is not unique`, exitStatus.idInUse);

  user[2] = id;
}

/** Creates the group that is named after the user, with the same ID if that is free. Returns its ID. */
function addUserGroup({ options, name, database }: AccountRequest, uid: string): string {
  if (database.group.find(name))
    throw new AccountError(
      `group ${name} exists - if you want to add this user to that group, use -g.`,
      exitStatus.nameInUse,
    );
  const id = database.group.findById(uid) ? database.group.nextId(options.has('r')) : uid;
  database.addGroup(name, id);
  return id;
}

function createHome({ call, name, database }: AccountRequest, [, , , gid = '', , path = '']: AccountEntry): void {
  const { files } = call.shell.machine;
  const home = resolveShellPath('/', path);
  if (files.stat(home)) {
    printToolError(call, `warning: the home directory ${path} already exists.`);
    printToolError(call, 'Not copying any file from skel directory into it.');
    return;
  }
  try {
    makeDirectories(files, home);
    const skeleton = (files.names('/etc/skel') ?? []).filter((file) => !files.stat(`/etc/skel/${file}`)?.directory);
    for (const file of skeleton) files.write(`${home}/${file}`, files.read(`/etc/skel/${file}`));
    for (const owned of [home, ...skeleton.map((file) => `${home}/${file}`)])
      files.chown(owned, name, database.group.findById(gid)?.[0] ?? gid);
  } catch (error) {
    throw error instanceof FileError ? new AccountError(`cannot create directory ${path}`, exitStatus.home) : error;
  }
}

export const useradd = defineAccountTool(
  'useradd',
  [...fieldOptions, 'm|create-home', 'M|no-create-home', 'N|no-user-group', 'p|password=', 'r|system', 'U|user-group'],
  (request) => {
    const { call, options, name, database } = request;
    const password = options.value('p') ?? '!';
    if (!isValidAccountName(name))
      throw new AccountError(`invalid user name '${name}': use --badname to ignore`, exitStatus.badArgument);
    if (/[:\n]/.test(password)) throw new AccountError(`invalid field '${password}'`, exitStatus.badArgument);
    if (database.passwd.find(name)) throw new AccountError(`user '${name}' already exists`, exitStatus.nameInUse);

    const isSystem = options.has('r');
    const user: AccountEntry = [name, 'x', database.passwd.nextId(isSystem), '100', '', `/home/${name}`, '/bin/sh'];
    applyFieldOptions(request, user);
    database.setGroups(name, options.value('G') ?? '', true);
    if (!options.has('g') && !options.has('N')) user[3] = addUserGroup(request, user[2] ?? '');

    const today = String(Math.floor(call.shell.machine.now() / dayMs));
    database.passwd.entries.push(user);
    database.shadow.entries.push([
      name,
      password,
      today,
      ...(isSystem ? ['', '', ''] : ['0', '99999', '7']),
      '',
      '',
      '',
    ]);

    if (options.has('m')) createHome(request, user);
  },
);

export const usermod = defineAccountTool('usermod', [...fieldOptions, 'a|append', 'L|lock', 'U|unlock'], (request) => {
  const { call, options, name, database } = request;
  const groups = options.value('G');
  if (options.has('a') && groups === undefined)
    throw new AccountError('-a flag is only allowed with the -G flag', exitStatus.usage);

  const user = database.requireUser(name);
  const before = user.join(':');
  applyFieldOptions(request, user);
  if (groups !== undefined) database.setGroups(name, groups, options.has('a'));

  const secret = database.shadow.find(name);
  // A password that is only the lock is never unlocked, because the account would need no password.
  if (secret && options.has('L')) secret[1] = (secret[1] ?? '').replace(/^!?/, '!');
  else if (secret && options.has('U')) secret[1] = (secret[1] ?? '').replace(/^!(?=.)/, '');
  if (user.join(':') === before && !['G', 'L', 'U'].some((option) => options.has(option)))
    call.out.push('usermod: no changes\n');
});

function removeTree(files: ShellFileSystem, path: string): void {
  if (files.stat(path, false)?.directory)
    for (const name of files.names(path) ?? []) removeTree(files, `${path}/${name}`);
  files.remove(path);
}

export const userdel = defineAccountTool('userdel', ['f|force', 'r|remove'], ({ call, options, name, database }) => {
  const { files } = call.shell.machine;
  const [, , , gid, , home = ''] = database.requireUser(name);

  // The lab's own sessions run as these users.
  if (loginUsers.includes(name)) throw new AccountError(`user ${name} is currently used by process 1`, exitStatus.busy);
  database.passwd.remove(name);
  database.shadow.remove(name);
  database.setGroups(name, '', false);

  const [, , ownGid, members] = database.group.find(name) ?? [];
  if (ownGid === gid && !members && !database.passwd.entries.some((other) => other[3] === gid))
    database.removeGroup(name);
  if (!options.has('r')) return;

  if (!files.stat(`/var/mail/${name}`)) printToolError(call, `${name} mail spool (/var/mail/${name}) not found`);
  const path = resolveShellPath('/', home);
  const owner = files.stat(path)?.owner;
  if (owner === name) removeTree(files, path);
  else if (owner === undefined) printToolError(call, `${name} home directory (${home}) not found`);
  else printToolError(call, `${home} not owned by ${name}, not removing`);
});
