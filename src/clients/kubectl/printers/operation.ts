// Output of commands that modify objects: `deployment.apps/web created (dry run)`, or the object in the -o format.
import { parseGoBoolean } from '#lib/go/strconv.ts';
import type { KubectlCall } from '../call.ts';
import { CommandError } from '../errors.ts';
import { choosePrinter, type PrintRequest, type ResourcePrinter } from './printer.ts';
import { jsonYamlFormats, nameFormats } from './structured.ts';
import { templateFormats } from './templates.ts';

export type DryRunStrategy = 'none' | 'client' | 'server';

/** The value of --dry-run when the flag is given without one. */
const bareFlagValue = 'unchanged';

/** Parses --dry-run. Mirrors cmdutil.GetDryRunStrategy. */
export function getDryRunStrategy(call: Pick<KubectlCall, 'flags'>): DryRunStrategy {
  const value = call.flags.string('dry-run');
  if (value === 'none' || value === 'client' || value === 'server') return value;
  if (value === bareFlagValue) return 'client';
  const boolean = parseGoBoolean(value);
  if (boolean !== undefined) return boolean ? 'client' : 'none';
  throw new CommandError(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
}

/** Returns the warning to log for the deprecated forms of --dry-run (bare or boolean), which are still accepted. */
export function dryRunDeprecationWarning(flags: KubectlCall['flags']): { where: string; text: string } | undefined {
  const value = flags.has('dry-run') ? flags.string('dry-run') : 'none';
  if (value === bareFlagValue)
    return { where: 'helpers.go:719', text: '--dry-run is deprecated and can be replaced with --dry-run=client.' };
  const boolean = parseGoBoolean(value);
  if (boolean === undefined) return undefined;
  return {
    where: boolean ? 'helpers.go:733' : 'helpers.go:736',
    text: `--dry-run=${value} is deprecated (boolean value) and can be replaced with --dry-run=${boolean ? 'client' : 'none'}.`,
  };
}

const dryRunSuffixes: Readonly<Record<DryRunStrategy, string>> = {
  none: '',
  client: ' (dry run)',
  server: ' (server dry run)',
};

/** Builds a print request from the flags of any command that has -o. */
export function buildPrintRequest(call: KubectlCall, operation = '', keepOrder = false): PrintRequest {
  const { flags } = call;
  return {
    output: flags.string('output'),
    template: flags.string('template'),
    allowMissingTemplateKeys: flags.bool('allow-missing-template-keys'),
    showManagedFields: flags.has('show-managed-fields') && flags.bool('show-managed-fields'),
    operation,
    keepOrder,
    readFile: (path) => call.environment.files.readFile(path),
  };
}

const families = [jsonYamlFormats, nameFormats, templateFormats];

/**
 * The printer that most commands use: json, yaml, kyaml, name and templates. `operation` must already include any
 * dry-run suffix.
 */
export function objectPrinter(
  call: KubectlCall,
  operation = '',
  options: { keepOrder?: boolean } = {},
): ResourcePrinter {
  const request = buildPrintRequest(call, operation, options.keepOrder);
  // --template without -o selects go-template instead of the name printer.
  return choosePrinter(
    request.output === '' && request.template ? { ...request, output: 'go-template' } : request,
    families,
  );
}

export interface OperationPrinterOptions {
  /** Overrides the --dry-run flag. */
  dryRun?: DryRunStrategy;
  /** Keeps the object's key order in JSON, as for objects that kubectl generates itself. */
  keepOrder?: boolean;
}

/** Creates the printer for an operation. Call it before making changes, so that an invalid -o has no side effects. */
export function operationPrinter(
  call: KubectlCall,
  operation: string,
  options: OperationPrinterOptions = {},
): ResourcePrinter {
  const dryRun = options.dryRun ?? (call.flags.has('dry-run') ? getDryRunStrategy(call) : 'none');
  return objectPrinter(call, operation + dryRunSuffixes[dryRun], options);
}
