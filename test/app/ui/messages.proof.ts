// Tests that the screens take all their text from locales/, and that every message which they name exists.
// test/practice/i18n/locales.test.ts tests that each language has all messages.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseAst } from 'vitest/node';
import { readDrills, readExams, readIncidentCatalog, readPages, readSkills } from '#app/content/labs.ts';
import { loadTranslations } from '#app/content/translations.ts';
import { describeError, namesOutsideCommand } from '#app/ui/text/promptCommands.ts';
import { translateSentence } from '#app/ui/text/titles.ts';
import { listTaskFamilies } from '#practice/families/families.ts';
import { parseMessageCatalog } from '#practice/i18n/index.ts';

const root = join(import.meta.dirname, '../../..');
const directory = join(root, 'src/app/ui');
const readKeys = (path: string, prefix?: string): string[] =>
  Object.keys(parseMessageCatalog(readFileSync(join(root, 'locales', path), 'utf8'), prefix));
const messageKeys = [
  ...readKeys('en.yaml'),
  ...readKeys('en/live.yaml'),
  ...readKeys('en/why/output.yaml', 'why.output'),
  ...readKeys('en/diagnosis.yaml', 'diagnosis'),
];

/** These directories imitate bash and handle the terminal. Their text is that of the real programs. */
const notScreens = /^(terminal|inline|tty)\//;

/** Text that is the same in every language: names of keys, signals and programs, and a date format. */
const untranslated = [
  /\b(Ctrl|Alt|Shift)-\S*/g,
  /\b(Tab|Enter|Esc|Space|Home|End|PgUp|PgDn|UTC|YYYY|SIG[A-Z]+)\b/g,
  /\b(cka-lab( why)?|kubectl( describe)?|ssh|etcd)\b/g,
];

/** These errors can only result from a defect. */
const internalErrors = new Set(['there is no terminal', 'useApp was called outside the app']);

/** The user never sees module paths, types, and values that are only compared. */
const unseenParents = new Set(['ImportDeclaration', 'ExportNamedDeclaration', 'TSLiteralType', 'SwitchCase']);

interface SyntaxNode {
  type: string;
  [field: string]: unknown;
}

const isNode = (value: unknown): value is SyntaxNode => typeof value === 'object' && value !== null && 'type' in value;
const childOf = (node: SyntaxNode | undefined, field: string): SyntaxNode | undefined => {
  const value = node?.[field];
  return isNode(value) ? value : undefined;
};
const childrenOf = (node: SyntaxNode, field: string): SyntaxNode[] => [node[field]].flat().filter(isNode);

function* walk(node: SyntaxNode, parent?: SyntaxNode): Generator<[SyntaxNode, SyntaxNode | undefined]> {
  yield [node, parent];
  for (const field of Object.keys(node)) for (const child of childrenOf(node, field)) yield* walk(child, node);
}

/** Returns the text of a literal, with `{}` in place of each expression. */
function textOf(node: SyntaxNode): string | undefined {
  if (node.type === 'Literal' || node.type === 'JSXText')
    return typeof node.value === 'string' ? node.value : undefined;
  if (node.type !== 'TemplateLiteral') return undefined;
  return childrenOf(node, 'quasis')
    .map(({ value }) => Reflect.get(Object(value), 'cooked'))
    .join('{}');
}

/** A word next to a space, or a capitalized word, is text. A lowercase word on its own is usually an identifier. */
function isEnglish(text: string, isShown: boolean): boolean {
  const rest = untranslated.reduce((left, pattern) => left.replace(pattern, ''), text);
  return isShown ? /[a-z]{2}/i.test(rest) : /[a-z]{2}[.:,?!)]* | \(?[a-z]{2}|^[A-Z][a-z]{2}|^[A-Z]{4}/.test(rest);
}

const calleeName = (call: SyntaxNode | undefined): string => {
  const callee = call?.type === 'CallExpression' ? childOf(call, 'callee') : undefined;
  return String((childOf(callee, 'property') ?? callee)?.name ?? '');
};

/** Whether a literal is certainly displayed: it is JSX text, a title, or the argument of a style or a message. */
function isDisplayed(node: SyntaxNode, parent: SyntaxNode | undefined): boolean {
  const field = String((childOf(parent, 'key') ?? childOf(parent, 'name'))?.name);
  const styles = /^(title|strong|quiet|accent|success|failure|warning|showMessage|confirm|busy)$/;
  return node.type === 'JSXText' || styles.test(calleeName(parent)) || (/^(title|note)$/.test(field) && !isKey(node));
}

