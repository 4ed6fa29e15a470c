// The `tree` command: lists the contents of directories as a tree.
import type { FileInfo } from '../fileSystem.ts';
import type { ShellCommand } from '../machine.ts';
import { defineSyncTool } from './tool.ts';

export const tree: ShellCommand = defineSyncTool(
  ['a', 'd', 'L=', 'f', 'i', '!s', '!h', '!p', '!I=', '!P=', 'F', 'noreport', '!dirsfirst', '!u', '!g', '!D', 'C', 'n'],
  (call, options) => {
    const { files } = call.shell.machine;
    const deepest = Number(options.value('L') ?? Number.POSITIVE_INFINITY);
    let directories = 0;
    let others = 0;
    const out: string[] = [];
    const formatEntry = (branch: string, name: string, path: string, info: FileInfo | undefined): string =>
      [
        options.has('i') ? '' : branch,
        options.has('f') ? path : name,
        options.has('F') && info?.directory ? '/' : '',
        info?.link === undefined ? '' : ` -> ${info.link}`,
      ].join('');
    const below = (path: string, shown: string, prefix: string, depth: number): void => {
      if (depth >= deepest) return;
      const names = (files.names(path) ?? []).filter(
        (name) =>
          (options.has('a') || !name.startsWith('.')) &&
          (!options.has('d') || files.stat(`${path}/${name}`)?.directory),
      );
      names.forEach((name, i) => {
        const child = `${path === '/' ? '' : path}/${name}`;
        const info = files.stat(child, false);
        const [branch, trunk] = i === names.length - 1 ? ['└── ', '    '] : ['├── ', '│\u00a0\u00a0 '];
        out.push(formatEntry(prefix + branch, name, `${shown}/${name}`, info));
        if (info?.directory && info.link === undefined) {
          directories += 1;
          below(child, `${shown}/${name}`, prefix + trunk, depth + 1);
        } else others += 1;
      });
    };
    let status = 0;
    for (const word of options.words.length > 0 ? options.words : ['.']) {
      const path = call.shell.resolve(word);
      const exists = files.stat(path)?.directory === true;
      out.push(exists ? word : `${word}  [error opening dir]`);
      if (exists) below(path, word.replace(/\/$/, ''), '', 0);
      else status = 2;
    }

    const many = (count: number, one: string, several: string): string => `${count} ${count === 1 ? one : several}`;
    if (!options.has('noreport'))
      out.push(
        '',
        many(directories, 'directory', 'directories') + (options.has('d') ? '' : `, ${many(others, 'file', 'files')}`),
      );

    call.out.push(`${out.join('\n')}\n`);
    return status;
  },
);
