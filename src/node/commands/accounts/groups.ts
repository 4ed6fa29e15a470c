// groupadd and groupdel.
import { AccountError, defineAccountTool, exitStatus, isValidAccountName, parseAccountId } from './database.ts';

export const groupadd = defineAccountTool(
  'groupadd',
  ['f|force', 'g|gid=', 'o|non-unique', 'r|system'],
  ({ options, name, database }) => {
    const requested = options.value('g');
    const id = requested === undefined ? undefined : parseAccountId(requested, 'group');
    if (!isValidAccountName(name))
      throw new AccountError(`'${name}' is not a valid group name`, exitStatus.badArgument);
    if (database.group.find(name)) {
      if (options.has('f')) return;
      throw new AccountError(`group '${name}' already exists`, exitStatus.nameInUse);
    }
    const isTaken = id !== undefined && !options.has('o') && database.group.findById(id) !== undefined;
    if (isTaken && !options.has('f')) throw new AccountError(`GID '${id}' already exists`, exitStatus.idInUse);
    database.addGroup(name, id === undefined || isTaken ? database.group.nextId(options.has('r')) : id);
  },
);

export const groupdel = defineAccountTool('groupdel', ['f|force'], ({ options, name, database }) => {
  const group = database.group.find(name);
  if (!group) throw new AccountError(`group '${name}' does not exist`, exitStatus.notFound);
  const owner = database.passwd.entries.find(([, , , gid]) => gid === group[2]);
  if (owner && !options.has('f'))
    throw new AccountError(`cannot remove the primary group of user '${owner[0]}'`, exitStatus.busy);
  database.removeGroup(name);
});
