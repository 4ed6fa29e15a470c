// cka-lab labs: lists and searches the available labs.
import { Option } from 'commander';
import { levelNameOf } from '#practice/labs/index.ts';
import { filterLabs, type LabFilter, labStates, printable, SessionError } from '#practice/session/index.ts';
import { openSession } from '../../session/diskSessionStore.ts';
import { formatUserMessage } from '../../system/invocation.ts';
import { writeOut } from '../../system/stdio.ts';
import { formatFamilyList } from '../text/familyList.ts';
import { labsJson, toJson } from '../text/json.ts';
import { formatLabList } from '../text/labList.ts';
import { detectOutputStyle } from '../text/outputStyle.ts';
import { formatSetOffer } from '../text/topicText.ts';
import { createLevelOption } from './levelOption.ts';
import type { AddCommand } from './types.ts';

interface LabsOptions extends Pick<LabFilter, 'state'> {
  level?: number;
  anywhere?: boolean;
  generated?: boolean;
  json?: boolean;
}

function listLabs(words: string[], { anywhere, json, level, state }: LabsOptions): void {
  const difficulty = level ? levelNameOf(level) : undefined;
  const query = words.join(' ').trim();
  const session = openSession();
  const all = session.labs().filter(({ lab }) => !anywhere || lab.anywhere);
  const found = filterLabs(all, { query, difficulty, state });
  const criteria = [query && `"${printable(query)}"`, difficulty && `level ${difficulty}`, state && `state ${state}`]
    .filter(Boolean)
    .join(', ');
  if (json) writeOut(labsJson(found));
  else if (criteria === '') writeOut(formatLabList(found, detectOutputStyle()));
  else if (found.length > 0) {
    const verb = found.length === 1 ? 'matches' : 'match';
    writeOut(
      `${formatLabList(found, detectOutputStyle())}\n${found.length} of ${all.length} labs ${verb} ${criteria}.\n`,
    );
  } else {
    writeOut(`No lab matches ${criteria}.\n${formatUserMessage('Run `cka-lab labs` to list all labs.\n')}`);
    process.exitCode = 1;
  }

  const topic = json ? undefined : session.findTopic(query);
  if (topic) writeOut(formatSetOffer(query, topic));
}

function listFamilies(words: string[], { json }: LabsOptions): void {
  if (words.length > 0) throw new SessionError('--generated lists all families, and takes no search words.');
  const families = openSession().generated.families();
  writeOut(json ? toJson(families) : formatFamilyList(families, detectOutputStyle()));
}

export const labs: AddCommand = (program) => {
  program
    .command('labs')
    .description('list or search the labs, with your best scores')
    .argument('[words...]', 'a domain, or what a lab is about: a kind, a short name, a program, or any other word')
    .addOption(createLevelOption('list only the labs of this level'))
    .addOption(new Option('--state <state>', 'list only the labs in this state').choices(labStates))
    .option('--anywhere', 'list only the labs that also run on a real cluster')
    .addOption(
      new Option('--generated', 'list the families of generated tasks instead').conflicts([
        'level',
        'state',
        'anywhere',
      ]),
    )
    .option('--json', 'print the labs as JSON')
    .action((words: string[], options: LabsOptions) => (options.generated ? listFamilies : listLabs)(words, options));
};
