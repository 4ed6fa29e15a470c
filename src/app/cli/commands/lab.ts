// cka-lab lab: commands for lab authors to create a lab, validate its files and test its grading.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Command } from 'commander';
import { printable } from '#lib/formats/printable.ts';
import {
  type LabFiles,
  LabError,
  loadLab,
  PreparationError,
  formatSetupError,
  domains,
  isDomain,
  type Lab,
  labSchema,
  createLabTemplate,
} from '#practice/labs/index.ts';
import { ScenarioError } from '#practice/labs/scenarios/directory.ts';
import { generateTask } from '#practice/families/index.ts';
import { parseGeneratedId } from '#practice/families/id.ts';
import { SessionError } from '#practice/session/index.ts';
import { substituteInvocation, formatUserMessage } from '../../system/invocation.ts';
import { readPages, readSkills, readLabSources } from '../../content/labs.ts';
import { findConventionWarnings } from '../text/labConventions.ts';
import { proveLab } from '../../proofs/lab.ts';
import { writeError, writeOut } from '../../system/stdio.ts';
import { formatCount } from '../../ui/text/inlineText.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import type { AddCommand } from './types.ts';

const schemaFile = 'lab.schema.json';

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function scaffoldLab(id: string, domain: string): void {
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
  writeError(`${errors.join('\n')}\n`);
  process.exitCode = 1;
}

/** Warnings do not change the exit code. */
function reportWarnings(subject: string, warnings: readonly string[]): void {
  for (const warning of warnings) writeError(`${printable(`${subject}: warning: ${warning}`)}\n`);
}

/**
 * Loads a lab from a directory whose last two path segments are its domain and ID. Prints its warnings or, if the
 * lab is invalid, prints the errors and omits `lab`.
 */
function readLabDirectory(directory: string): { texts: LabFiles; lab?: Lab } {
  const absolutePath = resolve(directory);
  if (!existsSync(join(absolutePath, 'lab.yaml')))
    throw new SessionError(`${directory} is not a lab directory: lab.yaml was not found.`);
  const name = absolutePath.split(/[\\/]/).slice(-2).join('/');
  let texts: LabFiles = {};
  try {
    texts = readLabSources(absolutePath);
    const pageIds = readPages().map(({ id }) => id);
    const lab = loadLab(name, texts, pageIds, readSkills());
    reportWarnings(directory, findConventionWarnings(lab));
    return { texts, lab };
  } catch (error) {
    if (error instanceof ScenarioError) throw new SessionError(`Cannot read ${directory}: ${error.message}.`);
    if (!(error instanceof LabError)) throw error;
    // Print the path as the user typed it, so that editors can open it.
    reportErrors(error.faults.map((fault) => fault.replace(name, directory.replace(/\/$/, ''))));
    return { texts };
  }
}

function validate(directory: string): void {
  const { lab } = readLabDirectory(directory);
  if (!lab) return;
  const tasks = lab.steps ?? [lab];
  const counts = [
    ...(lab.steps ? [formatCount(lab.steps.length, 'step')] : []),
    formatCount(tasks.flatMap(({ checks }) => checks).length, 'check'),
    formatCount(tasks.flatMap(({ wrong = {} }) => Object.keys(wrong)).length, 'wrong answer'),
  ];
  writeOut(
    `${directory}: ${counts.join(', ')}, no errors. Run ${substituteInvocation('`cka-lab lab test')} ${directory}\` to test its grading.\n`,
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

function testDirectory(directory: string): void {
  const { texts, lab } = readLabDirectory(directory);
  if (!lab) return;
  try {
    runLabTests(lab);
  } catch (error) {
    if (!(error instanceof PreparationError)) throw error;
    reportErrors([formatSetupError(error, directory.replace(/\/$/, ''), texts)]);
  }
}

function test(target: string): void {
  const generated = parseGeneratedId(target);
  if (generated) testGeneratedTask(generateTask(generated));
  else testDirectory(target);
}

export const lab: AddCommand = (program) => {
  const command: Command = program
    .command('lab')
    .description('create and test your own labs (see docs/writing-labs.md)');
  command
    .command('new')
    .description('create a lab from a template in DOMAIN/ID, or labs/DOMAIN/ID in a clone')
    .argument('<id>', 'ID of the new lab')
    .requiredOption('--domain <name>', `exam domain: one of ${Object.keys(domains).join(', ')}`)
    .action((id: string, { domain }: { domain: string }) => scaffoldLab(id, domain));
  command
    .command('validate')
    .description("check a lab's files for errors")
    .argument('<directory>', 'lab directory')
    .action(validate);
  command
    .command('test')
    .description('verify that the starting state scores 0, solutions score 100, and wrong answers score less')
    .argument('<directory>', 'lab directory, or the ID of a generated task')
    .action(test);
};