const isKey = (node: SyntaxNode): boolean => /^\w+(\.[\w{}-]+)+$/.test(textOf(node) ?? '');

function hasMessage(key: string): boolean {
  const pattern = new RegExp(`^${key.replaceAll('.', '\\.').replaceAll('{}', '.+')}(\\.other)?$`);
  return messageKeys.some((known) => pattern.test(known));
}

const branchesOf = (node: SyntaxNode | undefined): SyntaxNode[] => {
  if (node?.type !== 'ConditionalExpression') return node ? [node] : [];
  return [...branchesOf(childOf(node, 'consequent')), ...branchesOf(childOf(node, 'alternate'))];
};

/** Returns the keys that a call translates, or that the labels of an action have. */
function listKeys(node: SyntaxNode): string[] {
  const textsOf = (value: SyntaxNode | undefined): string[] => branchesOf(value).flatMap((one) => textOf(one) ?? []);
  const isMember = childOf(node, 'callee')?.type === 'MemberExpression';
  if (isMember && /^(translate|format)$/.test(calleeName(node))) return textsOf(childrenOf(node, 'arguments')[0]);
  if (node.type !== 'ObjectExpression') return [];
  const fields = new Map(
    childrenOf(node, 'properties').map((one) => [childOf(one, 'key')?.name, childOf(one, 'value')]),
  );
  const isAction = ['key', 'digit', 'keys', 'keyLabel'].some((name) => fields.has(name));
  return isAction ? textsOf(fields.get('name')).map((name) => `actions.${name}.label`) : [];
}

function findProblems(path: string, source: string): string[] {
  const tree: unknown = parseAst(source, { lang: path.endsWith('x') ? 'tsx' : 'ts' });
  return (isNode(tree) ? [...walk(tree)] : []).flatMap(([node, parent]) => {
    const text = textOf(node);
    const isCompared =
      (parent?.type === 'BinaryExpression' && parent.operator !== '+') ||
      /^(starts|ends)With$/.test(calleeName(parent));
    const isUnseen =
      isCompared ||
      childOf(parent, 'key') === node ||
      internalErrors.has(text ?? '') ||
      unseenParents.has(parent?.type ?? '');
    const isLiteral = text !== undefined && !isUnseen && isEnglish(text, isDisplayed(node, parent));
    return [
      ...(isLiteral ? [`${path}: English text "${text.trim()}"`] : []),
      ...listKeys(node).flatMap((key) => (hasMessage(key) ? [] : [`${path}: missing message ${key}`])),
    ];
  });
}

it('finds English text and missing messages', () => {
  const source = `
    const a = <Panel title="labs" about={['help.menu']}>none</Panel>;
    const b = [\`\${n} tasks\`, 'Not taken', 'Drills', theme.quiet('new'), 'Ctrl-G', 'ctrl-c', state === 'not scored'];
    const c = [app.translate(x ? 'app.menu' : 'app.nothing'), translations.format(\`nowhere.\${y}\`)];
    const d = [{ name: 'docs', key: 'docs' }, { name: 'lab.fly', keys: ['f2'] }, app.translate('app.moreLines')];`;
  expect(findProblems('a.tsx', source)).toEqual([
    'a.tsx: English text "labs"',
    'a.tsx: English text "none"',
    'a.tsx: English text "{} tasks"',
    'a.tsx: English text "Not taken"',
    'a.tsx: English text "Drills"',
    'a.tsx: English text "new"',
    'a.tsx: missing message app.nothing',
    'a.tsx: missing message nowhere.{}',
    'a.tsx: missing message actions.lab.fly.label',
  ]);
});

it('has no English text and no missing message in any screen', { tags: ['nightly'] }, () => {
  const problems = readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\.tsx?$/.test(path) && !notScreens.test(path))
    .flatMap((path) => findProblems(path, readFileSync(join(directory, path), 'utf8')));
  expect(problems).toEqual([]);
});

it('has a Korean title for every skill, exam, family, page and fault, and every drill that is not named by its command', () => {
  const korean = loadTranslations('ko');
  const drills = readDrills().filter(({ title, solution }) => {
    const commands = solution.join(' ').toLowerCase();
    return title.split(/[\s,]+/).some((word) => !commands.includes(word.toLowerCase()));
  });
  const { faults } = readIncidentCatalog();
  const lists = {
    skills: readSkills(),
    exams: readExams(),
    families: listTaskFamilies(),
    pages: readPages(),
    faults,
    drills,
  };
  const names = Object.entries(lists).flatMap(([kind, items]) => items.map(({ id }) => `content.${kind}.${id}`));
  expect(names.filter((name) => !korean.has(name))).toEqual([]);
});

