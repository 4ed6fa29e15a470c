// systemctl edit: opens a unit's drop-in override (or, with --full, the unit file) in the user's editor, then reloads
// the daemon.
import { textBefore } from '#lib/strings.ts';
import {
  adminUnitFilePath,
  dropInsOf,
  fragmentPathOf,
  readFile,
  reloadUnits,
  unitFileNameOf,
  unitFileState,
  unitKeyOf,
} from '#linux/host/index.ts';
import { runSubprocessOnHost } from '../subprocess.ts';
import { isRoot, printDiagnostic, type SystemctlContext, type SystemctlVerb } from './context.ts';

const startMarker = '### Anything between here and the comment below will become the new contents of the file';
const endMarker = '### Lines below this comment will be discarded';

/**
 * The initial editor contents: the existing override, followed by the unit's other files, commented out for reference.
 */
function buildEditTemplate({ host }: SystemctlContext, path: string, originals: readonly string[]): string {
  const quoted = (file: string): string =>
    (readFile(host, file) ?? '')
      .trimEnd()
      .split('\n')
      .map((line) => `# ${line}\n`)
      .join('');
  const texts = originals.filter((file) => file !== path).map((file) => `\n### ${file}\n${quoted(file)}`);
  return `### Editing ${path}\n${startMarker}\n\n${(readFile(host, path) ?? '').trimEnd()}\n\n${endMarker}\n${texts.join('')}`;
}

/** Returns the text between the two marker lines, or the whole text if the markers were removed. */
function extractEditedText(text: string): string {
  const [, from = text] = text.split(`${startMarker}\n`);
  return textBefore(from, endMarker).trim();
}

function* editOne(context: SystemctlContext, unit: string) {
  const { call, host, machine, options } = context;
  const name = unitFileNameOf(unit);
  const fragment = fragmentPathOf(host, unit);
  const refuse = (text: string): number => {
    printDiagnostic(context, text);
    return 1;
  };
  if (unitFileState(host, unitKeyOf(unit)) === 'masked') return refuse(`Cannot edit ${name}: unit is masked.`);
  if (fragment === undefined && !options.has('force'))
    return refuse(`No files found for ${name}.\nRun 'systemctl edit --force --full ${name}' to create a new unit.`);

  const isWhole = options.has('full');
  const path = isWhole ? adminUnitFilePath(unit) : `${adminUnitFilePath(unit)}.d/override.conf`;
  if (!isRoot(context)) return refuse(`Failed to create directories for "${path}": Permission denied`);

  const { files } = call.shell.machine;
  const draft = `${path.replace(/[^/]+$/, '.#$&')}${(machine.now() % 2 ** 32).toString(16).padStart(16, '0')}`;
  const directory = path.slice(0, path.lastIndexOf('/'));
  const isNew = !files.stat(directory);
  if (isNew) files.makeDirectory(directory);
  files.write(
    draft,
    isWhole
      ? ((fragment && readFile(host, fragment)) ?? '')
      : buildEditTemplate(context, path, [...(fragment ? [fragment] : []), ...dropInsOf(host, unit)]),
  );

  const [command = 'editor', ...args] = (
    call.env.SYSTEMD_EDITOR ??
    call.env.EDITOR ??
    call.env.VISUAL ??
    'editor'
  ).split(/\s+/);
  const { status } = yield* runSubprocessOnHost(call, { for: 'program', command, args: [...args, draft] });
  const text = files.stat(draft) ? extractEditedText(files.read(draft)) : '';
  files.remove(draft);
  if (status === 0 && text !== '') files.write(path, `${text}\n`);
  else if (isNew) files.remove(directory);
  if (status === 0 && text === '') printDiagnostic(context, `Editing "${path}" canceled: temporary file is empty.`);
  return status === 0 ? 0 : 1;
}

export const edit: SystemctlVerb = function* (context) {
  if (!context.call.input.terminal || !context.call.out.terminal) {
    printDiagnostic(context, 'Cannot edit units if not on a tty.');
    return 1;
  }
  for (const unit of context.units) if ((yield* editOne(context, unit)) !== 0) return 1;
  if (!context.options.has('no-reload')) reloadUnits(context.host, context.machine.now());
  return 0;
};
