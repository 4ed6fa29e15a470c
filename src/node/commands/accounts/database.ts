// What useradd and its related commands share: the account files, the choice of IDs, and error handling.
import {
  type CommandCall,
  defineSyncTool,
  FileError,
  printToolError,
  type ShellCommand,
  type ShellFileSystem,
  splitIntoLines,
  type ToolOptions,
  tryReadFile,
} from '#linux/shell/index.ts';

/** The exit statuses of the shadow utilities. */
export const exitStatus = { usage: 2, badArgument: 3, idInUse: 4, notFound: 6, busy: 8, nameInUse: 9, home: 12 };

export class AccountError extends Error {
  constructor(
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

/** The fields of one line. The first is the name, and in /etc/passwd and /etc/group the third is the ID. */
export type AccountEntry = [name: string, ...fields: string[]];

class AccountFile {
  entries: AccountEntry[];

  constructor(
    private readonly files: ShellFileSystem,
    private readonly path: string,
  ) {
    this.entries = splitIntoLines(tryReadFile(files, path) ?? '').map((line) => line.split(':') as AccountEntry);
  }

  find(name: string): AccountEntry | undefined {
    return this.entries.find(([known]) => known === name);
  }

  findById(id: string): AccountEntry | undefined {
    return this.entries.find(([, , known]) => known === id);
  }

  remove(name: string): void {
    this.entries = this.entries.filter(([known]) => known !== name);
  }

  /** System accounts count down from 999, and others count up from 1000. */
  nextId(isSystem: boolean): string {
    const ids = this.entries.map(([, , id]) => Number(id));
    let id = isSystem ? 999 : Math.max(999, ...ids.filter((used) => used <= 60_000)) + 1;
    while (ids.includes(id)) id += isSystem ? -1 : 1;
    return String(id);
  }

  save(): void {
    this.files.write(this.path, this.entries.map((entry) => `${entry.join(':')}\n`).join(''));
  }
}

class AccountDatabase {
  readonly passwd: AccountFile;
  readonly shadow: AccountFile;
  readonly group: AccountFile;
  readonly gshadow: AccountFile;

  constructor(files: ShellFileSystem) {
    this.passwd = new AccountFile(files, '/etc/passwd');
    this.shadow = new AccountFile(files, '/etc/shadow');
    this.group = new AccountFile(files, '/etc/group');
    this.gshadow = new AccountFile(files, '/etc/gshadow');
  }

  requireUser(name: string): AccountEntry {
    const user = this.passwd.find(name);
    if (!user) throw new AccountError(`user '${name}' does not exist`, exitStatus.notFound);
    return user;
  }

  requireGroup(nameOrId: string): AccountEntry {
    const group = this.group.find(nameOrId) ?? this.group.findById(nameOrId);
    if (!group) throw new AccountError(`group '${nameOrId}' does not exist`, exitStatus.notFound);
    return group;
  }

  addGroup(name: string, id: string): AccountEntry {
    const group: AccountEntry = [name, 'x', id, ''];
    this.group.entries.push(group);
    this.gshadow.entries.push([name, '!', '', '']);
    return group;
  }

  removeGroup(name: string): void {
    this.group.remove(name);
    this.gshadow.remove(name);
  }

  /** `list` is comma-separated. Unless `appends` is set, the user leaves all other supplementary groups. */
  setGroups(user: string, list: string, appends: boolean): void {
    const names = list.split(',').flatMap((name) => (name === '' ? [] : [this.requireGroup(name)[0]]));
    for (const entry of [...this.group.entries, ...this.gshadow.entries]) {
      const members = new Set((entry[3] ?? '').split(',').filter(Boolean));
      if (names.includes(entry[0])) members.add(user);
      else if (!appends) members.delete(user);
      entry[3] = [...members].join(',');
    }
  }

  save(): void {
    for (const file of [this.passwd, this.shadow, this.group, this.gshadow]) file.save();
  }
}

export const isValidAccountName = (name: string): boolean => /^(?![-+~]|\.\.?$|\d+$)[^\s:,/]{1,32}$/.test(name);

export function parseAccountId(text: string, kind: 'user' | 'group'): string {
  if (!/^\d{1,10}$/.test(text)) throw new AccountError(`invalid ${kind} ID '${text}'`, exitStatus.badArgument);
  return String(Number(text));
}

export interface AccountRequest {
  call: CommandCall;
  options: ToolOptions;
  /** The user or group that the command names. */
  name: string;
  database: AccountDatabase;
}

/** The account files are saved only if `change` succeeds. */
export function defineAccountTool(
  program: string,
  optionSpec: readonly string[],
  change: (request: AccountRequest) => void,
): ShellCommand {
  const isGroupTool = program.startsWith('group');
  const usage = `Usage: ${program} [options] ${isGroupTool ? 'GROUP' : 'LOGIN'}\n`;
  const run = (call: CommandCall, options: ToolOptions): number => {
    const { files, user } = call.shell.machine;
    const [name, extra] = options.words;
    if (name === undefined || extra !== undefined) {
      call.err.push(usage);
      return exitStatus.usage;
    }
    if (user !== 'root') {
      printToolError(call, 'Permission denied.');
      const locked = isGroupTool ? '/etc/group' : '/etc/passwd';
      return printToolError(call, `cannot lock ${locked}; try again later.`, isGroupTool ? 10 : 1);
    }
    try {
      const database = new AccountDatabase(files);
      change({ call, options, name, database });
      database.save();
      return 0;
    } catch (error) {
      if (error instanceof AccountError) return printToolError(call, error.message, error.status);
      if (error instanceof FileError) return printToolError(call, `cannot update the account files: ${error.message}`);
      throw error;
    }
  };
  return defineSyncTool(optionSpec, run, { usage, usageStatus: exitStatus.usage, isAll: true });
}
