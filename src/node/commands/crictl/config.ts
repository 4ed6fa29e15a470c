// crictl config: reads and writes the configuration file that selects the runtime endpoint.
import { withErrorPrefix } from '#lib/errors.ts';
import { parseGoBoolean } from '#lib/go/strconv.ts';
import { getOwn } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { mapFileError } from '#linux/shell/tools/fileErrors.ts';
import { writeLogrusLine } from '../logrus.ts';
import { type UrfaveAction, UrfaveCommandError, type UrfaveContext } from '../urfave/index.ts';
import { withErrorContext } from './errors.ts';
import { clearScreen, formatCrictlTable } from './print.ts';

type Value = string | number | boolean;
export type CrictlConfig = Record<string, Value>;

const defaults: Readonly<CrictlConfig> = {
  'runtime-endpoint': '',
  'image-endpoint': '',
  timeout: 0,
  debug: false,
  'pull-image-on-create': false,
  'disable-pull-on-run': false,
};

/** Parses an option's value. Fails with Go's strconv error if it is invalid. */
function parseOptionValue(name: string, text: string): Value {
  const kind = typeof getOwn(defaults, name);
  if (kind === 'number' && !/^[-+]?\d+$/.test(text))
    throw new UrfaveCommandError(`strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
  if (kind !== 'boolean') return kind === 'number' ? Number(text) : text;
  const value = parseGoBoolean(text);
  if (value === undefined)
    throw new UrfaveCommandError(`strconv.ParseBool: parsing ${JSON.stringify(text)}: invalid syntax`);
  return value;
}

/** Reads the configuration file. One unknown or invalid option rejects the whole file. */
export function readConfig({ shell }: CommandCall, path: string): CrictlConfig {
  const text = mapFileError(
    () => shell.readFile(path),
    (error) =>
      new UrfaveCommandError(
        `open ${path}: ${error.code === 'EACCES' ? 'permission denied' : 'no such file or directory'}`,
      ),
  );
  const config: CrictlConfig = { ...defaults };
  for (const [name, value] of Object.entries(parseConfigYaml(text))) {
    if (getOwn(defaults, name) === undefined) throw new UrfaveCommandError(`Config option '${name}' is not valid`);
    config[name] = withErrorContext(`parsing config option '${name}'`, () =>
      parseOptionValue(name, typeof value === 'object' ? '' : String(value)),
    );
  }
  return config;
}

function parseConfigYaml(text: string): Record<string, unknown> {
  return withErrorPrefix('yaml: ', () => parseYaml(text) ?? {}, UrfaveCommandError);
}

/** Preserves comments and the order of existing lines. */
function writeConfig({ shell }: CommandCall, path: string, config: CrictlConfig): void {
  const { files } = shell.machine;
  const full = shell.resolve(path);
  const lines = files.stat(full) ? files.read(full).replace(/\n$/, '').split('\n').filter(Boolean) : [];
  for (const [name, value] of Object.entries(config)) {
    const line = `${name}: ${value === '' ? '""' : value}`;
    const at = lines.findIndex((each) => each.startsWith(`${name}:`));
    if (at < 0) lines.push(line);
    else lines[at] = line;
  }
  files.write(full, `${lines.join('\n')}\n`);
}

function setOption(context: UrfaveContext, config: CrictlConfig, name: string, text: string): void {
  if (getOwn(defaults, name) === undefined) throw new UrfaveCommandError(`no configuration option named ${name}`);
  config[name] = withErrorContext(`parse ${name} value '${text}'`, () => parseOptionValue(name, text));
  writeConfig(context.call, context.global.string('config'), config);
}

export const config: UrfaveAction = (context) => {
  const { call, global, flags, args } = context;
  const path = global.string('config');
  if (!call.shell.machine.files.stat(call.shell.resolve(path))) writeConfig(call, path, { ...defaults });
  const settings = withErrorContext('load config file', () => readConfig(call, path));
  if (flags.isSet('get')) {
    const value = settings[flags.string('get')];
    if (value === undefined) throw new UrfaveCommandError(`no configuration option named ${flags.string('get')}`);
    call.out.push(`${value}\n`);
  } else if (flags.isSet('set')) {
    for (const option of flags.list('set')) {
      const [name = '', value, ...rest] = option.split('=');
      if (value === undefined || rest.length > 0)
        throw new UrfaveCommandError(`incorrectly specified option: ${option}`);
      setOption(context, settings, name, value);
    }
  } else if (flags.bool('list'))
    call.out.push(
      clearScreen +
        formatCrictlTable([
          ['KEY', 'VALUE'],
          ...Object.entries(settings).map(([name, value]) => [name, String(value)]),
        ]),
    );
  else if (args[0] === undefined) context.showHelp();
  else {
    const [name, value = ''] = args;
    writeLogrusLine(
      call,
      'info',
      `No --get, --set or --list provided, setting key ${JSON.stringify(name)} to value ${JSON.stringify(value)}`,
    );
    withErrorContext(`set ${JSON.stringify(name)} to ${JSON.stringify(value)}`, () =>
      setOption(context, settings, name as string, value),
    );
  }
};
