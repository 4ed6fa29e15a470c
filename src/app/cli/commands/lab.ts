// cka-lab lab: commands for lab authors to create a lab, validate its files and test its grading.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Command } from 'commander';
import { printable } from '#lib/formats/printable.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { generateTask } from '#practice/families/index.ts';
import {
  createLabTemplate,
  domains,
  formatLabViolation,
  formatSetupError,
  isDomain,
  type Lab,
  LabError,
  type LabFiles,
  labSchema,
  loadLab,
  loadOwnLab,
  PreparationError,
} from '#practice/labs/index.ts';
import { domainOfId } from '#practice/labs/lab.ts';
import { isSingleFileLab } from '#practice/labs/labFiles.ts';
import { SessionError } from '#practice/session/index.ts';
import { readLabSources, readPages, readSkills } from '../../content/labs.ts';
import { readLabFile, withoutIndexFile } from '../../content/scenarioDirectory.ts';
import { withScenarioErrors } from '../../content/scenarios.ts';
import { proveLab } from '../../proofs/lab.ts';
import { inspectLabTargets } from '../../proofs/targets.ts';
import { formatUserMessage, quoteShellArgument, substituteInvocation } from '../../system/invocation.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { findConventionWarnings } from '../text/labConventions.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import type { AddCommand } from './types.ts';

const schemaFile = 'lab.schema.json';

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function scaffoldLab(id: string, domain: string | undefined = domainOfId(id)): void {
  if (domain === undefined)
    throw new SessionError(
      `Begin the ID with ca-, wl-, sn-, st-, or ts-, or add --domain with one of: ${Object.keys(domains).join(', ')}.`,
    );

  if (!isDomain(domain))
    throw new SessionError(`Unknown domain "${domain}". Valid domains: ${Object.keys(domains).join(', ')}.`);
  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(id))
    throw new SessionError(`Invalid lab ID "${id}". Use lowercase letters, digits, and hyphens.`);

  // In the root of a clone, the lab joins the built-in ones.
  const root = existsSync(join('labs', schemaFile)) ? 'labs' : '.';
  const directory = join(root, domain, id);
  if (existsSync(directory) && readdirSync(directory).length > 0)
    throw new SessionError(`${directory} already exists.`);

  for (const [path, text] of Object.entries(createLabTemplate(id, domain))) write(join(directory, path), text);
  // Editors use this schema to autocomplete and validate lab.yaml.
  if (!existsSync(join(root, schemaFile))) write(schemaFile, `${JSON.stringify(labSchema(), undefined, 2)}\n`);
  writeOut(
    formatUserMessage(
      `Created a working example lab in ${directory}. Edit it to write your lab.\nRun \`cka-lab lab validate ${directory}\` to check its files, and \`cka-lab lab test ${directory}\` to test its grading.\n`,
    ),
  );
}

/** Prints one error per line and sets the exit code to 1. */
function reportErrors(errors: readonly string[]): void {
  writeError(`${printable(errors.join('\n'))}\n`);
  process.exitCode = 1;
}

/** Warnings do not change the exit code. */
function reportWarnings(subject: string, warnings: readonly string[]): void {
  for (const warning of warnings) writeError(`${printable(`${subject}: warning: ${warning}`)}\n`);
}

/** Runs the setup, and prints its error or the problems of the checks' targets. Returns false if there is an error. */
function inspectSetup(lab: Lab, directory: string, texts: LabFiles): boolean {
  try {
    const problems = inspectLabTargets(lab);
    for (const { path, message, isError } of problems) {
      const violation = { path, message: `${isError ? '' : 'warning: '}${message}` };
      writeError(`${printable(formatLabViolation(violation, directory, texts))}\n`);
    }
    if (!problems.some(({ isError }) => isError)) return true;
    process.exitCode = 1;
  } catch (error) {
    if (!(error instanceof PreparationError)) throw error;
    reportErrors([formatSetupError(error, directory, texts)]);
  }
  return false;
}

function readSource(path: string): { name: string; texts: LabFiles; isBuiltIn?: boolean } {
  const file = readLabFile(path);
  if (file) return file;
  const directory = resolve(withoutIndexFile(path));
  if (!existsSync(join(directory, 'lab.yaml')))
    throw new SessionError(`${path} is not a lab directory: lab.yaml was not found.`);
  return {
    name: directory.split(/[\\/]/).slice(-2).join('/'),
    texts: readLabSources(directory),
    isBuiltIn: existsSync(join(directory, '..', '..', 'skills.yaml')),
  };
}

/** Errors have the path as the user typed it, so that editors can open it. */
const formatLocation = (path: string): string => withoutIndexFile(path).replace(/[/\\]$/, '');