it('has a Korean summary for every page, and a Korean tip for every drill', () => {
  const korean = loadTranslations('ko');
  const names = [
    ...readPages().map(({ id }) => `content.pageSummaries.${id}`),
    ...readDrills().flatMap(({ id, tip }) => (tip ? [`content.tips.${id}`] : [])),
  ];
  expect(names.filter((name) => !korean.has(name))).toEqual([]);
});

/** The sentences in these files of src/practice appear in reviews and reports, unless they are errors. */
const sentenceSources =
  /^(review\/slips|session\/review\/report|session\/exams\/(start|plan|generated)|labs\/exams\/fill)\.ts$/;

it('translates the slips, notices and exam notes of the core, and knows only sentences that the core has', {
  tags: ['nightly'],
}, () => {
  const korean = loadTranslations('ko');
  const core = join(root, 'src/practice');
  const sentences = readdirSync(core, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^(session|review|runner|diagnosis|walkthrough|terminal|labs\/exams)\/.*\.ts$/.test(path))
    .flatMap((path) => {
      const tree: unknown = parseAst(readFileSync(join(core, path), 'utf8'), { lang: 'ts' });
      const nodes = (isNode(tree) ? [...walk(tree)] : []).map(([node]) => node);
      const thrown = nodes.filter(({ type }) => type === 'ThrowStatement').flatMap((node) => [...walk(node)]);
      const errors = new Set(thrown.map(([node]) => node));
      return nodes.flatMap((node) => {
        const text = textOf(node) ?? '';
        return /^[A-Z].* .*\.$/.test(text) ? [{ text, isShown: sentenceSources.test(path) && !errors.has(node) }] : [];
      });
    });
  expect(sentences.filter(({ text, isShown }) => isShown && !korean.recognize(text))).toEqual([]);
  const recognized = new Set(sentences.map(({ text }) => korean.recognize(text)?.name));
  // These two are not whole sentences of the session: one ends with a command, and the other comes from the loader.
  expect(messageKeys.filter((key) => key.startsWith('sentences.') && !recognized.has(key))).toEqual([
    'sentences.needsVim',
    'sentences.updated',
  ]);
});

it('translates a saved sentence with its values, and keeps any other text', () => {
  const texts = [
    'Task 3 is "Pay $& {n}" instead of old-lab, which is not available.',
    'There are no generated tasks for Storage and Troubleshooting.',
    'A note from an earlier version.',
  ];
  expect(texts.map((text) => translateSentence(loadTranslations('ko'), text))).toEqual([
    'old-lab 랩을 사용할 수 없어 3번 문제는 "Pay $& {n}" 랩으로 대체되었습니다.',
    '스토리지, 트러블슈팅 영역에는 생성형 문제가 없습니다.',
    'A note from an earlier version.',
  ]);
  expect(texts.map((text) => translateSentence(loadTranslations('en'), text))).toEqual(texts);
});

/** The command line prints these, a screen without a prompt shows them, or they are errors, which get a note. */
const notAtPrompt =
  /^(report\.(showSolutions|repairTasks|findMistakes)|walkthrough\.ownShell|why\.output\.realCluster|help\.(home|notes)|sentences\..*|tutorial\.impossible)$/;

it('names only commands that the prompt accepts, or says where to run them', () => {
  const files = readdirSync(join(root, 'locales/en'), { recursive: true, encoding: 'utf8' });
  const paths = ['en.yaml', ...files.filter((name) => name.endsWith('.yaml')).map((name) => `en/${name}`)];
  const messages = paths.flatMap((path) => {
    const prefix = path.includes('why') ? path.slice(3, -5).replace(/[/\\]/g, '.') : undefined;
    return Object.entries(parseMessageCatalog(readFileSync(join(root, 'locales', path), 'utf8'), prefix));
  });

  const refused = messages.filter(([, text]) => namesOutsideCommand(text) && !/outside the app/i.test(text));
  expect(refused.map(([key]) => key).filter((key) => !notAtPrompt.test(key))).toEqual([]);
});

it('says that the command of an error works outside the app', () => {
  const describe = (text: string): string => describeError(loadTranslations('en'), new Error(text));

  expect(describe('Run `cka-lab stop` first.')).toBe('Run `cka-lab stop` first. Run this outside the app.');
  expect(describe('Run `cka-lab reset` first.')).toBe('Run `cka-lab reset` first.');
});