/** Prints the lab's warnings or, if it is invalid, prints the errors and omits `lab`. */
function inspectLab(path: string): { texts: LabFiles; lab?: Lab } {
  const { name, texts, isBuiltIn } = withScenarioErrors(path, () => readSource(path), 'read');
  const asTyped = (text: string): string => text.replace(name, () => formatLocation(path));
  try {
    const { lab, warnings } = isBuiltIn
      ? { lab: loadLab(name, texts, readPages(), readSkills()), warnings: [] }
      : loadOwnLab(name, texts, readPages(), readSkills());
    for (const warning of warnings) writeError(`${printable(asTyped(warning))}\n`);
    reportWarnings(path, findConventionWarnings(lab));
    return inspectSetup(lab, asTyped(name), texts) ? { texts, lab } : { texts };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    reportErrors(error.faults.map(asTyped));
    return { texts };
  }
}

function validate(path: string): void {
  const { lab } = inspectLab(path);
  if (!lab) return;
  const tasks = lab.steps ?? [lab];
  const counts = [
    ...(lab.steps ? [formatCount(lab.steps.length, 'step')] : []),
    formatCount(tasks.flatMap(({ checks }) => checks).length, 'check'),
    formatCount(tasks.flatMap(({ wrong = {} }) => Object.keys(wrong)).length, 'wrong answer'),
  ];
  writeOut(
    `${path}: ${counts.join(', ')}, no errors. Run ${substituteInvocation('`cka-lab lab test')} ${quoteShellArgument(path)}\` to test its grading.\n`,
  );
}

function runLabTests(lab: Lab): void {
  const { theme } = detectOutputStyle();
  let failures = 0;
  for (const { name, points, passed, isAdvisory, note, expected, details, warnings = [] } of proveLab(lab)) {
    if (isAdvisory && !passed) {
      reportWarnings(name, details);
      continue;
    }
    const result = [points !== undefined && `${points} points`, note, !passed && `expected ${expected}`];
    writeOut(
      `${passed ? theme.success('PASS') : theme.failure('FAIL')}  ${printable(`${name}: ${result.filter(Boolean).join(', ')}`)}\n${details.map((line) => `    ${line}\n`).join('')}`,
    );
    reportWarnings(name, warnings);
    if (!passed) failures += 1;
  }
  writeOut(failures === 0 ? 'All tests passed.\n' : `${formatCount(failures, 'test')} failed.\n`);
  process.exitCode = failures === 0 ? 0 : 1;
}

function testGeneratedTask(lab: Lab): void {
  reportWarnings(lab.id, findConventionWarnings(lab));
  try {
    runLabTests(lab);
  } catch (error) {
    if (!(error instanceof PreparationError)) throw error;
    reportErrors([`${lab.id}: ${error.message}`]);
  }
}

function testOwnLab(path: string): void {
  const { texts, lab } = inspectLab(path);
  if (!lab) return;
  const solution = isSingleFileLab(texts) ? `the key "solution" in ${path}` : join(formatLocation(path), 'solution.sh');
  if (!lab.steps && lab.solution.trim() === '')
    throw new SessionError(`Write the commands that solve the lab to ${solution}, so that it can be tested.`);
  try {
    runLabTests(lab);
  } catch (error) {
    if (!(error instanceof PreparationError)) throw error;
    reportErrors([formatSetupError(error, formatLocation(path), texts)]);
  }
}

function test(target: string): void {
  const generated = parseGeneratedId(target);
  if (generated) testGeneratedTask(generateTask(generated));
  else testOwnLab(target);
}

export const lab: AddCommand = (program) => {
  const command: Command = program
    .command('lab')
    .description('create and test your own labs (see docs/writing-labs.md)');
  command
    .command('new')
    .description('create a lab from a template in DOMAIN/ID, or labs/DOMAIN/ID in a clone')
    .argument('<id>', 'ID of the new lab, such as wl-my-lab')
    .option(
      '--domain <name>',
      `exam domain: one of ${Object.keys(domains).join(', ')} (default: by the prefix of the ID)`,
    )
    .action((id: string, { domain }: { domain?: string }) => scaffoldLab(id, domain));
  command
    .command('validate')
    .description("check a lab's files, its setup, and the targets of its checks")
    .argument('<path>', 'YAML file or directory of a lab')
    .action(validate);
  command
    .command('test')
    .description('verify that the starting state scores 0, solutions score 100, and wrong answers score less')
    .argument('<path>', 'YAML file or directory of a lab, or the ID of a generated task')
    .action(test);
};
